# Jsonnet: units of its library, then the golden inputs through each way that there is, and the files of jsonnet-lib.
add_executable(test_jsonnet evaluate_test.cc)
target_link_libraries(test_jsonnet PRIVATE
  pravegagen_jsonnet pravegagen::pravegagen_static GTest::gtest_main pravegagen_settings)
add_test(NAME test_jsonnet COMMAND test_jsonnet)
set_tests_properties(test_jsonnet PROPERTIES LABELS unit TIMEOUT 600)

pravegagen_pytest(jsonnet cli test_jsonnet.py SAMPLED)
