# Following a hint must remove its diagnostic without causing another error.
pravegagen_script_test(hints cli ${CMAKE_CURRENT_SOURCE_DIR}/run.py $<TARGET_FILE:pravegagen>)
pravegagen_pytest(printed-commands cli test_commands.py)
# Removing a setting that "has no effect" must not change the effective configuration of any server.
pravegagen_internal_program(effective_configs effective_configs.cc)
pravegagen_pytest(no-effect cli test_no_effect.py)
# Certain loss is an error that only its own waiver accepts, and no hint leads to it.
pravegagen_pytest(certain-loss cli ../graph/test_certain_loss.py)
