name: Random faults

on:
  schedule:
    - cron: "43 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  fuzz:
    runs-on: ubuntu-latest
    container: node:24-bookworm
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        network: [peers, village, go]
    steps:
      - uses: actions/checkout@v5
      - run: npm ci
      # Without --seed, the seeds are fresh. A failure prints the command that replays it.
      - run: npm run sim -- --fuzz --network ${{ matrix.network }} --minutes 30

  listeners:
    runs-on: ubuntu-latest
    container: node:24-bookworm
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
      - run: npm ci
      # Five minutes for each listener, with a fresh seed. A failure prints the command that replays it.
      - run: FUZZ_SECONDS=300 npm run fuzz

  seeds:
    runs-on: ubuntu-latest
    container: node:24-bookworm
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
      # Other souls and generated cases than CI's. To repeat a failure, set the same variable.
      - run: TEST_SEED=${{ github.run_number }} .ci/run quick networks

  churn:
    runs-on: ubuntu-latest
    container: node:24-bookworm
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
      - run: npm ci
      # A whole day with 50 naras. `npm run test:slow` runs only a small version.
      - run: npm run sim -- --scenario churn --seed 7

  ageing:
    runs-on: ubuntu-latest
    container: node:24-bookworm
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
      - run: npm ci
      # The seed is fresh. The first line of the output has the options that repeat the run.
      - run: npm run sim -- --days 7 --village busy
