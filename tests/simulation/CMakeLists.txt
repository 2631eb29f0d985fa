# A quick share of the seeds, and the directed scenarios. The test all-seeds in tiers.cmake runs all seeds.
set(programs $<TARGET_FILE:pravegagen> $<TARGET_FILE:call_driver> $<TARGET_FILE_DIR:cluster_client>)
pravegagen_script_test(simulation property ${CMAKE_CURRENT_SOURCE_DIR}/seeds.py ${programs} --library=1-80 --apply=1-8 --script=1-8)
pravegagen_script_test(executors cli ${CMAKE_CURRENT_SOURCE_DIR}/regressions.py ${programs})
pravegagen_script_test(script-options cli ${CMAKE_CURRENT_SOURCE_DIR}/script_options.py $<TARGET_FILE:pravegagen> $<TARGET_FILE_DIR:cluster_client>)
pravegagen_script_test(ownership cli ${CMAKE_CURRENT_SOURCE_DIR}/ownership.py ${programs})
pravegagen_script_test(retained-volumes cli ${CMAKE_CURRENT_SOURCE_DIR}/volumes.py ${programs})
