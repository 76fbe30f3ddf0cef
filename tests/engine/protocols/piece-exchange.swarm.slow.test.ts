import { deriveStream, exponentialSpans, extraDelay, loss, randomRegular, startChurn, type Rule } from '@peerlab/engine'
import { randomFile, type InitialPieces, type PieceExchangeOptions } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { cases, fc } from '../../support/fast-check.ts'
import { SwarmNetwork } from '../../support/swarm.ts'

const minute = 60_000

function dropMessages(type: string): Rule {
  return { name: `no ${type}`, judge: ({ message }) => ({ kind: message.type === type ? 'drop' : 'pass' }) }
}

const duplicatePackets: Rule = { name: 'twice', judge: () => ({ kind: 'duplicate', copies: 1 }) }

function withoutPieces(file: InitialPieces, missing: (piece: number) => boolean): InitialPieces {
  return file.map((data, piece) => (missing(piece) ? undefined : data))
}

describe('PieceExchange swarm', () => {
  test('every leecher gets an exact copy of the file and reports completion once', () => {
    const swarm = new SwarmNetwork({ size: 10 }).runUntil(minute)
    expect(swarm.isDone).toBe(true)
    const complete = swarm.reported('complete').map(({ node }) => node)
    expect(complete.sort((a, b) => a - b)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9])
    for (const node of [1, 2, 3]) {
      const pieces = swarm.reported('piece', node).map(({ detail }) => detail['piece'])
      expect(new Set(pieces).size).toBe(20)
      expect(pieces.length).toBe(20)
    }
  })

  test('the swarm transfers both a file whose last piece is short and a one-byte file', () => {
    const shorter = randomFile({ seed: 1, pieces: 20, pieceLength: 100 })
    shorter[19] = shorter[19]!.subarray(0, 1)
    expect(new SwarmNetwork({ file: shorter }).runUntil(minute).isDone).toBe(true)
    expect(new SwarmNetwork({ pieces: 1, pieceLength: 1 }).runUntil(minute).isDone).toBe(true)
  })

  test('every node finishes despite packet loss, duplication, delay, reordering, and churn', async () => {
    const faults = fc.record({
      seed: fc.nat(1e6),
      share: fc.double({ min: 0, max: 0.3, noNaN: true }),
      doubles: fc.boolean(),
      shuffle: fc.boolean(),
      churn: fc.boolean(),
      persistent: fc.boolean(),
      degree: fc.constantFrom(3, 7),
    })
    await fc.assert(
      fc.property(faults, ({ seed, share, doubles, shuffle, churn, persistent, degree }) => {
        const topology = randomRegular(8, degree, deriveStream(seed, 'topology'))
        // Each piece takes 10 s to upload, so that faults happen mid-download.
        const swarm = new SwarmNetwork({
          seed,
          topology,
          pieceLength: 1000,
          uploadRate: 100,
          options: { persistent },
        })
        const { simulation } = swarm
        if (doubles) simulation.addRule(duplicatePackets)
        if (shuffle) simulation.addRule(extraDelay(0, 3000))
        simulation.addRule(loss(share))
        if (churn) {
          const spans = { up: exponentialSpans(2 * minute), down: exponentialSpans(minute) }
          const stop = startChurn(simulation, { ...spans, nodes: [1, 2, 3, 4, 5, 6, 7] })
          simulation.runUntil(10 * minute)
          stop()
          for (let node = 0; node < 8; node++) simulation.restart(node)
        }
        swarm.runUntil(simulation.now + 30 * minute)
        expect(swarm.isDone).toBe(true)
        const peerStates = swarm.nodes.flatMap(({ peers }) => peers)
        expect(peerStates.filter(({ wanted, amInterested }) => wanted !== 0 || amInterested)).toEqual([])
      }),
      cases(30),
    )
  })

  test.each([
    'bitfield',
    'keep-alive',
    'have',
    'interested',
    'not-interested',
    'unchoke',
    'choke',
    'request',
    'piece',
    'cancel',
  ])('every node finishes after all %s messages are dropped for a minute', (type) => {
    const swarm = new SwarmNetwork({ size: 8, options: { slots: 2 } })
    const undo = swarm.simulation.addRule(dropMessages(type))
    swarm.runUntil(minute)
    undo()
    expect(swarm.runUntil(6 * minute).isDone).toBe(true)
  })

  test('a lost piece is requested again as soon as three later pieces arrive', () => {
    const swarm = new SwarmNetwork({ size: 2 })
    let dropped = 0
    swarm.simulation.addRule({
      name: 'the fourth piece',
      judge: ({ message }) => ({ kind: message.type === 'piece' && ++dropped === 4 ? 'drop' : 'pass' }),
    })
    swarm.runUntil(5000)
    expect(swarm.isDone).toBe(true)
    expect(swarm.reported('lost')).toHaveLength(1)
    expect(swarm.reported('timeout')).toHaveLength(0)
    expect(swarm.sentOf('request').length).toBe(21)
  })

  test('a peer that times out is limited to one outstanding request until it delivers a piece', () => {
    const swarm = new SwarmNetwork({
      size: 2,
      pieces: 40,
      pieceLength: 1000,
      bandwidth: () => ({ up: 1000, down: Infinity }),
    })
    const open: number[] = []
    swarm.simulation.observe({
      onSend: (_time, _from, _to, { type }) =>
        void (type === 'request' && open.push(swarm.nodes[1]!.peers[0]!.asked.size)),
    })
    swarm.runUntil(10_000)
    expect(Math.max(...open)).toBe(5)
    const undo = swarm.simulation.addRule(dropMessages('piece'))
    swarm.simulation.run({ isOver: () => swarm.reported('timeout').length > 0 })
    open.length = 0
    swarm.runUntil(10 * minute)
    expect(new Set(open)).toEqual(new Set([1]))
    undo()
    swarm.runUntil(20 * minute)
    expect(swarm.isDone).toBe(true)
    expect(Math.max(...open)).toBe(5)
  })
})

describe('piece availability without a seed', () => {
  const lacking = (missing: (node: number, piece: number) => boolean) => ({
    size: 8,
    seeds: [],
    options: (node: number, file: InitialPieces): Partial<PieceExchangeOptions> => ({
      pieces: withoutPieces(file, (piece) => missing(node, piece)),
    }),
  })

  test('all nodes stall at 95% of the file and send only keep-alives when they all lack the same piece', () => {
    const swarm = new SwarmNetwork(lacking((_node, piece) => piece === 7)).runUntil(60 * minute)
    expect(swarm.counts).toEqual(Array.from({ length: 8 }, () => 19))
    expect(swarm.reported('complete')).toEqual([])
    const types = new Set(swarm.sent.filter(({ time }) => time > minute).map(({ message }) => message.type))
    expect(types).toEqual(new Set(['keep-alive']))
  })

  test('every node ends up with the union of the initial pieces', async () => {
    const gaps = fc.array(fc.array(fc.boolean(), { minLength: 10, maxLength: 10 }), { minLength: 4, maxLength: 4 })
    await fc.assert(
      fc.property(gaps, (has) => {
        const swarm = new SwarmNetwork({
          size: 4,
          pieces: 10,
          seeds: [],
          options: (node, file) => ({ pieces: withoutPieces(file, (piece) => !has[node]![piece]!) }),
        }).runUntil(5 * minute)
        const union = has[0]!.filter((_, piece) => has.some((row) => row[piece])).length
        expect(swarm.counts).toEqual([union, union, union, union])
      }),
      cases(30),
    )
  })
})

describe('a node that crashes', () => {
  test.each([true, false])(
    'a crashed node keeps its pieces only if it has persistent storage, and still finishes the download (persistent: %s)',
    (persistent) => {
      const swarm = new SwarmNetwork({
        size: 3,
        uploadRate: 100,
        options: { persistent },
      })
      swarm.runUntil(20_000)
      const before = swarm.nodes[1]!.pieces.count
      expect(before).toBeGreaterThan(2)
      expect(before).toBeLessThan(18)
      swarm.simulation.crash(1)
      swarm.simulation.restart(1)
      expect(swarm.nodes[1]!.pieces.count).toBe(persistent ? before : 0)
      swarm.runUntil(10 * minute)
      expect(swarm.isDone).toBe(true)
      expect(swarm.reported('piece', 1).length).toBe(persistent ? 20 : 20 + before)
    },
  )

  test('a crashed node is dropped after the idle timeout and receives no more requests', () => {
    const swarm = new SwarmNetwork({ size: 4, seeds: [0, 1], options: { silence: 40_000 } }).runUntil(minute)
    swarm.simulation.crash(0)
    swarm.runUntil(3 * minute)
    for (const node of [1, 2, 3])
      expect(swarm.nodes[node]!.peers.map(({ address }) => Number(address))).not.toContain(0)
    const asked = swarm.sentOf('request').filter(({ time, to }) => to === 0 && time > minute)
    expect(asked).toEqual([])
  })

  test('requests to a crashed node are reassigned to other peers before endgame mode', () => {
    const swarm = new SwarmNetwork({
      size: 3,
      seeds: [0, 1],
      pieces: 200,
      pieceLength: 1000,
      uploadRate: 1000,
      options: { silence: 40_000, timeout: 3_600_000 },
    })
    swarm.runUntil(20_000)
    const held = swarm.nodes[2]!.peers.find(({ address }) => Number(address) === 0)!.asked
    const pieces = [...held.keys()]
    expect(pieces.length).toBe(5)
    swarm.simulation.crash(0)
    const asked = (): number[] =>
      swarm.sentOf('request').flatMap(({ from, message }) => (from === 2 ? [(message as { piece: number }).piece] : []))
    const hasUnrequestedPieces = (): boolean => new Set(asked()).size < 200
    swarm.simulation.run({ isOver: () => !hasUnrequestedPieces() })
    const requestsToOtherSeed = swarm.sentOf('request').filter(({ from, to }) => from === 2 && to === 1)
    const retries = requestsToOtherSeed.filter(({ message }) => pieces.includes((message as { piece: number }).piece))
    expect(retries.length).toBeGreaterThan(0)
    expect(swarm.runUntil(10 * minute).nodes[2]!.pieces.isComplete).toBe(true)
  })

  test('a node discards corrupt pieces from storage when it restarts', () => {
    const swarm = new SwarmNetwork({ size: 2, seeds: [0] }).runUntil(minute)
    expect(swarm.isDone).toBe(true)
    // Corrupt the disk while the node is down.
    const { simulation } = swarm
    simulation.crash(1)
    const disk = swarm.storageOf(1)
    disk.set('piece/3', new Uint8Array(100))
    disk.set('piece/99', new Uint8Array(100))
    disk.set('piece/4', 'text')
    simulation.restart(1)
    expect(swarm.nodes[1]!.pieces.count).toBe(18)
    expect(swarm.runUntil(2 * minute).isDone).toBe(true)
  })
})
