import type { Mistake } from '@peerlab/engine/judging'

export const mistakes: readonly Mistake[] = [
  {
    name: 'oversizes-the-table',
    changes: [['cellsPerRequest = 24', 'cellsPerRequest = 600']],
    task: 'gold',
    says: /the goal was met, but at [\d.]+ bytes per repaired write .*"cells": \d+ packet/,
  },
  {
    name: 'never-retransmits',
    changes: [["this.#host.setTimer('retry', retryAfterMs)", '']],
    task: 'bronze',
    says: /it never did\. \d+ of \d+ writes were unreported/,
  },
  {
    name: 'only-fetches',
    changes: [['else if (this.#toPush.length > 0)', 'else if (false)']],
    task: 'bronze',
    says: /it never did\. \d+ of \d+ writes were unreported/,
  },
  {
    name: 'adopts-older-values',
    changes: [['entry.time <= (this.#stored(entry.key)?.time ?? 0)', 'false']],
    task: 'bronze',
    says: /matches neither its latest entry nor a write that it missed/,
  },
  {
    name: 'reports-keys-without-values',
    changes: [['{ key: entry.key, value: entry.value }', '{ key: entry.key }']],
    task: 'bronze',
    says: /matches neither its latest entry nor a write that it missed/,
  },
]
