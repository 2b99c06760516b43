# Before the first run, choose "GitHub Actions" as the source under Settings, Pages.
name: Publish the lab

on:
  workflow_dispatch:
    inputs:
      app-url:
        description: The URL of a server on which visitors can get their own nara (optional)
        type: string

permissions: {}

concurrency: pages

jobs:
  build:
    runs-on: ubuntu-latest
    container: node:24-bookworm
    timeout-minutes: 10
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: npm ci && npm run build:lab
        env:
          VITE_APP_URL: ${{ inputs.app-url }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist/lab

  deploy:
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/deploy-pages@v5
        id: deployment
