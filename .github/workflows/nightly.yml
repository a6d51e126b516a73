name: nightly

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        suite: [matrix, full-load]
    # The same container as in build.yml.
    container:
      image: buildpack-deps:bookworm-scm
      options: --privileged --init --volume /dev:/dev
    steps:
      - uses: actions/checkout@v7
        with:
          # The test of the upgrade builds the newest release from its commit.
          fetch-depth: 0
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          package-manager-cache: false
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: git config --global --add safe.directory "$PWD"
      - run: .ci/suite ${{ matrix.suite }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: reports-${{ matrix.suite }}
          path: |
            */target/*-reports
            */*/target/*-reports
            cluster-tests/target/sandbox/**/*.log
            cluster-tests/target/sandbox/**/report.md
