import { ErasureCode } from '../crypto/erasure-code.ts'
import { uniformLatency } from '../core/latency.ts'
import { deriveStream } from '../core/random.ts'
import { topologyFromEdges } from '../core/topology.ts'
import { poissonDurability } from '../measures/coded-storage.ts'
import { fragmentAvailability } from '../measures/formulas.ts'
import { FileKeeper, PieceStore } from '../protocols/coded-storage/index.ts'
import { defineScenario, type ScenarioContext, type World } from './define-scenario.ts'
import type { ValuesOf } from './parameters.ts'
import { ratio } from './shared/ratio.ts'
import { worldOf } from './shared/world-of.ts'

const parameters = {
  size: {
    type: 'integer',
    min: 3,
    max: 2000,
    default: 60,
    label: 'size: 2 owners per file, plus disks',
    unit: 'nodes',
  },
  files: { type: 'integer', min: 1, max: 500, default: 10, label: 'files stored with each', unit: 'files' },
  away: { type: 'number', min: 0, max: 1, default: 0.3, label: 'disks offline' },
  needed: { type: 'integer', min: 1, max: 128, default: 8, label: 'pieces needed', unit: 'pieces' },
  total: { type: 'integer', min: 1, max: 256, default: 16, label: 'pieces per file', unit: 'pieces' },
  copies: { type: 'integer', min: 1, max: 16, default: 2, label: 'copies', unit: 'copies' },
  latency: { type: 'number', min: 0, max: 10_000, default: 50, label: 'mean latency', unit: 'ms' },
  duration: { type: 'number', min: 1, max: 36_000_000, default: 20_000, label: 'ends at', unit: 'ms' },
} as const

type Values = ValuesOf<typeof parameters>

/**
 * Half of the files are stored as whole copies, the others as pieces of an erasure code, with as many bytes. In each round
 * every disk is away with the same probability, and all files are read. Rodrigues and Liskov, "High availability in DHTs:
 * erasure coding vs. replication", IPTPS 2005, say when coding is worth it.
 */
export const coding = defineScenario({
  id: 'coding',
  title: 'Copies or pieces',
  summary:
    'Two whole copies, or 16 pieces of which any 8 are enough: both take the same space. Which can still be read?',
  parameters,
  states: [
    { id: 'disk', label: 'disk online', tone: 'a' },
    { id: 'away', label: 'disk offline', tone: 'dead' },
    { id: 'read', label: 'owner that got its file', tone: 'c' },
    { id: 'failed', label: 'owner that did not get it', tone: 'b' },
  ],
  measures: [
    { name: 'pieces', unit: 'share', of: 'reads', label: 'failed reads with pieces' },
    { name: 'copies', unit: 'share', of: 'reads', label: 'failed reads with copies' },
    { name: 'expectedPieces', unit: 'share', of: 'reads', label: 'expected with pieces', expects: 'pieces' },
    { name: 'expectedCopies', unit: 'share', of: 'reads', label: 'expected with copies', expects: 'copies' },
    { name: 'poisson', unit: 'share', of: 'reads', label: 'with pieces, by Storj’s formula' },
    { name: 'reads', unit: 'files', label: 'files read with each' },
  ],
  watched: ['overview'],
  presentation: {
    controls: ['away', 'copies'],
    messages: [
      { type: 'roll-call', label: 'who is online?', tone: 'idle' },
      { type: 'here', label: 'I have these pieces', tone: 'a' },
      { type: 'store', label: 'keep this piece', tone: 'c' },
      { type: 'fetch', label: 'send me this piece', tone: 'idle' },
      { type: 'piece', label: 'a piece', tone: 'd' },
    ],
  },
  create: codingWorld,
})

/** A way to store files, and what has come of it. */
export type StoredWay = {
  readonly needed: number
  readonly total: number
  readonly reads: number
  readonly failed: number
  /** For each file, how many pieces its latest read has found. */
  readonly latest: readonly number[]
}
export type CodingOverview = { readonly pieces: StoredWay; readonly copies: StoredWay }
type Way = Pick<StoredWay, 'needed' | 'total'> & { reads: number; failed: number }

type Read = {
  readonly isComplete: boolean
  /** How many pieces there were. */
  readonly left: number
}

const fileBytes = 256

/** The first nodes own a file in pieces each, as many others one in copies; all others lend their disks. */
function codingWorld({ parameters: values, seed, simulate }: ScenarioContext<Values>): World {
  const { size, files, needed, total, away, latency } = values
  new ErasureCode({ needed, total }) // refuses what does not fit
  const owners = 2 * files
  const most = Math.max(total, values.copies)
  if (size - owners < most) {
    throw new RangeError(`size is ${size}; ${files} files in ${most} pieces take at least ${owners + most} nodes`)
  }
  const pieces: Way = { needed, total, reads: 0, failed: 0 }
  const copies: Way = { needed: 1, total: values.copies, reads: 0, failed: 0 }
  const wayOf = (owner: number): Way => (owner < files ? pieces : copies)
  const random = deriveStream(seed, 'disks')
  const disks = Array.from({ length: size - owners }, (_, i) => owners + i)
  const edges = Array.from({ length: owners }, (_, owner) =>
    random.sample(disks, wayOf(owner).total).map((disk) => [owner, disk] as const),
  ).flat()
  const simulation = simulate({
    topology: topologyFromEdges(size, edges),
    latency: uniformLatency(latency / 2, latency * 1.5),
    protocol(host, node) {
      if (node >= owners) return new PieceStore(host, { site: node, isNew: false })
      return new FileKeeper(host, { ...wayOf(node), repairAt: 0, checkInterval: 0, timeout: 4 * latency + 1 })
    },
  })
  simulation.schedule(0, 'store', () => {
    for (let owner = 0; owner < owners; owner++) {
      const content = deriveStream(seed, 'file', owner)
      const data = Uint8Array.from({ length: fileBytes }, () => content.integer(256))
      simulation.command(owner, { type: 'keep', data })
    }
  })

  /** Draws for each disk anew whether it is away, and lets all owners read. A round has time for two late answers. */
  function scheduleRound(round: number): void {
    simulation.schedule(round * (20 * latency + 100), 'round', () => {
      const draw = deriveStream(seed, 'away', round)
      for (const disk of disks) {
        if (draw.chance(away)) simulation.crash(disk)
        else simulation.restart(disk)
      }
      for (let owner = 0; owner < owners; owner++) simulation.command(owner, { type: 'read' })
      scheduleRound(round + 1)
    })
  }
  scheduleRound(1)

  /** What came of each owner's latest read. */
  const latest = new Map<number, Read>()
  const stored = (way: Way, first: number): StoredWay => ({
    ...way,
    latest: Array.from({ length: files }, (_, file) => latest.get(first + file)?.left ?? way.total),
  })
  const stateOf = (owner: number): string => (latest.get(owner)?.isComplete === false ? 'failed' : 'read')

  return worldOf(simulation, 'failed reads with pieces', {
    on: {
      read(owner, read: Read) {
        const way = wayOf(owner)
        way.reads++
        if (!read.isComplete) way.failed++
        latest.set(owner, read)
      },
    },
    measures: {
      pieces: () => ratio(pieces.failed, pieces.reads),
      copies: () => ratio(copies.failed, copies.reads),
      expectedPieces: () => lossOf(pieces, away),
      expectedCopies: () => lossOf(copies, away),
      poisson: () => 1 - poissonDurability(pieces, away),
      reads: () => pieces.reads,
    },
    formula: () => ({
      label: 'expected',
      points: [0, Math.max(simulation.now, 1)].map((time) => [time, lossOf(pieces, away)]),
    }),
    state: (node) => (node >= owners ? 'disk' : stateOf(node)),
    stateWhenDown: (node) => (node >= owners ? 'away' : stateOf(node)),
    inspect: (node) => ({ ...latest.get(node) }),
    overview: (): CodingOverview => ({ pieces: stored(pieces, 0), copies: stored(copies, files) }),
  })
}

/** The probability that too few pieces are there, without loss of figures where it is small. */
function lossOf({ needed, total }: Way, away: number): number {
  return fragmentAvailability(total - needed + 1, total, away)
}
