name: Release
on:
  push: {tags: ['v*']}
permissions: {contents: write}
jobs:
  release:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with: {fetch-depth: 0, persist-credentials: false}
      - uses: mamba-org/setup-micromamba@v3
      - run: .github/in-debian scripts/check release-files
      - run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes-file build/dist/NOTES.md build/dist/*
        env:
          GH_TOKEN: ${{ github.token }}
