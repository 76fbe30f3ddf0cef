import { expect, test } from 'vitest'
import { planFolds } from '../../../../apps/practice/editor/plan-folds.ts'

const starter = `import type { Host } from '@peerlab/engine/lab'
// ── Provided: messages ──
export interface Ping {}
// ── Your code ──
export class Node {
  #host: Host

  onStart() {
  }
  onMessage() {
  }

  onTimer() {
  }
}`
const inOnMessage = { line: 10, ranges: [{ from: 10, to: 11 }] }

test("folds the provided code and the other methods, but not the student's own helper", () => {
  const source = starter.replace(/}$/, '\n  #helper() {\n  }\n}')
  expect(planFolds(source, starter, inOnMessage)).toEqual([
    { from: 1, to: 3, label: 'Provided: messages' },
    { from: 7, to: 9, label: 'onStart' },
    { from: 12, to: 14, label: 'onTimer' },
  ])
})

test('leaves a comment about the fields open', () => {
  const source = starter.replace('#host: Host', '#host: Host\n  // Add fields here.')
  const folds = planFolds(source, source, { line: 11, ranges: [{ from: 11, to: 12 }] })
  expect(folds[1]).toEqual({ from: 8, to: 10, label: 'onStart' })
})

test('leaves the closing brace of the class in view', () => {
  expect(planFolds(starter, starter, inOnMessage).at(-1)).toEqual({ from: 12, to: 14, label: 'onTimer' })
})

test('labels another class with its name instead of its members', () => {
  const source = `${starter}\nclass Bucket {\n  take() {\n  }\n}`
  expect(planFolds(source, source, inOnMessage).at(-1)!.label).toBe('Bucket')
})

test('folds only the provided code if the task names no method', () => {
  expect(planFolds(starter, starter, { line: 5, ranges: [] })).toHaveLength(1)
})

test('never hides the cursor, even if the student deleted the heading of their section', () => {
  const folds = planFolds(starter.replace('// ── Your code ──', ''), starter, inOnMessage)
  expect(folds.filter(({ from, to }) => from <= 10 && 10 <= to)).toEqual([])
})

test.each([
  ['edits it', 'Ping {}', 'Ping { id: number }', false],
  ['reformats it', 'Ping {}', 'Ping { };', true],
  ['adds an import', '{ Host }', '{ Address, Host }', true],
])('a section keeps its Provided label only if its code is intact, after the student %s', (_, old, edit, keeps) => {
  const labels = planFolds(starter.replace(old, edit), starter, inOnMessage).map(({ label }) => label)
  expect(labels.includes('Provided: messages')).toBe(keeps)
})
