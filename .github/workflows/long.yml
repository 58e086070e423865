# Every test, with new seeds. .ci/run says what each part has.
name: Long run

on:
  schedule:
    - cron: '23 1 * * 6'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  linux:
    strategy:
      fail-fast: false
      matrix:
        part: [unit, kafka, faults, copies, libraries, operations, deployment]
    runs-on: ubuntu-24.04
    timeout-minutes: 200
    steps:
      - uses: actions/checkout@v7
        with:
          # Some tests build earlier releases from their commits.
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/prepare-linux
      - name: Run the tests
        # Leaves the job time to keep the logs.
        timeout-minutes: 180
        run: .ci/run -Dgofka.long=true -Dgofka.part=${{ matrix.part }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-${{ matrix.part }}
          path: |
            target/*-reports
            target/it/**/*.log
          retention-days: 14
