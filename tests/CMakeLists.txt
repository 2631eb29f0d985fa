# The default tests, which need only Debian packages. Their CTest labels are unit, large, golden, property, cli, capi, consumer, parity, reports,
# schema and docs. tiers.cmake defines the tests that need more.
find_package(GTest REQUIRED)
find_package(rapidcheck REQUIRED)

# The first python3 on the PATH may be one that does not see the distribution's modules.
function(has_test_modules result python)
  execute_process(COMMAND ${python} -c "import jsonschema, yaml" RESULT_VARIABLE failed ERROR_QUIET)
  if(failed)
    set(${result} FALSE PARENT_SCOPE)
  endif()
endfunction()
find_program(PRAVEGAGEN_PYTHON python3 VALIDATOR has_test_modules REQUIRED DOC "Python 3 with PyYAML and jsonschema")

set(golden_dir ${PROJECT_SOURCE_DIR}/golden)

# Of an optimized build the tests are not part: compiling them would take longer than they run.
add_compile_options($<$<CONFIG:Release>:-O0>)

add_library(in_project OBJECT support/in_project.cc)
target_compile_definitions(in_project PRIVATE PVG_PROJECT="${PROJECT_SOURCE_DIR}")
target_include_directories(in_project INTERFACE ${CMAKE_CURRENT_SOURCE_DIR}/support)

# A program that uses the library's internal headers.
function(pravegagen_internal_program name)
  add_executable(${name} ${ARGN})
  target_include_directories(${name} PRIVATE ${PROJECT_SOURCE_DIR}/libpravegagen/src)
  target_link_libraries(${name} PRIVATE pravegagen_settings pravegagen::pravegagen_static)
  # The linker keeps the first instance of each template. The library comes first, so that it does not call the tests' unoptimized instances.
  if(LINUX)
    target_link_options(${name} PRIVATE $<$<CONFIG:Release>:LINKER:--whole-archive,$<TARGET_FILE:pravegagen_static>,--no-whole-archive>)
  endif()
endfunction()

# A GoogleTest program.
function(pravegagen_gtest name label)
  pravegagen_internal_program(${name} ${ARGN})
  target_link_libraries(${name} PRIVATE in_project GTest::gtest_main)
  add_test(NAME ${name} COMMAND ${name})
  set_tests_properties(${name} PROPERTIES LABELS ${label} TIMEOUT 1800)
endfunction()

# A check written in Python. Its first line of help tells what it is.
function(pravegagen_script_test name label)
  add_test(NAME ${name} COMMAND ${PRAVEGAGEN_PYTHON} -B ${ARGN})
  set_tests_properties(${name} PROPERTIES LABELS ${label} TIMEOUT 1800)
  # Those of the C API and the cases of the command look for leaks. The others run the same thousands of times, where that takes half of
  # the time.
  if(PRAVEGAGEN_SANITIZE MATCHES "address" AND NOT label STREQUAL "capi" AND NOT name STREQUAL "cli")
    set_tests_properties(${name} PROPERTIES ENVIRONMENT "ASAN_OPTIONS=detect_leaks=0")
  endif()
endfunction()

pravegagen_gtest(test_unit unit)
file(GLOB directories CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} unit/*)
foreach(directory IN LISTS directories)
  pravegagen_add_directories(test_unit ${directory})
endforeach()
target_precompile_headers(test_unit PRIVATE <algorithm> <filesystem> <fstream> <gtest/gtest.h>)

# The tests with huge inputs or exhaustive searches take most of the time. Their own label keeps `ctest -L unit` quick.
set(large_tests "*ReaderLarge*:Survival.*TryingAllLosses*")
set_tests_properties(test_unit PROPERTIES ENVIRONMENT "GTEST_FILTER=-${large_tests}")
add_test(NAME test_large COMMAND test_unit --gtest_filter=${large_tests})
set_tests_properties(test_large PROPERTIES LABELS large TIMEOUT 1800)

file(GLOB sources CONFIGURE_DEPENDS property/*.cc)
if(sources)
  pravegagen_gtest(test_property property ${sources})
  target_link_libraries(test_property PRIVATE rapidcheck)
  # Each run draws the same; with RC_PARAMS="seed=… max_success=…" in the environment the program itself draws others.
  # Sanitizers make it many times slower.
  set(draws 400)
  if(PRAVEGAGEN_SANITIZE)
    set(draws 100)
  endif()
  set_tests_properties(test_property PROPERTIES ENVIRONMENT "RC_PARAMS=seed=20 max_success=${draws}" TIMEOUT 1800)
endif()

file(GLOB sources CONFIGURE_DEPENDS golden/*.cc)
if(sources)
  pravegagen_gtest(test_golden golden ${sources})
  find_program(PRAVEGAGEN_LOCALEDEF localedef REQUIRED)
  set(locales ${CMAKE_CURRENT_BINARY_DIR}/locale)
  foreach(name IN ITEMS tr_TR de_DE)
    add_custom_command(OUTPUT ${locales}/${name}.UTF-8/LC_CTYPE
      COMMAND ${CMAKE_COMMAND} -E make_directory ${locales}
      COMMAND ${PRAVEGAGEN_LOCALEDEF} -i ${name} -f UTF-8 ${locales}/${name}.UTF-8
      VERBATIM)
    target_sources(test_golden PRIVATE ${locales}/${name}.UTF-8/LC_CTYPE)
  endforeach()
  set_tests_properties(test_golden PROPERTIES ENVIRONMENT
    "LOCPATH=${locales};LSAN_OPTIONS=suppressions=${CMAKE_CURRENT_SOURCE_DIR}/golden/lsan.supp")
endif()

# The drivers of the differential tests (tiers.cmake).
pravegagen_internal_program(reader_parity differential/reader/reader_parity.cc)
pravegagen_internal_program(quantity_parity_driver differential/quantity/driver.cc)
pravegagen_internal_program(pass_through_parity_driver differential/pass-through/driver.cc)
pravegagen_internal_program(writer_roundtrip_driver differential/writer/driver.cc differential/writer/corpus.cc)

pravegagen_internal_program(random_resources property/random/main.cc property/generate.cc)
target_link_libraries(random_resources PRIVATE rapidcheck)

# Only the tests of tiers.cmake run these programs, and they use the release build.
if(PRAVEGAGEN_SANITIZE)
  set_target_properties(reader_parity quantity_parity_driver pass_through_parity_driver writer_roundtrip_driver random_resources
    PROPERTIES EXCLUDE_FROM_ALL ON)
endif()

find_package(yaml-cpp REQUIRED)
pravegagen_gtest(test_readback unit differential/writer/readback_test.cc differential/writer/corpus.cc)
target_link_libraries(test_readback PRIVATE yaml-cpp)

file(GLOB lists CONFIGURE_DEPENDS api/*/CMakeLists.txt cli/*/CMakeLists.txt)
list(TRANSFORM lists REPLACE "/CMakeLists.txt$" "")
foreach(directory IN LISTS lists ITEMS cli docs parity simulation support/cluster)
  add_subdirectory(${directory})
endforeach()

# The README's first command, from another directory. It shares this build, so it must find nothing to compile.
if(PROJECT_BINARY_DIR STREQUAL "${PROJECT_SOURCE_DIR}/build/release")
  add_test(NAME quickstart COMMAND ${PROJECT_SOURCE_DIR}/scripts/quickstart WORKING_DIRECTORY /)
  set_tests_properties(quickstart PROPERTIES LABELS cli
    PASS_REGULAR_EXPRESSION "no work to do.*kind: StatefulSet.*kind: StatefulSet.*kind: StatefulSet")
endif()

include(tiers.cmake)
