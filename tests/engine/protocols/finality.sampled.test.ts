/** Tests checkpoint finalization and the inactivity leak. */
import type { RunSpec } from '@peerlab/engine'
import { epochsToFinality } from '@peerlab/engine/measures'
import { StakeLedger } from '@peerlab/engine/protocols'
import { expect, test } from 'vitest'
import { releaseTest } from '../../support/sample.ts'
import { act, finished, measured, statesOf } from '../../support/scenario-runs.ts'

const epoch = 384_000
const day = 86_400_000
const runWith = (parameters: RunSpec['parameters'] = {}, actions: RunSpec['actions'] = []) =>
  finished('finality', 1, { size: 8, duration: 30 * epoch, ...parameters }, actions)

/** Returns the ledger after `epochs` epochs in which only the first `voters` of `size` validators vote. */
function ledgerAfter(epochs: number, voters: number, size: number): StakeLedger {
  const ledger = new StakeLedger(size)
  for (let epoch = 0; epoch < epochs; epoch++) {
    for (let validator = 0; validator < voters; validator++) ledger.vote(validator, epoch)
    ledger.endEpoch()
  }
  return ledger
}

test('the second-to-last epoch is finalized if two-thirds of the stake votes, and no epoch is finalized with less stake', () => {
  expect(ledgerAfter(10, 2, 3).final).toBe(8)
  expect(ledgerAfter(10, 66, 100).final).toBe(0)
  expect(ledgerAfter(10, 67, 100).final).toBe(8)
})

test("only offline validators lose stake, and only while the chain isn't finalizing", () => {
  const { balances } = ledgerAfter(500, 60, 100)
  expect(balances[59]).toBe(32e9)
  expect(balances[60]).toBeLessThan(31.8e9)
  expect(ledgerAfter(500, 67, 100).balances[99]).toBe(32e9)
})

test('finality resumes within 1.5% of the predicted epoch for various shares of offline stake', () => {
  for (const away of [0.35, 0.4, 0.45, 0.6]) {
    const expected = epochsToFinality(away)
    const early = ledgerAfter(Math.floor(0.985 * expected), 100 - 100 * away, 100)
    const late = ledgerAfter(Math.ceil(1.015 * expected) + 8, 100 - 100 * away, 100)
    expect(early.final).toBe(0)
    expect(late.final).toBeGreaterThan(0)
  }
  expect(epochsToFinality(1 / 3)).toBe(0)
  expect(epochsToFinality(1)).toEqual(Infinity)
})

test('all validators converge on one finalized chain after a one-day partition heals', () => {
  const run = runWith({ fault: 'split', away: 0.5, duration: 1.2 * day }, [act(day, 'recover')])
  expect(statesOf(run)).toEqual(Array.from({ length: 8 }, () => 'final'))
  expect(measured(run, 'histories')).toBe(1)
  expect(measured(run, 'waiting')).toBeLessThan(0.05)
})

releaseTest("a three-week partition leaves two finalized chains that don't merge when it heals", () => {
  const healed = [act(21.5 * day, 'recover')]
  const run = runWith({ size: 4, fault: 'split', away: 0.5, duration: 22 * day }, healed)
  expect(measured(run, 'histories')).toBe(2)
  expect(new Set(statesOf(run))).toEqual(new Set(['final', 'rival']))
})

test("a block from a future slot doesn't advance the epoch", () => {
  const message = { type: 'block', block: { id: 'x', parent: '', slot: 1e6, votes: [] } }
  const run = runWith({ duration: 1000 }, [act(1, 'inject', { from: 3, to: 0, message })])
  expect(run.world.inspect(0)).toMatchObject({ epoch: 0 })
})
