# What every target of the project shares: language, warnings, visibility, instrumentation.
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_C_STANDARD 23)
set(CMAKE_C_STANDARD_REQUIRED ON)
set(CMAKE_C_EXTENSIONS OFF)
if(NOT DEFINED CMAKE_POSITION_INDEPENDENT_CODE)
  set(CMAKE_POSITION_INDEPENDENT_CODE ON)
endif()
set(CMAKE_CXX_VISIBILITY_PRESET hidden)
set(CMAKE_C_VISIBILITY_PRESET hidden)
set(CMAKE_VISIBILITY_INLINES_HIDDEN ON)
if(PROJECT_IS_TOP_LEVEL)
  set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
endif()
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
if(NOT DEFINED CMAKE_UNITY_BUILD)
  set(CMAKE_UNITY_BUILD ON)
endif()
if(NOT CMAKE_BUILD_TYPE AND NOT CMAKE_CONFIGURATION_TYPES)
  set(CMAKE_BUILD_TYPE Release)
endif()

add_library(pravegagen_settings INTERFACE)
target_compile_options(pravegagen_settings INTERFACE
  -Wall -Wextra -Wpedantic -Wimplicit-fallthrough
  # In the large units, -Wshadow would report local names that match a private name of an unrelated file.
  $<$<BOOL:${PRAVEGAGEN_INCREMENTAL}>:-Wshadow>
  # g++ 12, which builds the release files, warns about its own std::string in optimized builds (GCC bug 105651).
  $<$<AND:$<CXX_COMPILER_ID:GNU>,$<VERSION_LESS:$<CXX_COMPILER_VERSION>,13>>:-Wno-restrict>
  # g++ warns about members of std::variant and std::optional that nothing reads (GCC bug 80635).
  $<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized>
  # Copies of a Value share their content, so a reference from a temporary view remains valid while the original exists.
  $<$<COMPILE_LANG_AND_ID:CXX,GNU>:-Wno-dangling-reference>
  # The agent's JAR is a string literal, and longer than the 64 KiB that the standard recommends.
  $<$<CXX_COMPILER_ID:Clang>:-Wno-overlength-strings>
  $<$<COMPILE_LANGUAGE:CXX>:-Wconversion -Wsign-conversion -Wold-style-cast -Wnon-virtual-dtor>
  $<$<BOOL:${PRAVEGAGEN_WERROR}>:-Werror>)

if(PRAVEGAGEN_SANITIZE)
  add_compile_options(-fsanitize=${PRAVEGAGEN_SANITIZE} -fno-omit-frame-pointer)
  # With a sanitizer g++ takes the checks for paths of the program, and these warnings are often wrong (says its manual).
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    add_compile_options(-Wno-error=array-bounds -Wno-error=free-nonheap-object -Wno-error=null-dereference
      -Wno-error=stringop-overflow -Wno-error=stringop-overread)
    # The same checks compile faster as calls than as inline code.
    add_compile_options(--param=asan-instrumentation-with-call-threshold=0)
  endif()
  add_link_options(-fsanitize=${PRAVEGAGEN_SANITIZE})
  # The sanitizers' tables are megabytes of addresses, which a program without a fixed place fills in at each start.
  if(LINUX)
    string(APPEND CMAKE_EXE_LINKER_FLAGS " -no-pie")
  endif()
  if(PRAVEGAGEN_SANITIZE MATCHES "undefined")
    add_compile_options(-fno-sanitize-recover=all)
  endif()
endif()
if(PRAVEGAGEN_COVERAGE)
  # Threads count too.
  add_compile_options(--coverage -fprofile-abs-path -fprofile-update=atomic)
  add_link_options(--coverage)
endif()
