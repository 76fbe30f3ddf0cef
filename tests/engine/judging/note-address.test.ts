import { expect, test } from 'vitest'
import { gather, inject, LocalSubject, zeroAddressSeed } from '@peerlab/engine/judging'
import { RandomWalk } from '@peerlab/engine/protocols'
import { firstFinding } from '../../../engine/judging/judge.ts'

const note = 'In this run, node 0 has the address 0, which is valid but falsy.'

test.each([
  [0, 5, note],
  [5, 0, note],
  [5, 5, undefined],
])('a failure at a hit from node %i with holder %i has the note %s', (from, holder, expected) => {
  const actions = [inject(1, from, 2, { type: 'hit', id: 'x', item: 'opera', holders: [holder] })]
  const spec = {
    scenario: 'search',
    seed: zeroAddressSeed,
    parameters: { way: 'walkers', size: 8, searches: 2 },
    actions,
  }
  const evidence = gather(spec, new LocalSubject({ RandomWalk }), 'RandomWalk')
  const { trace } = evidence
  const at = [...trace.events()].find(
    ({ kind, cause }) => kind === 'message' && trace.event(cause).subject === 'inject',
  )!.number
  const fails = { title: 'fails', check: () => ({ expected: 'a reply', happened: 'nothing', at }) }
  expect(firstFinding(evidence, [fails])!.note).toBe(expected)
})
