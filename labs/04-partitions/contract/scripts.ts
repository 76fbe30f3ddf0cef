/** Scripts for a single replica, whose reports and store we compare with a model after every step. */
import { brokenRule, type Violation } from '@peerlab/engine/judging'
import { merge, type StoreEntry } from '@peerlab/engine/protocols'
import { entriesIn, formatKey, isSame } from './evidence.ts'
import { compareStores } from './explain-merge.ts'
import { entry, hasEntry, isSameStore } from './functions.ts'
import { reportsOverwrites } from './overwrites.ts'
import { address, type Replica, type ReplicaProperty } from './replica.ts'

type Store = readonly StoreEntry[]
type Step = Pick<StoreEntry, 'key' | 'value'> | { readonly received: Store } | 'restart'

const keys = ['a', 'A', 'constructor', '__proto__']
const writes: Step[] = [null, null, 'x', 'x'].flatMap((value) => keys.map((key) => ({ key, value })))

/** The replica's own address is between the two writers'. */
const exchanges: Step[] = [
  ...writes,
  { received: [entry('a', 'lower writer', 4, 3), entry('b', null, 2, 3), entry('b', null, 2, 3)] },
  { received: [entry('a', 'x', 4, 9), entry('b', 'outdated', 1, 9), entry('c', '', 1, 3)] },
  { received: [entry('a', 'x', 9, 9), entry('b', null, 2, 3), entry('c', null, 2, 3)] },
  { received: [entry('d', 'its own', 1, address)] },
  { key: 'b', value: 'back' },
]

const unusualWrites: Step[] = ['', ' ', '1', '01', 'a:b/c'].flatMap((key) =>
  ['', 'null'].map((value) => ({ key, value })),
)

/** Each pair comes in both orders, so the received entry wins once, however `merge` breaks ties. */
const tiedValues = [
  ['x', 'X'],
  [null, ''],
  [null, 'null'],
].flatMap((pair) => [pair, pair.toReversed()])

/** The replica gets back writes that it made before losing its storage, and whose times it has reused since. */
const ties: Step[] = tiedValues.flatMap(([mine, theirs], i) => [
  { key: `tie ${i}`, value: mine! },
  { received: [entry(`tie ${i}`, theirs!, 1, address)] },
])

/** Each write loses to a concurrent one, and then arrives again. */
const conflicts: Step[] = [
  entry('', null, 1, 0),
  entry('__proto__', '', 1, 3),
  entry('constructor', 'x', 2 ** 47, 3),
].flatMap((lost) => [
  ...[lost, entry(lost.key, lost.value ? null : 'y', lost.time, 9), lost].map((each) => ({ received: [each] })),
  { key: lost.key, value: 'back' },
])

const withRestarts = (steps: readonly Step[]): Step[] => steps.flatMap((step) => [step, 'restart'])

export const storesWrites = followsScript('every write takes effect, even if it repeats a value', writes)
export const learnsChanges = followsScript('a replica learns exactly the entries that change its store', exchanges)
export const reloadsEveryChange = followsScript(
  'a replica gets its store back after a crash that follows any change',
  withRestarts(exchanges),
)

/** The ties and unusual fields that `merge` gets, for each task in which a replica handles them. */
export const unusualEntries = {
  write: followsScript(storesWrites.title, unusualWrites),
  heal: followsScript(learnsChanges.title, [...ties, ...conflicts]),
  restart: followsScript(reloadsEveryChange.title, withRestarts([...ties, ...conflicts, ...unusualWrites])),
  // The task doesn't settle whether a writer can have missed its own entry, so the ties stay out.
  overwritten: [conflicts, exchanges].map((steps) =>
    followsScript(reportsOverwrites.title, steps, { checksOverwrites: true }),
  ),
}

function followsScript(title: string, steps: readonly Step[], { checksOverwrites = false } = {}): ReplicaProperty {
  return {
    title,
    check(replica) {
      let store: Store = []
      for (const step of steps) {
        const reports = takeStep(replica, store, step)
        const changes = reports.expected
        const wrong =
          compareReports(reports) ?? (checksOverwrites ? checkOverwrites(replica, store, changes) : undefined)
        if (wrong !== undefined) return wrong
        store = [...store.filter(({ key }) => changes.every((change) => change.key !== key)), ...changes]
        const held = replica.receive({ type: 'range', prefix: '', entries: [] }).flatMap(entriesIn)
        if (isSameStore(held, store)) continue
        return brokenRule('partitions/store-matches-reports', {
          should: 'The replica should hold the newest entry for each key',
          but: 'it sent other entries when asked for its whole store',
          comparison: compareStores(store, held),
        })
      }
      return undefined
    },
  }
}

/** The entries that the replica should have reported in a step, and those that it did report. */
interface Reports {
  readonly rule: string
  readonly should: string
  readonly note?: string | undefined
  readonly expected: Store
  readonly actual: readonly unknown[]
}

function compareReports({ rule, expected, actual, ...facts }: Reports): Violation | undefined {
  if (isSameStore(actual, expected)) return undefined
  const but = actual.length > expected.length ? 'it reported too many entries' : 'an expected report is missing'
  return brokenRule(rule, { ...facts, but, comparison: compareStores(expected, actual) })
}

function checkOverwrites(replica: Replica, store: Store, changes: Store): Violation | undefined {
  const actual = replica.overwritten
  const expected = store.filter((before) => {
    const winner = changes.find(({ key, time }) => key === before.key && time === before.time)
    if (winner === undefined) return false
    const isOptional = winner.value === before.value
    return !isOptional || actual.some((each) => isSame(each, before))
  })
  return compareReports({
    rule: 'partitions/report-exactly-overwrites',
    should: "The replica should report an entry as 'overwritten' exactly when one with the same time replaces it",
    expected,
    actual,
  })
}

function takeStep(replica: Replica, store: Store, step: Step): Reports {
  if (step === 'restart') {
    const reloaded = replica.start()
    return {
      rule: 'partitions/reload-every-change',
      should: "The replica should report its whole store as 'learned' after a restart",
      expected: store,
      // A replica that replays a log also reports older entries.
      actual: store.filter((each) => reloaded.some((other) => isSame(each, other))),
    }
  }
  if ('received' in step) {
    const findTie = (each: StoreEntry) =>
      store.find((held) => held.value !== each.value && isSame(held, { ...each, value: held.value }))
    const isChange = (each: StoreEntry): boolean => {
      const tied = findTie(each)
      return tied ? replica.winsTie(tied, each) : !hasEntry(store, each) && hasEntry(merge(store, [each]), each)
    }
    return {
      rule: 'partitions/learn-exactly-changes',
      should: "The replica should report exactly the entries that change its store as 'learned'",
      note: step.received.some(findTie)
        ? 'It held an entry with the same time and writer, but another value. Your merge() decides which one wins.'
        : undefined,
      expected: merge([], step.received).filter(isChange),
      actual: replica.learn(step.received),
    }
  }
  const time = (store.find(({ key }) => key === step.key)?.time ?? 0) + 1
  return {
    rule: 'partitions/write-every-time',
    should: `The replica should report ${formatKey(step.key)} as 'written' once, with time ${time}`,
    expected: [entry(step.key, step.value, time, address)],
    actual: replica.write(step.key, step.value),
  }
}
