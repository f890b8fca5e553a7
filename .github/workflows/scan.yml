name: Vulnerability scan

on:
  schedule:
    - cron: '41 5 * * 1'
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  scan:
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
      - run: mvn -B -ntp -Prelease -Dchecks.skip=true
      # It scans the jars and not the bill of materials, which cannot list the libraries inside the jar of Ratis.
      - uses: anchore/scan-action@v6
        with:
          path: release/target/installation/lib
          severity-cutoff: high
          only-fixed: true
          output-format: table
