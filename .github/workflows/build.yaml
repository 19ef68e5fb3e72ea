name: Build

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  verify:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
        java: [17]
        include:
          - os: ubuntu-latest
            java: 25
            # The formatter that runs on JDK 17 doesn't run on 25.
            options: -DskipChecks
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
          cache: maven
      - run: mvn -B -ntp verify ${{ matrix.options }}
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: reports-${{ matrix.os }}-${{ matrix.java }}
          path: "**/target/surefire-reports"

  cluster:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - uses: actions/setup-go@v6
        with:
          go-version: stable
          cache: false
      - name: Create a kind cluster
        run: |
          go install sigs.k8s.io/kind@v0.30.0
          .ci/kind "$RUNNER_TEMP/kubeconfig"
          echo "SLIPWAY_TEST_KUBECONFIG=$RUNNER_TEMP/kubeconfig" >>"$GITHUB_ENV"
      - name: Install an API server for the tests without pods
        run: |
          go install sigs.k8s.io/controller-runtime/tools/setup-envtest@release-0.22
          echo "SLIPWAY_API_SERVER=$(setup-envtest use -p path)" >>"$GITHUB_ENV"
      - run: .ci/run cluster
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: reports-cluster
          path: "**/target/surefire-reports"
