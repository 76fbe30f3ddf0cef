import { ring, type Data, type Message } from '@peerlab/engine'
import { randomFile } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { cases, fc } from '../../support/fast-check.ts'
import { node } from '../../support/nodes.ts'
import { SwarmNetwork } from '../../support/swarm.ts'

const minute = 60_000
const all = Uint8Array.of(255, 255, 0b1111_0000)
const flags = { interested: false, choking: false }

/** A malicious peer that advertises every piece, unchokes every peer, and answers requests with `respond`. */
const maliciousPeer = (respond: (piece: number) => Message | undefined) =>
  node(() => ({
    onMessage: (host, from, message) => {
      if (message.type === 'bitfield' || message.type === 'keep-alive')
        host.send(from, { type: 'bitfield', pieces: all, ask: false, ...flags } as Message)
      if (message.type !== 'request') return
      const reply = respond((message as unknown as { piece: number }).piece)
      if (reply !== undefined) host.send(from, reply)
    },
  }))

const wrongBytes = (piece: number): Message => ({ type: 'piece', piece, data: new Uint8Array(100) }) as Message
const wrongLength = (piece: number): Message => ({ type: 'piece', piece, data: new Uint8Array(0) }) as Message

describe('a peer that sends a corrupt piece', () => {
  test.each([
    ['bytes', wrongBytes],
    ['length', wrongLength],
  ])(
    'a peer that sends a corrupt piece is banned by each recipient, and honest nodes still get the file (wrong %s)',
    (_what, respond) => {
      const maliciousNodes = [3, 4, 5, 6]
      const swarm = new SwarmNetwork({ size: 10, otherNodes: maliciousNodes, others: maliciousPeer(respond) })
      swarm.runUntil(5 * minute)
      const honest = [0, 1, 2, 7, 8, 9]
      for (const each of honest) {
        expect(swarm.file.map((data, piece) => swarm.nodes[each]!.data(piece)?.join() === data.join())).not.toContain(
          false,
        )
        const banned = swarm.reported('banned', each).map(({ detail }) => detail['peer'])
        expect(new Set(banned).size).toBe(banned.length)
        const peers = swarm.nodes[each]!.peers.map(({ address }) => Number(address))
        expect(peers.filter((peer) => banned.includes(peer))).toEqual([])
        for (const { time, detail } of swarm.reported('banned', each)) {
          const later = swarm.sent.filter(
            (sent) => sent.from === each && sent.to === detail['peer'] && sent.time > time,
          )
          expect(later).toEqual([])
        }
      }
      expect(swarm.reported('banned').length).toBeGreaterThan(5)
    },
  )

  test('a peer that was banned for a corrupt piece is ignored, regardless of the message type', () => {
    const swarm = new SwarmNetwork({ size: 3, otherNodes: [1], others: maliciousPeer(wrongBytes) }).runUntil(minute)
    expect(swarm.reported('banned', 2).length).toBe(1)
    const before = swarm.reports.length
    for (const message of [
      { type: 'dance' },
      { type: 'bitfield', pieces: all, ask: true, ...flags },
      { type: 'have', piece: 1 },
    ])
      swarm.inject(1, 2, message)
    swarm.runUntil(5 * minute)
    expect(swarm.sent.filter(({ from, to, time }) => from === 2 && to === 1 && time > minute)).toEqual([])
    expect(swarm.reports.length).toBe(before)
  })
})

test('endgame mode works around peers that advertise every piece but never send one', () => {
  const swarm = new SwarmNetwork({ size: 8, otherNodes: [1, 2, 3], others: maliciousPeer(() => undefined) })
  swarm.runUntil(20_000)
  expect(swarm.reported('timeout')).toEqual([]) // The first timeout would take 30 s.
  expect(swarm.counts.filter((_, each) => each > 3)).toEqual([20, 20, 20, 20])
})

describe('message validation', () => {
  // index.message-guards.test.ts checks every field.
  test.each([
    ['an unknown message type', { type: 'dance' }],
    ['a bitfield of the wrong length', { type: 'bitfield', pieces: new Uint8Array(2), ask: false, ...flags }],
    ['a have message with an out-of-range index', { type: 'have', piece: 20 }],
  ])('drops and reports %s', (_what, message: Message) => {
    const swarm = new SwarmNetwork({ size: 2, otherNodes: [1] }).runUntil(1000)
    const before = swarm.sent.length
    swarm.inject(1, 0, message).runUntil(1100)
    expect(swarm.reports).toEqual([{ time: 1010, node: 0, event: 'malformed', detail: { type: message.type } }])
    expect(swarm.nodes[0]!.peers).toEqual([])
    expect(swarm.sent.length).toBe(before + 1)
  })

  test('ignores a message from an unknown peer and requests its bitfield', () => {
    const swarm = new SwarmNetwork({ size: 2, seeds: [], otherNodes: [1] }).runUntil(1000)
    const before = swarm.sent.length
    swarm.inject(1, 0, { type: 'piece', piece: 0, data: swarm.file[0] } as Message).runUntil(1100)
    expect(swarm.counts).toEqual([0])
    expect(swarm.sent.slice(before + 1).map(({ message }) => message)).toMatchObject([{ type: 'bitfield', ask: true }])
  })
})

test('drops an unrequested piece without banning the sender, even if the piece is corrupt', () => {
  const swarm = new SwarmNetwork({ size: 2, seeds: [], otherNodes: [1] })
  swarm.inject(1, 0, { type: 'bitfield', pieces: all, ask: false, interested: false, choking: true } as Message)
  for (const data of [swarm.file[0]!, new Uint8Array(100)])
    swarm.inject(1, 0, { type: 'piece', piece: 0, data } as Message)
  swarm.runUntil(1000)
  expect(swarm.counts).toEqual([0])
  expect(swarm.reports.map(({ event }) => event)).toEqual(['unrequested', 'unrequested'])
  expect(swarm.nodes[0]!.peers.length).toBe(1)
})

test("a node accepts a requested piece even if the sender's choke message arrives before the piece", () => {
  const choking = { type: 'choke' }
  const other = (file: readonly Uint8Array[]) =>
    node(() => ({
      onMessage: (host, from, message) => {
        if (message.type === 'bitfield')
          host.send(from, { type: 'bitfield', pieces: all, ask: false, ...flags } as Message)
        if (message.type !== 'request') return
        const { piece } = message as unknown as { piece: number }
        for (const each of [choking, { type: 'piece', piece, data: file[piece] }, { type: 'unchoke' }])
          host.send(from, each as Message)
      },
    }))
  const file = randomFile({ seed: 1, pieces: 20, pieceLength: 100 })
  const options = { pipeline: 1 }
  const swarm = new SwarmNetwork({ size: 2, file, seeds: [], otherNodes: [1], others: other(file), options })
  swarm.runUntil(minute)
  expect(swarm.counts).toEqual([20])
  expect(swarm.reported('unrequested')).toEqual([])
})

test('a node accepts inbound peers only until it has maxPeers peers in total, but always accepts its configured neighbors', () => {
  const swarm = new SwarmNetwork({ topology: ring(9), options: { maxPeers: 3 }, seeds: [] })
  const hello = { type: 'bitfield', pieces: all, ask: true, interested: false, choking: true } as Message
  for (const stranger of [3, 4, 5]) swarm.inject(stranger, 0, hello)
  swarm.runUntil(15)
  const peersOf = (node: number): number[] => swarm.nodes[node]!.peers.map(({ address }) => Number(address))
  expect(new Set(peersOf(0))).toEqual(new Set([1, 8, 3]))
  const none = new SwarmNetwork({ topology: ring(9), options: { maxPeers: 0 } }).runUntil(15)
  expect(none.nodes.map(({ peers }) => peers.length)).toEqual(Array.from({ length: 9 }, () => 2))
})

describe('fuzzed peer messages', () => {
  const flag = fc.constantFrom<Data>(true, false, 'yes')
  const piece = fc.constantFrom<Data>(0, 1, 5, 19, 20, -1, 2 ** 53, null, 'a')
  const bitfield = fc.constantFrom<Data>(
    all,
    new Uint8Array(3),
    new Uint8Array(2),
    Uint8Array.of(170, 170, 160),
    'bits',
  )
  const message = fc.record({
    type: fc.constantFrom(
      ...['bitfield', 'keep-alive', 'have', 'request', 'cancel', 'piece'],
      ...['choke', 'unchoke', 'interested', 'not-interested', ''],
    ),
    pieces: bitfield,
    piece,
    count: piece,
    ask: flag,
    interested: flag,
    choking: flag,
    data: fc.constantFrom<Data>(new Uint8Array(100), new Uint8Array(0), 'data'),
  })

  test('fuzzed messages never crash an honest node, corrupt its data, or prevent it from finishing', async () => {
    await fc.assert(
      fc.property(fc.array(message, { minLength: 1, maxLength: 40 }), (list) => {
        const fuzzer = node(() => {
          let sentCount = 0
          return {
            onStart: (host) => host.setTimer('speak', 5),
            onTimer: (host) => {
              for (const neighbor of Array.from(host.neighbors)) host.send(neighbor, list[sentCount]!)
              if (++sentCount < list.length) host.setTimer('speak', 25)
            },
          }
        })
        const swarm = new SwarmNetwork({ size: 5, otherNodes: [1, 3], others: fuzzer }).runUntil(10 * minute)
        const honest = [0, 2, 4].map((each) => swarm.nodes[each]!)
        for (const each of honest) {
          expect(swarm.file.every((data, at) => each.data(at)?.join() === data.join())).toBe(true)
        }
      }),
      cases(100),
    )
  })
})
