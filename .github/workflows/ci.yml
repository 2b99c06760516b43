name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        # The oldest supported version, that of the image, and the newest one.
        node: [20, 24, 26]
        suite: [quick, networks, server, browser, journeys]
    # On Debian, .ci/run and the tests install the browsers themselves.
    container: node:${{ matrix.node }}-bookworm
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - run: .ci/run ${{ matrix.suite }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: test-results-${{ matrix.suite }}-node-${{ matrix.node }}
          path: test-results

  image:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v5
      - run: scripts/test-image.sh docker

  desktop:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 24
      - run: npm ci && npm test

  api-reference:
    runs-on: ubuntu-latest
    container: node:20-bookworm
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v5
      - run: npm ci && npm run docs
      - uses: actions/upload-artifact@v7
        with:
          name: api-reference
          path: dist/docs
