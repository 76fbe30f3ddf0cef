import { deriveWords, findScenario } from '@peerlab/engine'
import { act, inject, plural } from '@peerlab/engine/judging'
import { between, exactly, type LabPictures, type PictureColumn, type Scene } from '@peerlab/ui/pictures'
import type { BeatRun } from '@peerlab/ui/player'
import { spreadOf, type Spread } from '../views/spread.ts'

const seed = 1
const size = 60
const quietAfterMs = 55_000
const publish = act(100, 'publish', { node: 0 })
/** The nodes that the test sends a rumor to, or takes offline. */
const chosen = [10, 20, 30]

const spreadIn = ({ recording }: BeatRun): Spread => spreadOf(recording.data, findScenario('gossip').states, 0)
const reached = (run: BeatRun): number => 1 + spreadIn(run).parents.filter((parent) => parent !== undefined).length
const chosenReached = (run: BeatRun): number =>
  chosen.filter((node) => spreadIn(run).parents[node] !== undefined).length
const duplicates = (run: BeatRun): number => spreadIn(run).duplicates.flat().length
const repaired = (run: BeatRun): number => spreadIn(run).fetched.size
const lastPacket = ({ recording }: BeatRun): number => recording.data.packets.sent.at(-1) ?? 0

function rumorPackets({ recording }: BeatRun): { from: number; to: number; sent: number }[] {
  const { packets, messageTypes } = recording.data
  const all = Array.from(packets.from, (from, i) => ({ from, to: packets.to[i]!, sent: packets.sent[i]! }))
  return all.filter((_, i) => messageTypes[packets.type[i]!] === 'rumor')
}

function echoes(run: BeatRun): number {
  const { parents } = spreadIn(run)
  return rumorPackets(run).filter(({ from, to }) => parents[from] === to).length
}

function mostCopies(run: BeatRun): number {
  const counts = new Uint32Array(size)
  for (const { from } of rumorPackets(run)) counts[from]!++
  return Math.max(...counts)
}

/** The test injects its invalid rumors in the first millisecond, and publishes a valid one after five seconds. */
const invalidCopies = (run: BeatRun): number => rumorPackets(run).filter(({ sent }) => sent > 1 && sent < 5000).length

function describeSpread(run: BeatRun): string {
  const missed = size - reached(run)
  if (missed === size - 1)
    return `Only [the publisher](special) has the rumor, and [${missed} nodes never deliver it](bad).`
  if (missed === 0)
    return `The rumor [reaches all ${size}](good), at a cost of [${plural(duplicates(run), 'duplicate')}](bad).`
  return `The rumor [stops at hop {hops}](reached), so it misses ${plural(missed, 'node')}.`
}

function describeRepair(run: BeatRun): string {
  const found = repaired(run)
  const push = `Your [push reaches ${reached(run) - found}](good) of ${size} nodes`
  if (found === 0) return `${push}, and [repair finds no more](reached).`
  return `${push}, and [repair finds ${reached(run) === size ? `the last ${found}` : `${found} more`}](second).`
}

const reachedColumn: PictureColumn = { value: 'reached', max: size }
const reachedAnd = (column: PictureColumn): PictureColumn[] => [reachedColumn, column]
/** A delivery only counts if it has the nonce that the scenario gave the publisher. */
const nonce = deriveWords(seed, 'nonce', 'm0')[0]!.toString(16).padStart(8, '0')
const rumor = { type: 'rumor', id: 'm0', payload: { nonce }, ttl: 1 }

const lossy: Partial<Scene> = {
  parameters: { fanout: 2, loss: 0.1, repairRounds: 8 },
  settings: 'Fanout 2, 10% loss',
  viewProps: { hidesDuplicates: true, minRings: 6 },
  caption: describeRepair,
  columns: reachedAnd({ value: 'repaired', label: 'found by repair', tone: 'second' }),
}

export const pictures: LabPictures = {
  '03-gossip': {
    minHeight: 220,
    seed,
    parameters: { size, degree: 6, fanout: 3, repairRounds: 0, rumors: 0 },
    actions: [publish],
    maxEvents: 10_000,
    view: 'hops',
    viewProps: { minRings: 6 },
    settings: 'Fanout 3, no loss',
    controls: ['fanout', 'loss'],
    values: { reached, chosenReached, duplicates, repaired, echoes, mostCopies, invalidCopies, lastPacket },
    goals: {
      // A small fanout or TTL can miss most nodes even with correct code, so we only require forwarding.
      reached: (_, run) => run.metric('hops') >= Math.min(2, Number(run.parameter('ttl'))),
      chosenReached: exactly(chosen.length),
      echoes: exactly(0),
      invalidCopies: exactly(0),
      hops: between(1, 'ttl'),
      mostCopies: between(1, 'fanout'),
      lastPacket: between(1, quietAfterMs),
    },
    caption: describeSpread,
    columns: reachedAnd({ value: 'duplicates', tone: 'bad' }),
    tasks: {
      deliver: {
        parameters: { ttl: 1 },
        actions: [publish, ...chosen.map((node) => inject(101, 0, node, rumor))],
        controls: [],
        caption: () =>
          'The test passes the center node’s rumor to 3 of the waiting nodes, and [{chosenReached} of 3 deliver it](chosenReached).',
        columns: [{ value: 'chosenReached', label: 'delivered', max: chosen.length }],
      },
      once: {
        caption: (run) =>
          `The rumor [reaches {reached}](reached), and [returns to its sender ${plural(echoes(run), 'time')}](echoes).`,
        columns: reachedAnd({ value: 'echoes', label: 'sent back' }),
      },
      ttl: {
        parameters: { ttl: 3 },
        settings: 'TTL 3',
        controls: ['ttl', 'fanout'],
        caption: (run) => `With a TTL of {ttl}, the rumor [travels ${plural(run.metric('hops'), 'hop')}](hops).`,
        columns: reachedAnd({ value: 'hops', label: 'hops', max: 6 }),
      },
      fanout: {
        caption: (run) =>
          `With a fanout of {fanout}, the busiest node [sends ${plural(mostCopies(run), 'packet')}](mostCopies).`,
      },
      'bad-input': {
        actions: [
          // Subtracting 1 from each of these gives a number, so code without validation forwards it and doesn't throw.
          ...[256, 2.5, '3'].map((ttl, i) => inject(0, 0, chosen[i]!, { ...rumor, id: `n${i}`, ttl })),
          { ...publish, time: 5000 },
        ],
        caption: (run) =>
          `Three rumors with an invalid TTL are [forwarded ${plural(invalidCopies(run), 'time')}](invalidCopies).`,
        columns: reachedAnd({ value: 'invalidCopies', label: 'invalid copies' }),
      },
      repair: {
        ...lossy,
        goals: { reached: exactly(size) },
      },
      restart: {
        ...lossy,
        parameters: { repairRounds: 12 },
        settings: 'Fanout 3, no loss',
        actions: [
          ...chosen.map((node) => act(10, 'crash', { node })),
          publish,
          ...chosen.map((node) => act(2500, 'restart', { node })),
        ],
        caption: () => 'Three nodes are down during the push, and [{chosenReached} of 3 catch up](chosenReached).',
      },
      silence: {
        ...lossy,
        caption: (run) =>
          lastPacket(run) > quietAfterMs
            ? 'After almost a minute, the nodes are [still sending](bad).'
            : 'The rumor [reaches {reached}](reached), and the network is [quiet after {lastPacket}](lastPacket).',
        columns: reachedAnd({ value: 'lastPacket', label: 'last packet', unit: 'ms', max: 60_000 }),
      },
      cost: {
        parameters: { repairRounds: 6 },
        caption: (run) =>
          `The rumor [reaches {reached}](reached), with [${plural(run.metric('messages'), 'packet')}](special) in all.`,
        columns: reachedAnd({ value: 'messages', label: 'packets', tone: 'special' }),
      },
    },
    results: {
      ...lossy,
      caption: (run) => `The fanout is now {fanout}, with {loss} loss. ${describeRepair(run)}`,
      title: (run) =>
        `Your gossip protocol reaches ${reached(run) === size ? 'every node' : `${reached(run)} of ${size} nodes`}`,
      columns: [
        { value: 'coverage', label: 'Nodes reached', note: 'with 10% loss' },
        { value: 'perDelivery', label: 'Packets per delivery', note: 'one rumor, including repair' },
        { value: 'time50', label: 'Time to reach half', note: 'in this run', missing: 'never' },
      ],
    },
  },
}
