import { maxAddress, pass, replace, topologyFromEdges, type Address, type Message, type Rule } from '@peerlab/engine'
import { closestContacts, idOf, xorDistance, type Contact, type Id } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { KademliaNetwork } from '../../../support/dht.ts'

const minute = 60_000
const id = idOf('somebody')
const find = { type: 'find-node', requestId: 1, sender: id, target: id }
const store = { type: 'add-provider', requestId: 1, sender: id, target: id, token: new Uint8Array(8) }

// index.message-guards.test.ts checks every field.
const malformed: [what: string, message: unknown][] = [
  ['an unknown type', { ...find, type: 'find-everything' }],
  ['a 20-byte sender ID', { ...find, sender: idOf('x', 20) }],
  ['an oversized value', { ...store, type: 'put-value', value: new Uint8Array(1001) }],
]

test.each(malformed)('reports and drops a request with %s', (_, message) => {
  const network = new KademliaNetwork({ size: 2, topology: topologyFromEdges(2, []) })
  network.simulation.inject(1, 0, message as Message)
  network.simulation.runUntil(minute)
  expect(network.reports.map(({ node, event }) => [node, event])).toEqual([[0, 'malformed']])
  expect(network.nodes[0]!.table.contacts).toEqual([])
  expect(network.simulation.packets.sent).toBe(1)
})

/** Bootstraps 40 nodes and then starts rewriting the responses of the Byzantine ones. */
function byzantineNetwork(
  byzantineNodes: readonly number[],
  corrupt: (answer: Answer, byzantineNode: number) => object,
): { network: KademliaNetwork; find: (target: Id) => number[] } {
  const network = new KademliaNetwork({ size: 40, refreshInterval: 0, timeout: 500 })
  network.simulation.run()
  const rule: Rule = {
    name: 'lie',
    judge: ({ from, message }) =>
      byzantineNodes.includes(from) && message.type === 'nodes'
        ? replace(corrupt(message as Answer, from) as Message)
        : pass,
  }
  network.simulation.addRule(rule)
  const find = (target: Id): number[] => network.do(honest, { type: 'lookup', target }).detail['closest'] as number[]
  return { network, find }
}

interface Answer extends Message {
  readonly sender: Id
  readonly contacts: readonly Contact[]
}

const honest = 17
const targets = Array.from({ length: 10 }, (_, i) => idOf(`target ${i}`))

/** A third of the nodes, not including the requester. */
const byzantineThird = Array.from({ length: 40 }, (_, node) => node).filter((node) => node % 3 === 0)

/** Returns an ID that differs from the target only in its last byte, so it's closer than any real node. */
function nextTo(target: Id, difference: number): Id {
  return xorDistance(target, new Uint8Array(target.length).fill(difference, target.length - 1))
}

/**
 * Like dead nodes, Byzantine nodes take up slots in honest responses, so we only expect the honest nodes among the k
 * closest.
 */
function expectHonestClosest(network: KademliaNetwork, found: readonly number[], target: Id): void {
  const others = network.oracle(honest, target, 8).filter((address) => !byzantineThird.includes(address))
  expect(found).toEqual(expect.arrayContaining(others))
  expect(found.filter((address) => byzantineThird.includes(address))).toEqual([])
}

describe('when a third of the nodes send invalid responses', () => {
  const unusable: [what: string, lie: (answer: Answer) => object][] = [
    ['a null contact list', (answer) => ({ ...answer, contacts: null })],
    ['contacts with short IDs', (answer) => ({ ...answer, contacts: [{ id: idOf('x', 20), address: 1 }] })],
    ['the wrong reply type', (answer) => ({ ...answer, type: 'stored' })],
  ]

  test.each(unusable)('finds the closest honest nodes despite responses with %s', (_, corrupt) => {
    const { network, find } = byzantineNetwork(byzantineThird, corrupt)
    for (const target of targets) expectHonestClosest(network, find(target), target)
    expect(network.events('malformed').length).toBeGreaterThan(0)
  })

  test('a node reports a peer that responds with the wrong ID, and removes that peer from the routing table', () => {
    const { network, find } = byzantineNetwork(byzantineThird, (answer, byzantineNode) => ({
      ...answer,
      sender: idOf(`mask ${byzantineNode}`),
    }))
    for (const target of targets) expectHonestClosest(network, find(target), target)
    const caught = new Set(network.events('wrong-id').map(({ detail }) => detail['from'] as number))
    expect(caught.size).toBeGreaterThan(3)
    for (const byzantineNode of caught) expect(byzantineThird).toContain(byzantineNode)
    const known = network.nodes[honest]!.table.contacts.map(({ address }) => address as number)
    for (const byzantineNode of caught) expect(known).not.toContain(byzantineNode)
  })
})

describe('when a third of the nodes return fake contacts', () => {
  const fakes = (target: Id): Contact[] =>
    Array.from({ length: 8 }, (_, i) => ({ id: nextTo(target, i + 1), address: (1_000_000 + i) as Address }))

  test('finds the closest nodes when Byzantine peers return nonexistent contacts with IDs close to the target', () => {
    let currentTarget = targets[0]!
    const { network, find } = byzantineNetwork(byzantineThird, (answer) => ({
      ...answer,
      contacts: fakes(currentTarget),
    }))
    for (currentTarget of targets) expect(find(currentTarget)).toEqual(network.oracle(honest, currentTarget, 8))
  })

  test("finds the closest nodes when Byzantine peers return an honest node's address with a fake ID", () => {
    const { network, find } = byzantineNetwork(byzantineThird, (answer) => ({
      ...answer,
      contacts: [{ id: nextTo(targets[0]!, 1), address: 20 as Address }, ...answer.contacts],
    }))
    expect(find(targets[0]!)).toEqual(network.oracle(honest, targets[0]!, 8))
    expect(network.events('wrong-id').some(({ detail }) => detail['from'] === 20)).toBe(true)
  })

  test('finds the closest nodes when Byzantine peers return real IDs with bogus addresses', () => {
    const { network, find } = byzantineNetwork(byzantineThird, (answer) => ({
      ...answer,
      contacts: answer.contacts.map((contact) => ({ ...contact, address: maxAddress as Address })),
    }))
    for (const target of targets) expect(find(target)).toEqual(network.oracle(honest, target, 8))
  })

  test("a node never queries itself, even if Byzantine peers return that node's address or ID", () => {
    const self = idOf('node 1/17')
    const { network, find } = byzantineNetwork(byzantineThird, (answer) => ({
      ...answer,
      contacts: [
        { id: nextTo(self, 1), address: honest as Address },
        { id: self, address: 5 as Address },
        ...answer.contacts.slice(2),
      ],
    }))
    let toItself = 0
    network.simulation.observe({ onSend: (_time, from, to) => void (from === to && toItself++) })
    expect(find(self)).not.toContain(honest)
    expect(toItself).toBe(0)
    expect(network.events('wrong-id')).toEqual([])
  })
})

test("a contact learned from a peer isn't added to the routing table until the contact responds", () => {
  const { network, find } = byzantineNetwork(byzantineThird, (answer) => ({
    ...answer,
    contacts: [{ id: nextTo(targets[0]!, 1), address: 1_000_000 as Address }],
  }))
  find(targets[0]!)
  const known = network.nodes[honest]!.table.contacts
  expect(known.every(({ address }) => address < 40)).toBe(true)
  expect(closestContacts(known, targets[0]!, 1)[0]!.id).not.toEqual(nextTo(targets[0]!, 1))
})
