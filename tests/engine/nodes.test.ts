import { deriveStream, randomOut, Simulation, type Address } from '@peerlab/engine'
import { expect, test } from 'vitest'

test('the lists of hosts and instances that released contracts read have one entry per node', () => {
  const made: unknown[][] = []
  const simulation = new Simulation({
    seed: 1,
    topology: randomOut(3, 1, deriveStream(1, 'topology')),
    protocol: (host, node) => {
      const instance = { onMessage() {} }
      made[node] = [host, instance]
      return instance
    },
  })
  simulation.crash(1)
  const { hosts, protocols } = simulation.nodes
  expect(hosts.map((host, node) => host === made[node]![0])).toEqual([true, true, true])
  expect(protocols.map((each, node) => each && each === made[node]![1])).toEqual([true, undefined, true])
})

test.each([
  [50, 3],
  [6000, 3],
  [6000, 40],
])('each of %i nodes gets its own %i neighbors, however often it asks', (size, degree) => {
  const topology = randomOut(size, degree, deriveStream(1, 'topology'))
  const answers = Array.from({ length: size }, (): ArrayLike<Address>[] => [])
  new Simulation({
    seed: 1,
    topology,
    protocol: (host, node) => {
      const ask = (): void => {
        if (answers[node]!.push(host.neighbors) < 3) host.setTimer('again', 1)
      }
      return { onStart: ask, onTimer: ask, onMessage() {} }
    },
  }).run()
  const wrong = answers.findIndex((lists, node) =>
    lists.some((list) => Array.from(list).join() !== topology.neighbors(node).join()),
  )
  expect(wrong).toBe(-1)
  // A node that keeps asking does not get a new list each time.
  expect(answers.every(([, second, third]) => third !== undefined && second === third)).toBe(true)
})
