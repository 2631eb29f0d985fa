cmake_minimum_required(VERSION 4.4)

# This is the source of the version. The test `release` lists each file whose copy differs.
project(pravegagen VERSION 0.4.0 LANGUAGES CXX C
  DESCRIPTION "Generate Kubernetes manifests from Pravega, BookKeeper and ZooKeeper custom resources")
# The suffix is "+git" between releases and empty in a release.
set(PRAVEGAGEN_PRERELEASE "+git")
# The shared library's own number: it changes only when the ABI breaks.
set(PRAVEGAGEN_SOVERSION 0)

option(PRAVEGAGEN_COMMAND "Build the command, which needs Boost and libjsonnet" ${PROJECT_IS_TOP_LEVEL})
option(PRAVEGAGEN_TESTS "Build the tests" OFF)
option(PRAVEGAGEN_BENCH "Build the benchmarks" OFF)
option(PRAVEGAGEN_FUZZ "Build the fuzz targets (clang)" OFF)
option(PRAVEGAGEN_WERROR "Treat warnings as errors" OFF)
option(PRAVEGAGEN_STATIC_COMMAND "Link the command to static libraries where they are available" ON)
option(PRAVEGAGEN_COVERAGE "Instrument for gcov" OFF)
option(PRAVEGAGEN_INCREMENTAL "Compile each directory separately: a slower first build, but faster rebuilds" OFF)
set(PRAVEGAGEN_COLD_CODE_FLAGS "" CACHE STRING "Additional compiler flags for the code that a render spends almost no time in")
set(PRAVEGAGEN_SANITIZE "" CACHE STRING "What to pass to -fsanitize=, such as address,undefined")

list(APPEND CMAKE_MODULE_PATH ${CMAKE_CURRENT_SOURCE_DIR}/cmake)
include(GNUInstallDirs)
set(PRAVEGAGEN_ZSH_COMPLETIONS ${CMAKE_INSTALL_DATADIR}/zsh/site-functions CACHE STRING "Where zsh finds completions")
include(PravegagenSettings)
include(PravegagenFunctions)

add_subdirectory(libpravegagen)
if(PRAVEGAGEN_COMMAND)
  # The command needs no shared library except the C library if the system has static versions of the others.
  find_library(PRAVEGAGEN_YAML_ARCHIVE NAMES libyaml.a HINTS ${YAML_LIBRARY_DIRS})
  check_linker_flag(CXX "-static-libstdc++;-static-libgcc" PRAVEGAGEN_HAS_STATIC_RUNTIME)
  if(PRAVEGAGEN_STATIC_COMMAND AND LINUX AND PRAVEGAGEN_YAML_ARCHIVE AND PRAVEGAGEN_HAS_STATIC_RUNTIME AND NOT PRAVEGAGEN_SANITIZE)
    set(PRAVEGAGEN_SELF_CONTAINED ON)
  endif()
  add_subdirectory(libpravegagen/jsonnet)
  add_subdirectory(cmd/pravegagen)
endif()

if(PROJECT_IS_TOP_LEVEL AND PRAVEGAGEN_COMMAND)
  include(PravegagenPackages)
endif()

if(PRAVEGAGEN_TESTS AND NOT PRAVEGAGEN_COMMAND)
  message(FATAL_ERROR "PRAVEGAGEN_TESTS needs PRAVEGAGEN_COMMAND")
endif()
if(PRAVEGAGEN_TESTS)
  enable_testing()
  add_subdirectory(tests)
endif()
if(PRAVEGAGEN_BENCH)
  add_subdirectory(bench)
endif()
if(PRAVEGAGEN_FUZZ)
  add_subdirectory(tests/fuzz)
endif()
