# Each directory of src is a layer, which may include only itself and the layers listed before it. The static and the shared library
# are linked from the same objects.
find_package(PkgConfig REQUIRED)
pkg_check_modules(YAML REQUIRED IMPORTED_TARGET GLOBAL yaml-0.1)

# These libraries are used as headers only, so the installed libraries do not depend on them.
find_path(FAST_FLOAT_INCLUDE_DIR fast_float/fast_float.h REQUIRED)
find_path(FMT_INCLUDE_DIR fmt/format.h REQUIRED)
find_path(NLOHMANN_JSON_INCLUDE_DIR nlohmann/json.hpp REQUIRED)
find_path(UTFCPP_INCLUDE_DIR utf8/unchecked.h PATH_SUFFIXES utf8cpp utfcpp REQUIRED)
target_include_directories(pravegagen_settings SYSTEM INTERFACE ${FMT_INCLUDE_DIR} ${NLOHMANN_JSON_INCLUDE_DIR})

set(generated_include ${CMAKE_CURRENT_BINARY_DIR}/include)
configure_file(include/pravegagen/version.h.in ${generated_include}/pravegagen/version.h @ONLY)

set(layers text value schema catalog resources program kubernetes model settings rules resolve graph components effective compare live change survival
  sizing operations guard definitions health status plan printers execution adoption topology bundle commands reconcile capi)

# The layers are compiled in a few large units, because most of the compile time goes into the standard library's templates, once per
# unit. Names in anonymous namespaces must therefore be unique within a unit.
function(add_unit name)
  add_library(${name} OBJECT)
  list(TRANSFORM ARGN PREPEND src/)
  pravegagen_add_directories(${name} ${ARGN})
  target_include_directories(${name} PRIVATE src include ${generated_include} ${CMAKE_CURRENT_BINARY_DIR})
  target_link_libraries(${name} PRIVATE pravegagen_settings PkgConfig::YAML)
  set(objects ${objects} $<TARGET_OBJECTS:${name}> PARENT_SCOPE)
endfunction()

add_unit(pvg_model program model settings rules resolve graph components effective survival)
add_unit(pvg_tools compare live change sizing operations guard definitions health status plan printers execution adoption topology bundle
  commands reconcile capi)
add_unit(pvg_values text value schema catalog resources kubernetes)
target_include_directories(pvg_values SYSTEM PRIVATE ${FAST_FLOAT_INCLUDE_DIR} ${UTFCPP_INCLUDE_DIR})
# These files include <filesystem>, whose std::quoted would conflict with pvg::quoted in the rest of the unit.
set_source_files_properties(src/text/normal_path.cc src/value/json_reader.cc PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
# The JSON parser takes a quarter fewer instructions if its smallest functions are inlined.
set_source_files_properties(src/value/json_reader.cc PROPERTIES COMPILE_OPTIONS $<$<CONFIG:Release>:-O3>)
target_compile_options(pvg_tools PRIVATE ${PRAVEGAGEN_COLD_CODE_FLAGS})
# The WebAssembly module is optimized for size, except for the code in which a render spends most of its time.
if(CMAKE_SYSTEM_NAME STREQUAL "WASI")
  target_compile_options(pvg_values PRIVATE -O2)
endif()

include(ScriptComments.cmake)
file(GLOB scripts CONFIGURE_DEPENDS shell/*.sh)
foreach(script IN LISTS scripts)
  cmake_path(GET script FILENAME name)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${script})
  file(READ ${script} text)
  pravegagen_remove_comments(${name} text)
  file(CONFIGURE OUTPUT shell/${name}.inc CONTENT "R\"embedded(@text@)embedded\"\n" @ONLY)
endforeach()

file(GLOB_RECURSE sources_and_headers CONFIGURE_DEPENDS src/*.cc src/*.h)
set(stamp ${CMAKE_CURRENT_BINARY_DIR}/layers.stamp)
add_custom_command(OUTPUT ${stamp} DEPENDS ${sources_and_headers} ${PROJECT_SOURCE_DIR}/cmake/CheckLayers.cmake
  COMMAND ${CMAKE_COMMAND} -DSRC=${CMAKE_CURRENT_SOURCE_DIR}/src "-DLAYERS=${layers}" -DSTAMP=${stamp}
    -P ${PROJECT_SOURCE_DIR}/cmake/CheckLayers.cmake VERBATIM)
add_custom_target(pravegagen_layers DEPENDS ${stamp})

foreach(kind IN ITEMS shared static)
  string(TOUPPER ${kind} library_type)
  add_library(pravegagen_${kind} ${library_type} ${objects})
  add_dependencies(pravegagen_${kind} pravegagen_layers)
  target_include_directories(pravegagen_${kind} PUBLIC
    $<BUILD_INTERFACE:${CMAKE_CURRENT_SOURCE_DIR}/include>
    $<BUILD_INTERFACE:${generated_include}>
    $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>)
  target_link_libraries(pravegagen_${kind} PRIVATE PkgConfig::YAML)
  set_target_properties(pravegagen_${kind} PROPERTIES OUTPUT_NAME pravegagen LINKER_LANGUAGE CXX)
endforeach()

set_target_properties(pravegagen_shared PROPERTIES
  VERSION ${PROJECT_VERSION}
  SOVERSION ${PRAVEGAGEN_SOVERSION}
  EXPORT_NAME pravegagen
  LINK_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/pravegagen.map)
# Symbols are hidden by default. The version script also hides the standard library's template instances.
pravegagen_link_options_if_supported(pravegagen_shared
  LINKER:--version-script=${CMAKE_CURRENT_SOURCE_DIR}/pravegagen.map LINKER:--no-undefined LINKER:-z,relro,-z,now)
set_target_properties(pravegagen_static PROPERTIES EXPORT_NAME pravegagen_static)

add_library(pravegagen::pravegagen ALIAS pravegagen_shared)
add_library(pravegagen::pravegagen_static ALIAS pravegagen_static)

include(PravegagenInstall)
