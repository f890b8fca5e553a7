# A tag such as v1.0.0 builds, tests and publishes a release. release/RELEASING.md lists the settings.
name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

env:
  DEVELOPER: ${{ vars.RELEASE_DEVELOPER }}
  EMAIL: ${{ vars.RELEASE_EMAIL }}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 350
    steps:
      - uses: actions/checkout@v4
      - name: Check the tag and the settings
        run: |
          grep -qF "<revision>${GITHUB_REF_NAME#v}</revision>" pom.xml || { echo "pom.xml does not have the version of the tag"; exit 1; }
          if [ -z "$DEVELOPER" ] || [ -z "$EMAIL" ]; then echo "set the variables RELEASE_DEVELOPER and RELEASE_EMAIL"; exit 1; fi
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
      - run: .ci/install-maven
        shell: bash
      - name: Allow the user namespaces that the sandbox needs
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - uses: mamba-org/setup-micromamba@v2
      - run: .ci/run
      - run: .ci/chaos-in-containers
      - uses: actions/upload-pages-artifact@v3
        with:
          path: target/site

  long:
    uses: ./.github/workflows/long.yml

  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
      - run: .ci/install-maven
        shell: bash
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0 && sudo apt-get update && sudo apt-get install -y bubblewrap
      - run: release/check

  scan:
    uses: ./.github/workflows/scan.yml

  build:
    strategy:
      matrix:
        os: [ubuntu-24.04, ubuntu-24.04-arm, macos-15]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
      - run: .ci/install-maven
        shell: bash
      - run: >-
          mvn -B -ntp -Prelease -Dchecks.skip=true "-Drelease.repository=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
          "-Drelease.developer=$DEVELOPER" "-Drelease.email=$EMAIL"
      # One platform supplies all files, and the others only their archives with a runtime.
      - uses: actions/upload-artifact@v4
        with:
          name: files-${{ matrix.os }}
          path: release/target/files/${{ matrix.os != 'ubuntu-24.04' && '*-aarch_64.tar.gz' || '' }}
          if-no-files-found: error

  publish:
    needs: [test, long, check, scan, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    environment: release
    permissions:
      contents: write
      id-token: write
      pages: write
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
      - run: .ci/install-maven
        shell: bash
      - uses: actions/download-artifact@v4
        with:
          pattern: files-*
          merge-multiple: true
          path: release/target/files
      - name: Add the other platforms to the checksums
        working-directory: release/target/files
        run: sha256sum --binary -- *-aarch_64.tar.gz >>SHA256SUMS && sha256sum --check SHA256SUMS
      - name: Sign, and upload to Maven Central and the repository's releases
        run: mvn -B -ntp -N jreleaser:release
        env:
          JRELEASER_GITHUB_TOKEN: ${{ github.token }}
          JRELEASER_GPG_PASSPHRASE: ${{ secrets.GPG_PASSPHRASE }}
          JRELEASER_GPG_PUBLIC_KEY: ${{ secrets.GPG_PUBLIC_KEY }}
          JRELEASER_GPG_SECRET_KEY: ${{ secrets.GPG_SECRET_KEY }}
          JRELEASER_MAVENCENTRAL_CENTRAL_URL: ${{ vars.CENTRAL_URL }}
          JRELEASER_MAVENCENTRAL_CENTRAL_USERNAME: ${{ secrets.CENTRAL_USERNAME }}
          JRELEASER_MAVENCENTRAL_CENTRAL_PASSWORD: ${{ secrets.CENTRAL_PASSWORD }}
      - if: vars.PUBLISH_PYPI == 'true'
        run: mkdir dist && cp release/target/files/*.whl dist
      - if: vars.PUBLISH_PYPI == 'true'
        uses: pypa/gh-action-pypi-publish@release/v1
      - if: vars.PUBLISH_NPM == 'true'
        uses: actions/setup-node@v4
        with:
          node-version: 26
      - if: vars.PUBLISH_NPM == 'true'
        run: npm publish ./release/target/files/jangada-mr-*.tgz --tag ${{ contains(github.ref_name, '-rc.') && 'next' || 'latest' }}
      - if: vars.IMAGE != ''
        uses: docker/setup-qemu-action@v3
      - if: vars.IMAGE != ''
        id: buildx
        uses: docker/setup-buildx-action@v3
      - name: Push the images and the chart
        if: vars.IMAGE != ''
        env:
          BUILDER: ${{ steps.buildx.outputs.name }}
          IMAGE: ${{ vars.IMAGE }}
          REGISTRY_USERNAME: ${{ secrets.REGISTRY_USERNAME }}
          REGISTRY_PASSWORD: ${{ secrets.REGISTRY_PASSWORD }}
        run: |
          version=${GITHUB_REF_NAME#v}
          docker login "${IMAGE%%/*}" --username "$REGISTRY_USERNAME" --password-stdin <<<"$REGISTRY_PASSWORD"
          tar -xzf "release/target/files/jangada-$version.tar.gz"
          export JANGADA_BUILD_IMAGE=eclipse-temurin:25-jdk-jammy
          options=(--builder "$BUILDER" --push --platform 'linux/amd64,linux/arm64')
          JANGADA_IMAGE=$IMAGE:$version "jangada-$version/docker/build.sh" "${options[@]}"
          JANGADA_IMAGE=$IMAGE:$version-scripts "jangada-$version/docker/build.sh" --scripts "${options[@]}"
          helm push "release/target/files/jangada-chart-$version.tgz" "oci://${IMAGE%/*}/charts"
      - if: vars.PUBLISH_SITE == 'true'
        uses: actions/deploy-pages@v4
