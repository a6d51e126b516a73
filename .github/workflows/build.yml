name: build

on:
  push:
    branches: [main]
    tags: ['v*']
  pull_request:

permissions:
  contents: read

env:
  REPOSITORY_URL: ${{ github.server_url }}/${{ github.repository }}
  MAINTAINER_EMAIL: ${{ vars.MAINTAINER_EMAIL || format('{0}@users.noreply.github.com', github.repository_owner) }}

jobs:
  plan:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    outputs:
      shards: ${{ steps.plan.outputs.shards }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - id: plan
        run: |
          shards=$(java testkit/src/main/java/dev/penstock/testkit/RunPlan.java shards)
          echo "shards=$shards" >> "$GITHUB_OUTPUT"

  test:
    needs: plan
    strategy:
      fail-fast: false
      matrix:
        shard: ${{ fromJSON(needs.plan.outputs.shards) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    # .ci/run is written for Debian 12. The tests create namespaces and loop devices, and leave orphans for an init process to reap.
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
      # .ci/install gets Maven and the other programs with it.
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: git config --global --add safe.directory "$PWD"
      - name: Refuse a wrong tag before the long tests
        if: github.ref_type == 'tag'
        run: deploy/release.sh "$GITHUB_REF_NAME" notes
      - run: .ci/run ${{ matrix.shard }}
      - name: Lint all files of a release
        if: github.ref_type == 'tag' && matrix.shard == 1
        shell: bash
        run: source .ci/install && .ci/lint all

  # The packages have the native libraries of the machine that builds them. The first machine also makes the files that have none.
  packages:
    if: github.ref_type == 'tag'
    needs: test
    strategy:
      fail-fast: false
      matrix:
        include:
          - {platform: linux-amd64, runner: ubuntu-24.04, parts: notes installer chart packages clients}
          - {platform: linux-arm64, runner: ubuntu-24.04-arm, parts: packages}
          - {platform: macos-arm64, runner: macos-15, parts: packages}
          - {platform: macos-amd64, runner: macos-15-intel, parts: packages}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 75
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
      - run: .ci/install-maven "$RUNNER_TEMP" >> "$GITHUB_PATH"
      - name: Make the files
        run: deploy/release.sh "$GITHUB_REF_NAME" ${{ matrix.parts }}
      - uses: actions/upload-artifact@v7
        with:
          name: files-${{ matrix.platform }}
          path: target/dist
      - name: Install the archive with the installer, and run the demo
        run: |
          deploy/release.sh "$GITHUB_REF_NAME" installer checksums
          sh target/dist/install.sh --from "file://$PWD/target/dist" --prefix "$RUNNER_TEMP"
          cd "$RUNNER_TEMP"
          bin/penstock demo --scenario failover --duration 30s
      - name: Test the image and the chart, and rehearse the release
        if: matrix.platform == 'linux-amd64'
        run: |
          pipx install twine
          docker build -t "penstock:${GITHUB_REF_NAME#v}" deploy
          mvn verify -Pslow -Dgroups=deploy,release -Dpenstock.image="penstock:${GITHUB_REF_NAME#v}"
      - name: Upgrade a cluster of the last release to the Debian package
        if: matrix.platform == 'linux-amd64'
        run: |
          sudo apt-get update
          sudo apt-get install -y ./target/dist/*.deb
          mvn -Pslow -pl cluster-tests -am verify -Dit.test=UpgradeClusterIT -Dpenstock.launcher=/usr/bin/penstock \
            -Dtest=none -Dsurefire.failIfNoSpecifiedTests=false -Dfailsafe.failIfNoSpecifiedTests=false

  release:
    needs: packages
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
      id-token: write
      attestations: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          pattern: files-*
          merge-multiple: true
          path: target/dist
      - run: deploy/release.sh "$GITHUB_REF_NAME" checksums
      - uses: actions/attest-build-provenance@v4
        with:
          subject-path: target/dist/*
      - run: deploy/publish.sh "$GITHUB_REF_NAME" github
        env:
          GH_TOKEN: ${{ github.token }}

  # Each destination has a job, so that one that fails can run again alone. It uploads nothing until the maintainer has set it up.
  # npm and PyPI trust the name of this file and that of the environment, which tells these jobs from the others that have an id-token.
  clients:
    needs: release
    strategy:
      fail-fast: false
      matrix:
        destination: [npm, pypi]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    environment: ${{ matrix.destination }}
    permissions:
      contents: read
      id-token: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: gh release download "$GITHUB_REF_NAME" --dir target/dist
        env:
          GH_TOKEN: ${{ github.token }}
      - if: matrix.destination == 'npm'
        uses: actions/setup-node@v7
        with:
          node-version: 26
          package-manager-cache: false
      - if: matrix.destination == 'pypi'
        run: pipx install twine
      - run: deploy/publish.sh "$GITHUB_REF_NAME" ${{ matrix.destination }}
        env:
          NPM_PUBLISH: ${{ vars.NPM_PUBLISH }}
          PYPI_PUBLISH: ${{ vars.PYPI_PUBLISH }}
          # The script learns only that a token is set, so that it fails instead of leaving out a destination that the maintainer wants.
          NPM_TOKEN: ${{ secrets.NPM_TOKEN && 'set' }}
          PYPI_TOKEN: ${{ secrets.PYPI_TOKEN && 'set' }}

  maven:
    needs: release
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - run: gh release download "$GITHUB_REF_NAME" --dir target/dist
        env:
          GH_TOKEN: ${{ github.token }}
      - run: deploy/publish.sh "$GITHUB_REF_NAME" maven
        env:
          MAVEN_CENTRAL_URL: ${{ vars.MAVEN_CENTRAL_URL }}
          MAVEN_CENTRAL_USERNAME: ${{ secrets.MAVEN_CENTRAL_USERNAME }}
          MAVEN_CENTRAL_PASSWORD: ${{ secrets.MAVEN_CENTRAL_PASSWORD }}
          MAVEN_GPG_KEY: ${{ secrets.MAVEN_GPG_KEY }}
          MAVEN_GPG_PASSPHRASE: ${{ secrets.MAVEN_GPG_PASSPHRASE }}

  image:
    if: vars.IMAGE != ''
    needs: release
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: read
      id-token: write
      attestations: write
    steps:
      - uses: actions/checkout@v7
      - run: gh release download "$GITHUB_REF_NAME" --dir target/dist
        env:
          GH_TOKEN: ${{ github.token }}
      - uses: docker/setup-qemu-action@v4
      - uses: docker/setup-buildx-action@v4
      - id: push
        run: deploy/publish.sh "$GITHUB_REF_NAME" image
        env:
          IMAGE: ${{ vars.IMAGE }}
          IMAGE_USERNAME: ${{ secrets.IMAGE_USERNAME }}
          IMAGE_PASSWORD: ${{ secrets.IMAGE_PASSWORD }}
      - uses: actions/attest-build-provenance@v4
        with:
          subject-name: ${{ vars.IMAGE }}
          subject-digest: ${{ steps.push.outputs.digest }}
