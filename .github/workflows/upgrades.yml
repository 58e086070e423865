# Rehearses upgrades: the tests of CI with the newest JDK, and with the newest patch of each library. It commits nothing.
name: Upgrades

on:
  schedule:
    - cron: '41 2 * * 3'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  newest:
    strategy:
      fail-fast: false
      matrix:
        upgrade: [jdk, libraries]
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          # Some tests build the last release from its commit.
          fetch-depth: 0
          persist-credentials: false
      - name: Find the newest JDK
        id: jdk
        if: matrix.upgrade == 'jdk'
        shell: bash
        run: |
          version=$(curl -fsS --retry 3 https://api.adoptium.net/v3/info/available_releases | jq -e '.most_recent_feature_release | numbers')
          echo "version=$version" >> "$GITHUB_OUTPUT"
      - uses: ./.github/actions/prepare-linux
        with:
          java-version: ${{ steps.jdk.outputs.version || '25' }}
      # The dashboard's code names the versions of its two scripts.
      - name: Take the newest patches
        if: matrix.upgrade == 'libraries'
        run: |
          ./mvnw -B org.codehaus.mojo:versions-maven-plugin:2.26.1:update-properties -DgenerateBackupPoms=false \
            -DexcludeProperties=lit.version,sockjs.version \
            -DallowMajorUpdates=false -DallowMinorUpdates=false '-Dmaven.version.ignore=(?i).*[.-](alpha|beta|rc|cr|m[0-9]|android).*'
          git diff pom.xml
      - run: .ci/install
      # Without the profile strict: the formatter and the linter depend on the internals of the JDK's compiler.
      - run: PATH="$PWD/target/programs/conda/bin:$PATH" ./mvnw -B -Pci verify
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-${{ matrix.upgrade }}
          path: |
            target/*-reports
            target/it/**/*.log
          retention-days: 14
