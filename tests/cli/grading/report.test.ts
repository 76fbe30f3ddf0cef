/** What a judging is told as: points, words, and why there is no verdict. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { runInNewContext } from 'node:vm'
import { expect, onTestFinished, test } from 'vitest'
import { countSteps } from '../../../cli/grading/count-steps.ts'
import { readKey } from '../../../cli/grading/key.ts'
import { lossOf } from '../../../cli/grading/loss.ts'
import { printable } from '../../../cli/grading/printable.ts'
import type { TaskVerdict } from '../../../cli/grading/report.ts'
import { showIsolation, showReport, showTotal } from '../../../cli/labs/show-report.ts'
import { findManifest } from '../../../cli/grading/lab/manifest.ts'
import { cases, fc } from '../../support/fast-check.ts'
import { gossip, listening, reportOf } from '../support/class.ts'

test('a task has its points if it passed, the lab their sum, and what is printed says both, each with its maximum', () => {
  const statuses = fc.constantFrom('passed', 'failed', 'timed-out', 'crashed', 'missing', undefined)
  const most = gossip.tasks.length
  fc.assert(
    fc.property(fc.array(statuses, { minLength: most, maxLength: most }), (all) => {
      const verdicts = gossip.tasks.flatMap(({ id }, i): TaskVerdict[] =>
        all[i] === undefined ? [] : [{ task: id, status: all[i] }],
      )
      // In whichever order they come, and with one that the lab does not have.
      const report = reportOf(gossip, [{ task: 'other', status: 'passed' }, ...verdicts.toReversed()])
      const expected = gossip.tasks.map(({ points }, i) => (all[i] === 'passed' ? points : 0))
      const sum = expected.reduce((a, b) => a + b, 0)
      expect(report).toMatchObject({ score: sum, max: 100, unexpected: ['other'] })
      const { context, said } = listening()
      showReport(context, report)
      showTotal(context, [report, reportOf(findManifest('04-partitions'), [])])
      const [first, ...lines] = said().split('\n')
      expect(first).toBe(`03-gossip  ${sum} of 100 points`)
      expect(lines.filter((line) => /^[a-z]\S+: /.test(line))).toEqual(
        gossip.tasks.map(({ title, points }, i) => `${all[i] ?? 'missing'}: ${title}  ${expected[i]} of ${points}`),
      )
      expect(lines.at(-2)).toBe(`total  ${sum} of 200 points`)
    }),
    cases(50),
  )
})

test('questions stand before their answers, and the last line says on what the marks rest', () => {
  const questions = [
    {
      id: 'who',
      text: 'Who?',
      options: ['Ann', 'Bo'],
      answer: 'b',
      because: 'Bo sent it',
      replay: 'peerlab:gossip?seed=7',
    },
    { id: 'when', text: 'When?', answer: '40 ms', because: 'two hops', replay: 'peerlab:gossip?seed=7' },
  ]
  const report = { ...reportOf(gossip, []), questions }
  const saidOf = (isolation: object, terms: object): readonly string[] => {
    const { context, said } = listening()
    const whole = { ...report, isolation: { ...report.isolation, ...isolation }, terms: { ...report.terms, ...terms } }
    showReport(context, whole)
    showIsolation(context, whole)
    return said().trim().split('\n').slice(-7)
  }
  expect(saidOf({}, {})).toEqual([
    'Questions on this run of the code: npx peerlab run "peerlab:gossip?seed=7"',
    '  1. Who?  a) Ann  b) Bo',
    '  2. When?',
    'Answers',
    '  1. b: Bo sent it',
    '  2. 40 ms: two hops',
    'Judged in isolation (all that there is), public networks.',
  ])
  expect(saidOf({ missing: ['a', 'b'] }, { seeds: 'public and hidden', key: '01234567' }).at(-1)).toBe(
    'Judged in isolation (without a; b), public and hidden networks, key 01234567.',
  )
})

test('what anybody wrote keeps its letters, tabs and lines, and nothing that a terminal obeys', () => {
  expect(printable('Zoë\t🦉\r\nb\n')).toBe('Zoë\t🦉\nb\n')
  for (const sign of ['\u0000', '\u001b', '\r', '\u0085', '\u202e', '\ud800'])
    expect(printable(`a${sign}b`)).toBe('a\ufffdb')
})

test('a lost sandbox is the fault of the code only where that is clear', () => {
  const lost = { kind: 'lost', why: undefined, place: undefined } as const
  const ending = { code: 1, signal: null, stderr: '' }
  const loss = (...[late, more = {}, end = {}]: [late?: 'sandbox' | 'judge', more?: object, end?: object]) =>
    lossOf(late, { ...lost, ...more }, { ...ending, ...end }, 10_000)
  expect(loss('sandbox', { isEndless: true, why: 'x', place: 'in onTimer' })).toEqual({
    ...{ isClear: true, status: 'timed-out', message: 'a loop in onTimer does not end: x' },
  })
  expect(loss('sandbox')).toMatchObject({ isClear: false, status: 'timed-out' })
  expect(loss(undefined, {}, { stderr: 'x'.repeat(300) }).message).toMatch(/\(exit code 1\): x{200}$/)
  expect(loss('judge')).toMatchObject({ isClear: false, status: 'timed-out' })
  expect(loss(undefined, { why: 'it said too much' })).toMatchObject({ isClear: true, status: 'crashed' })
  expect(loss(undefined, {}, { stderr: 'JavaScript heap out of memory' })).toMatchObject({
    ...{ isClear: true, status: 'crashed', message: 'the code needs more memory than allowed' },
  })
  expect(loss(undefined, {}, { signal: 'SIGKILL', stderr: '\nat once\nmore' })).toMatchObject({
    ...{ isClear: false, status: 'crashed', message: expect.stringMatching(/\(SIGKILL\): at once$/) },
  })
})

test('a step is each call and each turn of a loop, and counting changes no result', () => {
  const code = `
    const twice = (x, y = (() => x)()) => ({ x: x + y }), half = function ({ x }, by = () => 2) { return x / by() }
    function isStrict() { 'use strict'; return this === undefined }
    let sum = 0
    for (let i = 0; i < 3; i++) for (const each of [1, 2]) if (each > 1) continue; else sum += half(twice(i))
    do sum++; while ((() => sum < 6)())
    isStrict() && sum`
  let steps = 0
  const result = runInNewContext(countSteps(code), { ǂ: () => void steps++ }) as unknown
  expect(result).toBe(runInNewContext(code))
  // 3 turns outside and 6 inside, 3 calls of each of four functions, 3 turns with a call at the end, and isStrict.
  expect(result).toBe(6)
  expect(steps).toEqual(3 + 6 + 12 + 6 + 1)
  expect(countSteps('for (;;)\n  f(() => 1)', (line) => line === 1)).toBe('for (;;)\n  f(() => 1)')
  expect(countSteps('f(() => 1)\nf(() => 2)', (line) => line === 0)).toBe('f(() => 1)\nf(() => (ǂ(),2))')
  for (const hidden of ['ǂ', '\\u01c2', '\\u{1C2}']) expect(() => countSteps(`let ${hidden}`)).toThrow('is taken')
})

test('a key has at least 16 bytes, and white space around it does not count', () => {
  const folder = mkdtempSync(join(tmpdir(), 'peerlab-key-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  const keyOf = (text: string) => {
    writeFileSync(join(folder, 'key'), text)
    return readKey(join(folder, 'key'))
  }
  expect(keyOf(' 0123456789abcdef\r\n')).toEqual(keyOf('0123456789abcdef'))
  expect(keyOf('0123456789abcdef').id).toMatch(/^[0-9a-f]{8}$/)
  expect(keyOf('0123456789abcdeg').id).not.toBe(keyOf('0123456789abcdef').id)
  expect(() => keyOf(`${'x'.repeat(15)}\n\n`)).toThrow('has 15 bytes')
  expect(() => readKey(join(folder, 'none'))).toThrow(/^The key .*none cannot be read: .*no such file/)
})
