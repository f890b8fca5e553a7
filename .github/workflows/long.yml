name: Long suites

on:
  schedule:
    - cron: '17 3 * * *'
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  list:
    runs-on: ubuntu-24.04
    outputs:
      suites: ${{ steps.list.outputs.suites }}
    steps:
      - uses: actions/checkout@v4
      - id: list
        run: echo "suites=$(tests/suite --list | jq -Rcn '[inputs]')" >>"$GITHUB_OUTPUT"

  lint:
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
      - run: mvn -B -DskipTests package && .ci/lint-java --tests

  suite:
    needs: list
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        suite: ${{ fromJSON(needs.list.outputs.suites) }}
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
      - run: tests/install-tools --long ${{ matrix.suite }}
      - name: Get the queries of TPC-DS, ClickBench and the logic tests
        if: matrix.suite == 'sql'
        run: |
          version=$(sed -n 's|.*<duckdb.version>\(.*\)\.[0-9]*</duckdb.version>|\1|p' pom.xml)
          git clone --depth 1 --branch "v$version" https://github.com/duckdb/duckdb "$RUNNER_TEMP/duckdb"
      - run: tests/suite --long ${{ matrix.suite }} "-Dduckdb.source=$RUNNER_TEMP/duckdb"
      - name: Keep the test reports of a failed suite
        if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: test-reports-${{ matrix.suite }}
          path: |
            **/target/surefire-reports
            **/target/failsafe-reports
