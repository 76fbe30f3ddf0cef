import { expect, test } from 'vitest'
import { rumorEvidence } from '../../../../labs/03-gossip/contract/evidence.ts'
import { costsAtMost } from '../../../../labs/03-gossip/contract/repair-properties.ts'
import { countsByType, gatherAndReplay } from '../../replay.ts'

const spec = {
  scenario: 'gossip',
  seed: 1,
  parameters: { style: 'gossip', size: 20, rumors: 2, loss: 0.2, repairRounds: 3 },
}
const { gathered, run } = await gatherAndReplay('03-gossip', 'Gossip', spec)
const evidence = rumorEvidence(gathered)

test("the cost includes lost packets and doesn't count publishing as a delivery", () => {
  const packets = run.sent()
  const deliveries = run.reports('delivered').length - run.commands('publish').length
  const cost = packets.length / deliveries
  expect(costsAtMost(cost).measure(evidence).value).toBe(cost)
  expect(costsAtMost(cost).check(evidence)).toBeUndefined()
  expect(costsAtMost(1).check(evidence).happened).toContain(
    `it cost ${cost.toFixed(2)}. ${deliveries} deliveries took ${packets.length} packets (${countsByType(packets).join(', ')})`,
  )
})
