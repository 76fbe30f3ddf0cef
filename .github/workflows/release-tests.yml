# The exhaustive tests. They run every night, and release.yml runs them before it publishes.
name: Release tests

on:
  schedule:
    - cron: '17 3 * * *'
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  test:
    name: ${{ matrix.part }} on ${{ matrix.os }}
    runs-on: ${{ matrix.os }}
    # A part takes up to 10 minutes on two cores. A slow runner, or Windows, can take twice as long.
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, macos-latest, windows-latest]
        # See tests/support/release-parts.ts.
        part: [labs-1, labs-2, labs-judging, labs-released, published, engine, slides, site, browser, package, vitest, rest]
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      # This only provides npm. The course runs on the Node version that the lockfile pins.
      - uses: actions/setup-node@v7
        with:
          node-version: 22
          cache: npm
      - run: npm ci
      - if: runner.os == 'Linux' && matrix.part == 'browser'
        run: .ci/install-webkit
      - run: npx vitest run --project="release-${{ matrix.part }}*"
