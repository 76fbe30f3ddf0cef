import { deriveStream, type Message } from '@peerlab/engine'
import {
  bitcoinCore,
  bitcoind093,
  endpointOf,
  formatEndpoint,
  groupedEndpoints,
  maxAddresses,
  randomEndpoint,
  trashEndpoint,
  withCountermeasures,
  type Addr,
  type BitcoinParameters,
  type Ipv4Endpoint,
} from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { isBitcoinMessage } from '../../../engine/protocols/bitcoin/messages.ts'
import { contents, day, hour, minute } from '../../support/address-table.ts'
import { addr, network, peersOf, networkWithScriptedPeers } from '../../support/bitcoin.ts'
import { cases, fc } from '../../support/fast-check.ts'
import { plainData } from '../../support/plain-data.ts'

const random = deriveStream(1, 'addresses')
const strangers = (count: number): Ipv4Endpoint[] =>
  groupedEndpoints(deriveStream(2, 's'), { groups: count, perGroup: 1 })
const deadAddresses = (count: number): Ipv4Endpoint[] => Array.from({ length: count }, () => trashEndpoint(random))

type Visited = ReturnType<typeof networkWithScriptedPeers>

/** Sends a message from a test peer to node 0, and runs until it's delivered. */
function deliver(run: Visited, message: Message, guest = 0): void {
  run.tell(guest, { type: 'say', to: run.endpoints[0]!, message })
  run.simulation.runUntil(run.simulation.now + 200)
}

const hasAddress = (run: Visited, endpoint: Ipv4Endpoint): boolean => run.nodes[0]!.table.find(endpoint) !== undefined
const countEvents = (run: Visited, event: string): number =>
  run.reports.filter((report) => report.node === 0 && report.event === event).length

describe('handling an addr message', () => {
  test('adds the addresses to the new table with their timestamps and source', () => {
    const run = networkWithScriptedPeers({ strangers: strangers(1) })
    const [fresh] = deadAddresses(1)
    deliver(run, addr([fresh!], -hour))
    expect(run.nodes[0]!.table.find(fresh!)).toMatchObject({
      time: -hour - 2 * hour,
      source: strangers(1)[0],
      inTried: false,
    })
  })

  test("skips the node's own address, unroutable addresses, and duplicates", () => {
    const run = networkWithScriptedPeers({ strangers: strangers(1) })
    const [fresh] = deadAddresses(1)
    const { size } = run.nodes[0]!.table
    deliver(run, addr([run.endpoints[0]!, '10.0.0.1:8333', '127.0.0.1:8333', '0.0.0.0:8333', fresh!, fresh!, fresh!]))
    expect(run.nodes[0]!.table.size).toBe(size + 1)
    expect(hasAddress(run, run.endpoints[0]!)).toBe(false)
    expect(hasAddress(run, fresh!)).toBe(true)
    expect(countEvents(run, 'malformed')).toBe(0)
  })

  test('reports an invalid endpoint but still adds the valid ones', () => {
    const bad = ['1.2.3.256:8333', '1.2.3.4', '1.2.3.4:0', '1.2.3.4:65536', 'example.org:8333', '01.2.3.4:8333', '']
    for (const each of bad) {
      const run = networkWithScriptedPeers({ strangers: strangers(1), honest: 2 })
      const [fresh] = deadAddresses(1)
      deliver(run, addr([each, fresh!]))
      expect(hasAddress(run, fresh!), each).toBe(true)
      expect(countEvents(run, 'malformed'), each).toBe(1)
    }
  })

  test('treats a timestamp more than ten minutes in the future as five days old', () => {
    const run = networkWithScriptedPeers({ strangers: strangers(1) })
    const [soon, late] = deadAddresses(2)
    const { now } = run.simulation
    deliver(run, addr([soon!], now + 9 * minute))
    deliver(run, addr([late!], now + 11 * minute))
    expect(run.nodes[0]!.table.find(soon!)!.time).toBe(now + 9 * minute - 2 * hour)
    expect(run.nodes[0]!.table.find(late!)!.time).toBeLessThan(now - 5 * day)
  })

  test('bans a peer for a day after it sends five addr messages that each have more than 1,000 addresses', () => {
    const run = networkWithScriptedPeers({ strangers: strangers(1), honest: 2 })
    const before = run.nodes[0]!.table.size
    for (let i = 0; i < 4; i++) deliver(run, addr(deadAddresses(maxAddresses + 1)))
    expect(run.guests[0]!.peers).toHaveLength(1)
    expect(countEvents(run, 'malformed')).toBe(4)
    expect(run.nodes[0]!.table.size).toEqual(before)
    deliver(run, addr(deadAddresses(maxAddresses + 1)))
    expect(run.guests[0]!.peers).toEqual([])
    expect(countEvents(run, 'banned')).toBe(1)
    const dial = { type: 'dial', to: run.endpoints[0]! } as const
    run.tell(0, dial)
    run.simulation.runUntil(run.simulation.now + minute)
    expect(run.guests[0]!.peers).toEqual([])
    expect(run.guests[0]!.closed.at(-1)).toBe('refused')
    run.simulation.runUntil(run.simulation.now + day)
    run.tell(0, dial)
    run.simulation.runUntil(run.simulation.now + minute)
    expect(run.guests[0]!.peers).toEqual([run.endpoints[0]])
  })

  test('Bitcoin Core disconnects a peer after a single malformed message', () => {
    const run = networkWithScriptedPeers({ strangers: strangers(1), parameters: bitcoinCore })
    deliver(run, addr(deadAddresses(maxAddresses + 1)))
    expect(run.guests[0]!.peers).toEqual([])
    expect(countEvents(run, 'banned')).toBe(1)
  })

  test("ignores messages from peers that aren't connected", () => {
    const run = networkWithScriptedPeers({ strangers: strangers(1), dial: false })
    const before = contents(run.nodes[0]!.table)
    const guest = run.endpoints.length - 1
    run.simulation.inject(guest, 0, addr(deadAddresses(5)))
    run.simulation.inject(guest, 0, { type: 'getaddr' })
    run.simulation.runUntil(run.simulation.now + 500)
    expect(contents(run.nodes[0]!.table)).toEqual(before)
    expect(run.guests[0]!.received).toEqual([])
  })
})

test("malformed messages never change a Bitcoin node's table or crash it", async () => {
  const record = fc.record({
    endpoint: fc.oneof(fc.constant('20.1.2.3:8333'), plainData),
    seen: fc.oneof(fc.integer({ min: -1e9, max: 1e9 }), plainData),
  })
  const message = fc.record({
    type: fc.constantFrom('addr', 'getaddr', 'version', ''),
    addresses: fc.oneof(fc.array(record, { maxLength: 5 }), plainData),
  })
  await fc.assert(
    fc.property(fc.array(message, { minLength: 1, maxLength: 4 }), (messages) => {
      const run = networkWithScriptedPeers({ strangers: strangers(1), honest: 4, seeds: 2 })
      const before = contents(run.nodes[0]!.table)
      for (const each of messages.filter((each) => !isBitcoinMessage(each))) deliver(run, each as Message)
      expect(contents(run.nodes[0]!.table)).toEqual(before)
      expect(countEvents(run, 'malformed')).toBe(messages.filter((each) => !isBitcoinMessage(each)).length)
      for (const each of messages) deliver(run, each as Message)
      run.simulation.runUntil(2 * minute)
      expect(peersOf(run, 0, 'full-relay', 'incoming').length).toBeGreaterThanOrEqual(3)
      for (const { endpoint } of run.nodes[0]!.table.store.entries)
        expect([...run.endpoints, endpointOf('20.1.2.3:8333')]).toContain(endpoint)
    }),
    cases(60),
  )
})

describe('getaddr', () => {
  const receivedAddresses = (run: Visited, guest = 0): string[] =>
    run.guests[guest]!.received.flatMap(({ message }) =>
      message.type === 'addr' && (message as Addr).addresses.length > 1
        ? (message as Addr).addresses.map(({ endpoint }) => endpoint)
        : [],
    )

  test('getaddr is answered with 23% of the table, in messages of at most 1,000 addresses', () => {
    const run = networkWithScriptedPeers({ strangers: strangers(1) })
    const { table } = run.nodes[0]!
    for (let i = 0; i < 9000; i++) table.add(trashEndpoint(random), randomEndpoint(random, 1), 0)
    deliver(run, { type: 'getaddr' })
    expect(receivedAddresses(run).length).toBe(Math.floor(0.23 * table.size))
    const sizes = run.guests[0]!.received.map(({ message }) => (message as Addr).addresses?.length ?? 0)
    expect(Math.max(...sizes)).toBe(maxAddresses)
    for (const each of receivedAddresses(run)) expect(hasAddress(run, endpointOf(each))).toBe(true)
  })

  test('getaddr is answered only once per connection', () => {
    const run = networkWithScriptedPeers({ strangers: strangers(1) })
    for (let i = 0; i < 100; i++) run.nodes[0]!.table.add(trashEndpoint(random), randomEndpoint(random, 1), 0)
    deliver(run, { type: 'getaddr' })
    const once = receivedAddresses(run).length
    deliver(run, { type: 'getaddr' })
    expect(once).toBeGreaterThan(0)
    expect(receivedAddresses(run).length).toEqual(once)
    run.tell(0, { type: 'leave', to: run.endpoints[0]! })
    run.simulation.runUntil(run.simulation.now + 200)
    run.tell(0, { type: 'dial', to: run.endpoints[0]! })
    run.simulation.runUntil(run.simulation.now + 200)
    deliver(run, { type: 'getaddr' })
    expect(receivedAddresses(run).length).toBeGreaterThan(once)
  })

  test('a node sends getaddr and its own address to outbound peers, but ignores getaddr from those peers', () => {
    const guests = strangers(1)
    const run = networkWithScriptedPeers({ strangers: guests, honest: 1, seeds: 0, dial: false })
    run.nodes[0]!.table.add(guests[0]!, guests[0]!, 0)
    run.simulation.runUntil(2 * minute)
    const messages = run.guests[0]!.received.map(({ message }) => message)
    expect(messages.map(({ type }) => type).sort()).toEqual(['addr', 'getaddr'])
    const announcement = messages.find(({ type }) => type === 'addr') as Addr
    expect(announcement.addresses.map(({ endpoint }) => endpoint)).toEqual([formatEndpoint(run.endpoints[0]!)])
    // The node ignores getaddr from outbound peers, which have no need to learn its table.
    for (let i = 0; i < 100; i++) run.nodes[0]!.table.add(trashEndpoint(random), randomEndpoint(random, 1), 0)
    deliver(run, { type: 'getaddr' })
    expect(receivedAddresses(run)).toEqual([])
  })
})

describe('address relay', () => {
  test("nodes keep relaying a peer's announcements of its own address on subsequent days", () => {
    const run = network({ honest: 6 })
    const relayedPerDay = [0, 0, 0]
    run.simulation.observe({
      onSend: (time, from, _to, packet) => {
        const { addresses = [] } = ((packet as { readonly message?: Partial<Addr> }).message ?? packet) as Partial<Addr>
        const isOwn = addresses[0]?.endpoint === formatEndpoint(run.endpoints[from]!)
        if (addresses.length === 1 && !isOwn) relayedPerDay[Math.floor(time / day)]!++
      },
    })
    run.simulation.runUntil(3 * day - 1)
    expect(relayedPerDay[2]).toBeGreaterThan(relayedPerDay[0]! / 4)
  })

  test("Bitcoin Core doesn't relay an address to its sender or to peers that have never sent addr or getaddr", () => {
    const sender = 0
    const silent = 1
    const requester = 2
    const receivedRelay = (parameters: BitcoinParameters): boolean[] => {
      const run = networkWithScriptedPeers({ strangers: strangers(3), parameters, honest: 1, seeds: 0 })
      deliver(run, { type: 'getaddr' }, requester)
      const fresh = deadAddresses(20)
      for (const each of fresh) {
        run.simulation.runUntil(run.simulation.now + 11_000)
        deliver(run, addr([each], run.simulation.now), sender)
      }
      return [sender, silent, requester].map((guest) =>
        run.guests[guest]!.received.some(({ message }) => message.type === 'addr'),
      )
    }
    expect(receivedRelay(bitcoinCore)).toEqual([false, false, true])
    expect(receivedRelay(bitcoind093)).toEqual([false, true, true])
  })

  test('a fresh address reaches most of the network within a minute, after which nodes stop relaying it', () => {
    const run = networkWithScriptedPeers({ strangers: strangers(1), honest: 40 })
    run.simulation.runUntil(5 * minute)
    const [fresh] = deadAddresses(1)
    deliver(run, addr([fresh!], run.simulation.now))
    run.simulation.runUntil(6 * minute)
    const knowing = run.nodes.filter(({ table }) => table.find(fresh!) !== undefined)
    // Each node relays to two peers, and the giant component at mean degree 2 covers 80% of the nodes.
    expect(knowing.length).toBeGreaterThan(20)
    const before = run.simulation.packets.sent
    run.simulation.runUntil(6 * minute + 30_000)
    expect(run.simulation.packets.sent - before).toBeLessThan(40 * 20)
  })

  test("a node doesn't relay stale addresses or addresses from large addr messages", () => {
    const run = networkWithScriptedPeers({ strangers: strangers(1), honest: 20 })
    const [old, ...many] = deadAddresses(12)
    deliver(run, addr([old!], run.simulation.now - 11 * minute))
    deliver(run, addr(many, run.simulation.now))
    run.simulation.runUntil(5 * minute)
    for (const each of [old!, ...many])
      expect(run.nodes.filter(({ table }) => table.find(each) !== undefined).length).toBe(1)
  })
})

describe('large unsolicited addr messages', () => {
  test('with banUnsolicited enabled, a node ignores large unsolicited addr messages but accepts small addr messages and getaddr responses', () => {
    const parameters = withCountermeasures(bitcoind093, { banUnsolicited: true })
    const guests = strangers(2)
    const run = networkWithScriptedPeers({ strangers: guests, parameters, honest: 1, seeds: 0, dial: false })
    run.nodes[0]!.table.add(guests[1]!, guests[1]!, 0)
    run.tell(0, { type: 'dial', to: run.endpoints[0]! })
    run.simulation.runUntil(2 * minute)
    const large = deadAddresses(11)
    const small = deadAddresses(10)
    const response = deadAddresses(500)
    deliver(run, addr(large), 0)
    deliver(run, addr(small), 0)
    deliver(run, addr(response), 1) // this is an outbound peer, so the node sent it getaddr
    const known = [large, small, response].map((list) => list.filter((each) => hasAddress(run, each)).length)
    expect(known).toEqual([0, 10, 500])
    expect(countEvents(run, 'addresses-ignored')).toBe(1)
  })

  test('Bitcoin Core rate-limits unsolicited addr messages to one address per ten seconds', () => {
    const run = networkWithScriptedPeers({ strangers: strangers(1), parameters: bitcoinCore })
    const known = (list: readonly Ipv4Endpoint[]): number => list.filter((each) => hasAddress(run, each)).length
    const first = deadAddresses(1000)
    deliver(run, addr(first))
    expect(known(first)).toBe(1)
    run.simulation.runUntil(run.simulation.now + 200_000)
    const second = deadAddresses(1000)
    deliver(run, addr(second))
    expect(known(first)).toBe(1)
    expect(known(second)).toBe(20)
  })
})

test('a block-relay-only connection neither sends nor accepts addresses', () => {
  const guests = strangers(1)
  const parameters = { ...bitcoinCore, outgoing: 1, feelerInterval: 0 }
  const run = networkWithScriptedPeers({ strangers: guests, parameters, honest: 2, seeds: 1, dial: false })
  run.simulation.runUntil(minute)
  run.nodes[0]!.table.add(guests[0]!, guests[0]!, run.simulation.now)
  run.simulation.runUntil(5 * minute)
  expect(peersOf(run, 0, 'block-only')).toEqual(guests)
  expect(run.guests[0]!.received).toEqual([])
  const bogus = deadAddresses(5)
  deliver(run, addr(bogus, run.simulation.now))
  expect(bogus.filter((each) => hasAddress(run, each))).toEqual([])
})
