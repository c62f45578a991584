name: Test

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 2 * * *'
  workflow_call:
    inputs:
      all:
        description: Run every test, not only the gate
        type: boolean
        default: false

permissions:
  contents: read

jobs:
  # A change runs the gate. Each night and each release run everything, with a machine for each part.
  ci:
    strategy:
      fail-fast: false
      matrix:
        arguments: >-
          ${{ fromJSON((inputs.all || github.event_name == 'schedule')
          && '["--all checks unit sim", "--all system", "--all real boringssl", "--all desktop", "--all e2e", "--all browser"]'
          || '[""]') }}
    runs-on: ubuntu-24.04
    # The tests create network namespaces, mounts and containers.
    container:
      image: node:26-bookworm
      options: --privileged --init
    timeout-minutes: 90
    defaults:
      run:
        shell: bash -el {0}
    steps:
      - uses: actions/checkout@v7
      - uses: mamba-org/setup-micromamba@v3
        with:
          environment-name: ci
          create-args: -c conda-forge python=3.15
      - name: Download Electron
        run: npm ci && npx install-electron && mv node_modules/electron/dist /opt/electron
      - run: .ci/run ${{ matrix.arguments }}
        env:
          ELECTRON_DIST: /opt/electron

  # `.ci/run` needs Debian, so the other systems run the part of it that needs only Node.js.
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-2025, macos-15]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm test
