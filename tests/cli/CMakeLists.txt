# The command by its users' eyes: exit code, standard output, standard error and files, one case a file.
pravegagen_script_test(cli cli ${CMAKE_CURRENT_SOURCE_DIR}/run.py $<TARGET_FILE:pravegagen>)
# The scripts of the bookie Jobs against recorded output of `bookkeeper shell`.
pravegagen_script_test(bookie-jobs cli ${CMAKE_CURRENT_SOURCE_DIR}/jobs/run.py $<TARGET_FILE:pravegagen>)
# No report contains the value of a secret property.
pravegagen_script_test(secrets cli ${CMAKE_CURRENT_SOURCE_DIR}/secrets/run.py $<TARGET_FILE:pravegagen> $<TARGET_FILE:call_driver>
  $<TARGET_FILE_DIR:cluster_client>)
