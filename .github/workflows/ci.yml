name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  check:
    name: ${{ matrix.os }}
    runs-on: ${{ matrix.os }}
    # .ci/run takes up to 20 minutes on two cores. A slow runner, or Windows, can take twice as long.
    timeout-minutes: 50
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, macos-latest, windows-latest]
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      # This only provides npm. The course runs on the Node version that the lockfile pins.
      - uses: actions/setup-node@v7
        with:
          node-version: 22
          cache: npm
      - if: runner.os == 'Linux'
        uses: mamba-org/setup-micromamba@v3
      - if: runner.os == 'Linux'
        run: .ci/run
      # .ci/run needs apt for the Rust and Go tests, so the other systems run everything else.
      - if: runner.os != 'Linux'
        run: npm ci && npm run types && npm run lint && npm test && npm run test:full

  # Unlike .ci/run, this installs the toolchains as a student would, with rustup and the latest crates.
  languages:
    name: Rust and Go
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 22
          cache: npm
      - uses: actions/setup-go@v7
        with:
          go-version: '1.26'
          cache: false
      - run: rustup toolchain install 1.96.0 --profile default --target wasm32-unknown-unknown
      - run: rustup default 1.96.0
      - run: npm ci
      - run: npm run test:languages
