/** Soak tests. Node 0 runs the submitted code, and the other nodes run the built-in implementation. */
import type { Data, RunSpec } from '@peerlab/engine'
import {
  clockSoak,
  growthSoak,
  offline,
  Schedule,
  volumeSoak,
  type Draw,
  type RepeatStep,
} from '@peerlab/engine/judging'
import {
  completesLookups,
  findsTheClosest,
  keepsAlphaInFlight,
  queriesEachContactOnce,
  reportsOnlyResponders,
} from './lookup-properties.ts'
import { answersRequests, dropsMalformed, pingsTheOldest } from './properties.ts'
import { idBytes } from './shapes.ts'

const lookUp = (key: Data, delay = 0): RepeatStep => ['lookup', { node: 0, key }, delay]
const find = (from: Data): RepeatStep => ['find', { from, to: 0, key: '$n%50' }]

const correct = [completesLookups, reportsOnlyResponders, findsTheClosest, queriesEachContactOnce]

export function soak(draw: Draw) {
  const defaults = {
    alpha: 3,
    idBytes,
    mine: 'one',
    geography: 'flat',
    latency: 5,
    lookups: 0,
    timeout: 300,
    duration: 5000,
  }
  const network = (size: number, k: number, actions: RunSpec['actions'] = []): RunSpec => ({
    scenario: 'kademlia',
    seed: draw.seed('soak'),
    parameters: { ...defaults, size, k },
    actions,
  })
  // In this small network, no bucket can overflow, so every node knows all of the other nodes.
  const small = network(5, 4)
  const large = network(24, 4)
  const deserted = network(24, 4, [offline(1, 23)])
  const lookups = {
    spec: small,
    unit: 'lookups',
    operation: [lookUp('$n')],
    every: 200,
    settle: 2000,
    properties: correct,
  }
  const requests = {
    unit: 'requests',
    operation: [find('$n%23+1')],
    settle: 2000,
    properties: [pingsTheOldest, answersRequests],
  }
  const spoofed = (message: Data): RepeatStep[] => [['inject', { from: '$n%23+1', to: 0, message }]]
  const flood = { ...requests, spec: deserted, operations: 300, every: 10 }

  const repeatNote = () => 'The node had looked up this target before, but every lookup has to query the network'
  const targets = new Schedule()
    .run([lookUp('$n')], 40, 1, () => 'The node was running 40 lookups at once')
    .wait(2000)
    .add({ operation: [lookUp('$n%40')], times: 260, every: 200, n: 0, by: 1, note: repeatNote })
  const outage: RepeatStep[] = [
    ['crash', { node: '$n%4+1' }],
    lookUp('$n', 10),
    ['restart', { node: '$n%4+1' }, 1500],
    lookUp('$n', 1600),
  ]
  const outageNote = () => 'Nodes kept crashing and coming back.'

  // After the other nodes have introduced themselves, only node 1 sends requests, and it asks for each node in turn.
  const findEach: RepeatStep[] = [['find', { from: 1, to: 0, key: '$n%23+1', isNode: true }]]
  const quietNote = () =>
    'A contact stays in its bucket until a request to it times out, however long it has been quiet'
  const quiet = new Schedule().run([find('$n%23+1')], 23, 100).run(findEach, 2100, 20, quietNote)
  for (const hours of [0.5, 25, 60 * 24]) quiet.wait(hours * 3_600_000).run(findEach, 23, 20, quietNote)

  return {
    answer: [
      volumeSoak({
        ...requests,
        spec: small,
        operation: [find('$n%4+1'), ['ping', { from: '$n%4+1', to: 0 }, 1]],
        operations: 550,
        every: 20,
        properties: [answersRequests],
      }),
    ],
    table: [
      {
        ...requests,
        spec: { ...large, parameters: { ...large.parameters, tables: 'sparse' } },
        phases: quiet.phases,
        properties: [answersRequests],
      },
    ],
    lookup: [{ ...lookups, spec: large, phases: targets.phases }, clockSoak({ ...lookups, burst: 4 })],
    alpha: [
      volumeSoak({ ...lookups, spec: large, operations: 70, properties: [completesLookups, keepsAlphaInFlight] }),
    ],
    dead: [{ ...lookups, unit: 'outages', phases: new Schedule().run(outage, 70, 2000, outageNote).phases }],
    'bad-input': [
      growthSoak({
        ...flood,
        unit: 'malformed messages',
        operation: spoofed({ type: 'find-node', requestId: '$n', sender: '$n:8', target: '$n:7' }),
        properties: [dropsMalformed],
        rule: 'a malformed message to be reported and otherwise ignored',
      }),
    ],
    eviction: [
      volumeSoak({ ...requests, spec: large, operations: 300, every: 100 }),
      volumeSoak({ ...requests, spec: deserted, operations: 300, every: 1000 }),
      growthSoak({
        ...flood,
        operation: spoofed({ type: 'find-node', requestId: '$n', sender: '$n:8', target: '$n+1000:8' }),
        properties: [],
        rule: "a bucket's contacts and pending pings to stay bounded, however many newcomers arrive",
      }),
    ],
    cost: [growthSoak({ ...lookups, operations: 60, rule: "a node to release a lookup's state once it has finished" })],
  }
}
