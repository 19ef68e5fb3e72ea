name: Build

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "0 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  verify:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
        java: [25]
        include:
          - os: ubuntu-latest
            java: 21
          - os: ubuntu-latest
            java: 17
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
          cache: maven
      - run: mvn -B -ntp verify
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: reports-${{ matrix.os }}-${{ matrix.java }}
          path: "**/target/surefire-reports"

  # Parts of .ci/run, which installs the API server and the definitions of Strimzi and of the Gateway API.
  parts:
    name: ${{ matrix.part }}
    strategy:
      fail-fast: false
      matrix:
        # A change runs the plain parts. The weekly run and a run by hand have the manual, the exposures, the meshes and the mutation tests.
        part: >-
          ${{ fromJSON((github.event_name == 'push' || github.event_name == 'pull_request')
          && '["readme thorough api-server refusals", "journeys"]' || '["manual", "exposures", "mesh", "osm", "mutations"]') }}
    runs-on: ubuntu-latest
    timeout-minutes: 60
    env:
      NEEDS_CLUSTER: ${{ contains(fromJSON('["journeys", "exposures", "mesh", "osm"]'), matrix.part) }}
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - if: env.NEEDS_CLUSTER == 'true'
        uses: actions/setup-go@v6
        with:
          go-version: stable
          cache: false
      - name: Create a kind cluster
        if: env.NEEDS_CLUSTER == 'true'
        run: |
          go install sigs.k8s.io/kind@v0.32.0
          .ci/kind "$RUNNER_TEMP/kubeconfig"
          echo "SLIPWAY_TEST_KUBECONFIG=$RUNNER_TEMP/kubeconfig" >>"$GITHUB_ENV"
      - name: Install istioctl
        if: matrix.part == 'mesh'
        shell: bash
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          gh release download 1.31.0 --repo istio/istio --pattern 'istioctl-*-linux-amd64.tar.gz' --output - | tar -xz -C "$RUNNER_TEMP"
          echo "ISTIOCTL=$RUNNER_TEMP/istioctl" >>"$GITHUB_ENV"
      - name: Install Open Service Mesh
        if: matrix.part == 'osm'
        run: >-
          helm install osm osm --repo https://openservicemesh.github.io/osm --version 1.2.4
          --kubeconfig "$SLIPWAY_TEST_KUBECONFIG" --namespace osm-system --create-namespace --wait --timeout 10m
          --set osm.osmController.resource.requests.cpu=0.1,osm.injector.resource.requests.cpu=0.1,osm.osmBootstrap.resource.requests.cpu=0.1
      - run: .ci/run ${{ matrix.part }}
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: reports-${{ matrix.part }}
          path: "**/target/surefire-reports"
