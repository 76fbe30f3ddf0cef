import { expect, test } from 'vitest'
import { showResult } from '../../../../cli/simulate/arena/show-result.ts'
import { terminal } from '../../support/terminal.ts'

function row(file: number, name: string, changes = {}) {
  const places = [file + 1, file + 1]
  return { file, name, places, score: 10 - file, facts: { sent: 3 * file }, breaks: [], problem: null, ...changes }
}

const rule = { rule: 'sends too much', times: 4, harm: 2 }
const printed = (length: number) => ({ seed: 7, lines: Array.from({ length }, (_, i) => `line ${i + 1}`) })
const peers = {
  title: 'Peers',
  certainty: 'Ann is probably first.',
  score: { label: 'time', unit: 's' },
  facts: [{ name: 'sent', label: 'messages', unit: '' }],
  rows: [
    row(0, 'ann', { places: [1, 2], margin: 0.52, printed: printed(2) }),
    row(1, 'bob', { isSample: true, breaks: [rule, { ...rule, harm: 0 }] }),
    row(2, 'cem', { problem: 'it stopped', printed: printed(1) }),
    row(3, 'dan', { score: null, problem: 'it threw' }),
  ],
}

function print(tables: readonly object[], plain = false): string {
  const context = terminal({ plain })
  const copies = { file: 2, measure: peers.score, own: 10, copied: 12.34 }
  showResult(context, { title: 'Game', rule: 'Be quick.', seeds: [1, 2, 3], tables, copies })
  return context.captured.out
}

test('prints ranks, rule violations, failures, and console output as a table, or as sentences with --plain', async () => {
  const rows = [row(4, 'eve', { score: 1.234, breaks: Array(6).fill(rule), printed: printed(11) })]
  const thieves = { ...peers, title: 'Thieves', score: { label: 'loot', unit: '' }, digits: 2, rows }
  await expect(print([peers]) + print([peers, thieves], true)).toMatchFileSnapshot('snapshots/result.txt')
})
