import { expect, test } from 'vitest'
import { explain, inject, type Finding } from '@peerlab/engine/judging'

const findingWith = (messages: number): Finding => ({
  kind: 'failed',
  property: 'a node answers',
  expected: 'an answer',
  happened: 'nothing',
  why: [],
  spec: {
    scenario: 'hello',
    seed: 11,
    actions: Array.from({ length: messages }, (_, i) => inject(i, 1, 2, { type: 'hello' })),
  },
})

test("prints the task ID instead of a replay link that's too long", () => {
  const replay = (...args: Parameters<typeof explain>): string => /^replay +(.*)$/m.exec(explain(...args))![1]!
  expect(replay(findingWith(1), '00-hello', false, 'answer')).toMatch(/^npx peerlab run "peerlab:hello\?seed=11;.*"$/)
  expect(replay(findingWith(40), '00-hello', false, 'answer')).toBe('npx peerlab run 00-hello/answer')
  expect(replay(findingWith(40), '00-hello').length).toBeGreaterThan(2000)
})

test('a failure report truncates a long event chain, summarizes the network, and withholds the details of a hidden test', () => {
  const step = (i: number) => ({ time: i + 0.04, node: i - 1, text: `step ${i}` })
  const crash = { action: 'crash', with: { node: 3 } }
  const text = (steps: number, crashes: number, isHidden = false): string =>
    explain(
      {
        ...findingWith(0),
        ...{ happened: 'nothing\n  at all', why: Array.from({ length: steps }, (_, i) => step(i)) },
        spec: {
          ...{ scenario: 'gossip', seed: 7, parameters: { size: 9, degree: 4, loss: 0.25 } },
          actions: Array.from({ length: crashes }, (_, i) => ({ time: 10 * i, input: crash })),
        },
      },
      '03-gossip',
      isHidden,
    )
  expect(text(9, 6).split('\n').slice(2, 12)).toEqual([
    'happened  nothing at all',
    'why             0 ms  step 0',
    '                1 ms  node 0 step 1',
    '                2 ms  node 1 step 2',
    '                    … 3 more steps …',
    '                6 ms  node 5 step 6',
    '                7 ms  node 6 step 7',
    '                8 ms  node 7 step 8',
    'seed      7',
    'network   9 nodes, random-regular, degree 4, 25% loss, crash at 0 ms, crash at 10 ms, crash at 20 ms, crash at 30 ms, ' +
      '2 more until 50 ms',
  ])
  expect(text(8, 4)).not.toContain('more')
  // The output must not contain anything that would let a student reproduce the hidden test.
  expect(text(0, 4, true)).toBe('happened  a hidden test breaks the rule of this task')
})

test("a failure report doesn't mention shrinking if the student chose the run, or the network if a function call failed", () => {
  const spec = { scenario: 'mining', seed: 7, parameters: {} }
  const chosen = explain({ ...findingWith(0), isChoice: true }, '15-design')
  expect(chosen).toContain('8 nodes\n')
  expect(chosen).not.toContain('lab=')
  const called = explain({ ...findingWith(0), spec, call: 'distance(1, 2)' }, '06b-kademlia')
  expect(called.split('\n').slice(3)).toEqual(['call      distance(1, 2)'])
})
