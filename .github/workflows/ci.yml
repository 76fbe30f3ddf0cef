# The checks of .ci/run, split into parallel jobs. docs/performance.md has the times behind every workflow's timeouts.
# A timeout is at least four times a job's time on two cores, because a slow runner and a full browser can each double it.
# Vitest assigns files to shards by a hash of their paths, so a shard's timeout has to allow for its whole tier.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
  workflow_call:
    inputs:
      systems:
        description: The runners to test on, as JSON
        type: string
        required: true

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    name: ${{ matrix.command }} on ${{ matrix.os }}
    runs-on: ${{ matrix.os }}
    # A failure on macOS or Windows shows on its job, but doesn't fail the run.
    continue-on-error: ${{ matrix.os != 'ubuntu-24.04' }}
    timeout-minutes: 55
    strategy:
      fail-fast: false
      matrix:
        # A private repository pays more for macOS and Windows, so it only gets them in a run that's started by hand.
        os: >-
          ${{ fromJSON(inputs.systems
          || github.event.repository.private && github.event_name != 'workflow_dispatch' && '["ubuntu-24.04"]'
          || '["ubuntu-24.04", "macos-latest", "windows-latest"]') }}
        command:
          - npm run typecheck && npm run lint && npm test
          - npm run test:full -- --shard=1/3
          - npm run test:full -- --shard=2/3
          - npm run test:full -- --shard=3/3
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          check-latest: true
          cache: npm
      - run: npm ci
      - if: runner.os == 'Linux' && contains(matrix.command, 'test:full')
        run: .ci/install-webkit
      - run: ${{ matrix.command }}
        # PowerShell would drop the "--".
        shell: bash
        # The job's own timeout would cancel it, which continue-on-error doesn't cover.
        timeout-minutes: 45

  # Unlike .ci/run, this installs the toolchains as a student would, with rustup and the latest crates.
  languages:
    name: Rust and Go
    runs-on: ubuntu-24.04
    timeout-minutes: 35
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          check-latest: true
          cache: npm
      - uses: actions/setup-go@v7
        with:
          go-version: '1.26'
          cache: false
      - run: rustup toolchain install 1.96.0 --profile default --target wasm32-unknown-unknown
      - run: rustup default 1.96.0
      - run: npm ci
      - run: npm run test:languages
