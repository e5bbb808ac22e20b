name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  # The group `quick` of .ci/run, which itself needs Debian. One command a step: PowerShell reports only the last one.
  quick:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { os: ubuntu-latest, shell: bash, node: 20 }
          - { os: macos-latest, shell: bash, node: 20 }
          - { os: windows-latest, shell: powershell, node: 20 }
          - { os: ubuntu-latest, shell: bash, node: latest }
    runs-on: ${{ matrix.os }}
    defaults:
      run:
        shell: ${{ matrix.shell }}
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - run: npm ci
      - run: npm test
      - run: npm start
      - run: npx --offline regionwise check samples/three-zones
      - name: Install the command as the README says
        run: npm install --global "./$(npm pack --silent)"
      - run: regionwise --version
      - run: node esbuild.mjs windows
      - name: Try the installed command and server
        run: node dist/windows.cjs "$(npm root --global)/regionwise"
      - name: Try the action on a sample
        if: runner.os == 'Linux'
        uses: ./
        with:
          paths: samples/three-zones

  # Each change gets the tests of a landing. At night and on request, `--deep` runs every test on new random inputs, with
  # one job for each group. What needs the vectors of other projects is skipped here, and listed at the end of the job's log.
  run:
    strategy:
      fail-fast: false
      matrix:
        group: ${{ fromJSON((github.event_name == 'schedule' || github.event_name == 'workflow_dispatch') && '["quick", "engines", "suites", "programs", "bulk"]' || '["landing"]') }}
    runs-on: ubuntu-latest
    # tools/ci/setup-packages.sh installs Debian's packages. Ubuntu has Chromium only as a snap.
    container:
      image: node:20-bookworm
      options: --init
    timeout-minutes: ${{ matrix.group == 'landing' && 60 || 360 }}
    env:
      REGIONWISE_E2E_CACHE: /tmp/regionwise-e2e
    steps:
      - uses: actions/checkout@v4
      - name: Let git read the checkout as the container's user
        run: chown -R "$(id -u)" .
      - uses: actions/cache@v4
        if: matrix.group == 'landing' || matrix.group == 'suites'
        with:
          path: ${{ env.REGIONWISE_E2E_CACHE }}
          key: editor-${{ hashFiles('tools/ci/setup-editor.sh') }}
      - run: .ci/run
        if: matrix.group == 'landing'
      - run: .ci/run --deep ${{ matrix.group }}
        if: matrix.group != 'landing'
        env:
          # Every night draws other cases.
          SEED: ${{ github.run_number }}
          FACTOR: 16
      - uses: actions/upload-artifact@v4
        if: ${{ !cancelled() }}
        with:
          name: ${{ matrix.group }}
          path: |
            out/*.vsix
            out/*.tgz
            out/ci/*.log
            out/screenshots
