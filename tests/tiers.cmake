# The tests that need more than Debian packages. They exist only in the CTest configuration "tiers", so a plain `ctest` never runs them.
# scripts/check describes the tiers.
option(PRAVEGAGEN_THOROUGH "Give the tests outside the default tier their full set of inputs" OFF)

set(tool $<TARGET_FILE:pravegagen>)
set(thorough $<BOOL:${PRAVEGAGEN_THOROUGH}>)
set(python ${PRAVEGAGEN_PYTHON} -B)
# Servers have time limits, so only three tests with a control plane run at once, and none runs beside real nodes.
set(all_servers servers-1 servers-2 servers-3)
# Go's build cache is keyed on the flags, so the tests share them. Inlining takes much of the time to compile Kubernetes' libraries.
set(quick_go_flags "-trimpath -gcflags=all=-dwarf=false '-gcflags=...k8s.io/...=-dwarf=false -l'")

# tier_test(TIER NAME [ALONE] [SECONDS estimate] [NEEDS prerequisite...] [LOCKS lock...] COMMAND word...)
# scripts/with provides the prerequisites. Tests with servers start first, and the others use the idle CPU time at a low priority.
# Within each group, tests with a higher estimate start first.
function(tier_test tier name)
  cmake_parse_arguments(PARSE_ARGV 2 test "ALONE" "SECONDS" "NEEDS;LOCKS;COMMAND")
  if(NOT test_LOCKS MATCHES "servers" AND NOT test_ALONE)
    set(priority nice -n 15)
  endif()
  add_test(NAME ${name} CONFIGURATIONS tiers WORKING_DIRECTORY ${PROJECT_SOURCE_DIR} COMMAND_EXPAND_LISTS
    COMMAND ${priority} ${PROJECT_SOURCE_DIR}/scripts/with ${test_NEEDS} -- ${test_COMMAND})
  # Short-lived Go programs spend a fifth of their time collecting garbage with the default GOGC.
  set(environment CGO_ENABLED=0 GOGC=400 PYTHONDONTWRITEBYTECODE=1)
  set(cost "0${test_SECONDS}")
  # The extended tier builds published files and runs benchmarks, so it compiles Go as users do.
  if(NOT tier STREQUAL "extended")
    set(go_flags ${quick_go_flags})
  endif()
  if(test_LOCKS MATCHES "servers")
    # Dozens of servers share the CPUs. With one thread each, they wake each other less often.
    list(APPEND environment GOMAXPROCS=1)
    string(APPEND go_flags " -p=2")
    math(EXPR cost "${cost} + 10000")
  endif()
  set_tests_properties(${name} PROPERTIES LABELS ${tier} RESOURCE_LOCK "${test_LOCKS}" RUN_SERIAL ${test_ALONE} COST ${cost}
    ENVIRONMENT "${environment}" TIMEOUT $<IF:${thorough},0,5400>
    ENVIRONMENT_MODIFICATION "GOFLAGS=string_prepend:${go_flags} ")
endfunction()

# preset_test(TIER PRESET SECONDS [ctest option...]) builds another preset and runs its tests.
function(preset_test tier preset seconds)
  tier_test(${tier} ${preset} SECONDS ${seconds} COMMAND sh -c
    "cmake --preset $0 && cmake --build --preset $0 --parallel 2 && ctest --preset $0 --parallel 2 --no-tests=error \"$@\"" ${preset} ${ARGN})
endfunction()

tier_test(lint linters SECONDS 200 NEEDS lint wasm go node python library COMMAND scripts/lint $<${thorough}:--analyze>)
tier_test(lint kubernetes-types NEEDS go COMMAND scripts/generate/kubernetes-types/generate --check)

tier_test(bindings wasm-build SECONDS 150 NEEDS node COMMAND tests/api/bindings.sh wasm)
tier_test(bindings python SECONDS 90 NEEDS python COMMAND tests/api/bindings.sh python ${tool})
tier_test(bindings javascript NEEDS node COMMAND tests/api/bindings.sh javascript)
tier_test(bindings pip-command SECONDS 200 NEEDS python COMMAND tests/api/bindings.sh pip ${tool})
tier_test(bindings npm-command SECONDS 200 NEEDS node COMMAND tests/api/bindings.sh npm ${tool})
tier_test(bindings go-binding SECONDS 60 NEEDS go library COMMAND go -C bindings/go test -race -vet=off -count=1 .)
tier_test(bindings go-module SECONDS 100 NEEDS go library COMMAND tests/api/go-module/run.sh ${tool})
tier_test(bindings operator-manifests NEEDS go micromamba COMMAND go -C operator test -vet=off -count=1 .)
tier_test(bindings site SECONDS 60 NEEDS python node browser COMMAND sh -c "scripts/site && node --test --test-reporter spec bindings/js/playground/")

tier_test(differential writer-roundtrip NEEDS go COMMAND ${python} tests/differential/writer/run.py $<TARGET_FILE:writer_roundtrip_driver>
  --require-go --count $<IF:${thorough},2000,500>)
tier_test(differential quantity-parity NEEDS go COMMAND ${python} tests/differential/quantity/run.py $<TARGET_FILE:quantity_parity_driver>
  --require-go)
tier_test(differential pass-through-parity SECONDS 80 NEEDS go COMMAND ${python} tests/differential/pass-through/run.py
  $<TARGET_FILE:pass_through_parity_driver> --require-go --count $<IF:${thorough},30000,10000>)
tier_test(differential reader-parity NEEDS go COMMAND ${python} tests/differential/reader/run.py --reader $<TARGET_FILE:reader_parity>
  $<${thorough}:--count=250000> $<${thorough}:--seed=2>)
tier_test(differential pod-security NEEDS go COMMAND ${python} tests/differential/pod-security/run.py ${tool})
tier_test(differential zoo-cfg NEEDS servers COMMAND ${python} tests/differential/zoo-cfg/run.py ${tool})
tier_test(differential start-scripts NEEDS servers LOCKS maven COMMAND ${python} tests/differential/servers/start_scripts.py ${tool})
if(PRAVEGAGEN_THOROUGH)
  set(server_inputs --count 30000)
else()
  set(server_inputs bookie zookeeper pravega-0.13.0 --count 1500)
endif()
tier_test(differential server-parity NEEDS servers LOCKS maven servers-3 COMMAND ${python} tests/differential/servers/run.py
  --pravegagen ${tool} ${server_inputs})
tier_test(differential all-routes COMMAND ${python} tests/cli/routes/run.py ${tool} $<IF:${thorough},--all,--seed=2>)
tier_test(differential released-inputs COMMAND ${python} tests/differential/released.py ${tool})

# Everything takes ten times as long under the sanitizers, so CI omits the property tests and most tests that start the command repeatedly.
if(PRAVEGAGEN_THOROUGH)
  preset_test(sanitizers asan 400)
else()
  preset_test(sanitizers asan 400 -R "^(test_|cli$|fleet$)" -LE property)
endif()

tier_test(integrations sarif NEEDS python COMMAND python3 tests/integrations/sarif.py ${tool})
tier_test(integrations tools SECONDS 50 NEEDS integrations go micromamba COMMAND ${python} tests/integrations/run.py ${tool})
tier_test(integrations bundles SECONDS 150 NEEDS integrations go micromamba COMMAND ${python} tests/integrations/bundles/run.py ${tool})
tier_test(integrations monitoring SECONDS 70 COMMAND ${python} tests/integrations/monitoring/run.py --pravegagen ${tool})
tier_test(integrations graph NEEDS browser COMMAND ${python} tests/integrations/graph/run.py ${tool})
tier_test(integrations plan-page NEEDS node browser COMMAND node --test-reporter spec tests/integrations/graph/plan-page.test.js ${tool})

tier_test(performance growth ALONE COMMAND ${python} bench/growth $<IF:${thorough},1000,100> ${tool})

set(control_plane ${python} tests/e2e/control-plane/run.py --pravegagen ${tool} $<${thorough}:--thorough>)
set(plane_needs go micromamba servers)
tier_test(e2e real-nodes SECONDS 600 NEEDS root ${plane_needs} $<${thorough}:extended> $<${thorough}:node> LOCKS maven ${all_servers}
  COMMAND ${python} tests/e2e/cluster/run.py --pravegagen ${tool} $<${thorough}:--all>)
tier_test(e2e plan-scripts SECONDS 140 NEEDS ${plane_needs} LOCKS servers-1 COMMAND ${control_plane} --only plans)
tier_test(e2e killed-scripts SECONDS 130 NEEDS ${plane_needs} LOCKS servers-2 COMMAND ${control_plane} --only killed)
tier_test(e2e controllers SECONDS 120 NEEDS ${plane_needs} LOCKS servers-2 COMMAND ${control_plane} --only behaviour adoption)
tier_test(e2e guard SECONDS 100 NEEDS ${plane_needs} integrations LOCKS servers-1 COMMAND ${control_plane} --only guard)
tier_test(e2e api-server SECONDS 120 NEEDS ${plane_needs} LOCKS servers-3 COMMAND ${control_plane} --only batch definitions)
tier_test(e2e docs-on-cluster SECONDS 110 NEEDS ${plane_needs} integrations library LOCKS servers-3
  COMMAND sh -c "scripts/tools kustomize helm3 helm4 && \"$@\"" sh ${python} tests/docs/commands.py --cluster ${tool})
set(operator_tests ${python} tests/e2e/control-plane/operator_tests.py)
tier_test(e2e operator SECONDS 200 NEEDS ${plane_needs} LOCKS servers-3 COMMAND ${operator_tests})
set(gitops ${python} tests/e2e/gitops/run.py --pravegagen ${tool})
tier_test(e2e argocd SECONDS 150 NEEDS root ${plane_needs} LOCKS ${all_servers} COMMAND ${gitops} argocd-hook-short)
tier_test(e2e manifest-checks COMMAND ${python} tests/e2e/cluster/test_manifest_checks.py)

tier_test(extended all-kills COMMAND ${python} tests/api/reconcile/run.py $<TARGET_FILE:call_driver> --all)
tier_test(extended all-seeds SECONDS 1800 COMMAND ${python} tests/simulation/seeds.py ${tool} $<TARGET_FILE:call_driver>
  $<TARGET_FILE_DIR:cluster_client> --library=1-10000 --apply=1-100 --script=1-100)
tier_test(extended all-verdicts COMMAND ${python} tests/cli/verdicts/run.py ${tool})
tier_test(extended bookie-shells NEEDS servers micromamba LOCKS maven servers-3 COMMAND ${python} tests/differential/servers/bookie_jobs.py ${tool})
tier_test(extended operators NEEDS go COMMAND ${python} tests/differential/operators/run.py ${tool})
tier_test(extended random-stacks NEEDS ${plane_needs} LOCKS servers-1 COMMAND ${control_plane} --random 150)
tier_test(extended interference NEEDS ${plane_needs} LOCKS servers-2 COMMAND ${control_plane} --only interference)
tier_test(extended shared-namespace NEEDS ${plane_needs} node LOCKS servers-1 COMMAND ${control_plane} --only ownership)
tier_test(extended existing-volumes NEEDS ${plane_needs} LOCKS servers-2 COMMAND ${control_plane} --only volumes)
tier_test(extended killed-apply NEEDS ${plane_needs} integrations LOCKS servers-1 COMMAND ${control_plane} --only apply)
tier_test(extended control-plane-faults NEEDS ${plane_needs} LOCKS servers-2 COMMAND ${control_plane} --prove)
tier_test(extended operator-scenarios NEEDS ${plane_needs} LOCKS servers-3 COMMAND ${operator_tests} --all)
tier_test(extended gitops NEEDS root ${plane_needs} LOCKS ${all_servers} COMMAND ${gitops})
tier_test(extended operator-scale ALONE NEEDS ${plane_needs} COMMAND ${operator_tests} --measure --pravegagen ${tool})
tier_test(extended fuzzing NEEDS extended COMMAND tests/fuzz/run 120)
tier_test(extended toolchains NEEDS micromamba python COMMAND tests/api/toolchains.sh)
tier_test(extended debian-packages NEEDS root extended COMMAND sh -c
  "\"$@\" tests/api/packages/run.py && \"$@\" tests/api/packages/image.py build/packages/*.deb" sh ${python})
tier_test(extended release-files NEEDS root servers COMMAND sh -c "scripts/release && tests/api/packages/release.sh build/dist")
tier_test(extended shipped-images NEEDS root ${plane_needs} extended LOCKS maven ${all_servers} COMMAND ${python} tests/e2e/cluster/run.py
  --pravegagen ${tool} image-switch shipped-laptop shipped-tls shipped-users shipped-amazon shipped-hdfs shipped-token-plugin shipped-load)
tier_test(extended generated-files COMMAND scripts/generate/all --check ${tool})
tier_test(extended benchmarks ALONE COMMAND ${python} bench/run)
tier_test(extended go-benchmarks ALONE NEEDS go library COMMAND tests/api/go-module/run.sh ${tool} --bench)
preset_test(extended tsan 300 -L "capi|golden|large|unit")
preset_test(extended coverage 300)
# Branches that only exceptions take are excluded.
tier_test(extended coverage-report NEEDS extended COMMAND gcovr --root . --filter libpravegagen/ --exclude-throw-branches
  --exclude-unreachable-branches --fail-under-line 92 --fail-under-branch 80 --print-summary build/coverage/libpravegagen)
set_tests_properties(coverage PROPERTIES FIXTURES_SETUP coverage)
set_tests_properties(coverage-report PROPERTIES FIXTURES_REQUIRED coverage)
