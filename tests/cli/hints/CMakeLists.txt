# Following a hint must remove its diagnostic without causing another error.
pravegagen_script_test(hints cli ${CMAKE_CURRENT_SOURCE_DIR}/run.py $<TARGET_FILE:pravegagen>)
pravegagen_pytest(printed-commands cli test_commands.py)
