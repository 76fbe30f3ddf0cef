import {
  constantLatency,
  deriveStream,
  randomOut,
  Simulation,
  unguessableAddresses,
  type Address,
} from '@peerlab/engine'
import { expect, test } from 'vitest'
import { nodeWords } from '../../../engine/core/nodes.ts'
import { Stream } from '../../../engine/core/random.ts'

test.each([
  [50, 3],
  [6000, 3],
  [6000, 40],
])('each of %i nodes gets its own %i neighbors on every access to host.neighbors', (size, degree) => {
  const topology = randomOut(size, degree, deriveStream(1, 'topology'))
  const listsByNode = Array.from({ length: size }, (): ArrayLike<Address>[] => [])
  new Simulation({
    seed: 1,
    topology,
    protocol: (host, node) => {
      const readNeighbors = (): void => {
        if (listsByNode[node]!.push(host.neighbors) < 3) host.setTimer('again', 1)
      }
      return { onStart: readNeighbors, onTimer: readNeighbors, onMessage() {} }
    },
  }).run()
  const wrong = listsByNode.findIndex((lists, node) =>
    lists.some((list) => Array.from(list).join() !== topology.neighbors(node).join()),
  )
  expect(wrong).toBe(-1)
  // A node's neighbor list must be cached from the second access onward.
  expect(listsByNode.every(([, second, third]) => third !== undefined && second === third)).toBe(true)
})

test.each([
  ['dense', undefined],
  ['unguessable', unguessableAddresses(6000, 1)],
])(
  "prefetching node data doesn't change any node's random stream, with %s addresses, a crashed node, and zero latency",
  (_, addresses) => {
    const topology = randomOut(6000, 3, deriveStream(1, 'topology'))
    const picks = Array.from({ length: 6000 }, (): number[] => [])
    const simulation: Simulation = new Simulation({
      seed: 1,
      topology,
      latency: constantLatency(0),
      ...(addresses && { addresses }),
      protocol: (host, node) => ({
        onStart: () => host.setTimer('round', node),
        onTimer() {
          const to = host.random.pick(host.neighbors)
          host.send(to, { type: 'hello' })
          if (picks[node]!.push(simulation.addresses.nodeOf(to)) < 4) host.setTimer('round', 6000)
        },
        onMessage() {},
      }),
    })
    simulation.crash(7)
    simulation.run()
    const wrong = picks.flatMap((picked, node) => {
      const own = new Stream(nodeWords(1, node, 0))
      return picked.join() === [1, 2, 3, 4].map(() => own.pick(topology.neighbors(node))).join() ? [] : [node]
    })
    expect(wrong).toEqual([7])
  },
)
