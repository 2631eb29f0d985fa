# The golden outputs through the command, C and C++; scripts/check has the same with JavaScript. Go and Python have them among their tests.
foreach(source IN ITEMS driver.c driver.cc)
  string(REPLACE driver. same_bytes_ name ${source})
  add_executable(${name} ${source})
  set_target_properties(${name} PROPERTIES C_STANDARD 99 CXX_STANDARD 17)
  target_compile_options(${name} PRIVATE -pedantic -Wall -Wextra -Werror)
  target_link_libraries(${name} PRIVATE pravegagen::pravegagen)
endforeach()

pravegagen_script_test(same_bytes capi ${CMAKE_CURRENT_SOURCE_DIR}/run.py --golden ${golden_dir}
  command=$<TARGET_FILE:pravegagen> c=$<TARGET_FILE:same_bytes_c> c++=$<TARGET_FILE:same_bytes_cc>)

# Sanitizers bring a memory of their own.
if(NOT PRAVEGAGEN_SANITIZE AND NOT PRAVEGAGEN_COVERAGE)
  pravegagen_pytest(memory-layout cli test_memory_layout.py SAMPLED)
endif()
