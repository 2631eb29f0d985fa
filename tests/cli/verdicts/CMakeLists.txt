# `validate --old`, `plan --old` and `plan --live` must agree on every change. The tier `extended` runs all changes.
pravegagen_script_test(verdicts cli ${CMAKE_CURRENT_SOURCE_DIR}/run.py $<TARGET_FILE:pravegagen> --singles 200 --pairs 60)
