name: Test

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  linux:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          # Some tests build the last release from its commit.
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/prepare-linux
      - run: .ci/run
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-linux
          path: |
            target/*-reports
            target/it/**/*.log
          retention-days: 7

  # Most tests need Linux for signals, /proc or its programs.
  portable:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-15, windows-2025]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      # PowerShell takes mvnw.cmd for this name.
      - run: ./mvnw -B -Pportable verify
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-${{ matrix.os }}
          path: |
            target/*-reports
            target/it/process*
          retention-days: 7
