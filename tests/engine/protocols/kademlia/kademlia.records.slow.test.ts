import { drop, pass, replace, type Address, type Host, type Message, type Rule } from '@peerlab/engine'
import {
  bep5IdBytes,
  idOf,
  idToHex,
  StoreTokens,
  tokenLifetime,
  tokenSecretInterval,
  type Id,
} from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { expectBetween } from '../../../support/expect-between.ts'
import { ExpiringRecords } from '../../../../engine/protocols/kademlia/expiring-records.ts'
import { KademliaNetwork, type KademliaNetworkOptions } from '../../../support/dht.ts'
import type { Report } from '../../../support/reports.ts'
import { recordSent } from '../../../support/reports.ts'

const minute = 60_000
const hour = 60 * minute
const song = idOf('song')

/** Returns a bootstrapped network with refreshes disabled, so that its only background traffic is republishing. */
function quiet(options: Partial<KademliaNetworkOptions> = {}): KademliaNetwork {
  const network = new KademliaNetwork({ size: 40, refreshInterval: 0, ...options })
  network.simulation.runUntil(minute)
  return network
}

function providers(network: KademliaNetwork, from: number, target: Id = song, count = 1): unknown {
  return network.do(from, { type: 'find-providers', target, count }).detail['providers']
}

/** Records the recipients of all later store requests. */
function stores(network: KademliaNetwork): () => number[] {
  const sent = recordSent(network.simulation)
  return () => sent.filter(({ message }) => message.type === 'add-provider').map(({ to }) => to)
}

const ascending = (numbers: readonly number[]): number[] => [...numbers].sort((a, b) => a - b)

describe('a provider record', () => {
  test('a provider record is stored on the k closest nodes, and the provider reports how many nodes stored it', () => {
    const network = quiet()
    const asked = stores(network)
    expect(network.do(3, { type: 'provide', target: song }).detail).toEqual({ target: idToHex(song), stored: 8 })
    expect(ascending(asked())).toEqual(ascending(network.oracle(3, song, 8)))
  })

  test('a provider record can be found from every node', () => {
    const network = quiet()
    network.do(3, { type: 'provide', target: song })
    for (let node = 0; node < 40; node++) if (node !== 3) expect(providers(network, node)).toEqual([3])
  })

  test('a provider record is reported as stored on 0 nodes when the provider has no contacts', () => {
    const network = quiet({ size: 2 })
    network.simulation.crash(0)
    network.simulation.restart(1)
    network.simulation.crash(1)
    network.simulation.restart(1)
    expect(network.do(1, { type: 'provide', target: song }).detail).toEqual({ target: idToHex(song), stored: 0 })
  })

  test("a provider record isn't counted as stored when the store request is lost", () => {
    const network = quiet()
    const [unreachable] = network.oracle(3, song, 1)
    network.simulation.addRule({
      name: 'deaf',
      judge: ({ to, message }) => (to === unreachable && message.type === 'add-provider' ? drop : pass),
    })
    expect(network.do(3, { type: 'provide', target: song }).detail['stored']).toBe(7)
  })

  test('one key can have provider records from several providers, and finding more providers takes more queries', () => {
    const network = quiet()
    for (const node of [3, 9, 30]) network.do(node, { type: 'provide', target: song })
    expect(ascending(providers(network, 7, song, 3) as number[])).toEqual([3, 9, 30])
    const [few, all] = [1, 100].map((count) => network.do(7, { type: 'find-providers', target: song, count }))
    expect(few!.detail['asked']).toBeLessThan(all!.detail['asked'] as number)
    network.simulation.runUntil(network.simulation.now + minute)
    expect(network.events('find-providers'), 'each search should report exactly once').toHaveLength(3)
  })

  test('a node finds a locally stored provider record without sending any queries', () => {
    const network = quiet()
    network.do(3, { type: 'provide', target: song })
    const replica = network.oracle(3, song, 1)[0]!
    expect(network.do(replica, { type: 'find-providers', target: song }).detail).toMatchObject({
      providers: [3],
      asked: 0,
    })
  })

  test('a provider record survives when all but one of the nodes that store it crash', () => {
    const network = quiet()
    network.do(3, { type: 'provide', target: song })
    for (const replica of network.oracle(3, song, 8).slice(0, 7)) network.simulation.crash(replica)
    const requester = network.contacts.find(({ address }) => address !== 3 && network.simulation.isUp(address))!.address
    expect(providers(network, requester, song)).toEqual([3])
  })

  test('a provider record expires 48 hours after it was last published', () => {
    const network = quiet()
    const { time } = network.do(3, { type: 'provide', target: song })
    network.simulation.crash(3)
    network.simulation.runUntil(time + 48 * hour - minute)
    expect(providers(network, 7)).toEqual([3])
    network.simulation.runUntil(time + 48 * hour)
    expect(providers(network, 7)).toEqual([])
  })

  test('a provider record is republished every 22 hours while its provider is up', () => {
    const network = quiet()
    network.do(3, { type: 'provide', target: song })
    const start = network.simulation.now
    network.simulation.runUntil(start + 100 * hour)
    const hours = network.events('provide').map(({ time }) => Math.round((time - start) / hour))
    expect(hours).toEqual([0, 22, 44, 66, 88])
    expect(providers(network, 7)).toEqual([3])
    network.simulation.crash(3)
    network.simulation.runUntil(start + 200 * hour)
    expect(network.events('provide')).toHaveLength(5)
    expect(providers(network, 7)).toEqual([])
  })

  test('a provider record is republished to the nodes that are closest to its key at that time', () => {
    const network = quiet({ refreshInterval: 10 * hour })
    network.do(3, { type: 'provide', target: song })
    for (const replica of network.oracle(3, song, 8)) network.simulation.crash(replica)
    const asked = stores(network)
    network.simulation.runUntil(23 * hour)
    expect(new Set(asked())).toEqual(new Set(network.oracle(3, song, 8)))
  })

  test('an expired provider record frees its slot in a full store', () => {
    const network = quiet({ maxRecords: 2, republishInterval: 1000 * hour })
    const replica = network.oracle(3, song, 1)[0]!
    const store = (node: number): Report => network.do(node, { type: 'provide', target: song })
    const others = network.contacts.map(({ address }) => address).filter((address) => address !== replica)
    store(others[0]!)
    store(others[1]!)
    expect(network.events('store-full')).toEqual([])
    store(others[2]!)
    expect(network.events('store-full').map(({ node }) => node)).toContain(replica)
    const refused = network.events('store-full').length
    network.simulation.runUntil(network.simulation.now + 49 * hour)
    expect(store(others[3]!).detail['stored']).toBe(8)
    expect(network.events('store-full')).toHaveLength(refused)
    expect(providers(network, others[0]!)).toEqual([others[3]])
  })
})

describe('a store request', () => {
  const request = (network: KademliaNetwork, node: number, token: Uint8Array): Message =>
    ({ type: 'add-provider', requestId: 1, sender: network.contacts[node]!.id, target: song, token }) as Message

  /** Requests a token for `node` from node 0. */
  function tokenOf(network: KademliaNetwork, node: number): Uint8Array {
    const sent = recordSent<{ token: Uint8Array }>(network.simulation)
    const { id } = network.contacts[node]!
    network.simulation.inject(node, 0, { type: 'find-node', requestId: 1, sender: id, target: id })
    network.simulation.runUntil(network.simulation.now + 1000)
    return sent.findLast(({ from, to }) => from === 0 && to === node)!.message.token
  }

  function accepts(network: KademliaNetwork, node: number, token: Uint8Array): boolean {
    network.simulation.inject(node, 0, request(network, node, token))
    const before = network.events('bad-token').length
    network.simulation.runUntil(network.simulation.now + 1000)
    const isKept = (providers(network, 0) as number[]).includes(node)
    expect(network.events('bad-token').length - before).toBe(isKept ? 0 : 1)
    return isKept
  }

  test("a store request is accepted only with a token issued to the sender's address", () => {
    const network = quiet({ size: 4 })
    const token = tokenOf(network, 2)
    expect(accepts(network, 1, new Uint8Array(8))).toBe(false)
    expect(accepts(network, 1, new Uint8Array(0))).toBe(false)
    expect(accepts(network, 1, token)).toBe(false)
    expect(accepts(network, 2, token)).toBe(true)
  })

  test('a store request is rejected if its token was issued by a different node', () => {
    const network = quiet({ size: 4 })
    const elsewhere = tokenOf(network, 2)
    network.simulation.inject(2, 1, request(network, 2, elsewhere))
    network.simulation.runUntil(network.simulation.now + 1000)
    expect(network.events('bad-token').map(({ node }) => node)).toEqual([1])
  })
})

describe('a write token (BEP 5)', () => {
  /** Creates a token issuer with a manually controlled clock. */
  function tokensAt(): { tokens: StoreTokens; clock: { now: number } } {
    const clock = { now: 0 }
    let drawn = 0
    const random = { integer: (bound: number) => (drawn = (drawn * 75 + 74) % 65537) % bound }
    const host = Object.defineProperty({ random }, 'now', { get: () => clock.now })
    return { tokens: new StoreTokens(host as unknown as Host), clock }
  }
  const mine = 1 as Address
  const yours = 2 as Address

  test('a write token is valid for at least ten minutes and always expires within fifteen minutes', () => {
    for (let issued = 0; issued <= tokenLifetime; issued += minute / 2) {
      const { tokens, clock } = tokensAt()
      clock.now = issued
      const token = tokens.issue(mine)
      for (let age = 0; age <= tokenLifetime; age += minute / 2) {
        clock.now = issued + age
        tokens.issue(yours)
        expect(tokens.accepts(mine, token)).toBe(true)
      }
      clock.now = issued + tokenLifetime + tokenSecretInterval
      expect(tokens.accepts(mine, token)).toBe(false)
    }
  })

  test("a write token is rejected if it's modified or comes from a different address", () => {
    const { tokens } = tokensAt()
    const token = tokens.issue(mine)
    expect(tokens.accepts(yours, token)).toBe(false)
    for (let bit = 0; bit < 8 * token.length; bit++) {
      const changed = token.slice()
      changed[bit >> 3]! ^= 1 << (bit & 7)
      expect(tokens.accepts(mine, changed)).toBe(false)
    }
    expect(tokens.accepts(mine, token.subarray(0, 7))).toBe(false)
  })

  test('a write token changes every five minutes, when the node rotates its secret', () => {
    const { tokens, clock } = tokensAt()
    const issued = Array.from({ length: 15 }, (_, minutes) => {
      clock.now = minutes * minute
      return idToHex(tokens.issue(mine))
    })
    expect(new Set(issued.slice(0, 5)).size).toBe(1)
    expect(new Set(issued).size).toBe(3)
  })
})

describe('a stored value', () => {
  const value = Uint8Array.of(1, 2, 3)

  test('a stored value can be fetched by its hash from every node', () => {
    const network = quiet()
    expect(network.do(3, { type: 'put', value }).detail).toEqual({ target: idToHex(idOf(value)), stored: 8 })
    for (let node = 0; node < 40; node++) {
      expect(network.do(node, { type: 'get', target: idOf(value) }).detail['value']).toEqual(value)
    }
  })

  test('a node finds a locally stored value without sending any queries', () => {
    const network = quiet()
    network.do(3, { type: 'put', value })
    const [replica] = network.oracle(3, idOf(value), 1)
    expect(network.do(replica!, { type: 'get', target: idOf(value) }).detail).toMatchObject({ value, asked: 0 })
  })

  test('an expired value frees its slot in a full store', () => {
    const network = quiet({ size: 3, maxRecords: 1, republishInterval: 1000 * hour })
    const put = (byte: number): unknown => network.do(1, { type: 'put', value: Uint8Array.of(byte) }).detail['stored']
    expect(put(1)).toBe(2)
    expect(put(2)).toBe(0)
    network.simulation.runUntil(49 * hour)
    expect(put(3)).toBe(2)
  })

  test('a lookup for a value that was never stored reports null after querying the k closest nodes', () => {
    const network = quiet()
    const { detail } = network.do(3, { type: 'get', target: song })
    expect(detail['value']).toBeNull()
    expectBetween(detail['asked'], 8, 16)
  })

  test('a node that receives a forged value reports the sender and fetches the value from the next peer', () => {
    const network = quiet()
    network.do(3, { type: 'put', value })
    const [forger] = network.oracle(7, idOf(value), 1)
    const rule: Rule = {
      name: 'forge',
      judge: ({ from, message }) =>
        from === forger && 'value' in message
          ? replace({ ...message, value: Uint8Array.of(6, 6, 6) } as Message)
          : pass,
    }
    network.simulation.addRule(rule)
    const honest = network.contacts.findIndex(({ address }) => !network.oracle(3, idOf(value), 8).includes(address))
    expect(network.do(honest, { type: 'get', target: idOf(value) }).detail['value']).toEqual(value)
    expect(network.events('forged-value').every(({ detail }) => detail['from'] === forger)).toBe(true)
    expect(network.events('forged-value').length).toBeGreaterThan(0)
  })

  test('a value is republished while its publisher is up and expires afterward', () => {
    const network = quiet()
    network.do(3, { type: 'put', value })
    const got = (): unknown => network.do(7, { type: 'get', target: idOf(value) }).detail['value']
    network.simulation.runUntil(60 * hour)
    expect(got()).toEqual(value)
    network.simulation.crash(3)
    network.simulation.runUntil(120 * hour)
    expect(got()).toBeNull()
  })

  test('a value can be stored and fetched in a network with 160-bit IDs', () => {
    const network = quiet({ size: 20, idBytes: bep5IdBytes })
    network.do(3, { type: 'put', value })
    expect(network.do(7, { type: 'get', target: idOf(value, 20) }).detail['value']).toEqual(value)
  })

  test('an oversized value is rejected with an error that states the size limit', () => {
    const network = quiet({ size: 2 })
    expect(() => network.do(0, { type: 'put', value: new Uint8Array(1001) })).toThrow(
      'the length of the value is 1001; it must be an integer from 0 to 1000',
    )
  })
})

describe('ExpiringRecords', () => {
  test('returns records until they expire, and replaces a record with the same name', () => {
    const records = new ExpiringRecords<string>(10)
    records.set(song, 1, 'a', 100)
    records.set(song, 2, 'b', 200)
    expect(records.get(song, 99)).toEqual(['a', 'b'])
    expect(records.get(song, 100)).toEqual(['b'])
    expect(records.get(song, 200)).toEqual([])
    records.set(song, 1, 'c', 300)
    expect(records.get(song, 250)).toEqual(['c'])
    expect(records.size).toBe(2)
    expect(records.get(idOf('other'), 0)).toEqual([])
  })

  test('returns records in insertion order, with a renewed record last', () => {
    const records = new ExpiringRecords<string>(10)
    for (const name of [1, 2, 3, 1]) records.set(song, name, `record ${name}`, 100)
    expect(records.get(song, 0)).toEqual(['record 2', 'record 3', 'record 1'])
  })

  test('a full record store rejects new records, but still renews existing records', () => {
    const records = new ExpiringRecords<string>(2)
    expect(records.set(song, 1, 'a', 100)).toBe(true)
    expect(records.set(idOf('other'), 1, 'b', 100)).toBe(true)
    expect(records.set(song, 2, 'c', 100)).toBe(false)
    expect(records.set(song, 1, 'd', 200)).toBe(true)
    expect(records.size).toBe(2)
    expect(records.get(song, 0)).toEqual(['d'])
  })

  test('frees capacity when expired records are pruned', () => {
    const records = new ExpiringRecords<string>(2)
    records.set(song, 1, 'a', 100)
    records.set(song, 2, 'b', 200)
    records.prune(99)
    expect(records.size).toBe(2)
    records.prune(100)
    expect(records.size).toBe(1)
    expect(records.get(song, 0)).toEqual(['b'])
    records.prune(1000)
    expect(records.size).toBe(0)
    expect(records.set(song, 3, 'c', 2000)).toBe(true)
  })
})
