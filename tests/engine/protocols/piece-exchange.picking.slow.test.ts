import { deriveStream, type Address, type Host, type Message } from '@peerlab/engine'
import { PieceSet } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { Downloads } from '../../../engine/protocols/piece-exchange/downloads.ts'
import { Peer } from '../../../engine/protocols/piece-exchange/peer.ts'
import { Picker } from '../../../engine/protocols/piece-exchange/picker.ts'
import { deviateFromUniform, fairDeviate, tally } from '../../support/chi-square.ts'
import { cases, fc } from '../../support/fast-check.ts'
import { SwarmNetwork } from '../../support/swarm.ts'

const rarestFirst = { selection: 'rarest-first', randomFirst: 1 } as const

function setOf(flags: readonly boolean[]): PieceSet {
  const set = new PieceSet(flags.length)
  for (const [piece, isOwned] of flags.entries()) if (isOwned) set.add(piece)
  return set
}

const never = (): boolean => false

describe('PieceSet', () => {
  const flags = fc.array(fc.boolean(), { minLength: 1, maxLength: 40 })

  test('round-trips through its bitfield encoding', async () => {
    await fc.assert(
      fc.property(flags, (list) => {
        const set = PieceSet.read(setOf(list).toBytes(), list.length)!
        expect(list.map((_, piece) => set.has(piece))).toEqual(list)
        expect(set.count).toBe(list.filter(Boolean).length)
        expect(set.isComplete).toBe(list.every(Boolean))
      }),
      cases(100),
    )
  })

  test('stores piece 0 in the high bit of the first byte (BEP 3)', () => {
    const set = new PieceSet(10)
    for (const piece of [0, 7, 8]) {
      expect(set.add(piece)).toBe(true)
      expect(set.add(piece)).toBe(false)
    }
    expect([...set.toBytes()]).toEqual([0b1000_0001, 0b1000_0000])
  })

  test('rejects a bitfield with the wrong length or with spare bits set', () => {
    expect(PieceSet.read(new Uint8Array(1), 10)).toBeUndefined()
    expect(PieceSet.read(new Uint8Array(3), 10)).toBeUndefined()
    expect(PieceSet.read(Uint8Array.of(0, 0b0010_0000), 10)).toBeUndefined()
    expect(PieceSet.read(Uint8Array.of(0, 0b0100_0000), 10)?.has(9)).toBe(true)
  })
})

describe('Picker', () => {
  const size = 12
  const row = fc.array(fc.boolean(), { minLength: size, maxLength: size })

  test('the picker chooses the rarest piece that the peer has and that the node neither has nor has requested', async () => {
    await fc.assert(
      fc.property(fc.array(row, { minLength: 1, maxLength: 6 }), row, row, (peers, owned, asked) => {
        owned[0] = true // Skip the first piece, which is picked at random.
        const own = setOf(owned)
        const picker = new Picker(deriveStream(1, 'picker'), own, rarestFirst)
        for (const each of peers) picker.countPeer(setOf(each), 1)
        for (const [piece, isRequested] of asked.entries()) if (isRequested) picker.countRequest(piece, 1)
        const open = owned.map((isOwned, piece) => !isOwned && !asked[piece])
        fc.pre(open.some(Boolean))
        const copies = owned.map((_, piece) => peers.filter((each) => each[piece]).length)
        const eligible = copies.flatMap((count, piece) => (peers[0]![piece] && open[piece] ? [count] : []))
        const picked = picker.pick(setOf(peers[0]!), never)
        if (eligible.length === 0) expect(picked).toBeUndefined()
        else {
          expect(open[picked!]).toBe(true)
          expect(peers[0]![picked!]).toBe(true)
          expect(copies[picked!]).toEqual(Math.min(...eligible))
        }
      }),
      cases(300),
    )
  })

  test.each([
    ['the rarest pieces', { ...rarestFirst, randomFirst: 0 }, [3, 4, 5]],
    ['all pieces for the first download', rarestFirst, [0, 1, 2, 3, 4, 5]],
    ['all pieces when selection is random', { selection: 'random', randomFirst: 0 } as const, [0, 1, 2, 3, 4, 5]],
  ])('the piece picker chooses uniformly at random among %s', (_what, options, expected) => {
    const picker = new Picker(deriveStream(2, 'picker'), new PieceSet(6), options)
    const all = setOf([true, true, true, true, true, true])
    picker.countPeer(all, 1)
    picker.countPeer(setOf([true, true, true, false, false, false]), 1)
    const counts = tally(6, 6000, () => picker.pick(all, never)!)
    expect(counts.flatMap((count, piece) => (count > 0 ? [piece] : []))).toEqual(expected)
    expect(deviateFromUniform(expected.map((piece) => counts[piece]!))).toBeLessThan(fairDeviate)
  })

  test('lowers availability counts when a peer disconnects', () => {
    const own = setOf([true, false, false])
    const picker = new Picker(deriveStream(1, 'picker'), own, rarestFirst)
    const all = setOf([true, true, true])
    const first = setOf([false, true, false])
    picker.countPeer(all, 1)
    picker.countPeer(first, 1)
    picker.addCopy(2)
    picker.addCopy(2)
    expect(picker.pick(all, never)).toBe(1)
    picker.countPeer(setOf([true, false, true]), -1)
    picker.countPeer(setOf([false, false, true]), -1)
    expect(picker.pick(all, never)).toBe(2)
  })

  test("in endgame mode, picks the least-requested piece that isn't already requested from the peer", () => {
    const own = setOf([true, false, false, false])
    const picker = new Picker(deriveStream(1, 'picker'), own, rarestFirst)
    const all = setOf([true, true, true, true])
    picker.countPeer(all, 1)
    for (const piece of [1, 2]) picker.countRequest(piece, 1)
    expect(picker.isEndgame).toBe(false)
    expect(picker.pick(all, never)).toBe(3)
    picker.countRequest(3, 1)
    expect(picker.isEndgame).toBe(true)
    picker.countRequest(1, 1)
    expect(picker.pick(all, (piece) => piece === 2)).toBe(3) // Piece 1 already has two requests.
    expect(picker.pick(all, () => true)).toBeUndefined()
    picker.countRequest(2, -1)
    expect(picker.isEndgame).toBe(false)
    expect(picker.pick(all, never)).toBe(2)
    own.add(2)
    picker.onPieceReceived(2)
    expect(picker.isEndgame).toBe(true)
  })
})

test('in endgame mode, a node that cancels a request to a peer immediately requests a different piece from that peer', () => {
  const owned = new PieceSet(4)
  const all = setOf([true, true, true, true])
  const [first, second] = [1, 2].map((address) => new Peer(address as Address, all, 0, 1000)) as [Peer, Peer]
  const sentMessages: string[] = []
  const host = { now: 0, random: deriveStream(1, 'downloads'), setTimer: () => {}, report: () => {} }
  const downloads = new Downloads(host as unknown as Host, { ...rarestFirst, pipeline: 2 }, owned, {
    peers: () => [first, second],
    send: (to, { type, piece }) => void sentMessages.push(`${type} ${piece} ${to.address}`),
  })
  for (const peer of [first, second]) {
    Object.assign(peer, { isChoking: false, wanted: 4 })
    downloads.fill(peer)
  }
  const got = (peer: Peer, piece: number): void => {
    expect(downloads.completeRequest(peer, piece)).toBe(true)
    owned.add(piece)
    downloads.onPieceReceived(piece)
    downloads.fill(peer)
  }
  const [own, other] = [...first.asked.keys()]
  got(first, own!) // The first peer now also gets a request for one of the second peer's pieces.
  const [shared] = [...first.asked.keys()].filter((piece) => piece !== other)
  expect(second.asked.has(shared!)).toBe(true)
  sentMessages.length = 0
  got(first, shared!)
  expect(sentMessages.slice(0, 2)).toEqual([`cancel ${shared} 2`, `request ${other} 2`])
})

describe('piece selection in a swarm', () => {
  test('every request is for the rarest eligible piece, even under churn', () => {
    const swarm = new SwarmNetwork({
      size: 10,
      pieces: 150,
      pieceLength: 1000,
      uploadRate: 1000,
      options: (node, file) => ({
        pipeline: 2,
        persistent: false,
        silence: 40_000,
        ...(node === 2 && { pieces: file.map((data, piece) => (piece % 2 === 0 ? data : undefined)) }),
      }),
    })
    let checked = 0
    swarm.simulation.observe({
      onSend: (_time, from, to, message) => {
        if (message.type !== 'request') return
        const piece = pieceOf(message)
        const { pieces, peers } = swarm.nodes[from]!
        const asked = (each: number): number => peers.filter(({ asked }) => asked.has(each)).length
        const target = peers.find(({ address }) => address === swarm.simulation.addresses.addressOf(to))!
        const all = Array.from({ length: pieces.size }, (_, each) => each).filter((each) => !pieces.has(each))
        const unrequested = all.filter((each) => (each === piece ? asked(each) === 1 : asked(each) === 0))
        expect(target.pieces.has(piece) && !pieces.has(piece)).toBe(true)
        if (unrequested.length === 0) return // Endgame mode repeats requests.
        expect(unrequested).toContain(piece)
        if (pieces.count === 0) return // The first piece is picked at random.
        const copies = (each: number): number => peers.filter((peer) => peer.pieces.has(each)).length
        expect(copies(piece)).toBe(Math.min(...unrequested.filter((each) => target.pieces.has(each)).map(copies)))
        checked++
      },
    })
    // Node 1 restarts immediately with fewer pieces. Node 2 times out, which makes half of the pieces rarer.
    for (const node of [1, 2]) swarm.runUntil(30_000).simulation.crash(node)
    swarm.simulation.restart(1)
    swarm.runUntil(100_000).simulation.restart(2)
    expect(swarm.runUntil(600_000).isDone).toBe(true)
    expect(checked).toBeGreaterThan(9 * 100)
  })

  test('rarest-first selection leaves fewer pieces that only the seed has than random selection does', () => {
    /** Counts the pieces that only the seed has after it has uploaded one file's worth of data. */
    const countSeedOnlyPieces = (selection: 'rarest-first' | 'random', seed: number): number => {
      const swarm = new SwarmNetwork({
        seed,
        size: 8,
        pieces: 100,
        pieceLength: 1000,
        uploadRate: 1000,
        options: { selection, pipeline: 1 },
      })
      while (swarm.reported('upload', 0).length < 100) swarm.simulation.step()
      return swarm.file.filter((_, piece) => swarm.nodes.filter(({ pieces }) => pieces.has(piece)).length === 1).length
    }
    for (const seed of [1, 2, 3])
      expect(countSeedOnlyPieces('rarest-first', seed)).toBeLessThan(countSeedOnlyPieces('random', seed))
  })

  test("endgame mode fetches a slow peer's pieces from other peers, and then cancels the requests to the slow peer", () => {
    const rate = (node: number): number => (node === 0 ? 10 : 1000) // Node 0 uploads a piece in 100 s, others in 1 s.
    const swarm = new SwarmNetwork({
      size: 3,
      seeds: [0, 1],
      pieces: 40,
      pieceLength: 1000,
      uploadRate: rate,
      options: { timeout: 3_600_000 },
    }).runUntil(60_000)
    expect(swarm.isDone).toBe(true)
    const sentToSlowPeer = (type: 'request' | 'cancel'): number[] =>
      swarm.sentOf(type).flatMap(({ from, to, message }) => (from === 2 && to === 0 ? [pieceOf(message)] : []))
    expect(sentToSlowPeer('request').length).toBe(5)
    expect(new Set(sentToSlowPeer('cancel'))).toEqual(new Set(sentToSlowPeer('request')))
    // A peer whose requests were canceled must not count as snubbing.
    expect(swarm.nodes[2]!.peers.map(({ waitingSince }) => waitingSince)).toEqual([Infinity, Infinity])
    const requestsToFastPeer = swarm.sentOf('request').filter(({ from, to }) => from === 2 && to === 1)
    expect(new Set(requestsToFastPeer.map(({ message }) => pieceOf(message))).size).toBe(40)
  })

  test('a timed-out request is canceled only after the piece arrives from another peer', () => {
    const rate = (node: number): number => (node === 0 ? 10 : 1000)
    const swarm = new SwarmNetwork({
      size: 3,
      seeds: [0, 1],
      pieces: 150,
      pieceLength: 1000,
      uploadRate: rate,
    }).runUntil(600_000)
    expect(swarm.reported('timeout', 2).length).toBeGreaterThan(0)
    expect(swarm.isDone).toBe(true)
    const got = new Map(swarm.reported('piece', 2).map(({ time, detail }) => [detail['piece'], time]))
    const asked = new Map<number, boolean>()
    for (const { time, from, to, message } of swarm.sent) {
      if (from !== 2 || to !== 0) continue
      if (message.type === 'request') asked.set(message.piece, true)
      if (message.type !== 'cancel') continue
      asked.set(message.piece, false)
      expect(time).toBe(got.get(message.piece))
    }
    const delivered = swarm.reported('upload', 0).map(({ detail }) => detail['piece'])
    const neither = [...asked].flatMap(([piece, isOpen]) => (isOpen && !delivered.includes(piece) ? [piece] : []))
    expect(neither).toEqual([])
    expect(delivered.length).toBeLessThan(asked.size)
  })
})

function pieceOf(message: Message): number {
  return (message as unknown as { piece: number }).piece
}
