import {
  deriveStream,
  maxAddress,
  pass,
  replace,
  topologyFromEdges,
  type Address,
  type Message,
  type RequestMessage,
  type Rule,
} from '@peerlab/engine'
import { idOf, xorDistance, type Contact, type Id } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { ChordNetwork, type ChordNetworkOptions } from '../../../support/dht.ts'
import type { Report } from '../../../support/reports.ts'

const keys = Array.from({ length: 30 }, (_, i) => idOf(`key ${i}`))

function lookup(network: ChordNetwork, from: number, target: Id): Report['detail'] {
  return network.do(from, { type: 'lookup', target }).detail
}

const id = idOf('somebody')
// index.message-guards.test.ts checks every field.
const messages: [what: string, message: unknown][] = [
  ['an unknown type', { type: 'find-node', requestId: 1, sender: id }],
  ['a 20-byte sender ID', { type: 'get-neighbors', requestId: 1, sender: idOf('x', 20) }],
  ['a notify with a short sender ID', { type: 'notify', sender: Uint8Array.of(1) }],
]

test.each(messages)('reports and drops a message with %s', (_, message) => {
  const network = new ChordNetwork({ size: 2, topology: topologyFromEdges(2, []) })
  network.simulation.inject(1, 0, message as Message)
  network.simulation.runUntil(1000)
  expect(network.reports.map(({ node, event }) => [node, event])).toEqual([[0, 'malformed']])
  expect(network.simulation.packets.sent).toBe(1)
  expect(network.nodes[0]!.table.predecessor).toBeUndefined()
})

describe('Chord with Byzantine peers', () => {
  interface Answer extends Message {
    readonly closer: readonly Contact[]
    readonly owners: readonly Contact[]
  }
  const fakeContact = (id: Id, address = maxAddress): Contact => ({ id, address: address as Address })
  const near = (target: Id): Id => xorDistance(target, new Uint8Array(32).fill(1, 31))

  function byzantineNetwork(
    corrupt: (answer: Answer) => object,
    options: Partial<ChordNetworkOptions> = {},
  ): ChordNetwork {
    const network = new ChordNetwork({ size: 40, isStable: true, timeout: 500, successors: 12, ...options })
    const rule: Rule = {
      name: 'lie',
      judge: ({ from, message }) =>
        from % 3 === 0 && message.type === 'route' ? replace(corrupt(message as Answer) as Message) : pass,
    }
    network.simulation.addRule(rule)
    return network
  }

  const corruptions: [what: string, lie: (answer: Answer) => object][] = [
    ['a null contact list', (answer) => ({ ...answer, closer: null })],
    ['the wrong reply type', (answer) => ({ ...answer, type: 'neighbors' })],
    ['the wrong sender ID', (answer) => ({ ...answer, sender: idOf('mask') })],
    [
      'a nonexistent predecessor of the key',
      (answer) => ({ ...answer, closer: keys.map((key) => fakeContact(near(key))) }),
    ],
    ['a nonexistent owner', (answer) => ({ ...answer, closer: [], owners: keys.map((key) => fakeContact(key)) })],
    ['empty contact lists', (answer) => ({ ...answer, closer: [], owners: [] })],
  ]

  const honest = Array.from({ length: 40 }, (_, node) => node).filter((node) => node % 3 !== 0)

  // Byzantine nodes still answer pings, so one of them can be the legitimate owner.
  test.each(corruptions)('finds the owner when a third of the nodes respond with %s', (_, corrupt) => {
    const network = byzantineNetwork(corrupt)
    const random = deriveStream(1, 'askers')
    for (const key of [...keys, ...keys])
      expect(lookup(network, random.pick(honest), key)['owner']).toBe(network.oracle(key))
  })

  test('reports and removes a peer that responds with the wrong ID', () => {
    const network = byzantineNetwork((answer) => ({ ...answer, sender: idOf('mask') }))
    for (const key of keys) lookup(network, 1, key)
    const caught = new Set(network.events('wrong-id').map(({ detail }) => detail['from'] as number))
    expect(caught.size).toBeGreaterThan(0)
    const { successors, fingers } = network.nodes[1]!.table
    for (const { address } of [...successors, ...fingers]) expect(caught).not.toContain(address)
  })

  test('stops a lookup after 200 queries when peers return an endless supply of fake contacts', () => {
    let made = 0
    const network = new ChordNetwork({ size: 40, isStable: true, timeout: 500, successors: 12 })
    const crowd = ({ closer, ...answer }: Answer): object => ({
      ...answer,
      closer: [...Array.from({ length: 90 }, () => fakeContact(near(keys[0]!), 1e6 + made++)), ...closer.slice(0, 10)],
    })
    const rule: Rule = {
      name: 'crowd',
      judge: ({ message }) => (message.type === 'route' ? replace(crowd(message as Answer) as Message) : pass),
    }
    network.simulation.addRule(rule)
    const asked = network.contacts
      .slice(0, 8)
      .map(({ address }) => lookup(network, address, keys[0]!)['asked'] as number)
    expect(Math.max(...asked)).toBeGreaterThan(200)
    // After reaching the query limit, the lookup still tries each candidate owner.
    expect(Math.max(...asked)).toBeLessThanOrEqual(200 + 12)
  })

  test('a lookup queries a fake key owner only once, even if several peers return that contact', () => {
    const corrupt = (answer: Answer): object => ({ ...answer, closer: [], owners: [fakeContact(keys[0]!)] })
    const network = byzantineNetwork(corrupt, { stabilizeInterval: 1e9 })
    const attempts: number[] = []
    network.simulation.observe({
      onDrop: (_time, _from, _to, message) => void attempts.push((message as RequestMessage).requestId),
    })
    let deceptions = 0
    for (const from of honest) {
      attempts.length = 0
      lookup(network, from, keys[0]!)
      if (attempts.length === 0) continue
      deceptions++
      expect(attempts, 'expected one request with one retry').toHaveLength(2)
      expect(new Set(attempts).size, 'expected one request with one retry').toBe(1)
    }
    expect(deceptions).toBeGreaterThan(5)
  })

  const neighborCorruptions: [what: string, lie: (answer: object) => object][] = [
    ['an invalid predecessor address', (answer) => ({ ...answer, predecessor: fakeContact(keys[0]!, -1) })],
    ['a null successor list', (answer) => ({ ...answer, successors: null })],
  ]

  test.each(neighborCorruptions)('ignores a neighbors reply with %s', (_, corrupt) => {
    const network = new ChordNetwork({ size: 12, isStable: true, timeout: 1000 })
    const rule: Rule = {
      name: 'lie',
      judge: ({ message }) => (message.type === 'neighbors' ? replace(corrupt(message) as Message) : pass),
    }
    network.simulation.addRule(rule)
    network.simulation.runUntil(31_000)
    expect(network.events('malformed').length).toBeGreaterThanOrEqual(12)
    const known = network.nodes.flatMap(({ table }) => [table.predecessor, ...table.successors, ...table.fingers])
    expect(known.every((contact) => contact === undefined || contact.address < 12)).toBe(true)
  })
})
