# The actions `next` and `reconcile` on a cluster in memory. The e2e tier runs them on a real control plane.
pravegagen_internal_program(call_driver driver.cc)
pravegagen_script_test(reconcile capi ${CMAKE_CURRENT_SOURCE_DIR}/run.py $<TARGET_FILE:call_driver>)
