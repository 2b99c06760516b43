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
    # Use the oldest supported Node version. On Debian, the tests install Chromium themselves.
    container: node:20-bookworm
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
      - run: .ci/run
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: test-results
          path: test-results

  api-reference:
    runs-on: ubuntu-latest
    container: node:20-bookworm
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v5
      - run: npm ci && npm run docs
      - uses: actions/upload-artifact@v4
        with:
          name: api-reference
          path: dist/docs
