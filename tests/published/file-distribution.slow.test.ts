/**
 * The time to bring a file to N peers: Kurose and Ross, "Computer Networking", section 2.5, and its worked case, in which
 * a peer uploads the file in one hour (F/u = 1 h), the server is ten times as fast, and downloads are no limit.
 *
 * The formulas are of a fluid. A packet on the wire is longer than its piece, by headers, and a line takes it whole
 * before it goes on; so the simulated times are compared with what pieces cost, by the same argument as the formulas.
 */
import {
  complete,
  constantLatency,
  datagramHeader,
  deriveStream,
  encodedSize,
  randomRegular,
  Simulation,
  star,
  type Bandwidth,
  type Host,
  type Message,
  type Protocol,
  type SimulationOptions,
} from '@peerlab/engine'
import { clientServerTime, peerToPeerTime } from '@peerlab/engine/measures'
import {
  FileClient,
  FileServer,
  metainfoOf,
  PieceExchange,
  pieceExchangeDefaults,
  randomFile,
  type Metainfo,
} from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { expectExact, expectPublished, isFull, mean, onlyInFull, seeds } from './results.ts'

const source = 'Kurose and Ross, section 2.5'

describe('the formulas', () => {
  const upload = 1 // files an hour
  const worked = (peers: number): [clientServer: number, peerToPeer: number] => {
    const file = { fileSize: 1, peers, serverUpload: 10 * upload, slowestDownload: 10 * upload }
    return [clientServerTime(file), peerToPeerTime(file, peers * upload)]
  }

  test('30 peers wait 3 hours for a server, and 45 minutes where they upload as well', () => {
    const [clientServer, peerToPeer] = worked(30)
    expectPublished(
      { quantity: 'worked case: client-server, 30 peers, in h', source, published: 3, tolerance: 1e-12 },
      [clientServer],
    )
    const quantity = 'worked case: peer-to-peer, 30 peers, in h'
    expectPublished({ quantity, source, published: 0.75, tolerance: 1e-12 }, [peerToPeer])
  })

  test('a server needs time in proportion to the peers, while peers that upload stay under one hour, however many', () => {
    for (let peers = 1; peers < 1e9; peers = Math.ceil(1.5 * peers)) {
      const [clientServer, peerToPeer] = worked(peers)
      expect(clientServer).toBeCloseTo(peers / 10, 3)
      expect(peerToPeer).toBeLessThan(1)
      expect(peerToPeer).toBeCloseTo(Math.max(1 / 10, peers / (10 + peers)), 12)
    }
  })
})

const hour = 3600 // seconds
const latency = 0.05 // seconds, one way

interface Distribution {
  readonly peers: number
  readonly pieces: number
  readonly pieceLength: number
  readonly seed?: number
}

/** When each peer has the file, in seconds; node 0 is the server. */
function finishTimes(
  { peers, pieces, pieceLength, seed = 0 }: Distribution,
  options: Pick<SimulationOptions, 'topology'> & { readonly bandwidth: (node: number) => Bandwidth },
  node: (host: Host, node: number, metainfo: Metainfo, file: readonly Uint8Array[]) => Protocol,
): number[] {
  const file = randomFile({ seed, pieces, pieceLength })
  const metainfo = metainfoOf(file)
  const simulation = new Simulation({
    seed,
    ...options,
    latency: constantLatency(1000 * latency),
    protocol: (host, index) => node(host, index, metainfo, file),
  })
  const times: number[] = []
  simulation.observe({ onReport: (time, _node, event) => void (event === 'complete' && times.push(time / 1000)) })
  simulation.run({ until: 1000 * 100 * hour, isOver: () => times.length === peers })
  expect(times.length).toBe(peers)
  return times
}

describe('a server and its clients', () => {
  const upload = 8192 * 100 // bytes an hour: with 100 pieces of 8 KiB F/u = 1 h
  const file = { pieces: 100, pieceLength: 8192 }

  /** The bytes of all pieces on the wire, as packets. */
  const wire = Array.from({ length: file.pieces }, (_, piece) => {
    const packet = { type: 'piece', piece, data: new Uint8Array(file.pieceLength) } as Message
    return datagramHeader + encodedSize(packet)
  })
  const packets = wire.reduce((sum, bytes) => sum + bytes, 0)
  const headers = packets / (file.pieces * file.pieceLength)

  const download = (peers: number, serverUpload: number, downloadOf: (node: number) => number): number =>
    Math.max(
      ...finishTimes(
        { ...file, peers },
        {
          topology: star(peers + 1),
          bandwidth: (node) =>
            node === 0 ? { up: serverUpload, down: Infinity } : { up: Infinity, down: downloadOf(node) },
        },
        (host, node, metainfo, pieces) =>
          node === 0
            ? new FileServer(host, { metainfo, pieces })
            : // Lines that lose nothing: nothing is asked for twice.
              new FileClient(host, { metainfo, timeout: 1000 * 100 * hour, persistent: false }),
      ),
    )

  // All requests are there after one latency. From then on the server's line is busy: it has N times the pipeline to
  // send, and a new request comes for each piece, long before. After N times all packets it is done, and the last one
  // takes one latency more. The fluid has neither headers nor latency.
  test.each([1, 10, 30])('where the server is the limit %i clients take NF/u_s, headers and latency apart', (peers) => {
    const time = download(peers, (10 * upload) / hour, () => Infinity)
    expect(time).toBeCloseTo(2 * latency + (peers * packets * hour) / (10 * upload), 4)
    const fluid = clientServerTime({ fileSize: 1, peers, serverUpload: 10 }) * hour
    const costs = fluid * (headers - 1) + 2 * latency
    expectPublished(
      { quantity: `client-server: time, N = ${peers}, in s`, source, published: fluid, tolerance: costs + 1e-4 },
      [time],
    )
    expect(costs / fluid).toBeLessThan(0.01)
  })

  // The first packet for the slowest client is the first that the server sends. From when it comes to the client's line
  // that line is busy: the rest of the pipeline comes faster than it passes.
  test('where a slow line is the limit they take F/d_min, headers, latency and one piece apart', () => {
    const [serverUpload, slowest] = [1000 * upload, upload / 2]
    const time = download(10, serverUpload / hour, (node) => (node === 1 ? slowest / hour : Infinity))
    expect(time).toBeCloseTo(2 * latency + (wire[0]! * hour) / serverUpload + (packets * hour) / slowest, 3)
    const fluid = clientServerTime({ fileSize: 1, peers: 10, serverUpload: 1000, slowestDownload: 1 / 2 }) * hour
    expect(fluid).toBe(2 * hour)
    expect(time / fluid).toBeGreaterThan(1)
    expect(time / fluid).toBeLessThan(1.01)
  })
})

/**
 * The swarm that the bound is about. A fluid is split among all peers at once, so all unchoke all: four places at a time
 * are an incentive, and cost time. Nothing is lost, so nobody is given up. Keep-alives come every 2 minutes, as in BEP 3.
 * About 33 pieces are asked for at a time, however many peers there are: with more there is little left to choose, and
 * with less a line falls idle before the next request comes, which waits behind a whole piece.
 *
 * A node knows 30 others at most; otherwise it would spend more and more on telling all of them what it has.
 */
function swarmTimes(distribution: Distribution, slots = Infinity): number[] {
  const { peers, pieces, pieceLength, seed = 0 } = distribution
  const upload = (pieces * pieceLength) / hour
  const rate = (node: number): number => (node === 0 ? 10 * upload : upload)
  const size = peers + 1
  const everybody = Math.min(slots, peers)
  return finishTimes(
    distribution,
    {
      topology: peers <= 30 ? complete(size) : randomRegular(size, 30, deriveStream(seed, 'topology')),
      bandwidth: (node) => ({ up: rate(node), down: Infinity }),
    },
    (host, node, metainfo, file) =>
      new PieceExchange(host, {
        metainfo,
        ...(node === 0 && { pieces: file }),
        slots: node === 0 ? peers : everybody,
        pipeline: Math.max(1, Math.floor(33 / Math.min(peers, 30))),
        uploadRate: rate(node),
        timeout: 1000 * hour,
        keepAlive: 120_000,
        silence: 1000 * hour,
        persistent: false,
      }),
  )
}

const peerToPeer = (peers: number): number => peerToPeerTime({ fileSize: 1, peers, serverUpload: 10 }, peers) * hour

describe('peers that upload', () => {
  onlyInFull(...[5, 100].map((peers) => `peer-to-peer: time relative to the bound, N = ${peers}`))
  const pieces = 100
  const pieceLength = 65_536

  for (const { peers, file, full, sampled } of [
    { peers: 2, file: { pieces, pieceLength }, full: 5, sampled: 3 },
    { peers: 10, file: { pieces, pieceLength }, full: 5, sampled: 3 },
    { peers: 30, file: { pieces, pieceLength }, full: 5, sampled: 2 },
    ...(isFull
      ? [
          { peers: 5, file: { pieces, pieceLength }, full: 5, sampled: 2 },
          // The bound is 55 minutes, so that an hour is 10 % more. It takes more pieces to be as near to a fluid.
          { peers: 100, file: { pieces: 4 * pieces, pieceLength }, full: 2, sampled: 2 },
        ]
      : []),
  ]) {
    test(`${peers} take max{F/u_s, NF/(u_s + Σu_i)} and at most 15 % more, and less than an hour`, () => {
      const ratios = seeds(full, sampled).map((seed) => {
        const last = Math.max(...swarmTimes({ peers, ...file, seed }))
        expect(last).toBeLessThan(hour)
        expect(last).toBeGreaterThan(peerToPeer(peers)) // no protocol can beat it
        expect(last).toBeLessThan(1.15 * peerToPeer(peers))
        return last / peerToPeer(peers)
      })
      const quantity = `peer-to-peer: time relative to the bound, N = ${peers}`
      expectPublished({ quantity, source, published: 1, tolerance: 0.15 }, ratios)
    })
  }

  test('and do not, are a server and its clients again: NF/u_s', () => {
    const ratios = seeds(5, 2).map((seed) => {
      const times = swarmTimes({ peers: 10, pieces, pieceLength, seed }, 0)
      return Math.max(...times) / (clientServerTime({ fileSize: 1, peers: 10, serverUpload: 10 }) * hour)
    })
    expect(mean(ratios)).toBeGreaterThan(1)
    const quantity = 'peer-to-peer without uploads: time relative to a server, N = 10'
    expectPublished({ quantity, source, published: 1, tolerance: 0.01 }, ratios)
  })
})

// That a newcomer is three times as likely to be next is in tests/engine/protocols/piece-exchange.choking.test.ts.
test('the constants of piece exchange are those of BEP 3: 4 unchoked, every 10 s, optimistically every 30 s', () => {
  expectExact({ quantity: 'BitTorrent: choking and choice of pieces', source: 'BEP 3' }, pieceExchangeDefaults, {
    slots: 4,
    rechokeInterval: 10_000,
    optimisticInterval: 30_000,
    selection: 'rarest-first',
  })
})
