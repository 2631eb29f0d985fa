name: Pull requests
on:
  pull_request:
  push: {branches: [main]}
permissions: {contents: read}
jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        lane: [default, full-inputs, lint, bindings, differential, sanitizers, integrations, performance, control-plane, real-nodes]
    steps:
      - uses: actions/checkout@v5
        with: {fetch-depth: 0, persist-credentials: false}
      - uses: mamba-org/setup-micromamba@v3
      - run: .github/in-debian scripts/check ${{ matrix.lane }}
