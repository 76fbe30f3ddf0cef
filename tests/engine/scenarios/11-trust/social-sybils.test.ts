/** Tests the message-level implementation of SybilLimit. */
import { Simulation, topologyFromEdges, type Message, type RunSpec } from '@peerlab/engine'
import { SybilLimitNode } from '@peerlab/engine/protocols'
import { expect, test } from 'vitest'
import { finished, measured } from '../../../support/scenario-runs.ts'
import { recordEvents } from '../../../support/reports.ts'

const runWith = (parameters: RunSpec['parameters'] = {}) => finished('social-sybils', 7, parameters)

test('without attack edges, the verifier accepts no Sybils and more than 90% of honest nodes', () => {
  const run = runWith({ friendships: 0 })
  expect(run.world.measures()).toMatchObject({ accepted: 0, perFriend: null })
  expect(measured(run, 'honest')).toBeGreaterThan(0.9)
})

test('a node forwards random routes deterministically, and rejects routes that come from a non-neighbor or exceed the hop limit', () => {
  const receivers: number[] = []
  const options = { routes: 1, hops: 3, interval: 1, isVerifier: false }
  // Node 0 is connected to nodes 1, 2, and 3. Node 4 has no neighbors.
  const simulation = new Simulation({
    seed: 1,
    topology: topologyFromEdges(5, [
      [0, 1],
      [0, 2],
      [0, 3],
    ]),
    protocol: (host, node) =>
      node === 0 ? new SybilLimitNode(host, options) : { onMessage: () => void receivers.push(node) },
  })
  const refused = recordEvents(simulation)
  simulation.run()
  receivers.length = 0
  const route = (from: number, hop: number): void => {
    simulation.inject(from, 0, { type: 'route', instance: 0, hop, key: 'k', owner: 4 } as Message)
    simulation.run()
  }
  for (const from of [1, 2, 3, 1, 2, 3]) route(from, 1)
  expect(new Set(receivers.slice(0, 3))).toEqual(new Set([1, 2, 3]))
  expect(receivers.slice(3)).toEqual(receivers.slice(0, 3))
  expect(refused).toEqual([])
  route(4, 1)
  route(1, 4)
  expect(refused).toEqual(['refused', 'refused'])
})

test('rejects more attack edges than there are honest nodes besides the verifier', () => {
  expect(() => runWith({ size: 12, friendships: 11 })).toThrow('friendships is 11, but there are only 10 honest nodes')
})
