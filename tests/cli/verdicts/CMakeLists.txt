# `validate --old`, `plan --old` and `plan --live` must agree on every change. The test all-verdicts runs all changes.
set(verdicts ${CMAKE_CURRENT_SOURCE_DIR}/run.py $<TARGET_FILE:pravegagen> --seed=${PRAVEGAGEN_SEED})
pravegagen_script_test(verdicts cli ${verdicts} --singles 50 --pairs 15)
pravegagen_script_test(verdicts-full full-inputs ${verdicts} --singles 200 --pairs 60)
