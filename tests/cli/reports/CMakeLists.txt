# What people reported about the operators, case by case.
pravegagen_script_test(reports reports ${CMAKE_CURRENT_SOURCE_DIR}/check.py $<TARGET_FILE:pravegagen>)
pravegagen_script_test(report-diagnostics reports ${CMAKE_CURRENT_SOURCE_DIR}/answers.py $<TARGET_FILE:pravegagen>)
