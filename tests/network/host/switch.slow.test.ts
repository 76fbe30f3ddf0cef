import { beforeEach, expect, test, vi } from 'vitest'
import { Drop, frameRate, Switch } from '../../../network/host/switch.ts'
import { maxBacklogBytes, maxFrameBytes } from '../../../network/wire/frames.ts'
import { cases, fc } from '../../support/fast-check.ts'
import { joinFrame, rawPeer } from '../../cli/support/network.ts'

const packet = { type: 'packet', peer: 7, message: { type: 'ping' } } as const
const onPacket = vi.fn()
const onJoin = vi.fn()
const onLeave = vi.fn()
let now: number
let hub: Switch

beforeEach(() => {
  now = 0
  for (const mock of [onPacket, onJoin, onLeave]) mock.mockClear()
  const admit = ({ name }) => ({ type: 'welcome', address: name.codePointAt(0) })
  hub = new Switch({ now: () => now, admit, onPacket, onJoin, onLeave })
})

function joined(name = 'Ada') {
  const peer = rawPeer(hub)
  return Object.assign(peer, { address: peer.joinAs(name) })
}

test("uses the link's address as the sender, whatever the frame claims", () => {
  const ada = joined()
  ada.send({ ...packet, from: 99 })
  expect(onPacket).toHaveBeenCalledWith(ada.address, 7, { type: 'ping' })
})

test.each([
  ['JSON', Buffer.from('{"type":"tick"}'), 'malformed', 'CBOR'],
  ['deep nesting', new Uint8Array(60_000).fill(0x81), 'malformed', ''],
  ['an unknown type', { type: 'constructor' }, 'malformed', 'unknown frame type "constructor"'],
  ['a multiaddr as the address', { ...packet, peer: '/memory/a' }, 'malformed', 'packet.peer must be an address'],
  ['a message without a type', { ...packet, message: {} }, 'malformed', 'packet.message must be a map'],
  ['a second join', joinFrame(new Uint8Array(32), 'Bo'), 'malformed', 'only once'],
  ['a frame over the limit', new Uint8Array(maxFrameBytes + 1), 'oversized', '65537 bytes'],
])('drops a node that sends %s, and says why', (_what, frame, reason, detail) => {
  const ada = joined()
  ada.send(frame)
  ada.send(packet)
  expect(ada.last('drop')).toMatchObject({ reason, detail: expect.stringContaining(detail) })
  expect(ada.isClosed).toBe(true)
  expect(onPacket).not.toHaveBeenCalled()
})

test('drops a node that sends random bytes', async () => {
  const isDropped = (bytes: Uint8Array): boolean => {
    now += 1000
    const peer = rawPeer(hub)
    peer.send(bytes)
    return peer.last('drop')?.['reason'] === 'malformed'
  }
  await fc.assert(fc.property(fc.uint8Array(), isDropped), cases(200))
})

test.each([
  ['a packet', packet, 'malformed'],
  ['another version', { type: 'join', version: 2 }, 'version'],
  ["a replay of another link's join", joinFrame(new Uint8Array(32), 'Ada'), 'signature'],
])('refuses a node that starts with %s', (_what, frame, reason) => {
  const peer = rawPeer(hub)
  peer.send(frame)
  expect(peer.last('drop')).toMatchObject({ reason })
})

test.each([
  ['frames', frameRate.burst, 0],
  ['KiB', 80, 60_000],
])('drops a node that sends too many %s, and makes it wait before it rejoins', (unit, count, size) => {
  const ada = joined()
  for (let i = 0; i < count; i++) ada.send({ type: 'tick', padding: new Uint8Array(size) })
  expect(ada.last('drop')).toMatchObject({ reason: 'flooding', detail: expect.stringContaining(unit) })
  now += 9999
  hub.tick()
  expect(joined().last('drop')).toMatchObject({ reason: 'busy' })
  expect(joined('Bo').isClosed).toBe(false)
  now += 1
  hub.tick()
  expect(joined().isClosed).toBe(false)
})

test('limits the connections from one IP address without affecting another', () => {
  for (let i = 0; i < 150; i++) expect(rawPeer(hub).isClosed).toBe(false)
  hub.tick()
  expect(rawPeer(hub).last('drop')).toMatchObject({ reason: 'busy' })
  expect(rawPeer(hub, 'other').isClosed).toBe(false)
  now += 200
  expect(rawPeer(hub).isClosed).toBe(false)
  expect(rawPeer(hub).isClosed).toBe(true)
})

test.each([
  [maxBacklogBytes, ['packet', 'tick']],
  [maxBacklogBytes + 1, ['tick']],
  [2 * maxBacklogBytes + 1, []],
])('sends a reader with a backlog of %i bytes only %j, and keeps its link', (backlogBytes, types) => {
  const ada = Object.assign(joined(), { backlogBytes, frames: [] })
  hub.send(ada.address, packet)
  hub.tick()
  expect(ada.frames.map(({ type }) => type)).toEqual(types)
  expect(ada.isClosed).toBe(false)
})

test('drops only the nodes that have been silent', () => {
  const ada = joined()
  const bo = joined('Bo')
  now = 30_000
  hub.tick()
  expect(ada.isClosed).toBe(false)
  now += 1
  bo.send({ type: 'tick' })
  hub.tick()
  expect(ada.last('drop')).toMatchObject({ reason: 'timeout' })
  expect(bo.isClosed).toBe(false)
})

test('replaces the old link when the same node joins again', () => {
  const first = joined()
  const second = joined()
  first.handler.onClose()
  hub.send(first.address, packet)
  expect(first.last('drop')).toMatchObject({ reason: 'replaced' })
  expect(second.last('packet')).toEqual(packet)
})

test('sends a packet only to its destination, and a tick to every node that has joined', () => {
  const peers = [joined(), joined('Bo'), rawPeer(hub)]
  now = 5
  hub.send(peers[1].address, packet)
  hub.tick(9)
  const tick = { type: 'tick', time: 5, height: 9 }
  expect(peers.map((peer) => peer.last('packet'))).toEqual([undefined, packet, undefined])
  expect(peers.map((peer) => peer.last('tick'))).toEqual([tick, tick, undefined])
})

test('gives each node its own burst of 4,000 frames, and one more per millisecond', () => {
  for (const peer of [joined(), joined('Bo')]) {
    onPacket.mockClear()
    now += 1
    for (let i = 0; i < 4000; i++) peer.send(packet)
    now += 10
    for (let i = 0; i < 20; i++) peer.send(packet)
    expect(onPacket).toHaveBeenCalledTimes(4010)
  }
})

test('accepts a burst of exactly 4 MiB in frames of the maximum size', () => {
  const ada = joined()
  const largest = { type: 'tick', padding: new Uint8Array(65_536 - 22) }
  now += 1000
  for (let i = 0; i < 64; i++) ada.send(largest)
  expect(ada.isClosed).toBe(false)
  ada.send({ type: 'tick' })
  expect(ada.isClosed).toBe(true)
})

test('holds 500 connections, and has room again once one closes', () => {
  const peers = Array.from({ length: 501 }, (_, i) => rawPeer(hub, `source ${i}`))
  expect(peers.findIndex(({ isClosed }) => isClosed)).toBe(500)
  peers[0]!.handler.onClose()
  expect(rawPeer(hub).isClosed).toBe(false)
})

test('reports each arrival and departure once, with the reason if it dropped the node', () => {
  const ada = joined()
  const bo = joined('Bo')
  const drop = new Drop('removed', 'go')
  hub.drop(bo.address, drop)
  expect([ada, bo].map(({ address }) => hub.has(address))).toEqual([true, false])
  for (const peer of [ada, bo]) peer.handler.onClose()
  expect(onJoin.mock.calls).toEqual([[ada.address], [bo.address]])
  expect(onLeave.mock.calls).toEqual([
    [bo.address, drop],
    [ada.address, undefined],
  ])
})

test('lets a node rejoin at once after a violation other than flooding', () => {
  joined().handler.onViolation('malformed', 'text')
  expect(joined().isClosed).toBe(false)
})

test('closes every link when it stops, whether or not the node has joined', () => {
  const peers = [joined(), rawPeer(hub)]
  hub.stop()
  expect(peers.map(({ isClosed }) => isClosed)).toEqual([true, true])
})

test('times out a connection that never joins, counting from when it opened', () => {
  now = 5000
  const peer = rawPeer(hub)
  for (now of [35_000, 35_001]) {
    hub.tick()
    expect(peer.isClosed).toBe(now > 35_000)
  }
})

test('loses a packet that has outgrown the frame limit, because the receiver would hang up', () => {
  const ada = joined()
  hub.send(ada.address, { ...packet, message: { type: 'big', bytes: new Uint8Array(maxFrameBytes) } })
  expect(ada.last('packet')).toBeUndefined()
})

test("doesn't blame a node for the host's own exception", () => {
  const ada = joined()
  onPacket.mockImplementationOnce(() => expect.unreachable('a bug'))
  expect(() => ada.send(packet)).toThrow('a bug')
  expect(ada.isClosed).toBe(false)
})

test('makes the reason for a drop printable', () => {
  const ada = joined()
  ada.handler.onViolation('oversized', 'two\nlines')
  expect(ada.last('drop')).toMatchObject({ reason: 'oversized', detail: 'two lines' })
})
