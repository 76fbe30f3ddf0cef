/** Soak tests. In some of them, only node 0 is online, and the workload sends entries from a neighbor's address. */
import type { Data, RunSpec } from '@peerlab/engine'
import { clockSoak, offline, Schedule, volumeSoak, type Draw, type RepeatStep } from '@peerlab/engine/judging'
import { sendsAllSubranges, splitsRanges } from './cost.ts'
import { reportsOverwrites } from './overwrites.ts'
import { acknowledgesWrites, converges, learnsAll, learnsOnce, neverRegresses, survivesCrashes } from './properties.ts'

const write = (coin: Data, node: Data = 0, delay = 0): RepeatStep => ['pay', { node, to: 0, coin }, delay]
const receive = (entries: readonly Data[], delay = 0): RepeatStep => [
  'inject',
  { from: 1, to: 0, message: { type: 'entries', entries } },
  delay,
]
const entry = (key: string, time: Data = 1, value: Data = 'x'): Data => ({ key, value, time, writer: 1 })

/**
 * These keys have hashes that share their first four digits, so even a few entries force as many range splits as a huge
 * store would.
 */
const collidingCoins = [11005, 19796, 60018, 121710, 136521, 180849, 210118, 241163, 247532, 250433]

export function soak(draw: Draw) {
  const seed = draw.seed('soak')
  const network = (parameters: RunSpec['parameters']): RunSpec => ({
    scenario: 'partition',
    seed,
    parameters: {
      records: 'register',
      spend: 'none',
      size: 4,
      degree: 2,
      farShare: 0.5,
      cut: false,
      latency: 1,
      ...parameters,
    },
  })
  const alone = {
    spec: { ...network({ beat: 60_000, duration: 1000 }), actions: [offline(1, 3)] },
    unit: 'writes',
    settle: 1000,
  }
  const together = { spec: network({ beat: 500, duration: 15_000 }), unit: 'writes', settle: 15_000 }
  const durable = [survivesCrashes, neverRegresses, acknowledgesWrites]
  const consistent = [neverRegresses, acknowledgesWrites, learnsAll, learnsOnce, converges]
  return {
    write: [
      volumeSoak({ ...alone, operation: [write(1)], operations: 300, every: 2, properties: [acknowledgesWrites] }),
    ],
    restart: [
      clockSoak({
        ...alone,
        operation: [write('$n%7')],
        burst: 4,
        every: 400,
        maxIdle: 4_500_000,
        properties: durable,
      }),
      { ...alone, unit: 'writes and messages', phases: largeStore(), properties: durable },
    ],
    heal: [
      { ...alone, phases: largeTimes(), properties: [neverRegresses, acknowledgesWrites, learnsAll] },
      { ...together, phases: repeatedPartitions(), properties: consistent },
      { ...together, spec: { ...together.spec, actions: [offline(1, 3)] }, phases: catchUp(), properties: [learnsAll] },
    ],
    overwritten: [
      volumeSoak({
        ...alone,
        operation: [write('$n%20'), receive([entry('coin $n%20', '$n/20+1')], 1)],
        operations: 300,
        every: 5,
        properties: [neverRegresses, reportsOverwrites],
      }),
    ],
    split: [{ ...together, phases: deepRanges(), properties: [splitsRanges, sendsAllSubranges, converges] }],
  }
}

/**
 * Fills the store with 1200 entries and tombstones, and then restarts the replica. Most entries arrive in batches,
 * because correct code may rewrite its whole store on every event.
 */
function largeStore() {
  const note = () => 'Every entry has to be saved, however large the store is'
  const batch = (time: number) => [
    receive(Array.from({ length: 30 }, (_, i) => entry(`k$n.${i}`, time, i % 2 === 0 ? 'x' : null))),
  ]
  const schedule = new Schedule().run([write('$n')], 150, 2, note).run(batch(2), 35, 2, note)
  // A replica accepts these outdated entries only if it has evicted the newer ones from memory.
  schedule.add({ operation: batch(1), times: 3, every: 2, n: 184, by: -17, note })
  return schedule.restartAt(schedule.now + 100, [0]).run([write('$n%150')], 5, 2, note).phases
}

/** Each pair of writes advances a key's Lamport clock past a power of two. */
function largeTimes() {
  const schedule = new Schedule()
  for (const bits of [8, 16, 31, 32, 47]) {
    const operation = [
      receive([entry('coin 1', 2 ** bits - 1)]),
      write(1, 0, 10),
      receive([entry('coin 1', 2 ** bits + 1)], 20),
    ]
    schedule.run(operation, 1, 100, () => `The entry's time was near 2^${bits}`)
  }
  return schedule.phases
}

/** Both sides write the same key during each of 20 partitions. */
function repeatedPartitions() {
  const operation: RepeatStep[] = [
    ['cut', {}],
    write('$n%3', '$n%2', 10),
    write('$n%3', '$n%2+2', 20),
    ['heal', {}, 600],
  ]
  return new Schedule().run(operation, 20, 1500).phases
}

/** Node 1 misses 300 writes while offline, and then receives all of them in one message. */
function catchUp() {
  const operation: RepeatStep[] = [
    ['restart', { node: 1 }],
    ['inject', { from: 1, to: 0, message: { type: 'range', prefix: '', entries: [] } }],
    ['crash', { node: 0 }, 20],
    ['crash', { node: 1 }, 20],
  ]
  const note = () => 'Node 1 had missed 300 writes.'
  return new Schedule().run([write('$n')], 300, 1).add({ operation, times: 1, every: 100, n: 0, by: -1, note }).phases
}

/**
 * Replicates the keys with colliding hash prefixes, and then changes one key, so that the replicas have to find that
 * single difference.
 */
function deepRanges() {
  const note = () => "These keys' hashes share a long prefix, as they would in a large store."
  const schedule = new Schedule()
  for (const coin of collidingCoins) schedule.run([write(coin)], 1, 1, note)
  return schedule.wait(8000).run([write(collidingCoins[0]!)], 1, 1, note).phases
}
