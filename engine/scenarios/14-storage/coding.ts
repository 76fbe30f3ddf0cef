import { ErasureCode } from '../../crypto/erasure-code.ts'
import { uniformLatency } from '../../core/latency.ts'
import { deriveStream } from '../../core/random.ts'
import { topologyFromEdges } from '../../core/topology.ts'
import { poissonDurability } from '../../measures/coded-storage.ts'
import { fragmentAvailability } from '../../measures/formulas.ts'
import { FileKeeper, PieceStore } from '../../protocols/coded-storage/index.ts'
import { defineScenario, type ScenarioContext, type World } from '../../framework/define-scenario.ts'
import type { ValuesOf } from '../../framework/parameters.ts'
import { ratio } from '../shared/ratio.ts'
import { worldOf } from '../../framework/world-of.ts'

const parameters = {
  size: {
    type: 'integer',
    min: 3,
    max: 2000,
    default: 60,
    label: 'size: 2 owners per file, plus disks',
    unit: 'nodes',
  },
  files: { type: 'integer', min: 1, max: 500, default: 10, label: 'files per scheme', unit: 'files' },
  away: { type: 'number', min: 0, max: 1, default: 0.3, label: 'disks offline' },
  needed: { type: 'integer', min: 1, max: 128, default: 8, label: 'pieces needed', unit: 'pieces' },
  total: { type: 'integer', min: 1, max: 256, default: 16, label: 'pieces per file', unit: 'pieces' },
  copies: { type: 'integer', min: 1, max: 16, default: 2, label: 'replicas', unit: 'copies' },
  latency: { type: 'number', min: 0, max: 10_000, default: 50, label: 'mean latency', unit: 'ms' },
  duration: { type: 'number', min: 1, max: 36_000_000, default: 20_000, label: 'duration', unit: 'ms' },
} as const

type Values = ValuesOf<typeof parameters>

/**
 * Stores half of the files with replication and half with an erasure code, using the same amount of space. In each
 * round, every disk is offline with the same probability, and all files are read. For the trade-offs, see Rodrigues and
 * Liskov, "High availability in DHTs: erasure coding vs. replication", IPTPS 2005.
 */
export const coding = defineScenario({
  id: 'coding',
  title: 'Replication vs. erasure coding',
  summary: 'Two replicas use as much space as an 8-of-16 erasure code. Which is still readable when disks go offline?',
  parameters,
  states: [
    { id: 'disk', label: 'disk online', tone: 'good' },
    { id: 'away', label: 'disk offline', tone: 'dead' },
    { id: 'read', label: 'owner: read succeeded', tone: 'second' },
    { id: 'failed', label: 'owner: read failed', tone: 'bad' },
  ],
  measures: [
    { name: 'pieces', unit: 'share', of: 'reads', label: 'failed reads, erasure coded' },
    { name: 'copies', unit: 'share', of: 'reads', label: 'failed reads, replicated' },
    { name: 'expectedPieces', unit: 'share', of: 'reads', label: 'expected, erasure coded', expects: 'pieces' },
    { name: 'expectedCopies', unit: 'share', of: 'reads', label: 'expected, replicated', expects: 'copies' },
    { name: 'poisson', unit: 'share', of: 'reads', label: 'Storj’s Poisson estimate' },
    { name: 'reads', unit: 'files', label: 'reads per scheme' },
  ],
  watched: ['overview'],
  presentation: {
    controls: ['away', 'copies'],
    messages: [
      { type: 'roll-call', label: 'inventory request', tone: 'idle' },
      { type: 'here', label: 'list of stored pieces', tone: 'good' },
      { type: 'store', label: 'piece upload', tone: 'second' },
      { type: 'fetch', label: 'piece request', tone: 'idle' },
      { type: 'piece', label: 'piece data', tone: 'special' },
    ],
  },
  create: codingWorld,
})

/** A redundancy scheme and its read statistics. */
export type RedundancyScheme = {
  readonly needed: number
  readonly total: number
  readonly reads: number
  readonly failed: number
  /** The number of pieces that each file's latest read found. */
  readonly latest: readonly number[]
}
export type CodingOverview = { readonly pieces: RedundancyScheme; readonly copies: RedundancyScheme }
type Scheme = Pick<RedundancyScheme, 'needed' | 'total'> & { reads: number; failed: number }

type Read = {
  readonly isComplete: boolean
  /** The number of pieces that were available. */
  readonly left: number
}

const fileBytes = 256

/** The first `files` nodes own erasure-coded files, the next `files` own replicated ones, and the rest are disks. */
function codingWorld({ parameters: values, seed, simulate }: ScenarioContext<Values>): World {
  const { size, files, needed, total, away, latency } = values
  new ErasureCode({ needed, total }) // Throws if the parameters are invalid.
  const owners = 2 * files
  const maxPieces = Math.max(total, values.copies)
  if (size - owners < maxPieces) {
    throw new RangeError(
      `size ${size} is too small for ${files} files per scheme with up to ${maxPieces} pieces each. Use at least ${owners + maxPieces} nodes.`,
    )
  }
  const pieces: Scheme = { needed, total, reads: 0, failed: 0 }
  const copies: Scheme = { needed: 1, total: values.copies, reads: 0, failed: 0 }
  const schemeOf = (owner: number): Scheme => (owner < files ? pieces : copies)
  const random = deriveStream(seed, 'disks')
  const disks = Array.from({ length: size - owners }, (_, i) => owners + i)
  const edges = Array.from({ length: owners }, (_, owner) =>
    random.sample(disks, schemeOf(owner).total).map((disk) => [owner, disk] as const),
  ).flat()
  const simulation = simulate({
    topology: topologyFromEdges(size, edges),
    latency: uniformLatency(latency / 2, latency * 1.5),
    protocol(host, node) {
      if (node >= owners) return new PieceStore(host, { site: node, isNew: false })
      return new FileKeeper(host, { ...schemeOf(node), repairAt: 0, checkInterval: 0, timeout: 4 * latency + 1 })
    },
  })
  simulation.schedule(0, 'store', () => {
    for (let owner = 0; owner < owners; owner++) {
      const content = deriveStream(seed, 'file', owner)
      const data = Uint8Array.from({ length: fileBytes }, () => content.integer(256))
      simulation.command(owner, { type: 'keep', data })
    }
  })

  /** Each round picks a new set of offline disks and reads every file. A round is long enough for two timeouts. */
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

  /** The result of each owner's latest read. */
  const latest = new Map<number, Read>()
  const stored = (scheme: Scheme, first: number): RedundancyScheme => ({
    ...scheme,
    latest: Array.from({ length: files }, (_, file) => latest.get(first + file)?.left ?? scheme.total),
  })
  const stateOf = (owner: number): string => (latest.get(owner)?.isComplete === false ? 'failed' : 'read')

  return worldOf(simulation, 'failed reads, erasure coded', {
    on: {
      read(owner, read: Read) {
        const scheme = schemeOf(owner)
        scheme.reads++
        if (!read.isComplete) scheme.failed++
        latest.set(owner, read)
      },
    },
    measures: {
      pieces: () => ratio(pieces.failed, pieces.reads),
      copies: () => ratio(copies.failed, copies.reads),
      expectedPieces: () => unavailabilityOf(pieces, away),
      expectedCopies: () => unavailabilityOf(copies, away),
      poisson: () => 1 - poissonDurability(pieces, away),
      reads: () => pieces.reads,
    },
    formula: () => ({
      label: 'expected',
      points: [0, Math.max(simulation.now, 1)].map((time) => [time, unavailabilityOf(pieces, away)]),
    }),
    state: (node) => (node >= owners ? 'disk' : stateOf(node)),
    stateWhenDown: (node) => (node >= owners ? 'away' : stateOf(node)),
    inspect: (node) => ({ ...latest.get(node) }),
    overview: (): CodingOverview => ({ pieces: stored(pieces, 0), copies: stored(copies, files) }),
  })
}

/** The probability that too few pieces are online, computed directly to keep precision for tiny values. */
function unavailabilityOf({ needed, total }: Scheme, away: number): number {
  return fragmentAvailability(total - needed + 1, total, away)
}
