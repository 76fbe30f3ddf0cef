import { Run, telemetryOf } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { decoys } from '../../../../engine/scenarios/incidents/decoys.ts'

test('no two incidents share a decoy', () => {
  const texts = Object.values(decoys).flatMap((lists) => Object.values(lists).flat())
  expect(new Set(texts).size).toBe(texts.length)
})

test.each(Object.entries(decoys))('the seed chooses which decoys %s shows', (scenario, lists) => {
  const [first, second] = [1, 2].map((seed) => {
    const run = new Run({ scenario, seed })
    run.finish()
    const shown = JSON.stringify(telemetryOf(run))
    return Object.values(lists)
      .flat()
      .filter((text) => shown.includes(text))
  })
  expect(first).toHaveLength(6)
  expect(second).not.toEqual(first)
})
