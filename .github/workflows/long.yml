# Every test, with all its seeds and rounds. GitHub ends a job after six hours, so the jobs share the classes by their first letter.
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
        suffix: [Test, IT]
        letters: [ABC, DEFGHIJKL, MNOPQR, S, TUVWXYZ]
    runs-on: ubuntu-24.04
    timeout-minutes: 355
    steps:
      - uses: actions/checkout@v5
        with:
          # Some tests build earlier releases from their commits.
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/prepare-linux
      - name: Run the tests
        # Leaves the job time to keep the logs.
        timeout-minutes: 335
        env:
          SUFFIX: ${{ matrix.suffix }}
          LETTERS: ${{ matrix.letters }}
        run: |
          classes=$(fold -w 1 <<< "$LETTERS" | sed "s/$/*$SUFFIX/" | paste -s -d ,)
          if [ "$SUFFIX" = Test ]; then
            .ci/run -Dgofka.long=true "-Dtest=$classes" -DskipITs
          else
            .ci/run -Dgofka.long=true "-Dit.test=$classes" -Dtest=None -Dsurefire.failIfNoSpecifiedTests=false
          fi
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-${{ matrix.suffix }}-${{ matrix.letters }}
          path: |
            target/*-reports
            target/it/**/*.log
          retention-days: 14
