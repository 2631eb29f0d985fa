# Benchmarks; bench/run builds and runs them and measures the command beside them.
find_package(benchmark REQUIRED)
add_executable(bench_render EXCLUDE_FROM_ALL render_bench.cc phases_bench.cc)
target_include_directories(bench_render PRIVATE ${PROJECT_SOURCE_DIR}/libpravegagen/src)
target_link_libraries(bench_render PRIVATE pravegagen_settings pravegagen::pravegagen_static benchmark::benchmark benchmark::benchmark_main)
target_compile_definitions(bench_render PRIVATE PVG_TESTS_DIR="${PROJECT_SOURCE_DIR}/tests")
if(TARGET lane_programs)
  add_dependencies(lane_programs bench_render)
endif()
