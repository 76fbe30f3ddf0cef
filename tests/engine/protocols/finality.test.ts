/** Votes that make checkpoints final, and the leak that brings finality back. */
import type { RunSpec } from '@peerlab/engine'
import { epochsToFinality } from '@peerlab/engine/measures'
import { StakeLedger } from '@peerlab/engine/protocols'
import { expect, test } from 'vitest'
import { act, finished, measured, statesOf } from '../../support/scenario-runs.ts'

const [epoch, day] = [384_000, 86_400_000]
const runWith = (parameters: RunSpec['parameters'] = {}, actions: RunSpec['actions'] = []) =>
  finished('finality', 1, { size: 8, duration: 30 * epoch, ...parameters }, actions)

/** The latest final epoch after so many, when the first `voters` of `size` vote in each. */
function finalAfter(epochs: number, voters: number, size: number): StakeLedger {
  const ledger = new StakeLedger(size)
  for (let epoch = 0; epoch < epochs; epoch++) {
    for (let validator = 0; validator < voters; validator++) ledger.vote(validator, epoch)
    ledger.endEpoch()
  }
  return ledger
}

test('exactly two thirds of the stake make the epoch before the last one final; less makes nothing final', () => {
  expect(finalAfter(10, 2, 3).final).toBe(8)
  expect(finalAfter(10, 66, 100).final).toBe(0)
  expect(finalAfter(10, 67, 100).final).toBe(8)
})

test('only those who are away lose stake, and only while nothing becomes final', () => {
  const { balances } = finalAfter(500, 60, 100)
  expect(balances[59]).toBe(32e9)
  expect(balances[60]).toBeLessThan(31.8e9)
  expect(finalAfter(500, 67, 100).balances[99]).toBe(32e9)
})

test('finality returns when the formula says, whoever is away', () => {
  for (const away of [0.35, 0.4, 0.45, 0.6]) {
    const expected = epochsToFinality(away)
    const early = finalAfter(Math.floor(0.985 * expected), 100 - 100 * away, 100)
    const late = finalAfter(Math.ceil(1.015 * expected) + 8, 100 - 100 * away, 100)
    expect(early.final).toBe(0)
    expect(late.final).toBeGreaterThan(0)
  }
  expect(epochsToFinality(1 / 3)).toBe(0)
  expect(epochsToFinality(1)).toEqual(Infinity)
})

test('a cut of a day leaves one history: all move to one chain, and it becomes final', () => {
  const run = runWith({ fault: 'split', away: 0.5, duration: 1.2 * day }, [act(day, 'recover')])
  expect(statesOf(run)).toEqual(Array.from({ length: 8 }, () => 'final'))
  expect(measured(run, 'histories')).toBe(1)
  expect(measured(run, 'waiting')).toBeLessThan(0.05)
})

test('a cut of three weeks leaves two, which no connection ever joins', () => {
  const healed = [act(21.5 * day, 'recover')]
  const run = runWith({ size: 4, fault: 'split', away: 0.5, duration: 22 * day }, healed)
  expect(measured(run, 'histories')).toBe(2)
  expect(new Set(statesOf(run))).toEqual(new Set(['final', 'rival']))
})

test('a block out of the future does not end all epochs up to there', () => {
  const message = { type: 'block', block: { id: 'x', parent: '', slot: 1e6, votes: [] } }
  const run = runWith({ duration: 1000 }, [act(1, 'inject', { from: 3, to: 0, message })])
  expect(run.world.inspect(0)).toMatchObject({ epoch: 0 })
})
