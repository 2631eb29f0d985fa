# `apply` and `teardown --apply` against the in-memory cluster: confirmation, failures, signals and the progress display.
pravegagen_script_test(apply cli ${CMAKE_CURRENT_SOURCE_DIR}/run.py $<TARGET_FILE:pravegagen> $<TARGET_FILE_DIR:cluster_client>)
