name: Test

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  ci:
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
      - uses: actions/checkout@v5
      - uses: mamba-org/setup-micromamba@v2
        with:
          environment-name: ci
          create-args: -c conda-forge python=3.15
      - name: Download Electron
        run: npm ci && npx install-electron && mv node_modules/electron/dist /opt/electron
      - run: .ci/run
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
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          cache: npm
      - run: npm test
