import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { runInNewContext } from 'node:vm'
import { expect, test } from 'vitest'
import { countSteps } from '../../../compiler/labs/count-steps.ts'
import { readKey } from '../../../cli/grading/key.ts'
import { classifySandboxFailure } from '../../../cli/grading/sandbox-failure.ts'
import { printable } from '../../../cli/grading/printable.ts'
import type { TaskVerdict } from '../../../cli/grading/report.ts'
import { showIsolation, showReport } from '../../../cli/labs/show-report.ts'
import { cases, fc } from '../../support/fast-check.ts'
import { gossip, captureOutput, reportOf } from '../support/class.ts'
import { createTempDir } from '../../support/temp-dir.ts'

test('awards points only for passing tasks, whatever the order of the verdicts', async () => {
  const statuses = fc.constantFrom('passed', 'failed', 'timed-out', 'crashed', 'missing', undefined)
  const taskCount = gossip.tasks.length
  await fc.assert(
    fc.property(fc.array(statuses, { minLength: taskCount, maxLength: taskCount }), (all) => {
      const verdicts = gossip.tasks.flatMap(({ id }, i): TaskVerdict[] =>
        all[i] === undefined ? [] : [{ task: id, status: all[i] }],
      )
      // Reverse the verdicts and add one for a task that isn't in the lab.
      const report = reportOf(gossip, [{ task: 'other', status: 'passed' }, ...verdicts.toReversed()])
      const expected = gossip.tasks.map(({ points }, i) => (all[i] === 'passed' ? points : 0))
      const sum = expected.reduce((a, b) => a + b, 0)
      expect(report).toMatchObject({ score: sum, max: 100, unexpected: ['other'] })
      expect(report.tasks.map(({ status, score }) => [status, score])).toEqual(
        expected.map((points, i) => [all[i] ?? 'missing', points]),
      )
    }),
    cases(50),
  )
})

test('a printed report lists the questions before their answers, and ends with a summary of the sandbox and tests', () => {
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
  const outputFor = (isolation: object, terms: object): readonly string[] => {
    const { context, said: output } = captureOutput()
    const fullReport = {
      ...report,
      isolation: { ...report.isolation, ...isolation },
      terms: { ...report.terms, ...terms },
    }
    showReport(context, fullReport)
    showIsolation(context, fullReport)
    return output().trim().split('\n').slice(-7)
  }
  expect(outputFor({}, {})).toEqual([
    'Questions about this run: npx peerlab run "peerlab:gossip?seed=7"',
    '  1. Who?  a) Ann  b) Bo',
    '  2. When?',
    'Answers',
    '  1. b: Bo sent it',
    '  2. 40 ms: two hops',
    'Graded in a sandbox (all protections active) with public tests.',
  ])
  expect(outputFor({ missing: ['a', 'b'] }, { seeds: 'public and hidden', key: '01234567' }).at(-1)).toBe(
    'Graded in a sandbox (unavailable: a; b) with public and hidden tests, key 01234567.',
  )
})

test('printable() keeps Unicode text, tabs, and newlines, but replaces control characters', () => {
  expect(printable('Zoë\t🦉\r\nb\n')).toBe('Zoë\t🦉\nb\n')
  for (const character of ['\u0000', '\u001b', '\r', '\u0085', '\u202e', '\ud800'])
    expect(printable(`a${character}b`)).toBe('a\ufffdb')
})

test('a sandbox crash counts against the submission only if the submission clearly caused it', () => {
  const lost = { kind: 'lost', why: undefined, place: undefined } as const
  const defaultExit = { code: 1, signal: null, stderr: '' }
  const classify = (
    ...[timeout, response = {}, exit = {}]: [timeout?: 'sandbox' | 'judge', response?: object, exit?: object]
  ) => classifySandboxFailure(timeout, { ...lost, ...response }, { ...defaultExit, ...exit }, 10_000)
  expect(classify('sandbox', { isInfiniteLoop: true, why: 'x', place: 'in onTimer' })).toEqual({
    ...{ isSubmissionFault: true, status: 'timed-out', message: 'infinite loop in onTimer: x' },
  })
  expect(classify('sandbox')).toMatchObject({ isSubmissionFault: false, status: 'timed-out' })
  expect(classify(undefined, {}, { stderr: 'x'.repeat(300) }).message).toMatch(/\(exit code 1\): x{200}$/)
  expect(classify('judge')).toMatchObject({ isSubmissionFault: false, status: 'timed-out' })
  expect(classify(undefined, { why: 'it said too much' })).toMatchObject({ isSubmissionFault: true, status: 'crashed' })
  expect(classify(undefined, {}, { stderr: 'JavaScript heap out of memory' })).toMatchObject({
    ...{ isSubmissionFault: true, status: 'crashed', message: 'the code exceeded the memory limit' },
  })
  expect(classify(undefined, {}, { signal: 'SIGKILL', stderr: '\nat once\nmore' })).toMatchObject({
    ...{ isSubmissionFault: false, status: 'crashed', message: expect.stringMatching(/\(SIGKILL\): at once$/) },
  })
})

test('countSteps counts every call and loop iteration without changing the result', () => {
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
  // The steps are 3 outer and 6 inner iterations, 3 calls to each of four functions, 3 default values, 3 do-while
  // iterations with one call each, and isStrict.
  expect(result).toBe(6)
  expect(steps).toEqual(3 + 6 + 12 + 3 + 6 + 1)
  expect(countSteps('for (;;)\n  f(() => 1)', (line) => line === 1)).toBe('for (;;)\n  f(() => 1)')
  expect(countSteps('f(() => 1)\nf(() => 2)', (line) => line === 0)).toBe('f(() => 1)\nf(() => (ǂ(),2))')
  for (const spelling of ['ǂ', '\\u01c2', '\\u{1C2}'])
    expect(() => countSteps(`let ${spelling}`)).toThrow('is reserved')
})

test.each([
  'class A { next = depth-- > 0 && new A() }; new A()',
  'class A { Next = class { static { depth-- > 0 && new A() } } }; new A()',
  'function* f(next = depth-- > 0 && f()) {}; f()',
  'function* f({ [depth-- > 0 && f({})]: next }) {}; f({})',
])('countSteps counts recursion that never enters a function body, as in %s', (code) => {
  let steps = 0
  runInNewContext(countSteps(code), { ǂ: () => void steps++, depth: 4 })
  expect(steps).toBe(5)
})

test('countSteps keeps the names of the functions and classes in fields', () => {
  const code = 'class A { static B = class {}; static c = () => {} }; `${A.B.name} ${A.c.name}`'
  expect(runInNewContext(countSteps(code), { ǂ: () => {} })).toBe('B c')
})

test('readKey trims whitespace and requires at least 16 bytes', () => {
  const dir = createTempDir()
  const keyOf = (text: string) => {
    writeFileSync(join(dir, 'key'), text)
    return readKey(join(dir, 'key'))
  }
  expect(keyOf(' 0123456789abcdef\r\n')).toEqual(keyOf('0123456789abcdef'))
  expect(keyOf('0123456789abcdef').id).toMatch(/^[0-9a-f]{8}$/)
  expect(keyOf('0123456789abcdeg').id).not.toBe(keyOf('0123456789abcdef').id)
  expect(() => keyOf(`${'x'.repeat(15)}\n\n`)).toThrow('is only 15 bytes long')
  expect(() => readKey(join(dir, 'none'))).toThrow(/^Couldn't read the key file .*none: .*no such file/)
})
