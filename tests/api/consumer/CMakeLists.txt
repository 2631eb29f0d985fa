# The installed tree as outside projects use it. Of what is installed everything must be built first.
if(NOT PRAVEGAGEN_SANITIZE AND NOT PRAVEGAGEN_COVERAGE)
  pravegagen_script_test(consumer full-inputs ${CMAKE_CURRENT_SOURCE_DIR}/run.py
    --build ${PROJECT_BINARY_DIR} --source ${PROJECT_SOURCE_DIR} --cmake ${CMAKE_COMMAND})
endif()
