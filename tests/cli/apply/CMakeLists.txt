# `apply` and `teardown --apply` against a fake kubectl: confirmation, failures, signals and the progress display.
pravegagen_script_test(apply cli ${CMAKE_CURRENT_SOURCE_DIR}/run.py $<TARGET_FILE:pravegagen>)
