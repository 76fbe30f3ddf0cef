import { expect, test } from 'vitest'
import { discoveryEvidence } from '../../../../labs/02-discovery/contract/evidence.ts'
import { costsAtMost } from '../../../../labs/02-discovery/contract/cost.ts'
import { countsByType, gatherAndReplay } from '../../replay.ts'

const spec = { scenario: 'bootstrap', seed: 1, parameters: { size: 12, gone: 0, joining: 2000, duration: 8000 } }
const { gathered, run } = await gatherAndReplay('02-discovery', 'Discovery', spec)
const evidence = discoveryEvidence(gathered)

test("the discovery cost is the number of packets per outbound connection, excluding the bootnodes' packets", () => {
  const peers = run.nodes.filter((node) => run.world.state(node) !== 'bootnode')
  const packets = run.sent().filter(({ from }) => peers.includes(from))
  const connections = peers.flatMap((node) => run.world.inspect(node).outgoing).length
  const cost = packets.length / connections
  expect(costsAtMost(cost).measure(evidence).value).toBe(cost)
  expect(costsAtMost(cost).check(evidence)).toBeUndefined()
  expect(costsAtMost(1).check(evidence).happened).toContain(
    `it cost ${cost.toFixed(2)} on average. ${connections} connections took ${packets.length} packets (${countsByType(packets).join(', ')})`,
  )
})
