import type { Message } from '../../../core/data.ts'
import { uniformLatency } from '../../../core/latency.ts'
import { deriveStream } from '../../../core/random.ts'
import { degrees } from '../../../measures/graph.ts'
import { History } from '../../../measures/history.ts'
import { expectedLargestGroup } from '../../../measures/percolation.ts'
import { Flooding } from '../../../protocols/flooding.ts'
import { unlimitedTtl } from '../../../protocols/rumor.ts'
import type { ScenarioContext, World } from '../../../framework/define-scenario.ts'
import { makeTopology } from '../../shared/topology-parameters.ts'
import { worldOf } from '../../../framework/world-of.ts'
import type { Values } from './parameters.ts'

/** The fraction of a round for which a message propagates before we count the nodes that it has reached. */
const propagationFraction = 0.9

/** Each round removes some nodes, then floods a message from the best-connected survivor to measure its reach. */
export function linksWorld({ parameters: values, seed, simulate }: ScenarioContext<Values>): World {
  const { size, degree, rounds, interval, latency, removal, removed } = values
  if (degree >= size)
    throw new RangeError(`Invalid degree ${degree} for a network of ${size} nodes. Use at most ${size - 1}.`)
  const topology = makeTopology(values, deriveStream(seed, 'topology'))
  const simulation = simulate({
    topology,
    latency: uniformLatency(latency / 2, 1.5 * latency),
    protocol: (host) => new Flooding(host, { ttl: unlimitedTtl - 1 }),
  })

  const initialDegrees = degrees(topology)
  const isUp = (node: number): boolean => simulation.isUp(node)
  function linksLeft(node: number): number {
    let liveCount = 0
    for (const neighbor of topology.neighbors(node)) if (isUp(neighbor)) liveCount++
    return liveCount
  }
  /** Returns the live node with the most live neighbors. */
  function bestConnected(): number {
    let best = 0
    let maxLinks = -1
    for (let node = 0; node < size; node++) {
      const links = isUp(node) ? linksLeft(node) : -1
      if (links > maxLinks) {
        best = node
        maxLinks = links
      }
    }
    return best
  }

  /** The number of the last message that each node received, starting at 1. */
  const lastReceived = new Int32Array(size)
  let messages = 0
  function publish(): void {
    const node = bestConnected()
    if (!isUp(node)) return
    messages++
    simulation.command(node, { type: 'publish', id: `m${messages}`, payload: null } as Message)
  }

  const states = new Array<'unaware' | 'reached' | 'cut-off'>(size).fill('unaware')
  const reached = new History()
  const expected = new History()
  let brokeAt: number | null = null
  function countReached(): void {
    let liveCount = 0
    let count = 0
    for (let node = 0; node < size; node++) {
      const isReached = lastReceived[node] === messages
      states[node] = isReached ? 'reached' : 'cut-off'
      if (!isUp(node)) continue
      liveCount++
      if (isReached) count++
    }
    if (liveCount === 0) return
    reached.note(simulation.now, count / liveCount)
    expected.note(simulation.now, expectedLargestGroup(initialDegrees, isUp))
    if (count < liveCount / 2) brokeAt ??= 1 - liveCount / size
  }

  /** Nodes are removed in order of initial degree, or in random order. */
  const removalOrder = deriveStream(seed, 'order').shuffle(Array.from({ length: size }, (_, node) => node))
  if (removal !== 'random') removalOrder.sort((a, b) => initialDegrees[b]! - initialDegrees[a]!)
  const removedAfter = (round: number): number => Math.round((removed * size * round) / Math.max(rounds - 1, 1))
  for (let round = 0; round < rounds; round++) {
    simulation.schedule(round * interval, 'round', () => {
      for (const node of removalOrder.slice(removedAfter(Math.max(round - 1, 0)), removedAfter(round)))
        simulation.crash(node)
      publish()
    })
    simulation.schedule((round + propagationFraction) * interval, 'count', countReached)
  }

  return worldOf(simulation, 'surviving nodes reached', {
    actions: { 'remove-best': () => void simulation.crash(bestConnected()) },
    on: {
      delivered: (node) => {
        lastReceived[node] = messages
      },
    },
    measures: () => ({
      reached: reached.latest ?? null,
      removed: removalOrder.filter((node) => !isUp(node)).length / size,
      brokeAt,
      expected: expected.latest ?? null,
      counted: null,
      estimate: null,
      messages: simulation.packets.sent,
    }),
    measured: (points) => reached.points(points, simulation.now),
    formula: (points) => ({ label: 'random graph prediction', points: expected.points(points, simulation.now) }),
    state: (node) => states[node]!,
    inspect(node) {
      const neighbors = topology.neighborList(node)
      return { links: neighbors.length, linksLeft: linksLeft(node), neighbors: neighbors.slice(0, 64) }
    },
  })
}
