import { star, topologyFromEdges, type Message } from '@peerlab/engine'
import { describe, expect, test } from 'vitest'
import { cases, fc } from '../../../support/fast-check.ts'
import { addressOf, GossipSubNetwork } from '../../../support/gossipsub.ts'
import { node } from '../../../support/nodes.ts'

const anything = fc.oneof(
  fc.constantFrom<unknown>(undefined, null, NaN, Infinity, -1, 0.5, 2 ** 53, '', 'news', [], {}, new Uint8Array(3)),
  fc.array(fc.oneof(fc.string(), fc.integer(), fc.constant(null)), { maxLength: 3 }),
  fc.string(),
  fc.integer(),
)
const name = fc.constantFrom('news', 'sports', 'm', 'a', 'b', '__proto__', 'constructor')
const number = fc.integer({ min: 0, max: 40 })
const address = fc.integer({ min: 0, max: 30 })

/** Generators of well-formed values for each field. */
const plausible = {
  number,
  born: number,
  topic: name,
  topics: fc.array(name, { maxLength: 3 }),
  ids: fc.array(name, { maxLength: 5 }),
  id: name,
  payload: anything,
  backoff: fc.integer({ min: 0, max: 5000 }),
  peers: fc.array(address, { maxLength: 5 }),
}
const type = fc.constantFrom('subscribe', 'graft', 'prune', 'ihave', 'iwant', 'publish', 'ack')

const wellFormed = fc.record({ type, ...plausible })
const malformed = fc.record(
  {
    type: fc.oneof(type, fc.constantFrom('hello', '', '__proto__')),
    ...Object.fromEntries(Object.keys(plausible).map((field) => [field, anything])),
  },
  { requiredKeys: ['type'] },
)

test('arbitrary messages never crash a node, push its mesh degree out of bounds, or block honest messages', async () => {
  const messages = fc.array(fc.oneof(wellFormed, malformed), { minLength: 1, maxLength: 40 })
  await fc.assert(
    fc.property(fc.nat(), messages, (seed, list) => {
      let sentCount = 0
      const fuzzer = node(() => ({
        onStart: (host) => host.setTimer('speak', 300),
        onTimer: (host) => {
          host.send(addressOf(0), list[sentCount++] as unknown as Message)
          if (sentCount < list.length) host.setTimer('speak', 300)
        },
      }))
      const options = { topics: ['news', 'sports'] }
      const network = new GossipSubNetwork({ seed, topology: star(12), options, otherNodes: [1], others: fuzzer })
      network.runUntil(20_000)
      expect(sentCount).toBe(list.length)
      network.publish(0, 'ours')
      network.runUntil(30_000)
      expect(network.missedDeliveries).toBe(1)
      expect(network.meshOf(0).length).toBeGreaterThanOrEqual(5)
      expect(network.meshOf(0).length).toBeLessThanOrEqual(12)
    }),
    cases(150),
  )
})

describe('malformed messages', () => {
  // index.message-guards.test.ts checks every field.
  test.each([
    ['an unknown type', { type: 'dance' }],
    ['a GRAFT without a topic', { type: 'graft', number: 1 }],
  ])('%s is dropped and reported', (_what, message: Message) => {
    const network = new GossipSubNetwork({ topology: star(3) }).runUntil(3000)
    network.inject(1, 0, message as never)
    network.runUntil(3500)
    expect(network.reported('malformed', 0).map(({ detail }) => detail['type'])).toEqual([message.type])
  })

  test('all messages are dropped from a node that never sent SUBSCRIBE', () => {
    const topology = topologyFromEdges(3, [[0, 1]])
    const network = new GossipSubNetwork({ topology }).runUntil(3000)
    network.inject(2, 0, { type: 'publish', topic: 'news', id: 'm', payload: 1 })
    network.inject(2, 0, { type: 'graft', number: 1, topic: 'news' })
    network.runUntil(4000)
    expect(network.reported('delivered')).toEqual([])
    expect(network.meshOf(0)).toEqual([1])
  })
})
