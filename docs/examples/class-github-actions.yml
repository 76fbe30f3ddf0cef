# A class over four machines of GitHub Actions. Put this file into .github/workflows/ of your private copy of Peerlab and
# start it by hand. It needs two secrets: PEERLAB_KEY, what stands in the key file, and SUBMISSIONS_TOKEN, which may read
# the repository with the submissions. Its files are all as old as the checkout, so let the roster say when work came in.
name: Class

on:
  workflow_dispatch:

permissions:
  contents: read

env:
  SUBMISSIONS: example/p2p-submissions

jobs:
  grade:
    name: shard ${{ matrix.shard }} of 4
    runs-on: ubuntu-latest
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/checkout@v7
        with:
          repository: ${{ env.SUBMISSIONS }}
          token: ${{ secrets.SUBMISSIONS_TOKEN }}
          path: class
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 22
          cache: npm
      - run: npm ci
      # Only this user may read it, and it is gone before anything is uploaded.
      - run: (umask 077; printf '%s\n' "$PEERLAB_KEY" > "$RUNNER_TEMP/peerlab.key")
        env:
          PEERLAB_KEY: ${{ secrets.PEERLAB_KEY }}
      # Lets "Re-run failed jobs" resume the shard. The cache holds students' code, and the repository's other workflows
      # can read it. Remove it afterward with "gh cache delete".
      - uses: actions/cache/restore@v6
        with:
          path: shard-${{ matrix.shard }}
          key: class-${{ github.run_id }}-${{ matrix.shard }}-${{ github.run_attempt }}
          restore-keys: class-${{ github.run_id }}-${{ matrix.shard }}-
      # The previous attempt is over, so any lock that it left is stale.
      - run: rm -f shard-${{ matrix.shard }}/class.sqlite.lock
      # Use exec and node so that a cancellation reaches Peerlab. The step times out before the job does, which leaves
      # time to save the progress.
      - timeout-minutes: 110
        run: >-
          exec node cli/bin/peerlab.js class grade class/submissions --key "$RUNNER_TEMP/peerlab.key" --roster class/roster.csv
          --due 2026-11-30T18:00+01:00 --late 10%/day --shard ${{ matrix.shard }}/4 --out shard-${{ matrix.shard }}
      - if: always()
        run: rm -f "$RUNNER_TEMP/peerlab.key"
      - if: ${{ failure() || cancelled() }}
        uses: actions/cache/save@v6
        with:
          path: shard-${{ matrix.shard }}
          key: class-${{ github.run_id }}-${{ matrix.shard }}-${{ github.run_attempt }}
      # It has the code that was handed in: whoever may see the run may see it.
      - uses: actions/upload-artifact@v7
        with:
          name: shard-${{ matrix.shard }}
          path: shard-${{ matrix.shard }}
          if-no-files-found: error
          overwrite: true
          retention-days: 3

  merge:
    needs: grade
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 22
          cache: npm
      - run: npm ci
      - uses: actions/download-artifact@v8
        with:
          pattern: shard-*
      # Red where something is not clear: its log names the students who have no mark until you answer.
      - run: npx peerlab class merge shard-1 shard-2 shard-3 shard-4 --out marks
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: marks
          path: marks
          retention-days: 14
