import { expect, it } from 'vitest'
import { bestChoice, type Candidate, type Choice } from '../../../../cli/class/term/best-choice.ts'
import { maxFreeDays, type DropRule } from '../../../../cli/class/term/term-rules.ts'
import { cases, fc } from '../../../support/fast-check.ts'

const candidate = (name: string, weight: number, ...percents: number[]): Candidate => ({ name, weight, percents })

/** Tries every choice, in the order that breaks ties. */
function bruteForce(candidates: readonly Candidate[], freeDays: number, dropLowest: readonly DropRule[]): Choice {
  const product = (lists: number[][]): number[][] =>
    lists.reduce<number[][]>((all, list) => all.flatMap((head) => list.map((last) => [...head, last])), [[]])
  const total = (values: number[]): number => values.reduce((a, b) => a + b, 0)
  const indexesOf = (names: readonly string[]): number[] =>
    candidates.flatMap(({ name }, i) => (names.includes(name) ? i : []))
  const sets = [
    ...dropLowest.map(({ count, of }) => ({ count, members: indexesOf(of) })),
    ...candidates.flatMap(({ name }, i) =>
      dropLowest.some(({ of }) => of.includes(name)) ? [] : { count: 0, members: [i] },
    ),
  ].filter(({ members }) => members.length > 0)
  const spendings = product(candidates.map(({ percents }) => [...percents.keys()].reverse()))
    .filter((days) => total(days) <= freeDays)
    .sort((a, b) => total(a) - total(b))
  const droppings = product(candidates.map(() => [1, 0])).filter((drops) =>
    sets.every(({ count, members }) => total(members.map((i) => drops[i]!)) === Math.min(count, members.length - 1)),
  )
  const weightOf = (members: number[]): number => total(members.map((i) => candidates[i]!.weight))
  let best = { value: -1, days: [0], drops: [0] }
  for (const days of spendings) {
    for (const drops of droppings) {
      const values = sets.map(({ members }) => {
        const kept = members.filter((i) => drops[i] === 0)
        const points = total(kept.map((i) => candidates[i]!.weight * candidates[i]!.percents[days[i]!]!))
        return (weightOf(members) * points) / weightOf(kept)
      })
      if (total(values) > best.value + 1e-9) best = { value: total(values), days, drops }
    }
  }
  return {
    lateDays: new Map(candidates.flatMap(({ name }, i) => (best.days[i] === 0 ? [] : [[name, best.days[i]!]]))),
    dropped: new Set(candidates.flatMap(({ name }, i) => (best.drops[i] === 0 ? [] : name))),
  }
}

it('makes the same choice as trying every combination, ties included', async () => {
  // There are few distinct values, so that ties are common.
  const randomCandidate = fc.record({
    weight: fc.constantFrom(0.1, 0.1, 0.3, 1, 2.5),
    percents: fc.array(fc.constantFrom(0, 40, 50, 60, 200 / 3, 90, 100), { minLength: 1, maxLength: 4 }),
    set: fc.constantFrom(0, 0, 0, 1, 1, undefined),
  })
  const count = fc.integer({ min: 1, max: 3 })
  const randomTerm = fc.array(randomCandidate, { maxLength: 6, size: 'max' })
  const property = fc.property(randomTerm, fc.nat(5), fc.tuple(count, count), (term, freeDays, counts) => {
    const candidates = term.map(({ weight, percents }, i) =>
      candidate(`week-${i}`, weight, ...percents.toSorted((a, b) => a - b)),
    )
    const dropLowest = counts.map((each, set) => ({
      count: each,
      of: ['pending', ...term.flatMap((week, i) => (week.set === set ? `week-${i}` : []))],
    }))
    const choice = bestChoice(candidates, { freeDays, dropLowest })
    const expected = bruteForce(candidates, freeDays, dropLowest)
    expect([...choice.lateDays]).toEqual([...expected.lateDays])
    expect(choice.dropped).toEqual(expected.dropped)
  })
  await fc.assert(property, { numRuns: Math.max(300, cases(300).numRuns) })
})

it('drops a heavy assignment instead of the lowest percentage if that gives the higher grade', () => {
  const candidates = [candidate('quiz', 1, 50), candidate('project', 10, 60), candidate('lab', 10, 100)]
  const dropLowest = [{ count: 1, of: ['quiz', 'project', 'lab'] }]
  expect(bestChoice(candidates, { freeDays: 0, dropLowest }).dropped).toEqual(new Set(['project']))
})

it('saves days for an assignment in which only the last of them helps', () => {
  const candidates = [candidate('first', 1, 80, 90, 100), candidate('second', 1, 50, 50, 100)]
  expect(bestChoice(candidates, { freeDays: 2, dropLowest: [] }).lateDays).toEqual(new Map([['second', 2]]))
})

it('chooses among more subsets than could ever be tried', () => {
  const candidates = Array.from({ length: 40 }, (_, i) => candidate(`quiz-${i}`, 1 + i / 7, i % 2 === 0 ? 10 : 90))
  const names = candidates.map(({ name }) => name)
  const { dropped } = bestChoice(candidates, { freeDays: 0, dropLowest: [{ count: 20, of: names }] })
  expect(dropped).toEqual(new Set(names.filter((_, i) => i % 2 === 0)))
})

it('can spend the largest budget on one assignment', () => {
  const percents = Array.from({ length: maxFreeDays + 1 }, (_, days) => days)
  const { lateDays } = bestChoice([candidate('project', 1, ...percents)], { freeDays: maxFreeDays, dropLowest: [] })
  expect(lateDays).toEqual(new Map([['project', maxFreeDays]]))
})
