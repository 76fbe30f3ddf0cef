/**
 * Checks swarms against published results:
 * - Flash crowds: Mundinger, Weber, and Weiss, "Optimal scheduling of peer-to-peer file dissemination", J. Scheduling,
 *   2008.
 * - Stability: Hajek and Zhu, "The missing piece syndrome in peer-to-peer communication", 2010.
 * - Steady state: Qiu and Srikant, "Modeling and performance analysis of BitTorrent-like peer-to-peer networks",
 *   SIGCOMM 2004.
 * - Free riders: Sirivianos et al., "Free-riding in BitTorrent networks with the large view exploit", IPTPS 2007.
 */
import { Run } from '@peerlab/engine'
import { flashCrowdTime, mean, steadySwarmTime } from '@peerlab/engine/measures'
import { expect, test } from 'vitest'
import { finished } from '../support/scenario-runs.ts'
import { expectPublished, isFull, onlyInFull, seeds } from './results.ts'

for (const [pieces, published] of [
  [1, 10],
  [10, 1.9],
  [100, 1.09],
] as const) {
  test(`the optimal schedule delivers ${pieces} pieces to 1000 peers in ${published} times the upload time of one file`, () => {
    const quantity = `flash crowd of 1000 peers, ${pieces} pieces, in file upload times`
    expectPublished({ quantity, source: 'Mundinger et al. 2008', published, tolerance: 1e-12 }, [
      flashCrowdTime(1000, pieces),
    ])
    // A hypercube schedule that uses one dimension per round achieves this bound for 2^k - 1 peers.
    expect(hypercubeRounds(10, pieces) / pieces).toBeCloseTo(flashCrowdTime(1023, pieces), 12)
  })
}

/** Counts the rounds needed to spread node 0's pieces to 2^dimensions nodes, each forwarding its newest piece. */
function hypercubeRounds(dimensions: number, pieces: number): number {
  const newest = new Int32Array(2 ** dimensions).fill(-1)
  const held = Array.from(newest, () => new Set<number>())
  for (let round = 0; ; round++) {
    if (held.every(({ size }, node) => node === 0 || size === pieces)) return round
    newest[0] = Math.min(round, pieces - 1)
    const sent = newest.slice()
    for (const [node, set] of held.entries()) {
      const piece = sent[node ^ (1 << (round % dimensions))]!
      if (piece < 0 || node === 0) continue
      set.add(piece)
      newest[node] = Math.max(newest[node]!, piece)
    }
  }
}

/** Returns the swarm size after 1500 peer upload times, starting from just the seed. */
function peersAfter(seedRate: number, seed: number): number {
  const parameters = { size: 1800, waiting: 0, pieces: 5, latency: 1, duration: 1_500_000, seedRate }
  const run = finished('missing-piece', seed, parameters)
  const { peers, lacking, others } = run.world.measures()
  if (seedRate < 1) {
    expect(lacking!).toBeGreaterThan(0.99)
    expect(others!).toBeGreaterThan(0.98)
  }
  return peers!
}

test('a swarm is stable when the seed uploads more than one piece per arriving peer', () => {
  const quantity = 'missing piece: peers at t = 1500, U = 1.5, λ = 1'
  const source = 'Hajek and Zhu 2010; Monte Carlo'
  expectPublished(
    { quantity, source, published: 11, tolerance: 6 },
    seeds(40, 6).map((seed) => peersAfter(1.5, seed)),
  )
})

test("a swarm grows at the arrival rate minus the seed's upload rate when the seed is too slow", () => {
  const quantity = 'missing piece: peers at t = 1500, U = 0.5, λ = 1'
  const source = 'Hajek and Zhu 2010: (λ - U) t'
  expectPublished(
    { quantity, source, published: 750, tolerance: 75 },
    seeds(6, 1).map((seed) => peersAfter(0.5, seed)),
  )
})

const upload = 0.00125 // Files per second.
const download = 0.002
const seedsFor = 200 // Seconds.

test('the fluid model gives a steady-state download time of 600 s, independent of the arrival rate', () => {
  const quantity = 'steady swarm: download time in the fluid model, in s'
  const time = steadySwarmTime({ upload, download, seedsFor })
  expectPublished({ quantity, source: 'Qiu and Srikant 2004', published: 600, tolerance: 1e-9 }, [time])
})

/** Returns the mean download time of the peers that join between 1000 s and 2000 s. */
function steadyTime(arrivals: number, seed: number): number {
  const file = { pieces: 40, pieceLength: 250 }
  const fileSize = file.pieces * file.pieceLength
  const bandwidth = { upload: upload * fileSize, seedUpload: upload * fileSize, download: download * fileSize }
  const parameters = { ...file, ...bandwidth, arrivals, size: Math.round(2800 * arrivals), freeRiders: 0 }
  const joined = new Map<number, number>()
  const times: number[] = []
  const run = new Run(
    { scenario: 'choking', seed, parameters: { ...parameters, seedsFor: 1000 * seedsFor, duration: 4e6 } },
    {
      observe: () => [
        {
          onEvent: (_number, time, kind, node) => void (kind === 'start' && joined.set(node, time)),
          onReport: (time, node, event) => {
            const since = joined.get(node)!
            if (event === 'complete' && since > 1e6 && since < 2e6) times.push(time - since)
          },
        },
      ],
    },
  )
  run.finish()
  return mean(times)
}

// Downloads take longer than in the fluid model (70% longer with 40 pieces, and 30% with 100), because a peer can't
// upload until it has its first piece. The download time is still independent of the arrival rate.
const relativeTime = 'simulated steady swarm: download time at 0.4 arrivals per second, relative to 0.04'
onlyInFull(relativeTime)
test.runIf(isFull)("a simulated swarm's download time stays the same when peers arrive ten times as often", () => {
  const few = mean(seeds(10, 0).map((seed) => steadyTime(0.04, seed)))
  const many = seeds(2, 0).map((seed) => steadyTime(0.4, seed) / few)
  expectPublished({ quantity: relativeTime, source: 'Qiu and Srikant 2004', published: 1, tolerance: 0.05 }, many)
})

/**
 * Returns the mean download time of free riders that use the large view exploit, divided by that of contributing peers.
 */
function freeRiderSlowdown(freeRiders: number, seed: number): number {
  const parameters = { size: 302, freeRiders, askAll: true, pieces: 60, pieceLength: 64 }
  const run = finished('choking', seed, parameters)
  const { giversTime, ridersTime } = run.world.measures()
  return ridersTime! / giversTime!
}

// The paper shows that these free riders are faster, but it doesn't give a ratio that we can compare against.
for (const share of [0.1, 0.3]) {
  const quantity = `large-view free riders, ${100 * share}% of 300: download time relative to contributors (published: under 1)`
  onlyInFull(quantity)
  test.runIf(isFull)(
    `free riders that use the large view exploit finish before contributors if they make up ${100 * share}% of the swarm`,
    () => {
      const measured = seeds(2, 0).map((seed) => freeRiderSlowdown(share, seed))
      expectPublished({ quantity, source: 'Sirivianos et al. 2007', published: 0.5, tolerance: 0.5 }, measured)
    },
  )
}
