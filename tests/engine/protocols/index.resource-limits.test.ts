/**
 * Any state that a node stores on behalf of peers must be bounded. These tests fill each store to its limit and then
 * add one more entry.
 */
import { deriveStream, type Address, type Host, type Message, type Protocol } from '@peerlab/engine'
import { StreamSender } from '@peerlab/engine/protocols'
import { expect, test } from 'vitest'
import { Announcements } from '../../../engine/protocols/block-propagation/announcements.ts'
import { CompactRelay } from '../../../engine/protocols/block-propagation/compact-relay.ts'
import { Downloads } from '../../../engine/protocols/block-propagation/downloads.ts'
import { PieceStore } from '../../../engine/protocols/coded-storage/piece-store.ts'
import { ControlChannel } from '../../../engine/protocols/gossipsub/control-channel.ts'
import type { Graft } from '../../../engine/protocols/gossipsub/messages.ts'
import { paymentBlockId, type PaymentBlock } from '../../../engine/protocols/payments/messages.ts'
import { PaymentChain } from '../../../engine/protocols/payments/payment-chain.ts'
import { Shop } from '../../../engine/protocols/payments/shop.ts'
import { Uploads } from '../../../engine/protocols/piece-exchange/uploads.ts'
import { startedSimulation } from '../../support/nodes.ts'
import { recordReports } from '../../support/reports.ts'

const range = (length: number): number[] => Array.from({ length }, (_, i) => i)
const [ann, bob] = [1, 2] as Address[] as [Address, Address]

/** A standalone host that records sent messages and timer names in call order. */
function fakeHost() {
  const stored = new Map<string, unknown>()
  const sent: Message[] = []
  const timers: string[] = []
  const host = {
    now: 0,
    send: (_to: Address, message: Message) => void sent.push(message),
    setTimer: (name: string) => void timers.push(name),
    cancelTimer: () => {},
    report: () => {},
    storage: {
      get: (key: string) => stored.get(key),
      set: (key: string, value: unknown) => void stored.set(key, value),
      keys: () => [...stored.keys()],
    },
  }
  return { host: host as unknown as { now: number } & Host, sent, timers, kept: stored }
}

test('PaymentChain keeps at most 200 orphan blocks, evicts the oldest, and never adds the evicted block to the chain', () => {
  const chain: PaymentChain = new PaymentChain()
  const first: PaymentBlock = { parent: '', height: 1, miner: 0, nonce: 0, payments: [] }
  const orphans = range(201).map((nonce) => ({ ...first, parent: paymentBlockId(first), height: 2, nonce }))
  for (const orphan of orphans.slice(0, 200)) chain.add(orphan)
  expect(chain.has(paymentBlockId(orphans[0]!))).toBe(true)
  chain.add(orphans[200]!)
  expect(orphans.map((orphan) => chain.has(paymentBlockId(orphan)))).toEqual(range(201).map((i) => i > 0))
  expect(chain.add(first).linked).toHaveLength(201)
})

test('Announcements tracks at most 1,000 blocks per peer and evicts the oldest', () => {
  const known = new Announcements()
  for (const id of range(1000)) expect(known.record(ann, `${id}`)).toBe(true)
  expect(known.record(ann, '0')).toBe(false)
  expect(known.record(bob, '0')).toBe(true)
  known.record(ann, 'one more')
  expect(known.record(ann, '1')).toBe(false)
  expect(known.record(ann, '0')).toBe(true)
})

test('Downloads limits the blocks in flight per peer and the retries per block', () => {
  const { host, timers } = fakeHost()
  const downloads = new Downloads(host, 1000)
  expect(range(17).map((id) => downloads.offer(ann, `${id}`))).toEqual(range(17).map((id) => id < 16))
  expect(downloads.offer(bob, '16')).toBe(true)
  downloads.end('0')
  expect(downloads.offer(ann, '17')).toBe(true)
  // Both peers announced the block and neither delivers it, so the retries alternate between them.
  downloads.offer(bob, '1')
  const asked = range(10).map(() => downloads.onTimer(timers[1]!)?.source)
  expect(asked).toEqual([...range(9).map((i) => (i % 2 === 0 ? bob : ann)), undefined])
  expect(downloads.sourceOf('1')).toBeUndefined()
})

test('CompactRelay keeps at most 100 incomplete blocks and evicts the oldest', () => {
  const { host, sent } = fakeHost()
  const relay = new CompactRelay(Object.assign(host, { random: deriveStream(1, 'mempool') }), {
    ...{ incompleteChance: 1, missingShare: 1 },
  })
  const header = { parent: '', height: 1, miner: 0, nonce: 0, size: 30, transactions: 3 }
  const payload = new Uint8Array(20)
  const isKept = (id: number, from = ann): boolean =>
    relay.onTransactions(from, { type: 'blocktxn', id: `${id}`, payload }) === header
  for (const id of range(100)) expect(relay.tryReconstruct(ann, `${id}`, header)).toBe(false)
  expect(isKept(0)).toBe(true)
  expect(isKept(0, bob)).toBe(false)
  expect(isKept(100)).toBe(false)
  relay.tryReconstruct(ann, '100', header)
  expect(isKept(0)).toBe(false)
  expect(isKept(1)).toBe(true)
  expect(isKept(100)).toBe(true)
  expect(sent[0]).toEqual({ type: 'getblocktxn', id: '0', indexes: [1, 2] })
})

test('Uploads queues at most 1,000 distinct requests per peer', () => {
  const { host, timers } = fakeHost()
  const answered: string[] = []
  const uploads = new Uploads(host, 1, (peer, piece) => void answered.push(`${peer} ${piece}`))
  uploads.send(ann, { type: 'x' })
  for (const piece of [...range(1001), 5]) uploads.request(ann, piece)
  uploads.request(bob, 7)
  uploads.cancel(ann, 3)
  expect(answered).toEqual([])
  expect(timers).toEqual(['upload'])
  host.now = 1e9
  expect(uploads.onTimer('else')).toBe(false)
  expect(answered).toHaveLength(0)
  expect(uploads.onTimer('upload')).toBe(true)
  expect(answered.slice(0, 3)).toEqual(['1 0', '2 7', '1 1'])
  expect(answered).toHaveLength(1000)
  expect(answered.at(-1)).toBe('1 999')
})

test('PieceStore holds at most 1,000 pieces, and only the peer that stored a piece can replace it', () => {
  const { host, kept: stored } = fakeHost()
  const store = new PieceStore(host, { site: 0, isNew: false })
  const name = (i: number): string => `${i}`.padStart(64, '0')
  const keep = (from: Address, file: number, byte = 0): void =>
    store.onMessage(from, {
      type: 'store',
      requestId: 1,
      file: name(file),
      piece: 0,
      data: Uint8Array.of(byte),
    } as Message)
  for (const file of range(998)) stored.set(`${name(file)}/0`, { from: ann, data: Uint8Array.of(0) })
  for (const file of [998, 999, 1000]) keep(ann, file)
  expect(stored.size).toBe(1000)
  keep(ann, 0, 1)
  keep(bob, 1, 1)
  expect([0, 1].map((file) => (stored.get(`${name(file)}/0`) as { readonly data: Uint8Array }).data[0])).toEqual([1, 0])
})

test('ControlChannel tracks at most 1,000 topics per peer and retransmits unacknowledged messages with backoff', () => {
  const { host, sent } = fakeHost()
  const channel = new ControlChannel(host)
  const graft = (topic: number, number: number) => ({ type: 'graft', topic: `${topic}`, number }) as Graft
  expect(range(1001).map((topic) => channel.accept(ann, graft(topic, 1)))).toEqual(range(1001).map((i) => i < 1000))
  expect(channel.accept(ann, graft(0, 1))).toBe(false)
  expect(channel.accept(ann, graft(0, 2))).toBe(true)

  channel.send(bob, { type: 'graft', topic: 'a' } as Omit<Graft, 'number'>)
  const heartbeats = range(300).filter(() => {
    const before = sent.length
    channel.retransmit()
    return sent.length > before
  })
  // The channel retransmits 16 times at every second heartbeat, and then doubles the gap each time, up to 64
  // heartbeats.
  const gaps = heartbeats.map((beat, i) => beat - (heartbeats[i - 1] ?? -1))
  expect(gaps).toEqual([...range(16).map(() => 2), 4, 8, 16, 32, 64, 64, 64])
  channel.onAck(bob, channel.nextNumber() - 1)
  expect(channel.waitingSince(bob)).toBeUndefined()
})

/** Runs the protocol on node 0 among unresponsive peers and returns its timestamped reports. */
function reportsOf(protocol: (host: Host) => Protocol, until: number, messages: readonly Message[] = []): string[] {
  const simulation = startedSimulation({
    protocol: (host, index) => (index === 0 ? protocol(host) : { onMessage: () => undefined }),
  })
  const reports = recordReports(simulation)
  for (const message of messages) simulation.inject(1, 0, message)
  simulation.runUntil(until)
  return reports.map(({ event, time }) => `${event} ${time}`)
}

test('Shop refuses new orders when 100 are awaiting payment', () => {
  const orders = range(101).map((i) => ({ type: 'order', payment: { id: `${i}`, coin: `${i}`, to: 'shop' } }))
  const reports = reportsOf((host) => new Shop(host, { confirmations: 1, interval: 1e9 }) as Protocol, 100, orders)
  expect(reports.filter((report) => report.startsWith('refused'))).toHaveLength(1)
})

test('StreamSender retransmits an unacknowledged frame six times with exponential backoff and then fails', () => {
  const reports = reportsOf(
    (host) => new StreamSender(host, { type: 'segment', streams: 1, frames: 1, interval: 1 }) as Protocol,
    1e6,
  )
  expect(reports).toEqual([...[1, 3, 7, 15, 31, 63].map((s) => `retransmitted ${s * 1000}`), 'failed 127000'])
})
