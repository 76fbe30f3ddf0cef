/**
 * Tests that protocols reject messages that are well-formed but invalid, because of a wrong sender, an impossible
 * amount, a replay, or an exceeded limit. Also checks that failure counters reset.
 */
import {
  constantLatency,
  deriveStream,
  drawKeyPair,
  ring,
  sha256,
  sign,
  Simulation,
  star,
  type Address,
  type Host,
  type KeyPair,
  type Message,
  type Protocol,
} from '@peerlab/engine'
import {
  Buyer,
  ChannelNode,
  Dandelion,
  Flooding,
  Gossip,
  IndexSearch,
  Keeper,
  Ledger,
  OnionNode,
  PbftClient,
  Pull,
  Push,
  PushPull,
  RandomWalk,
  RumorMongering,
  SecretSum,
  Seller,
  type SaleOptions,
} from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { drawExchangeKeys } from '../../../engine/crypto/encryption.ts'
import { InfectedMachine } from '../../../engine/protocols/domain-lookups.ts'
import { encodePayoutTerms, type Payee } from '../../../engine/protocols/escrow/messages.ts'
import { Freenet } from '../../../engine/protocols/freenet/freenet.ts'
import { GamePlayer } from '../../../engine/protocols/host-migration.ts'
import { Site } from '../../../engine/protocols/onion/site.ts'

/** Runs a protocol on node 0 among unresponsive neighbors, and logs its messages and reports in order. */
class IsolatedNode {
  readonly simulation: Simulation
  readonly log: string[] = []

  constructor(make: (host: Host) => unknown) {
    this.simulation = new Simulation({
      seed: 1,
      topology: star(5),
      latency: constantLatency(1),
      protocol: (host, node) => (node === 0 ? (make(host) as Protocol) : { onMessage: () => undefined }),
    })
    this.simulation.runUntil(0)
    this.simulation.observe({
      onSend: (_time, from, to, { type }) => void (from === 0 && this.log.push(`${type} to ${to}`)),
      onReport: (_time, _node, event, detail) => void this.log.push(`${event} ${JSON.stringify(detail ?? {})}`),
    })
  }

  /** Injects a message and returns the log of the next 10 ms. */
  after(from: number, message: object): string[] {
    this.log.length = 0
    this.simulation.inject(from, 0, message as Message)
    this.simulation.runUntil(this.simulation.now + 10)
    return [...this.log]
  }
}

describe('escrow', () => {
  const [buyer, seller, keeper, stranger] = [0, 1, 2, 3].map((who) => drawKeyPair(deriveStream(1, 'key', who))) as [
    KeyPair,
    KeyPair,
    KeyPair,
    KeyPair,
  ]
  const keys = [buyer, seller, keeper].map(({ publicKey }) => publicKey)
  const signature = (by: KeyPair, to: Payee, sale = 1 as Address) => ({
    type: 'signature',
    sale,
    to,
    signature: sign(encodePayoutTerms(sale, to), by.secretKey),
  })

  test('the ledger pays out only for known sales, only once, and only for two distinct listed keys', () => {
    const ledger = new IsolatedNode((host) => new Ledger(host))
    expect(ledger.after(2, signature(seller, 'seller'))).toEqual(['refused {"sale":1}'])
    // The funds of this lock could never be released.
    expect(ledger.after(1, { type: 'lock', keys: [keys[0]], needed: 2, tell: [1] })).toEqual(['refused {"from":1}'])
    expect(ledger.after(1, { type: 'lock', keys, needed: 2, tell: [1, 2] })).toEqual(['locked to 1', 'locked to 2'])
    expect(ledger.after(1, { type: 'lock', keys: [keys[0]], needed: 1, tell: [1] })).toEqual(['refused {"from":1}'])
    expect(ledger.after(2, signature(stranger, 'seller'))).toEqual(['forged {"sale":1}'])
    expect(ledger.after(2, signature(seller, 'seller'))).toEqual([])
    // A repeated signature doesn't count twice, and one for another payee doesn't count at all.
    expect(ledger.after(2, signature(seller, 'seller'))).toEqual([])
    expect(ledger.after(3, signature(keeper, 'buyer'))).toEqual([])
    expect(ledger.after(1, signature(buyer, 'seller'))).toEqual(['payout to 1', 'payout to 2'])
    expect(ledger.after(1, signature(buyer, 'buyer'))).toEqual(['refused {"sale":1}'])
  })

  const sale = { ledger: 1, buyer: 2, seller: 3, keeper: 4, isCustody: false, patience: 1000, cheats: false }
  const as = (role: 'buyer' | 'seller' | 'keeper') => ({ ...sale, [role]: 0 }) as unknown as SaleOptions

  test('the buyer releases the coins only when the goods come from the seller', () => {
    const node = new IsolatedNode((host) => new Buyer(host, as('buyer')))
    node.after(1, { type: 'locked', sale: 0 })
    for (const from of [1, 2, 4]) expect(node.after(from, { type: 'goods' })).toEqual([])
    expect(node.after(3, { type: 'goods' })).toEqual(['received {}', 'signed {"to":"seller"}', 'signature to 1'])
    expect(node.after(3, { type: 'goods' })).toEqual([])
  })

  test('the buyer locks the coins only after receiving keys from both the seller and the arbiter', () => {
    const node = new IsolatedNode((host) => new Buyer(host, as('buyer')))
    const key = { type: 'key', key: stranger.publicKey }
    expect([3, 2, 1].map((from) => node.after(from, key))).toEqual([[], [], []])
    expect(node.after(4, key)).toEqual(['lock to 1'])
    expect(node.after(2, key)).toEqual([])
  })

  test('the seller ships the goods only after the ledger confirms that the coins for this sale are locked', () => {
    const node = new IsolatedNode((host) => new Seller(host, as('seller')))
    expect(node.after(4, { type: 'locked', sale: 2 })).toEqual([])
    expect(node.after(1, { type: 'locked', sale: 4 })).toEqual([])
    expect(node.after(1, { type: 'locked', sale: 2 })).toContain('goods to 2')
    expect(node.after(4, { type: 'payout', sale: 2, to: 'seller' })).toEqual([])
    expect(node.after(1, { type: 'payout', sale: 2, to: 'seller' })).toEqual(['payout {"to":"seller"}'])
  })

  test('the arbiter accepts a dispute only from the buyer', () => {
    const node = new IsolatedNode((host) => new Keeper(host, as('keeper')))
    for (const type of ['dispute', 'received']) expect(node.after(3, { type })).toEqual([])
    expect(node.after(2, { type: 'dispute' })).toEqual(['signed {"to":"buyer"}', 'signature to 1'])
  })
})

describe('payment channels', () => {
  const secret = new Uint8Array(32).fill(7)
  const hash = sha256(secret)
  const offer = (amount: number, route: readonly number[] = [2]) => ({ type: 'update-add-htlc', amount, hash, route })
  const node = () => {
    const balances = new Map([1, 2, 3].map((peer) => [peer as Address, 100]))
    return new IsolatedNode(
      (host) => new ChannelNode(host, { graph: () => [], balances, attempts: 1, expiryDelta: 1000 }),
    )
  }

  test('a node rejects an HTLC whose amount is below 1 or above the channel balance', () => {
    const hop = node()
    for (const amount of [-1, 0, 0.5])
      expect(hop.after(1, offer(amount))).toEqual(['malformed {"type":"update-add-htlc"}'])
    expect(hop.after(1, offer(101))).toEqual(['update-fail-htlc to 1'])
    expect(hop.after(1, offer(100))).toEqual(['balance {"peer":2,"balance":0}', 'update-add-htlc to 2'])
  })

  test('a node rejects a route longer than 20 hops', () => {
    const route = Array<number>(20).fill(2)
    expect(node().after(1, offer(1, [...route, 2]))).toEqual(['malformed {"type":"update-add-htlc"}'])
    expect(node().after(1, offer(1, route))).toContain('update-add-htlc to 2')
  })

  test('only the next hop can fulfill or fail an HTLC, and only once', () => {
    const take = { type: 'update-fulfill-htlc', secret }
    const giveBack = { type: 'update-fail-htlc', hash, channel: [2, 4] }
    const paid = node()
    const failed = node()
    for (const hop of [paid, failed]) {
      hop.after(1, offer(10))
      for (const from of [1, 3]) {
        expect(hop.after(from, take)).toEqual([])
        expect(hop.after(from, giveBack)).toEqual([])
      }
    }
    expect(paid.after(2, take)).toEqual(['balance {"peer":1,"balance":110}', 'update-fulfill-htlc to 1'])
    expect(failed.after(2, giveBack)).toEqual(['balance {"peer":2,"balance":100}', 'update-fail-htlc to 1'])
    for (const hop of [paid, failed]) {
      expect(hop.after(2, take)).toEqual([])
      expect(hop.after(2, giveBack)).toEqual([])
    }
  })
})

/** Sends a message to node 0 of a ring and returns the number of nodes that forward it. */
function countForwarders(protocol: (host: Host) => unknown, message: object): number {
  const simulation = new Simulation({ seed: 1, topology: ring(12), protocol: (host) => protocol(host) as Protocol })
  simulation.runUntil(0)
  const senders = new Set<number>()
  simulation.inject(1, 0, message as Message)
  simulation.observe({ onSend: (_time, from) => void senders.add(from) })
  simulation.runUntil(5000)
  return senders.size
}

test.each<[string, (host: Host) => unknown, object]>([
  ['query', (host) => new IndexSearch(host, { items: [], isIndex: true, ttl: 3 }), { id: 'q', item: 'x' }],
  ['rumor', (host) => new Flooding(host, { ttl: 3 }), { id: 'r', payload: 1 }],
  ['rumor', (host) => new Push(host, { fanout: 2, ttl: 3 }), { id: 'r', payload: 1 }],
])(
  "a %s travels no farther than the nodes' own TTL limit, even if the sender sets a higher TTL",
  (type, make, fields) => {
    expect(countForwarders(make, { type, ...fields, ttl: 255 })).toBeLessThanOrEqual(3)
    expect(countForwarders(make, { type, ...fields, ttl: 3 })).toBe(2)
  },
)

const roundOptions = { fanout: 1, period: 1000, timing: 'periodic' } as const

test.each<[string, (host: Host) => unknown]>([
  ['Flooding', (host) => new Flooding(host, { ttl: 3 })],
  ['Push', (host) => new Push(host, { fanout: 2, ttl: 3 })],
  ['Pull', (host) => new Pull(host as never, roundOptions)],
  ['PushPull', (host) => new PushPull(host as never, roundOptions)],
  ['RumorMongering', (host) => new RumorMongering(host as never, { ...roundOptions, stop: 'never' })],
  ['Gossip', (host) => new Gossip(host as never, { fanout: 2, ttl: 3, repairInterval: 0, repairRounds: 0 })],
  ['Dandelion', (host) => new Dandelion(host as never, { outgoing: [] })],
])('%s limits message IDs to 256 characters, both when receiving and when publishing', (_, make) => {
  const node = new IsolatedNode(make)
  const name = 'x'.repeat(256)
  const tooLong = 'x'.repeat(257)
  expect(node.after(1, { type: 'rumor', id: tooLong, payload: 1, ttl: 1 })).toEqual(['malformed {"type":"rumor"}'])
  expect(node.after(1, { type: 'rumor', id: name, payload: 1, ttl: 1 })[0]).toMatch(/^(?:delivered|feedback)/)
  const publish = (id: string): void => {
    node.simulation.command(0, { type: 'publish', id, payload: 1 } as Message)
    node.simulation.runUntil(node.simulation.now + 1)
  }
  expect(() => publish(`y${name.slice(1)}`)).not.toThrow()
  expect(() => publish(tooLong)).toThrow('at most 256 characters')
})

test('an onion client drops its entry guard after two consecutive unanswered requests', () => {
  const random = deriveStream(1, 'keys')
  const keys = [1, 2, 3].map(() => drawExchangeKeys(random))
  const relays = keys.map(({ publicKey }, i) => ({ address: (i + 1) as Address, publicKey }))
  const simulation = new Simulation({
    seed: 1,
    topology: star(5),
    protocol: (host, node) =>
      node === 4 ? new Site(host, { answers: {} }) : new OnionNode(host, { relays, keys: keys[node - 1] ?? null }),
  })
  let isCut = false
  simulation.addRule({ name: 'cut', judge: () => ({ kind: isCut ? 'drop' : 'pass' }) })
  /**
   * Sends one request per argument and answers it if the argument is true. Returns whether the client still has its
   * entry guard.
   */
  const keepsGuard = (...answered: readonly boolean[]): boolean => {
    for (const isAnswered of answered) {
      isCut = !isAnswered
      simulation.command(0, { type: 'ask', site: 4 as Address, text: 'x' } as Message)
      simulation.runUntil(simulation.now + 6000)
    }
    return simulation.nodes.storageOf(0).get('guard') !== undefined
  }
  expect(keepsGuard(true, false, true, false)).toBe(true)
  keepsGuard(true)
  expect(keepsGuard(false, false)).toBe(false)
  // The failure count resets for the new guard.
  expect(keepsGuard(false)).toBe(true)
})

test("a game player accepts state only from the current term's host", () => {
  const options = { stepInterval: 1e6, stateInterval: 1e6, patience: 1e6, migrates: true }
  const player = new IsolatedNode((host) => new GamePlayer(host, { ...options, players: [1, 2, 0] as Address[] }))
  const state = (term: number) => ({ type: 'state', term, progress: [0, 0, 0] })
  expect(player.after(1, state(1))).toEqual(['false-host {"from":1}'])
  expect(player.after(2, state(1))).toEqual(['state {}'])
  expect(player.after(1, state(0))).toEqual([])
})

test('a PBFT client accepts replies only from its replicas', () => {
  const client = new IsolatedNode((host) => new PbftClient(host as never, { replicas: [1, 2, 3] as Address[] }))
  client.simulation.command(0, { type: 'order', request: 'x' } as Message)
  const executed = { type: 'executed', sequence: 1, request: 'x' }
  expect(client.after(4, executed)).toEqual([])
  expect(client.after(3, executed)).toEqual(['answered {"sequence":1,"request":"x"}'])
})

test("SecretSum counts a member's partial sum only once if it arrives twice", () => {
  const options = { members: [0, 1, 2] as Address[], needed: 2, modulus: 101, secret: 1, period: 1000 }
  const member = new IsolatedNode((host) => new SecretSum(host as never, options))
  const partial = { type: 'partial-sum', round: 0, value: 5, without: [] }
  expect([1, 1, 2, 2].map((from) => member.after(from, partial).length)).toEqual([0, 0, 1, 0])
})

test("a random walk stops when it reaches the receiving node's step limit", () => {
  const node = new IsolatedNode((host) => new RandomWalk(host as never, { items: [], ttl: 3 }))
  const walker = { type: 'walk', id: 'w', item: 'x', asker: 2 }
  expect(node.after(1, { ...walker, steps: 2 })).toEqual([expect.stringContaining('walk to')])
  expect(node.after(1, { ...walker, steps: 3 })).toEqual(['given-up {"id":"w"}'])
})

test('a Freenet node accepts data only from the peer that it queried', () => {
  const node = new IsolatedNode((host) => new Freenet(host as never, { contacts: [[5, 2 as Address]] }))
  node.simulation.command(0, { type: 'request', id: 'a', key: 5, hopsToLive: 3 } as Message)
  const data = { type: 'data', id: 'a', key: 5, hopsToLive: 2, source: 2 }
  expect(node.after(3, data)).toEqual(['unwanted {}'])
  expect(node.after(2, data)).toEqual(['found {"id":"a","hopsLeft":2}'])
})

test("a botnet's infected machine accepts domain lookup responses only from the registry", () => {
  const options = { registry: 1 as Address, names: 1, tried: 1, day: 1e6 }
  const machine = new IsolatedNode((host) => new InfectedMachine(host, options))
  const answer = { type: 'answer', owner: 'writer' }
  expect([2, 1, 1].map((from) => machine.after(from, answer))).toEqual([
    ['malformed {"type":"answer"}'],
    ['updated {}'],
    [],
  ])
})
