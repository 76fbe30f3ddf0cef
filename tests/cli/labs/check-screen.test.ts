import { stripVTControlCharacters } from 'node:util'
import { expect, test } from 'vitest'
import type { TaskReport } from '../../../cli/grading/report.ts'
import { findManifest } from '../../../cli/grading/lab/manifest.ts'
import { finishedLines } from '../../../cli/labs/watch/finished.ts'
import { drawScreen, type Screen } from '../../../cli/labs/check-screen.ts'
import { sideBySide } from '../../../cli/labs/watch/side-by-side.ts'
import type { Output } from '../../../cli/shared/output.ts'
import { cases, fc } from '../../support/fast-check.ts'
import { terminal, type TerminalOptions } from '../support/terminal.ts'

const manifest = findManifest('03-gossip')
const output = (columns: number): Output => terminal({ columns, isTTY: true }).out

const report = (i: number, status: TaskReport['status'], message?: string): TaskReport => {
  const { id, title, tier, points: max } = manifest.tasks[i]!
  const score = status === 'passed' ? max : 0
  return { id, title, tier, status, score, max, seconds: 0, ...(message === undefined ? {} : { message }) }
}

const screen = (changes: Partial<Screen>): Screen => ({
  manifest,
  labs: [[manifest, { passed: ['deliver'], hints: {} }]],
  tasks: manifest.tasks.map(() => undefined),
  printed: '',
  hints: 0,
  finished: [],
  ...changes,
})

test("wraps any message and console output to the terminal's width", async () => {
  await fc.assert(
    fc.property(
      fc.integer({ min: 40, max: 200 }),
      fc.lorem({ maxCount: 60 }),
      fc.string({ maxLength: 400 }),
      (columns, message, printed) => {
        const tasks = [report(0, 'passed'), report(1, 'failed', `happened  ${message}`)]
        const drawn = drawScreen(
          screen({ tasks, printed: printed.replaceAll(/[^\x20-\x7e]/g, 'x'), hints: 3 }),
          output(columns),
          false,
        )
        for (const line of drawn.split('\n'))
          expect(stripVTControlCharacters(line).length, line).toBeLessThanOrEqual(columns)
      },
    ),
    cases(30),
  )
})

test('never wraps a link, so that it can be copied', () => {
  const link = `replay    npx peerlab run "peerlab:gossip?seed=11;${'x'.repeat(200)}"`
  const tasks = [report(0, 'failed', link)]
  expect(drawScreen(screen({ tasks }), output(80), false)).toContain(link)
})

test('shows the post-mortem instead of the quiz once an incident lab is complete', () => {
  const lab = { ...manifest, id: 'incident' }
  const postmortem = { title: 'An outage', paragraphs: [], sources: [] }
  const lines = finishedLines(lab, [], { postmortem }, output(80))
  expect(lines.filter(Boolean)).toEqual(['All tasks pass.', 'What really happened: An outage'])
})

test('sideBySide preserves every character and stays within the width', async () => {
  const line = fc.stringMatching(/^[ -~]{0,120}$/)
  await fc.assert(
    fc.property(fc.array(line), fc.array(line), fc.integer({ min: 50, max: 160 }), (left, right, columns) => {
      const rows = sideBySide(left, right, columns).split('\n')
      for (const row of rows) expect(row.length).toBeLessThanOrEqual(columns)
      const nonWhitespace = (text: string): string => text.replaceAll(/\s/g, '')
      const column = (pick: 0 | 1): string => nonWhitespace(rows.map((row) => row.split('│')[pick] ?? '').join(''))
      expect(column(0)).toBe(nonWhitespace(left.join('')))
      expect(column(1)).toBe(nonWhitespace(right.join('')))
    }),
    cases(100),
  )
})

const linesOf = (changes: Partial<Screen>, options: TerminalOptions = {}): string[] =>
  drawScreen(screen(changes), terminal(options).out, options.plain ?? false).split('\n')
/** Returns the lines below the task list. */
const below = (...args: Parameters<typeof linesOf>): string[] => linesOf(...args).slice(manifest.tasks.length + 4)

test('a progress bar is full only when the lab is complete, and empty only when no task has passed', () => {
  const labs = [0, 1, 3, 9, 10].map((count, i) => {
    const passed = manifest.tasks.slice(0, count).map(({ id }) => id)
    return [
      { ...manifest, id: i === 2 ? manifest.id : `0${i}x-lab` },
      { passed, hints: {} },
    ] as const
  })
  expect(linesOf({ labs })[1]).toMatch(
    /^3 of 10 tasks.* course: 00x ░░░░ {2}01x █░░░ {2}03 ██░░ {2}03x ███░ {2}04x ████$/,
  )
  expect(linesOf({ labs }, { plain: true })[1]).toMatch(/; 1 of 5 labs done$/)
  expect(linesOf({ labs: [] })[1]).toMatch(/^0 of 10 tasks/)
})

test('shows the current task in bold', () => {
  const tasks = [report(0, 'passed'), report(1, 'failed'), report(2, 'failed')]
  const colored = { isTTY: true, hasColor: true, columns: 200 }
  const isBold = (changes: Partial<Screen>): boolean[] =>
    linesOf(changes, colored)
      .slice(3, 7)
      .map((line) => line.includes('\x1b[1m'))
  expect(isBold({ tasks })).toEqual([false, true, false, false])
  expect(isBold({})).toEqual(Array(4).fill(false))
})

test('wraps long lines with a hanging indent in a terminal, but not in a file', () => {
  const finished = [
    '  hint 1  one two three four five six seven',
    '   Plain words that need a second line',
    'x'.repeat(31),
  ]
  expect(linesOf({ finished }, { isTTY: true, columns: 30 }).slice(-6)).toEqual([
    ...['  hint 1  one two three four', '          five six seven'],
    ...['   Plain words that need a', '   second line', 'x'.repeat(30), 'x'],
  ])
  expect(below({ finished }, { columns: 30 })).toEqual(finished)
})

test('after a lab is completed, suggests only the follow-up activities that the lab supports', () => {
  const { out } = terminal()
  const metrics = [{ name: 'Time', value: 1, limit: 4 }]
  expect(
    finishedLines(
      { ...manifest, graded: false, choosesRuns: true },
      metrics,
      { measured: [{ ...metrics[0]!, name: 'Other' }] },
      out,
    ),
  ).toEqual([
    ...['All tasks pass.', '', '  Time: yours 1.00, limit 4.00 (75% under the limit)'],
    expect.stringContaining('lab predict 03-gossip'),
    expect.stringContaining('lab solution 03-gossip --beside'),
  ])
  expect(finishedLines(manifest, [], {}, out)[1]).toBe('  npx peerlab run gossip --seed 1 --lab 03-gossip')
})

test.each([true, false])('offers questions only if the graded lab has some (%s)', (hasQuiz) => {
  expect(finishedLines(manifest, [], { hasQuiz }, terminal().out).join().includes('lab questions')).toBe(hasQuiz)
})

const metricLines = (own, reference) =>
  finishedLines(manifest, own, { measured: reference }, terminal().out).filter((line) => line.includes(': yours '))

test("compares a metric with the reference's value for the same limit if two tasks use its name", () => {
  const messages = (value, limit) => ({ name: 'Messages', value, limit })
  expect(metricLines([messages(50, 100), messages(6, 8)], [messages(70, 100), messages(5, 8)])).toEqual([
    '  Messages: yours 50.00, reference 70.00, limit 100.00 (50% under the limit)',
    '  Messages: yours 6.00, reference 5.00, limit 8.00 (25% under the limit)',
  ])
})

test("shows the reference's value for a metric whose limit depends on the run", () => {
  expect(metricLines([{ name: 'Requests', value: 5, limit: 10 }], [{ name: 'Requests', value: 4, limit: 9 }])).toEqual([
    '  Requests: yours 5.00, reference 4.00, limit 10.00 (50% under the limit)',
  ])
})

test('gives no percentage under a limit of zero', () => {
  expect(metricLines([{ name: 'Votes lost', value: 0, limit: 0 }], [])).toEqual([
    '  Votes lost: yours 0.00, limit 0.00',
  ])
})

test('sideBySide keeps rows aligned and preserves indentation', () => {
  expect(sideBySide(['\ta', 'b'], ['x'.repeat(21)], 10).split('\n')).toEqual([
    `${'  a'.padEnd(20)} │ ${'x'.repeat(20)}`,
    `${''.padEnd(20)} │ x`,
    `${'b'.padEnd(20)} │`,
  ])
})
