name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  # .ci/run does this too, but only after the build. This job gives the answer within a minute.
  lint:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v4
      - uses: mamba-org/setup-micromamba@v2
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - name: Check Python, JavaScript and the shell scripts
        run: tests/install-tools eslint mypy ruff shellcheck && .ci/lint

  verify:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: .ci/install-maven
        shell: bash
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v2
      - name: Allow the user namespaces that the sandbox needs
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - name: Build and test
        run: .ci/run
      - name: Keep the test reports of a failed build
        if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: test-reports
          path: |
            **/target/surefire-reports
            **/target/failsafe-reports

  containers:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: .ci/install-maven
        shell: bash
      - run: bin/jangada --prepare
      - name: Inject faults into a cluster in Docker
        run: .ci/chaos-in-containers

  # The parts that docs/reference/platforms.md supports on a laptop.
  laptop:
    runs-on: ${{ matrix.system }}
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        system: [macos-15, windows-2025]
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: .ci/install-maven
        shell: bash
      - name: Give Python jobs their library
        if: runner.os == 'macOS'
        run: |
          python=$HOME/.cache/jangada-test-tools/python-newest
          python3 -m venv "$python"
          "$python/bin/pip" install cloudpickle
      - name: Test LocalRun, embedded runs and the command
        run: >-
          mvn -B -ntp verify -pl tests/integration -am -Dchecks.skip=true
          -Dtest=none -Dit.test=LaptopIT
          -Dsurefire.failIfNoSpecifiedTests=false -Dfailsafe.failIfNoSpecifiedTests=false
      - name: Keep the test reports of a failed build
        if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: test-reports-${{ matrix.system }}
          path: |
            **/target/surefire-reports
            **/target/failsafe-reports
