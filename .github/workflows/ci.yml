name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  quick:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 20
          cache: npm
      - run: npm ci
      - run: npm test
      - name: Try the action on a sample
        uses: ./
        with:
          paths: samples/three-zones

  full:
    needs: quick
    runs-on: ubuntu-latest
    # tools/ci/setup-editor.sh installs Debian's packages. Ubuntu has Chromium only as a snap.
    container:
      image: node:20-bookworm
      options: --init
    timeout-minutes: 45
    env:
      REGIONWISE_E2E_CACHE: /tmp/regionwise-e2e
    steps:
      - uses: actions/checkout@v4
      - name: Let git read the checkout as the container's user
        run: chown -R "$(id -u)" .
      - uses: actions/cache@v4
        with:
          path: ${{ env.REGIONWISE_E2E_CACHE }}
          key: editor-${{ hashFiles('tools/ci/setup-editor.sh') }}
      - run: .ci/run
      - uses: actions/upload-artifact@v4
        if: ${{ !cancelled() }}
        with:
          name: packages-and-screenshots
          path: |
            out/*.vsix
            out/*.tgz
            out/*.log
            out/screenshots
