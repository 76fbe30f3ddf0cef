/** Says how a result of merge() is wrong. */
import type { Data } from '@peerlab/engine'
import { show, type RuleFacts } from '@peerlab/engine/judging'
import { merge, type StoreEntry } from '@peerlab/engine/protocols'
import { entriesIn, formatEntry, isEntry, isSame } from './evidence.ts'
import { drawVersions, findDifferences } from './figures.ts'

type Store = readonly StoreEntry[]

/** Yields further calls to merge(), and receives their results. */
type Probe<Result> = Generator<readonly ['merge', Store, Store], Result, Data>

/** @param goal What the call tests. It completes "merge() should …". */
export function* explainMerge(mine: Store, theirs: Store, result: unknown, goal: string): Probe<RuleFacts> {
  const expected = merge(mine, theirs)
  const comparison = compareStores(expected, result)
  if (!Array.isArray(result) || !result.every(isEntry))
    return { should: 'merge() should return an array of entries', but: `it returned ${show(result)}`, comparison }
  const entries: Store = result
  const repeated = entries.find(({ key }, i) => entries.findIndex((each) => each.key === key) < i)
  if (repeated !== undefined)
    return { should: 'merge() should return one entry per key', but: `it repeated ${show(repeated.key)}`, comparison }
  const winner = expected.find((entry) => !entries.some((each) => isSame(each, entry)))
  if (winner === undefined)
    return { should: "merge() should return only its arguments' keys", but: 'it added another', comparison }

  const [first, second, kept] = [mine, theirs, entries].map((store) => store.find(({ key }) => key === winner.key))
  const differences = findDifferences(winner, kept)
  const [field] = differences
  const rows = [
    { label: 'mine', entry: first },
    { label: 'theirs', entry: second },
    {
      label: 'your result',
      entry: kept,
      isWrong: true,
      fault: `should be ${isSame(first, winner) ? 'mine' : 'theirs'}`,
    },
  ]
  const isLoser = isSame(kept, first) || isSame(kept, second)
  const note =
    first && second && kept && isLoser && mine.length === 1 ? yield* findDecider(first, second, kept) : undefined
  // The debugger opens at the last call.
  yield ['merge', mine, theirs]
  return {
    should: `merge() should ${goal}`,
    but:
      kept && field
        ? `it kept ${field} ${show(kept[field])} over ${show(winner[field])}`
        : `it left out ${show(winner.key)}`,
    note,
    figure: drawVersions(`The entries for the key ${show(winner.key)}`, rows, differences.slice(0, 1)),
  }
}

/** Tells a reversed comparison from a missing one, by swapping each thing that shouldn't affect the winner. */
function* findDecider(mine: StoreEntry, theirs: StoreEntry, kept: StoreEntry): Probe<string | undefined> {
  const [decisive, ...others] = findDifferences(mine, theirs)
  if (decisive === undefined) return undefined
  const hasOtherWinner = (entries: Data): boolean =>
    entriesIn({ entries }).some((each) => each[decisive] !== kept[decisive])
  for (const field of others) {
    const result = yield ['merge', [{ ...mine, [field]: theirs[field] }], [{ ...theirs, [field]: mine[field] }]]
    if (hasOtherWinner(result)) return `The ${field}s decided: swapping them changes the winner.`
  }
  return hasOtherWinner(yield ['merge', [theirs], [mine]])
    ? `In either order, its ${isSame(kept, mine) ? 'first' : 'second'} argument wins.`
    : undefined
}

/** Explains two merges that differ only in how they break a tie. */
export function explainTie(forward: unknown, backward: unknown): RuleFacts | undefined {
  for (const entry of entriesIn({ entries: forward })) {
    const rival = entriesIn({ entries: backward }).find((each) => findDifferences(entry, each).join() === 'value')
    if (rival === undefined) continue
    const rows = [
      { label: 'merge(a, b)', entry },
      { label: 'merge(b, a)', entry: rival, fault: 'different winner' },
    ]
    return {
      should: `With equal times and writers, merge() should choose consistently between ${show(entry.value)} and ${show(rival.value)}`,
      but: 'the argument order decided',
      figure: drawVersions(`Your results for the key ${show(entry.key)}`, rows, ['value']),
    }
  }
  return undefined
}

/** Sorts both stores, so that only a real difference is highlighted. */
export function compareStores(expected: unknown, actual: unknown): NonNullable<RuleFacts['comparison']> {
  const format = (store: unknown): string =>
    Array.isArray(store) ? `[${store.map(formatEntry).sort().join(', ')}]` : show(store)
  return { expected: format(expected), actual: format(actual) }
}
