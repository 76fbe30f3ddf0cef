import { rankArena, type Game, type PlayedSeed } from '@peerlab/engine/judging'
import { expect, test } from 'vitest'
import { cases, fc } from '../../../support/fast-check.ts'

const small = fc.integer({ min: 0, max: 9 })

const game = {
  lab: '10-swarm',
  roles: [
    {
      id: 'peer',
      class: 'Peer',
      title: 'peers',
      score: { name: 's', label: 's', unit: '', better: 'more' },
      facts: [],
    },
  ],
} as unknown as Game

/** @param scores One array per submission, with its score for each seed. */
function ranked(...scores: readonly (readonly number[])[]) {
  const files = scores.map((_, file) => ({ name: `f${file}`, isSample: false, role: 'peer' }))
  const played = scores[0]!.map((_, run): PlayedSeed => ({
    seed: 100 + run,
    files: files.map((_, file) => file),
    result: {
      files: scores.map((own) => ({ score: own[run]!, facts: {}, breaks: [] })),
      replay: { duration: 1, nodes: files.map((_, file) => file), steps: [] },
    },
  }))
  return rankArena(game, files, played).tables[0]!
}

test("distinguishes a clear winner from a result that's too close to call", () => {
  const clear = ranked([1, 2, 1, 2, 1, 2], [8, 9, 8, 9, 8, 9])
  expect(clear.rows.map(({ file, place, places }) => [file, place, places])).toEqual([
    [1, 1, [1, 1]],
    [0, 2, [2, 2]],
  ])
  expect(clear.certainty).toMatch(/^Clear winner: f1/)
  const close = ranked([1, 9, 2, 8, 5, 5], [9, 1, 8, 2, 5, 6])
  expect(close.rows[0]).toMatchObject({ file: 1, place: 1, places: [1, 2] })
  expect(close.certainty).toMatch(/Too close to call.*f1 and f0 could each be first/)
})

test('sorts submissions by score, and gives them different ranks only if a paired t-test finds a significant difference', async () => {
  await fc.assert(
    fc.property(fc.array(fc.tuple(small, small, small, small, small), { minLength: 2, maxLength: 6 }), (players) => {
      const scores = players.map(([skill, ...luck]) => luck.map((each) => 4 * skill + each))
      const { rows } = ranked(...scores)
      expect(rows.map(({ score }) => score)).toEqual(rows.map(({ score }) => score!).sort((a, b) => b - a))
      for (const [above, below] of rows.flatMap((a) =>
        rows.filter((b) => a.place < b.place).map((b) => [a, b] as const),
      )) {
        const differences = scores[above.file]!.map((score, run) => score - scores[below.file]![run]!)
        const lead = above.score! - below.score!
        const variance = differences.reduce((sum, each) => sum + (each - lead) ** 2, 0) / 3
        expect(lead).toBeGreaterThan(3.18 * Math.sqrt(variance / 4))
      }
    }),
    cases(100),
  )
})

test('detects a small score difference that holds for every seed, and prints enough digits to show the difference', () => {
  const { rows, digits } = ranked([10, 50, 90], [10.02, 50.02, 90.02])
  expect(rows.map(({ file, place }) => [file, place])).toEqual([
    [1, 1],
    [0, 2],
  ])
  expect(digits).toBe(2)
})

test("a submission with high variance doesn't cause two clearly different submissions to share a rank", () => {
  const { rows } = ranked([9, 9, 9, 9], [0, 16, 0, 16], [7, 7, 7, 7])
  expect(rows.map(({ places }) => places.join('-'))).toEqual(['1-2', '1-3', '2-3'])
})

test('all submissions share a rank when there is only one seed to compare them on', () => {
  expect(ranked([1], [9]).rows.map(({ places }) => places)).toEqual(Array(2).fill([1, 2]))
})

test('gives tied submissions the same rank and skips the following rank', () => {
  const { rows } = ranked([5, 5], [7, 7], [7, 7], [1, 1])
  expect(rows.map(({ place, file }) => [place, file])).toEqual([
    ...[1, 1, 3, 4].map((place, i) => [place, [1, 2, 0, 3][i]]),
  ])
})

test("a submission's replay link uses the seed whose score is closest to the submission's mean score", () => {
  const { rows } = ranked([10, 50, 31], [1, 1, 1])
  expect(rows[0]).toMatchObject({ seed: 102, beats: { 1: 1 } })
})

test("ranks a submission last if it can't be run, and reports the reason", () => {
  const files = [
    { name: 'broken', isSample: false, role: undefined, problem: 'it does not compile' },
    { name: 'lazy', isSample: false, role: 'peer' },
  ]
  const result = {
    files: [{ score: 0, facts: {}, breaks: [] }],
    replay: { duration: 1, nodes: [0, -1, null], steps: [] },
  }
  const { tables, replays } = rankArena(game, files, [{ seed: 1, files: [1], result }])
  expect(tables[0]!.rows.map(({ name, place, score, problem }) => [name, place, score, problem])).toEqual([
    ['lazy', 1, 0, null],
    ['broken', 2, null, 'it does not compile'],
  ])
  expect(replays[0]!.nodes).toEqual([1, -1, null]) // Replays use the submission's original index, not its index in the match.
})

test('a close result names up to three leading submissions, and a result with one submission says that it has no competitors', () => {
  const close = [1, 9, 2, 8]
  const others = (count: number): string => ranked([2, 9, 2, 8], ...Array(count).fill(close)).certainty
  const prefix = 'Too close to call after 4 seeds:'
  expect(others(1)).toBe(`${prefix} f0 and f1 could each be first.`)
  expect(others(2)).toBe(`${prefix} f0, f1 and f2 could each be first.`)
  expect(others(5)).toBe(`${prefix} f0, f1, f2 and 3 more could each be first.`)
  expect(ranked(close, close).certainty).toBe('f0 and f1 are tied, with the same score in every run.')
  expect(ranked([1, 2]).certainty).toBe('There are no other submissions to compare against.')
})

/** In this game, lower scores are better, and a submission only qualifies if `given` is at least 0.5. */
const gameWithThreshold = {
  ...game,
  roles: [
    {
      ...game.roles[0]!,
      score: { name: 's', label: 's', unit: '', better: 'less' },
      needs: { fact: 'given', least: 0.5 },
      facts: [{ name: 'given', label: 'given', unit: '' }],
    },
    { ...game.roles[0]!, id: 'seed', title: 'seeds' },
  ],
} as unknown as Game

test('submissions that miss the qualifying threshold rank last, and a role with no submissions gets no table', () => {
  const files = ['greedy', 'slow', 'fast', 'unable'].map((name) => ({ name, isSample: false, role: 'peer' }))
  const lie = { rule: 'lied', times: 1, harm: 0, first: 5 }
  const theft = { rule: 'stole', times: 1, harm: 2, first: 7 }
  const run = (seed: number, breaks: readonly object[]): PlayedSeed => ({
    ...{ seed, files: [0, 1, 2] },
    result: {
      files: [
        { score: 1, facts: { given: 0.4 }, breaks: [] },
        { score: 9, facts: { given: 0.5 }, breaks: breaks as never },
        { score: 8, facts: { given: seed / 2 }, breaks: [], ...(seed === 2 && { problem: '5 ms: no' }) },
      ],
      replay: { duration: 1, nodes: [], steps: [] },
    },
  })
  const { tables, replays } = rankArena(gameWithThreshold, files, [run(1, [lie]), run(2, [lie, theft]), run(3, [])])
  expect(tables.map(({ role, needs }) => [role, needs])).toEqual([['peer', { fact: 'given', least: 0.5 }]])
  expect(tables[0]!.rows).toMatchObject([
    { name: 'fast', place: 1, score: 8, facts: { given: 1 }, problem: '5 ms: no', seed: 2, beats: { 0: 1, 1: 1 } },
    { name: 'slow', place: 2, problem: null, seed: 1, beats: { 0: 1, 2: 0 } },
    { name: 'greedy', place: 3, beats: { 1: 0, 2: 0 } },
    {
      name: 'unable',
      place: 4,
      places: [4, 4],
      score: null,
      facts: {},
      beats: {},
      breaks: [],
      problem: null,
      seed: null,
    },
  ])
  expect(tables[0]!.rows[0]!.beats, 'a submission has no win rate against itself').toEqual({ 0: 1, 1: 1 })
  expect(tables[0]!.rows[1]!.breaks).toEqual([
    { ...theft, seed: 2 },
    { ...lie, times: 2, seed: 1 },
  ])
  expect(replays.map(({ seed }) => seed)).toEqual([1, 2])
})

test('declares no winner if none of the submissions can be run', () => {
  const broken = { name: 'broken', isSample: false, role: undefined }
  const { tables, replays } = rankArena(game, [broken], [])
  expect(tables[0]!.certainty).toBe('None of the submissions could run.')
  expect(replays).toEqual([])
  expect(tables[0]!.rows[0]).toMatchObject({ place: 1, problem: null })
})
