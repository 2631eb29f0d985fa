# The lanes: every test that is not a default test belongs to one. `scripts/check LANE` runs a lane, which should take at most 45 minutes on
# two cores. These tests exist only in the CTest configuration "lanes", so a plain `ctest` never runs them.
set(tool $<TARGET_FILE:pravegagen>)
set(python ${PRAVEGAGEN_PYTHON} -B)
# Servers have time limits, so only three tests with a control plane run at once, and none runs beside real nodes.
set(all_servers servers-1 servers-2 servers-3)
set(plane_needs go micromamba servers)
# Go's build cache is keyed on the flags, so the tests share them. Inlining takes much of the time to compile Kubernetes' libraries.
set(quick_go_flags "-trimpath -gcflags=all=-dwarf=false '-gcflags=...k8s.io/...=-dwarf=false -l'")
set(lane_table ${CMAKE_CURRENT_BINARY_DIR}/lanes.tsv)
file(WRITE ${lane_table} "")

# lane(NAME SCHEDULE DESCRIPTION [LABEL]) starts a lane. The schedule is pull-requests or weekly, and the workflow of that name must list the
# lane. It can also be manual, with the reason in the description.
function(lane name schedule description)
  file(APPEND ${lane_table} "${name}\t${schedule}\t${description}\n")
  if(NOT schedule STREQUAL "pull-requests")
    list(APPEND ARGN extended)
  endif()
  set(lane_labels ${name} ${ARGN} PARENT_SCOPE)
endfunction()

# lane_test(NAME [ALONE] [BY_NAME] [PLAIN_GO] [SECONDS estimate] [NEEDS prerequisite...] [LOCKS lock...] COMMAND word...) adds a test to the current lane.
# scripts/with provides the prerequisites. Tests with servers start first, and the others use the idle CPU time at a low priority.
# Within each group, tests with a higher estimate start first. PLAIN_GO compiles Go as users do, for published files and benchmarks.
# A BY_NAME test repeats a part of another test, so it exists only in the configuration "by-name", which also has all other tests.
function(lane_test name)
  cmake_parse_arguments(PARSE_ARGV 1 test "ALONE;BY_NAME;PLAIN_GO" "SECONDS" "NEEDS;LOCKS;COMMAND")
  if(NOT test_LOCKS MATCHES "servers" AND NOT test_ALONE)
    set(priority nice -n 15)
  endif()
  set(configurations by-name)
  if(NOT test_BY_NAME)
    list(APPEND configurations lanes)
  endif()
  add_test(NAME ${name} CONFIGURATIONS ${configurations} WORKING_DIRECTORY ${PROJECT_SOURCE_DIR} COMMAND_EXPAND_LISTS
    COMMAND ${priority} ${PROJECT_SOURCE_DIR}/scripts/with ${test_NEEDS} -- ${test_COMMAND})
  # Short-lived Go programs spend a fifth of their time collecting garbage with the default GOGC.
  set(environment CGO_ENABLED=0 GOGC=400 PYTHONDONTWRITEBYTECODE=1 PYTHON=${PRAVEGAGEN_PYTHON})
  set(cost "0${test_SECONDS}")
  if(NOT test_PLAIN_GO)
    set(go_flags ${quick_go_flags})
  endif()
  if(test_LOCKS MATCHES "servers")
    # Dozens of servers share the CPUs. With one thread each, they wake each other less often.
    list(APPEND environment GOMAXPROCS=1)
    string(APPEND go_flags " -p=2")
    math(EXPR cost "${cost} + 10000")
  endif()
  set_tests_properties(${name} PROPERTIES LABELS "${lane_labels}" RESOURCE_LOCK "${test_LOCKS}" RUN_SERIAL ${test_ALONE} COST ${cost}
    ENVIRONMENT "${environment}" TIMEOUT 5400 ENVIRONMENT_MODIFICATION "GOFLAGS=string_prepend:${go_flags} ")
endfunction()

# preset_test(NAME PRESET [ctest option...]) builds another preset and runs its tests.
function(preset_test name preset)
  lane_test(${name} SECONDS 400 LOCKS ${preset} COMMAND sh -c "cmake --preset $0 -DPRAVEGAGEN_SEED=${PRAVEGAGEN_SEED} &&
    cmake --build --preset $0 --parallel 2 && ctest --preset $0 --parallel 2 --no-tests=error \"$@\"" ${preset} ${ARGN})
endfunction()

# plane_test(NAME SLOT CASES [lane_test option...] [THOROUGH]) runs a list of functions or classes of test_control_plane.py.
function(plane_test name slot cases)
  cmake_parse_arguments(PARSE_ARGV 3 test "THOROUGH" "" "")
  list(TRANSFORM cases PREPEND tests/e2e/control-plane/test_control_plane.py::)
  if(test_THOROUGH)
    list(APPEND cases --thorough)
  endif()
  lane_test(${name} NEEDS ${plane_needs} ${test_UNPARSED_ARGUMENTS} LOCKS servers-${slot}
    COMMAND ${python} ${pytest} -s ${cases})
endfunction()

# The tests of this lane are defined beside their default forms.
lane(full-inputs pull-requests "All generated inputs of the default tests, very large inputs, and the installed files")

lane(lint pull-requests "Formatters, linters and type checkers")
lane_test(linters SECONDS 200 NEEDS lint wasm go node python library LOCKS lint COMMAND scripts/lint)
lane_test(kubernetes-types NEEDS go COMMAND scripts/generate/kubernetes-types/generate --check)

lane(bindings pull-requests "The Go, Python and JavaScript packages, the WebAssembly modules and the playground")
lane_test(wasm-build SECONDS 300 NEEDS node LOCKS wasm COMMAND tests/api/bindings.sh wasm)
lane_test(wasm-current COMMAND sh -c "cmp build/wasm/pravegagen.wasm go/pravegagen.wasm &&
  cmp build/wasm/pravegagen-cli.wasm bindings/pravegagen-cli.wasm || (echo Run scripts/generate/all, and commit the modules. && false)")
set_tests_properties(wasm-build PROPERTIES FIXTURES_SETUP wasm)
set_tests_properties(wasm-current PROPERTIES FIXTURES_REQUIRED wasm)
lane_test(python SECONDS 90 NEEDS python COMMAND tests/api/bindings.sh python ${tool})
lane_test(javascript NEEDS node COMMAND tests/api/bindings.sh javascript)
set(launcher_tests ${PROJECT_SOURCE_DIR}/tests/cli/test_launcher.py ${PROJECT_SOURCE_DIR}/tests/cli/test_command_line.py)
lane_test(pip-command SECONDS 200 NEEDS python COMMAND tests/api/bindings.sh pip ${tool} ${launcher_tests})
lane_test(npm-command SECONDS 200 NEEDS node COMMAND tests/api/bindings.sh npm ${tool} ${launcher_tests})
lane_test(package-upgrades SECONDS 200 NEEDS python pipx node COMMAND ${python} ${pytest} tests/api/packages/test_upgrade.py)
lane_test(go-binding SECONDS 60 NEEDS go library COMMAND go -C bindings/go test -race -vet=off -count=1 .)
lane_test(go-module SECONDS 100 NEEDS go library COMMAND tests/api/go-module/run.sh ${tool})
lane_test(operator-manifests NEEDS go micromamba COMMAND go -C operator test -vet=off -count=1 .)
lane_test(site SECONDS 60 NEEDS python node browser COMMAND sh -c "scripts/site && node --test --test-reporter spec bindings/js/playground/")

set(writer ${python} tests/differential/writer/run.py $<TARGET_FILE:writer_roundtrip_driver> --require-go)
set(pass_through ${python} tests/differential/pass-through/run.py $<TARGET_FILE:pass_through_parity_driver> --require-go)
set(reader ${python} tests/differential/reader/run.py --reader $<TARGET_FILE:reader_parity>)
set(servers ${python} tests/differential/servers/run.py --pravegagen ${tool})
lane(differential pull-requests "Comparisons with Kubernetes' Go libraries, the servers' configuration code and released commits")
lane_test(writer-roundtrip NEEDS go COMMAND ${writer} --count 500)
lane_test(quantity-parity NEEDS go COMMAND ${python} tests/differential/quantity/run.py $<TARGET_FILE:quantity_parity_driver> --require-go)
lane_test(pass-through-parity SECONDS 80 NEEDS go COMMAND ${pass_through} --count 10000)
lane_test(reader-parity NEEDS go COMMAND ${reader})
lane_test(pod-security NEEDS go COMMAND ${python} tests/differential/pod-security/run.py ${tool})
lane_test(image-references NEEDS go COMMAND go run -C tests/differential/images . ${tool})
lane_test(zoo-cfg NEEDS servers COMMAND ${python} tests/differential/zoo-cfg/run.py ${tool})
lane_test(start-scripts NEEDS servers LOCKS maven COMMAND ${python} tests/differential/servers/start_scripts.py ${tool})
lane_test(server-parity NEEDS servers LOCKS maven servers-3 COMMAND ${servers} bookie zookeeper pravega-0.13.0 --count 1500)
lane_test(azure-growth NEEDS servers LOCKS maven COMMAND ${python} tests/differential/servers/azure_growth.py ${tool})
lane_test(server-jar-current NEEDS servers LOCKS maven COMMAND sh -c
  "\"$@\" | cmp - libpravegagen/src/model/server_jar.inc && \"$@\" streams | cmp - libpravegagen/src/model/streams_jar.inc" sh
  ${python} scripts/generate/server-jar)
lane_test(identity-check SECONDS 600 NEEDS root go node servers LOCKS maven servers-3
  COMMAND ${python} ${pytest} tests/e2e/cluster/test_identity_check.py tests/e2e/cluster/test_storage_copies.py)
lane_test(agent-patches SECONDS 900 NEEDS root go node servers LOCKS maven servers-3
  COMMAND ${python} ${pytest} -s tests/e2e/cluster/test_agent_patches.py tests/e2e/cluster/test_streams_program.py tests/e2e/cluster/test_patch_failures.py)
lane_test(passwords SECONDS 600 NEEDS root go node servers LOCKS maven servers-3
  COMMAND ${python} ${pytest} tests/e2e/cluster/test_passwords.py)
lane_test(permissions SECONDS 900 NEEDS root go node servers LOCKS maven servers-3
  COMMAND ${python} ${pytest} -s tests/e2e/cluster/test_permissions.py)
lane_test(all-routes COMMAND ${python} tests/cli/routes/run.py ${tool} --all)
lane_test(all-deployment-routes SECONDS 120 COMMAND ${python} tests/cli/routes/deployments.py ${tool} --all)
lane_test(all-combinations SECONDS 150 COMMAND ${python} ${pytest} -s --thorough tests/cli/graph/test_combinations.py::test_larger_combinations)
lane_test(released-inputs COMMAND ${python} tests/differential/released.py ${tool})

lane(sanitizers pull-requests "The unit tests, the CLI cases, the executor and the operator's logic under ASan and UBSan")
preset_test(asan asan -R "^(test_|(cli|fleet|apply|executors-full|reconcile|drift|simulation)$)" -E "^test_property")

lane(integrations pull-requests "Helm, kustomize, Argo CD, Flux, Prometheus and a browser")
lane_test(sarif NEEDS python COMMAND python3 tests/integrations/sarif.py ${tool})
lane_test(pipelines SECONDS 50 NEEDS integrations go micromamba COMMAND ${python} ${pytest} tests/integrations/test_pipelines.py)
lane_test(bundles SECONDS 150 NEEDS integrations go micromamba COMMAND ${python} tests/integrations/bundles/run.py ${tool})
lane_test(monitoring SECONDS 70 COMMAND ${python} tests/integrations/monitoring/run.py --pravegagen ${tool})
lane_test(graph NEEDS browser COMMAND ${python} tests/integrations/graph/run.py ${tool})
lane_test(plan-page NEEDS node browser COMMAND node --test-reporter spec tests/integrations/graph/plan-page.test.js ${tool})

lane(performance pull-requests "How time and memory grow with the input")
lane_test(growth ALONE COMMAND ${python} bench/growth ${tool})
lane_test(crowded-namespace COMMAND ${python} ${pytest} -s tests/simulation/test_crowded_namespace.py)

set(operator ${python} ${pytest} -s tests/e2e/control-plane/test_operator.py)
lane(control-plane pull-requests "Plans, the guard, the CRDs, the operator and the manual on a real control plane" e2e)
plane_test(plan-scripts 1 test_plans SECONDS 140)
plane_test(killed-scripts 2 test_killed_scripts SECONDS 130)
plane_test(controllers 2 "test_behaviour;test_adoption" SECONDS 120)
plane_test(newest-controller 2 TestNewestController SECONDS 120)
plane_test(guard 1 test_guard integrations SECONDS 300)
plane_test(api-server 3 "test_batch;test_definitions;test_gallery_resources" SECONDS 120)
lane_test(docs-on-cluster SECONDS 110 NEEDS ${plane_needs} integrations library LOCKS servers-3
  COMMAND sh -c "scripts/tools kustomize helm3 helm4 && \"$@\"" sh ${python} tests/docs/commands.py --cluster ${tool})
lane_test(operator SECONDS 200 NEEDS ${plane_needs} LOCKS servers-3 COMMAND ${operator}::test_scenarios)
lane_test(environments SECONDS 100 NEEDS ${plane_needs} LOCKS servers-1 COMMAND ${python} ${pytest} -s tests/e2e/control-plane/test_environments.py)
lane_test(tanka SECONDS 100 NEEDS ${plane_needs} LOCKS servers-2 COMMAND ${python} ${pytest} -s tests/e2e/control-plane/test_tanka.py)
lane_test(embedding-examples SECONDS 100 NEEDS ${plane_needs} c-loop library LOCKS servers-1
  COMMAND ${python} ${pytest} -s tests/e2e/control-plane/test_embedding.py)

lane(static-analysis weekly "Clang's static analyzer on the library and the command")
lane_test(analyzer NEEDS lint wasm go node python library LOCKS lint COMMAND scripts/lint --analyze)

set(seeds ${python} ${pytest} tests/simulation/test_seeds.py)
lane(simulation-seeds weekly "10,000 seeds of the simulation, and the operator killed after every write")
lane_test(all-seeds-1 SECONDS 1300 COMMAND ${seeds}::test_library --seeds=1-5000)
lane_test(all-seeds-2 SECONDS 1300 COMMAND ${seeds}::test_library --seeds=5001-10000)
lane_test(all-command-seeds COMMAND ${seeds}::test_apply tests/simulation/test_seeds.py::test_script
          tests/simulation/test_seeds.py::test_json_commands tests/simulation/test_seeds.py::test_workflow --seeds=1-100)
lane_test(all-kills COMMAND ${python} ${pytest} tests/api/reconcile --thorough)

lane(simulation-proofs weekly "The simulation detects each removed check, and the plans of released commits can be finished")
lane_test(mutations SECONDS 60 COMMAND ${python} ${pytest} tests/simulation/test_mutations.py::test_missing_check_is_detected)
lane_test(released-executors SECONDS 400 COMMAND ${python} ${pytest} tests/simulation/test_released.py)

lane(differential-long weekly "The comparisons with more inputs, and those with the upstream operators and BookKeeper's shell")
lane_test(writer-roundtrip-long NEEDS go COMMAND ${writer} --count 2000)
lane_test(pass-through-parity-long NEEDS go COMMAND ${pass_through} --count 30000)
lane_test(reader-parity-long NEEDS go COMMAND ${reader} --count=250000 --seed=2)
lane_test(server-parity-long NEEDS servers LOCKS maven servers-3 COMMAND ${servers} --count 30000)
lane_test(all-verdicts COMMAND ${python} tests/cli/verdicts/run.py ${tool})
lane_test(bookie-shells NEEDS servers micromamba LOCKS maven servers-3 COMMAND ${python} tests/differential/servers/bookie_jobs.py ${tool})
lane_test(operators NEEDS go COMMAND ${python} tests/differential/operators/run.py ${tool})

lane(sanitizers-long weekly "All default tests under ASan and UBSan")
preset_test(asan-default asan -LE full-inputs)

lane(sanitizers-full-inputs weekly "The lane full-inputs under ASan and UBSan, and the tests that start threads under ThreadSanitizer")
preset_test(asan-full-inputs asan -L full-inputs)
preset_test(tsan tsan -R "^(test_unit|test_capi_threads|fleet)$")

lane(fuzzing weekly "Each fuzz target for two minutes")
lane_test(fuzzing NEEDS extended COMMAND tests/fuzz/run 120)

lane(coverage weekly "Line and branch coverage of the library by the default tests")
preset_test(coverage coverage -LE full-inputs)
# Branches that only exceptions take are excluded.
lane_test(coverage-report NEEDS extended COMMAND gcovr --root . --filter libpravegagen/ --exclude-throw-branches
  --exclude-unreachable-branches --fail-under-line 92 --fail-under-branch 80 --print-summary build/coverage/libpravegagen)
set_tests_properties(coverage PROPERTIES FIXTURES_SETUP coverage)
set_tests_properties(coverage-report PROPERTIES FIXTURES_REQUIRED coverage)

lane(toolchains weekly "Builds with the current clang, Boost and CMake, and with libc++")
lane_test(toolchains NEEDS micromamba python COMMAND tests/api/toolchains.sh)

lane(packages weekly "The Debian packages, and all generated files")
lane_test(debian-packages PLAIN_GO NEEDS root extended COMMAND sh -c
  "\"$@\" tests/api/packages/run.py && \"$@\" tests/api/packages/image.py build/packages/*.deb" sh ${python})
lane_test(generated-files PLAIN_GO LOCKS wasm COMMAND scripts/generate/all --check ${tool})

lane(release-files weekly "The files of a release")
lane_test(release-files PLAIN_GO NEEDS root servers COMMAND sh -c "scripts/release && tests/api/packages/release.sh build/dist")

lane(benchmarks weekly "The benchmarks of the library, the packages and the operator")
lane_test(benchmarks ALONE COMMAND ${python} bench/run)
lane_test(peers ALONE NEEDS python node go COMMAND bench/peers)
lane_test(go-benchmarks ALONE PLAIN_GO NEEDS go library COMMAND tests/api/go-module/run.sh ${tool} --bench)
lane_test(operator-scale ALONE PLAIN_GO NEEDS ${plane_needs} COMMAND ${operator}::test_benchmark)

lane(control-plane-long weekly "The slow forms of the lane control-plane, random inputs, and injected faults that its checks must detect")
plane_test(plan-scripts-long 1 test_plans THOROUGH)
plane_test(random-stacks 1 test_random_stacks)
plane_test(killed-scripts-long 2 test_killed_scripts THOROUGH)
plane_test(control-plane-faults 2 test_checks_detect_faults)
plane_test(api-server-long 3 "test_batch;test_definitions" THOROUGH)

lane(control-plane-scenarios weekly "Interference, shared namespaces, existing volumes and a killed apply on a real control plane")
plane_test(interference 1 TestInterference)
plane_test(shared-namespace 2 TestOwnership node)
plane_test(existing-volumes 3 TestExistingVolumes)
plane_test(killed-apply 3 test_killed_apply integrations)

lane(operator-scenarios weekly "Every scenario of the operator, with and without kills")
lane_test(operator-scenarios NEEDS ${plane_needs} LOCKS servers-3 COMMAND ${operator}::test_scenarios --thorough)

set(gitops ${python} ${pytest} -s tests/e2e/gitops/test_gitops.py)
lane(gitops weekly "The controllers of Argo CD and Flux")
lane_test(gitops NEEDS root ${plane_needs} LOCKS ${all_servers} COMMAND ${gitops})

include(e2e/cluster/lanes.cmake)
