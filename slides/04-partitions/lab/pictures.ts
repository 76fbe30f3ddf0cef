import { act, plural } from '@peerlab/engine/judging'
import type { PartitionOverview } from '@peerlab/engine/scenarios'
import {
  atLeast,
  callsScene,
  crash,
  exactly,
  examplesScene,
  gridScene,
  outOf,
  range,
  restart,
  resultOf,
  type Actions,
  type Example,
  type ExampleCall,
  type Grid,
  type LabPictures,
  type PictureColumn,
  type PictureRun,
  type Scene,
} from '@peerlab/ui/pictures'
import { defineAsyncComponent } from 'vue'
import { fieldsOf, itemsOf } from '../../../recording/transcript.ts'
import { formatEntries } from './entries.ts'

const size = 6
const entry = (key: string, value: string | null, time: number, writer: number) => ({ key, value, time, writer })
type Entry = ReturnType<typeof entry>
const bob = entry('a', 'Bob', 1, 2)
const eve = entry('bad', 'Eve', 1, 1)
const newer = entry('a', 'Eve', 2, 1)
const concurrent = entry('a', 'Ann', 1, 3)
const tied = entry('a', 'Eve', 1, 2)
const deleted = entry('a', null, 2, 1)
const figure = defineAsyncComponent(() => import('./MergedEntries.vue'))

function merged(label: string, mine: Entry, theirs: Entry, kept: readonly Entry[]): ExampleCall {
  return { label, call: ['merge', [mine], [theirs]], expected: formatEntries(kept), format: formatEntries }
}

const pairs = [
  ['different times', bob, newer],
  ['different writers', bob, concurrent],
  ['only the values differ', bob, tied],
  ['null and an empty string', { ...bob, value: null }, { ...bob, value: '' }],
] as const

function mergesBothWays({ replies }: PictureRun): Example[] {
  return pairs.map(([label], i) => {
    const [one, other] = [i, i + pairs.length].map((call) => resultOf(replies[call]))
    const isSame = formatEntries(one) === formatEntries(other)
    const winner = isSame ? 'same winner' : 'order matters'
    return { label, expected: 'same winner', actual: itemsOf(one).length === 1 ? winner : formatEntries(one) }
  })
}

const digested = [
  ['the same entries, reordered', [eve, bob]],
  ['one entry missing', [bob]],
  ['another value', [tied, eve]],
  ['another time', [{ ...bob, time: 2 }, eve]],
  ['another writer', [{ ...bob, writer: 3 }, eve]],
] as const

function comparesDigests({ replies }: PictureRun): Example[] {
  const [original, ...others] = replies.map(resultOf)
  return digested.map(([label], i) => ({
    label,
    expected: i === 0 ? 'same digest' : 'new digest',
    actual: typeof others[i] === 'string' ? (others[i] === original ? 'same digest' : 'new digest') : 'no digest',
  }))
}

const pay = (time: number, node: number, coin: number): Actions[number] =>
  act(time, 'pay', { node, to: node === 0 ? 1 : 2, coin })
const separateCoins = [pay(3500, 0, 901), pay(3500, size - 1, 902)]
const sameCoin = [pay(3500, 0, 901), pay(3500, size - 1, 901)]

const copies = (run: PictureRun): number[] =>
  (run.overview() as PartitionOverview).payments.map(({ near, far }) => near + far)
const everywhere = (run: PictureRun): number => copies(run).filter((count) => count === size).length
const written = (run: PictureRun): number => run.reports('written').length
const overwritten = (run: PictureRun): number => run.reports('overwritten').length
/** The entries of each packet since the two writes, starting with the largest. */
const transfers = (run: PictureRun): (readonly unknown[])[] =>
  [...run.packets('range'), ...run.packets('entries')]
    .filter(({ time }) => time >= 3500)
    .map(({ message }) => itemsOf(message['entries']))
    .sort((a, b) => b.length - a.length)
const entriesSent = (run: PictureRun): number => transfers(run).flat().length

function largestPackets(run: PictureRun): Grid {
  const packets = transfers(run)
  const isNew = (sent: unknown): boolean => ['coin 901', 'coin 902'].some((key) => key === fieldsOf(sent)['key'])
  return {
    heading: 'entries in the largest packets',
    columns: range(26, 1).map((count) => (count % 5 === 0 ? String(count) : '')),
    rows: range(8).map((i) => ({
      label: `${i + 1}.`,
      cells: (packets[i] ?? []).slice(0, 26).map((sent) => (isNew(sent) ? 'good' : 'idle')),
    })),
    key: { good: 'new write', idle: 'older entry' },
  }
}

const everywhereColumn: PictureColumn = { value: 'everywhere', label: 'writes on every node' }
const largeStore: Partial<Scene> = {
  parameters: { earlier: 24, duration: 8000 },
  goals: { everywhere: exactly(26) },
  caption: (run) =>
    `After 2 new writes to a store of 24, the nodes [send ${plural(entriesSent(run), 'entry', 'entries')}](special).`,
  columns: [
    { ...everywhereColumn, max: 26 },
    { value: 'entriesSent', label: 'entries sent', tone: 'special' },
  ],
}
const noNetwork = { duration: 1 }

export const pictures: LabPictures = {
  '04-partitions': {
    seed: 1,
    parameters: {
      size,
      degree: 2,
      farShare: 0.5,
      spend: 'none',
      beat: 500,
      cutAt: 3000,
      healAfter: 2000,
      duration: 10_000,
    },
    actions: separateCoins,
    maxEvents: 5000,
    view: 'chains',
    settings: 'No loss',
    controls: ['loss'],
    values: { everywhere, written, overwritten, entriesSent },
    goals: { everywhere: exactly(2), written: exactly(2) },
    caption: (run) =>
      `Each side writes during a partition. After it heals, ${outOf(everywhere(run), 2, 'writes')} are on every node.`,
    columns: [{ ...everywhereColumn, max: 2 }],
    tasks: {
      merge: {
        ...callsScene(
          (score) => `Your merge keeps the right entries in ${score} cases.`,
          [
            merged('different keys', bob, eve, [bob, eve]),
            merged('mine is a newer deletion', deleted, bob, [deleted]),
            merged('same time, higher writer', bob, concurrent, [concurrent]),
            merged('theirs is newer', bob, newer, [newer]),
          ],
          { heading: 'case', figure },
        ),
        parameters: noNetwork,
      },
      laws: {
        ...examplesScene(
          (score) => `Merging in either order gives the same winner for ${score} conflicts.`,
          mergesBothWays,
          { heading: 'conflict', figure },
        ),
        builtIn: true,
        parameters: noNetwork,
        calls: [
          ...pairs.map(([, one, other]) => ['merge', [one], [other]] as const),
          ...pairs.map(([, one, other]) => ['merge', [other], [one]] as const),
        ],
      },
      digest: {
        ...examplesScene(
          (score) => `Your digest tells whether two replicas differ in ${score} cases.`,
          comparesDigests,
          { heading: 'the other replica has' },
        ),
        builtIn: true,
        parameters: noNetwork,
        calls: [['digest', [bob, eve]], ...digested.map(([, entries]) => ['digest', entries] as const)],
      },
      write: {
        parameters: { duration: 4800 },
        caption: (run) =>
          `Each side gets a write during the partition, and the nodes report ${outOf(written(run), 2)} as written.`,
        columns: [{ value: 'written', max: 2 }],
      },
      restart: {
        actions: [...separateCoins, ...crash(3501, [0]), ...restart(4000, [0])],
        caption: (run) =>
          `A node crashes right after its write. In the end, ${outOf(everywhere(run), 2, 'writes')} are on every node.`,
      },
      overwritten: {
        goals: { everywhere: exactly(1), overwritten: atLeast(1) },
        actions: sameCoin,
        caption: (run) =>
          `Both sides write the same key, and the nodes [report a lost write ${plural(overwritten(run), 'time')}](overwritten).`,
        columns: [
          { ...everywhereColumn, max: 1 },
          { value: 'overwritten', label: 'losses reported' },
        ],
      },
      split: { ...largeStore, ...gridScene(largestPackets) },
      cost: { ...largeStore, ...gridScene(largestPackets) },
    },
    results: {
      ...largeStore,
      title: (run) => `Your store gets ${everywhere(run)} of 26 writes to every node`,
      columns: [
        { value: 'together', label: 'Nodes that agree', note: 'after the partition heals' },
        { value: 'entriesSent', label: 'Entries sent', note: 'after 2 new writes' },
      ],
    },
  },
}
