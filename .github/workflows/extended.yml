name: Extended tests
on:
  schedule: [{cron: '17 2 * * 6'}]
  workflow_dispatch:
permissions: {contents: read}
jobs:
  extended:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v5
        with: {fetch-depth: 0, persist-credentials: false}
      - uses: mamba-org/setup-micromamba@v2
      - run: .github/in-debian scripts/check extended
