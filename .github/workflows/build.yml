name: build

on:
  push:
    branches: [main]
    tags: ['v*']
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        java: [17, 25]
    # .ci/run is written for Debian 12. The tests create namespaces and loop devices, and leave orphans for an init process to reap.
    container:
      image: buildpack-deps:bookworm-scm
      options: --privileged --init --volume /dev:/dev
    steps:
      - uses: actions/checkout@v5
        with:
          # The tests of upgrades build the releases from their commits.
          fetch-depth: 0
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: git config --global --add safe.directory "$PWD"
      - run: .ci/run

  packages:
    if: github.ref_type == 'tag'
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          # The tests of upgrades build the releases from their commits.
          fetch-depth: 0
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: |
            25
            17
      - name: Build the packages of the tag's version
        env:
          EMAIL: ${{ vars.MAINTAINER_EMAIL }}
        run: |
          version=${GITHUB_REF_NAME#v}
          url=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY
          out=$RUNNER_TEMP/packages
          mkdir "$out"
          mvn -DskipTests -Dcyclonedx.skip=false -Dpenstock.url="$url" -Dpenstock.email="${EMAIL:?set the variable MAINTAINER_EMAIL}" package
          JAVA_HOME=$JAVA_HOME_25_X64 deploy/bundle.sh "deploy/target/penstock-$version-linux-amd64.tar.gz"
          cp deploy/target/*.tar.gz deploy/target/*.deb target/penstock-sbom.json "$out"
          mvn -Prelease -pl client,client/testcontainers -Dpenstock.url="$url" -DaltDeploymentRepository="out::file://$out/maven" deploy
          (cd client/typescript && npm ci && npm pkg set repository.url="git+$url.git" && npm pack --pack-destination "$out")
          python3 client/python/build_backend.py "$out"
          helm package deploy/helm --destination "$out/helm"
          docker build -t "penstock:$version" deploy
          docker save "penstock:$version" --output "$out/penstock-$version-image.tar"
      - name: Test the image and the chart
        run: mvn verify -Pdeploy -Dpenstock.image="penstock:${GITHUB_REF_NAME#v}"
      - name: Upgrade a cluster of the last release to the Debian package
        run: |
          sudo apt-get update
          sudo apt-get install -y "$RUNNER_TEMP"/packages/*.deb
          mvn -Pslow -pl cluster-tests -am verify -Dit.test=UpgradeFromLevel8ClusterIT -Dpenstock.launcher=/usr/bin/penstock \
            -Dtest=none -Dsurefire.failIfNoSpecifiedTests=false -Dfailsafe.failIfNoSpecifiedTests=false
      - uses: actions/upload-artifact@v4
        with:
          name: packages
          path: ${{ runner.temp }}/packages

  # A package has the native libraries of the machine that builds it.
  other-platforms:
    if: github.ref_type == 'tag'
    needs: test
    strategy:
      fail-fast: false
      matrix:
        include:
          - {platform: linux-arm64, runner: ubuntu-24.04-arm}
          - {platform: macos-arm64, runner: macos-15}
          - {platform: macos-amd64, runner: macos-15-intel}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: |
            25
            17
      - name: Build the packages, and run the demo from the archive
        env:
          EMAIL: ${{ vars.MAINTAINER_EMAIL }}
          PLATFORM: ${{ matrix.platform }}
        run: |
          version=${GITHUB_REF_NAME#v}
          url=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY
          mvn -DskipTests -Dpenstock.url="$url" -Dpenstock.email="${EMAIL:?set the variable MAINTAINER_EMAIL}" package
          JAVA_HOME=${JAVA_HOME_25_ARM64:-$JAVA_HOME_25_X64} deploy/bundle.sh "deploy/target/penstock-$version-$PLATFORM.tar.gz"
          tar xzf "deploy/target/penstock-$version-$PLATFORM-jre.tar.gz" -C "$RUNNER_TEMP"
          cd "$RUNNER_TEMP/penstock-$version"
          test -s "client/penstock-client-$version.tgz"
          ./penstock demo --scenario failover --duration 30s
      - uses: actions/upload-artifact@v4
        with:
          name: packages-${{ matrix.platform }}
          path: |
            deploy/target/*.tar.gz
            deploy/target/*.deb
