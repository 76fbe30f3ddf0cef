/** What `peerlab sweep merge` says of files that are incomplete, and which lines it takes for runs. */
import { engineVersion, findScenario } from '@peerlab/engine'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { Collection } from '../../../../cli/simulate/sweep/collection.ts'
import { eachLine } from '../../../../cli/simulate/sweep/lines.ts'
import { mergeSweeps, type MergeRequest } from '../../../../cli/simulate/sweep/merge-sweeps.ts'
import { isBeginningOfLine, readRecord } from '../../../../cli/simulate/sweep/record.ts'
import { gapsIn, groupBy, skippedSeeds, variedIn } from '../../../../cli/simulate/sweep/statistics.ts'
import { newFolder, refusalOf } from '../../support/fakes.ts'
import { terminal } from '../../support/terminal.ts'

const run = (seed: number, parameters: object = {}, more: object = {}): object => ({
  ...{ scenario: 'hello', seed, parameters: { size: 8, latency: 50, ...parameters }, version: engineVersion },
  ...{ fingerprint: 'f', time: 1, events: 1, messages: 1, measures: { answers: seed, messages: 2 }, ...more },
})
const runs = (seeds: readonly number[], parameters?: object): object[] => seeds.map((seed) => run(seed, parameters))

function fileOf(records: readonly object[], tail = ''): string {
  const file = join(newFolder(), 'a.jsonl')
  writeFileSync(file, records.map((record) => `${JSON.stringify(record)}\n`).join('') + tail)
  return file
}

async function merge(records: readonly object[], request: Partial<MergeRequest> = {}, plain = false) {
  const context = terminal({ plain })
  await mergeSweeps(context, { files: [fileOf(records)], ...request })
  return { out: context.said.out, err: context.said.err.split('\n').slice(0, -1) }
}

async function collect(records: readonly object[], tail = ''): Promise<Collection> {
  const collection = new Collection()
  await collection.read(fileOf(records, tail))
  return collection
}

describe('remarks', () => {
  const shardIsMissing = 'Is the file of a shard missing, or is a sweep not finished?'
  const eight = [1, 2, 3, 4, 5, 6, 7, 8]

  test.each<[what: string, records: readonly object[], says: readonly unknown[]]>([
    ['nothing', runs([1, 2]), []],
    ['duplicates', runs([1, 2, 1, 2]), ['Left out 2 duplicates: each run counts once.']],
    [
      'failed runs',
      [run(1), run(2, {}, { error: 'a' }), run(3, {}, { error: 'a' })],
      ['2 runs failed, and are not in the means.'],
    ],
    [
      'one gap',
      [...runs([1, 2]), run(1, { size: 9 })],
      ['1 run is missing compared with other points:', '  size=9: seed 2', shardIsMissing],
    ],
    [
      'long gaps',
      [...runs([1, 2, 3], { size: 10 }), run(1, { size: 9 }), ...runs(eight)],
      [
        '12 runs are missing compared with other points:',
        '  size=9: 7 seeds, 2, 3, 4, 5, 6, …',
        '  size=10: 5 seeds, 4, 5, 6, 7, 8',
        shardIsMissing,
      ],
    ],
    ['skipped seeds', runs([3, 6]), ['No run has the 2 seeds 4, 5: is a file missing?']],
    [
      'many skipped seeds',
      runs([...eight, 11, 16]),
      ['No run has the 6 seeds 9, 10, 12, 13, 14, …: is a file missing?'],
    ],
    ['a list of seeds', runs([3, 7]), []],
    [
      'missing points',
      [run(1), run(1, { size: 9, latency: 1 })],
      ['2 combinations of the values have no runs: is a file missing?'],
    ],
  ])('name %s', async (_, records, says) => expect((await merge(records)).err).toEqual(says))

  test('are numbers in the JSON', async () => {
    const records = [...runs([1, 2, 2, 4]), run(1, { size: 9, latency: 1 }, { error: 'a' })]
    const { out, err } = await merge(records, { json: true, by: ['size'] })
    expect(JSON.parse(out)).toMatchObject({
      ...{ scenario: 'hello', version: engineVersion, runs: 4, failed: 1, duplicates: 1, by: ['size'] },
      missing: { runs: 2, seeds: 1, points: 2 },
    })
    expect(err).toContain('All values of latency are in one mean: to separate them, add them with --by.')
  })
})

describe('what is printed', () => {
  test('of one point is a title, a table and what its signs mean', async () => {
    const parts = (await merge(runs([1, 2]))).out.split('\n\n')
    expect(parts).toEqual([
      `Hello, 2 runs, engine ${engineVersion}`,
      expect.stringContaining('answers'),
      expect.stringMatching(/^±.*\n$/),
    ])
  })

  test('of several points has a chart, and explains "none" only if a shown measure has one', async () => {
    const records = [
      ...runs([1, 2]),
      run(1, { size: 9 }),
      run(2, { size: 9 }, { measures: { answers: null, messages: 2 } }),
    ]
    const { out } = await merge(records, { measure: ['answers, messages'] })
    expect(out).toMatch(/^Hello, 4 runs of 2 points, [^]*\nNone: .*\n\nnodes that answered \(nodes\)\n/)
    expect((await merge(records, { measure: ['messages'] })).out).not.toContain('None')
    expect((await merge(records, {}, true)).out).toMatch(/\nPlus or minus: .*\nNone: .*\n$/)
  })

  test('by default has the headline of the scenario first', async () => {
    const { headline, costs } = findScenario('hello').presentation
    expect((await merge(runs([1]), {}, true)).out.match(/(?<=^ {2})\w+/gm)).toEqual([headline, ...costs])
  })
})

describe('the plot', () => {
  const plotOf = async (records: readonly object[], by?: readonly string[]): Promise<string> => {
    const plot = join(newFolder(), 'a.svg')
    await merge(records, { plot, ...(by && { by }) })
    return readFileSync(plot, 'utf8').replaceAll('&#61;', '=')
  }
  const grid = (lines: number): object[] =>
    Array.from({ length: lines }, (_, latency) => [2, 3].map((size) => run(1, { size, latency }))).flat()

  test('names changed values that all runs share, and those that are in one mean', async () => {
    const notes = async (...args: Parameters<typeof plotOf>) =>
      (await plotOf(...args)).match(/(?<=>)(?:With|Averaged) [^<]*/g)
    expect(await notes([run(1, { size: 3 }), run(1)])).toBeNull()
    expect(await notes(grid(1))).toEqual(['With latency=0.'])
    expect(await notes(grid(2), ['size'])).toEqual(['Averaged over all values of latency.'])
  })

  test('needs a parameter that varies, and has at most 24 lines', async () => {
    expect(await refusalOf(() => plotOf(runs([1])))).toMatch(/^2 There is nothing to plot/)
    expect(await refusalOf(() => plotOf(grid(25), ['size', 'latency']))).toMatch(/^2 These are 25 lines/)
    expect(await plotOf(grid(24), ['size', 'latency'])).toContain('latency=23')
    expect(await plotOf(grid(25))).toContain('size=3')
  })

  test('may replace an old one, but never a file with runs', async () => {
    const [first, second, old] = [fileOf(runs([1])), fileOf([run(1, { size: 9 })]), fileOf([])]
    expect(await refusalOf(() => merge([], { files: [first, second], plot: second }))).toMatch(
      /^2 --plot names a file that this command already uses/,
    )
    expect(await refusalOf(() => merge([], { files: [first], plot: newFolder() }))).toMatch(
      /^2 --plot names a folder[^]*sweep\.svg/,
    )
    await merge([], { files: [first, second], plot: old })
    expect(readFileSync(old, 'utf8')).toMatch(/^<svg/)
  })
})

describe('the runs of files', () => {
  test('of a scenario that is not here have the measures of the first run that ended', async () => {
    const own = { scenario: 'far-away', version: `${engineVersion}+1234` }
    const records = ['b', 'c', 'a'].map((size, i) => run(1, { size }, { ...own, ...(i === 0 && { error: 'a' }) }))
    const collection = await collect([...records, run(2, { size: 'a' }, own)])
    expect(collection.scenario).toMatchObject({
      title: 'far-away',
      measures: [{ name: 'answers', label: 'answers' }, { name: 'messages' }],
    })
    expect(collection.scenario!.parameters['size']).toMatchObject({ type: 'data', label: 'size' })
    expect(
      groupBy(collection, ['size']).map(({ values, failed, measures }) => [
        values['size'],
        failed,
        measures['answers']!.mean,
      ]),
    ).toEqual([
      ['a', 0, 1.5],
      ['b', 1, null],
      ['c', 0, 1],
    ])
    expect(await refusalOf(() => collect([run(1, {}, own), run(1, {}, { ...own, time: 2 })]))).toContain(
      'one run: seed 1 of far-away.',
    )
  })

  test('are in the order of their values: choices as the scenario lists them, numbers by size', async () => {
    const { options } = findScenario('gossip').parameters['style'] as { readonly options: readonly string[] }
    const points = options.flatMap((style) => [9, 10].map((size) => ({ style, size })))
    const collection = await collect(points.toReversed().map((point) => run(1, point, { scenario: 'gossip' })))
    expect(Object.fromEntries(variedIn(collection))).toEqual({ style: options, size: [9, 10] })
    expect(groupBy(collection, ['style', 'size']).map(({ values }) => values)).toEqual(points)
  })

  test('that contradict each other are named by the first two lines that do', async () => {
    const records = [run(2), run(1, { size: 9 }), run(1), run(1), run(1, {}, { error: 'a' }), run(2, {}, { time: 2 })]
    expect(await refusalOf(() => collect(records))).toMatch(
      /^2 \S+ \(line 3\) and \S+ \(line 5\) .* peerlab:hello\?seed=1\./,
    )
    expect(await refusalOf(() => collect(['a', 'b'].map((error) => run(1, {}, { error }))))).toContain(
      'different results',
    )
  })

  test('include a last line without a line break', async () => {
    const collection = await collect([run(1)], JSON.stringify(run(2)))
    expect(groupBy(collection, [])[0]!.runs).toBe(2)
    expect(collection.torn).toEqual([])
  })

  test('may be none', async () => {
    const none = await collect([])
    expect(none.scenario).toBeNull()
    expect(none.version).toBeNull()
    expect(variedIn(none).size).toBe(0)
    expect(gapsIn(none)).toEqual([])
    expect(skippedSeeds(none)).toEqual({ count: 0, seeds: [] })
  })

  test('are not in a folder, or in a file with an endless line', async () => {
    expect(await refusalOf(() => new Collection().read(newFolder()))).toMatch(/^2 .* is a folder/)
    expect(await refusalOf(() => collect([], 'x'.repeat(2 ** 20 + 1)))).toMatch(/^2 .* is not a sweep file\./)
  })
})

describe('a line', () => {
  test.each<object>([
    ...[{ scenario: 1 }, { version: 1 }, { seed: 1.5 }, { parameters: [] }, { parameters: null }, { parameters: 1 }],
    ...[{ error: 1 }, { fingerprint: 1 }, { measures: [] }, { measures: { a: 1, b: '1' } }],
  ])('with %j is not a run', (change) => expect(readRecord(JSON.stringify(run(1, {}, change)))).toBeUndefined())

  test('that was cut off begins as every line does', () => {
    expect(['', '{"sce', '{"scenario":"a', '{"seed"', 'x{"scenario":"'].map(isBeginningOfLine)).toEqual([
      true,
      true,
      true,
      false,
      false,
    ])
    expect(['null', '[]', '{'].map(readRecord)).toEqual([undefined, undefined, undefined])
  })

  test.each(['utf8', 'utf16le'] as const)(
    'has its number in a large file in %s, with empty lines counted',
    async (encoding) => {
      const file = fileOf([])
      const long = 'x'.repeat(300_000)
      writeFileSync(file, `${encoding === 'utf8' ? '' : '\ufeff'}\n a \r\n${long}\nb\n c `, encoding)
      const lines: unknown[] = []
      const tail = await eachLine(file, (text, number) => lines.push([text.length, number]))
      expect(lines).toEqual([
        [1, 2],
        [long.length, 3],
        [1, 4],
      ])
      expect(tail).toEqual({ start: long.length + 9, text: 'c', line: 5, length: 3, isUtf16: encoding !== 'utf8' })
    },
  )
})
