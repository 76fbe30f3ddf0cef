import type { Run } from '@peerlab/engine'
import type { SlotHistory } from '@peerlab/engine/scenarios'
import { expect, test } from 'vitest'
import { act, finished, measured, sharedRun } from '../../../support/scenario-runs.ts'

const small = { size: 40 }
const validatorsOf = (run: Run): SlotHistory['validators'] =>
  (run.world.history!() as unknown as SlotHistory).validators

test('every vote for an ordinary block reaches the next proposer after the aggregation deadline', () => {
  const run = sharedRun('ethereum-slot', 1, small)
  expect(measured(run, 'missed')).toBe(0)
  for (const { aggregated } of validatorsOf(run)) expect(aggregated).toBeGreaterThanOrEqual(8000)
})

test('a validator attests once it has both executed the block and received its columns', () => {
  for (const { block, columns, attested } of validatorsOf(sharedRun('ethereum-slot', 1, small)))
    expect(attested).toBeCloseTo(Math.max(block! + 300, columns!), 2)
})

test('a validator that is not ready at four seconds votes for the previous block', () => {
  const run = finished('ethereum-slot', 1, { ...small, publishAt: 3900 })
  expect(measured(run, 'missed')).toBe(1)
  for (const validator of validatorsOf(run)) expect(validator).toMatchObject({ attested: 4000, vote: 'parent' })
})

test('validators do not wait for columns if the block has no blobs', () => {
  expect(measured(finished('ethereum-slot', 1, { ...small, blobs: 0 }), 'missed')).toBe(0)
})

test('a timely vote counts as missed if the next proposer never receives it', () => {
  expect(measured(finished('ethereum-slot', 1, small, [act(7000, 'crash', { node: 1 })]), 'missed')).toBe(1)
})

test('a validator that restarts after attesting does not attest again at the deadline', () => {
  const run = finished('ethereum-slot', 1, small, [act(3500, 'crash', { node: 5 }), act(3900, 'restart', { node: 5 })])
  expect(validatorsOf(run)[5]!.vote).toBe('block')
})
