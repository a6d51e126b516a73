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
        part: [all, faults, full-load, postgres-all, benchmarks, peers, deploy, release]
    # The same container as in build.yml.
    container:
      image: buildpack-deps:bookworm-scm
      options: --privileged --init --volume /dev:/dev
    steps:
      - uses: actions/checkout@v5
        with:
          # The test of the upgrade builds the newest release from its commit.
          fetch-depth: 0
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: git config --global --add safe.directory "$PWD"
      - run: .ci/nightly ${{ matrix.part }}
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: reports-${{ matrix.part }}
          path: |
            */target/*-reports
            */*/target/*-reports
            cluster-tests/target/sandbox/**/*.log
            cluster-tests/target/sandbox/**/report.md
