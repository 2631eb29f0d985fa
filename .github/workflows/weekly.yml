name: Weekly
on:
  schedule: [{cron: '17 2 * * 6'}]
  workflow_dispatch:
permissions: {contents: read}
jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        lane: [static-analysis, simulation-seeds, differential-long, sanitizers-long, sanitizers-full-inputs, fuzzing, coverage, toolchains,
               packages, release-files, benchmarks, control-plane-long, control-plane-scenarios, operator-scenarios, gitops, tutorials,
               install-tools, gallery-basics, gallery-placement, gallery-security, gallery-network, gallery-clouds, server-scenarios,
               ensemble-scenarios, zookeeper, credentials, network, failures, lost-data, sustained-load, default-load, quiet-alerts,
               firing-alerts, updates, upgrades, migrations, decommissions, interruptions, backups, operator-nodes, adoption, autoscaling,
               shipped-images, shipped-storage, restart-pauses, drain-pauses, fault-pauses, client-pauses, handovers, recent-updates,
               server-health, simulation-proofs]
    steps:
      - uses: actions/checkout@v5
        with: {fetch-depth: 0, persist-credentials: false}
      - uses: mamba-org/setup-micromamba@v3
      - run: .github/in-debian scripts/check ${{ matrix.lane }}
