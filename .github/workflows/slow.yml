name: Slow tests

on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    container: node:24-bookworm
    # The suite has no time limit. This is the most that GitHub's runners allow.
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v5
      - run: apt-get update && apt-get install --yes --no-install-recommends firefox-esr webkit2gtk-driver gir1.2-webkit2-4.1 gjs xvfb nats-server mosquitto nginx-light caddy
      - run: npm ci && npm run test:slow
