/** Tests how `peerlab sweep merge` parses records and warns about incomplete files. */
import { engineVersion, findScenario } from '@peerlab/engine'
import fs, { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { SweepResults } from '../../../../cli/simulate/sweep/sweep-results.ts'
import { forEachLine } from '../../../../cli/simulate/sweep/lines.ts'
import { mergeSweeps, type MergeRequest } from '../../../../cli/simulate/sweep/merge-sweeps.ts'
import { isRecordPrefix, readRecord } from '../../../../cli/simulate/sweep/record.ts'
import { groupBy, variedParameters } from '../../../../cli/simulate/sweep/statistics.ts'
import { cliErrorOf } from '../../support/fakes.ts'
import { replaceBuiltin } from '../../support/replace-builtin.ts'
import { terminal } from '../../support/terminal.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

const run = (seed: number, parameters: object = {}, overrides: object = {}): object => ({
  ...{ scenario: 'hello', seed, parameters: { size: 8, latency: 50, ...parameters }, version: engineVersion },
  ...{ fingerprint: 'f', time: 1, events: 1, messages: 1, measures: { answers: seed, messages: 2 }, ...overrides },
})
const runs = (seeds: readonly number[], parameters?: object): object[] => seeds.map((seed) => run(seed, parameters))

function fileOf(records: readonly object[], tail = ''): string {
  const file = join(createTempDir(), 'a.jsonl')
  writeFileSync(file, records.map((record) => `${JSON.stringify(record)}\n`).join('') + tail)
  return file
}

async function merge(records: readonly object[], request: Partial<MergeRequest> = {}, plain = false) {
  const context = terminal({ plain })
  await mergeSweeps(context, { files: [fileOf(records)], ...request })
  return { out: context.captured.out, err: context.captured.err.split('\n').slice(0, -1) }
}

async function collect(records: readonly object[], tail = ''): Promise<SweepResults> {
  const collection = new SweepResults()
  await collection.read(fileOf(records, tail))
  return collection
}

describe('merge warnings', () => {
  const missingShardHint = "A shard's file may be missing, or a sweep may not have finished."
  const eight = [1, 2, 3, 4, 5, 6, 7, 8]

  test.each<[what: string, records: readonly object[], warnings: readonly unknown[]]>([
    ['no problems', runs([1, 2]), []],
    ['duplicates', runs([1, 2, 1, 2]), ['Ignoring 2 duplicates, so that each run counts once.']],
    [
      'many missing runs',
      [...runs([1, 2, 3], { size: 10 }), run(1, { size: 9 }), ...runs(eight)],
      [
        'Some points have fewer seeds than others (12 runs missing):',
        '  size=9: 7 seeds: 2, 3, 4, 5, 6, …',
        '  size=10: 5 seeds: 4, 5, 6, 7, 8',
        missingShardHint,
      ],
    ],
    ['skipped seeds', runs([3, 6]), ['No runs found for 2 seeds (4, 5). A file may be missing.']],
    [
      'many skipped seeds',
      runs([...eight, 11, 16]),
      ['No runs found for 6 seeds (9, 10, 12, 13, 14, …). A file may be missing.'],
    ],
    ['a sparse seed list', runs([3, 7]), []],
    [
      'missing points',
      [run(1), run(1, { size: 9, latency: 1 })],
      ['No runs found for 2 parameter combinations. A file may be missing.'],
    ],
  ])('merging prints the expected warnings for a file with %s', async (_, records, warnings) =>
    expect((await merge(records)).err).toEqual(warnings),
  )

  test('merge warnings also appear as counts in the JSON output', async () => {
    const records = [...runs([1, 2, 2, 4]), run(1, { size: 9, latency: 1 }, { error: 'a' })]
    const { out, err } = await merge(records, { json: true, by: ['size'] })
    expect(JSON.parse(out)).toMatchObject({
      ...{ scenario: 'hello', version: engineVersion, runs: 4, failed: 1, duplicates: 1, by: ['size'] },
      missing: { runs: 2, seeds: 1, points: 2 },
      groups: [
        { values: { size: 8 }, runs: 3, measures: { answers: { mean: 7 / 3 } } },
        { values: { size: 9 }, failed: 1 },
      ],
    })
    expect(err).toContain('Averaging over all values of latency. Use --by to separate them.')
  })
})

describe('merge output', () => {
  test('charts the first metric that varies', async () => {
    const records = [run(1), run(1, { size: 9 }, { measures: { answers: 1, messages: 3 } })]
    expect((await merge(records, { metric: ['answers,messages'] })).out).toMatch(/^messages.*\n +3 ┤/m)
  })

  test('claims no confidence interval if each point has one run', async () => {
    const plot = join(createTempDir(), 'a.svg')
    expect((await merge([run(1), run(1, { size: 9 })], { plot })).out).not.toContain('95%')
    expect(readFileSync(plot, 'utf8')).toContain('One run per point.')
  })
})

describe('--plot', () => {
  const plotOf = async (records: readonly object[], by?: readonly string[]): Promise<string> => {
    const plot = join(createTempDir(), 'a.svg')
    await merge(records, { plot, ...(by && { by }) })
    return readFileSync(plot, 'utf8').replaceAll('&#61;', '=')
  }
  const grid = (lines: number): object[] =>
    Array.from({ length: lines }, (_, latency) => [2, 3].map((size) => run(1, { size, latency }))).flat()

  test("the plot's footnotes list the parameters that are fixed at non-default values and those that were averaged over", async () => {
    const notes = async (...args: Parameters<typeof plotOf>) =>
      (await plotOf(...args)).match(/(?<=>)(?:With|Averaged) [^<]*/g)
    expect(await notes([run(1, { size: 3 }), run(1)])).toBeNull()
    expect(await notes(grid(1))).toEqual(['With latency=0.'])
    expect(await notes(grid(2), ['size'])).toEqual(['Averaged over all values of latency.'])
  })
})

describe('reading sweep files', () => {
  test('infers the metrics of an unavailable scenario from its first successful run', async () => {
    const custom = { scenario: 'far-away', version: `${engineVersion}+1234` }
    const records = ['b', 'c', 'a'].map((size, i) => run(1, { size }, { ...custom, ...(i === 0 && { error: 'a' }) }))
    const collection = await collect([...records, run(2, { size: 'a' }, custom)])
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
    expect(await cliErrorOf(() => collect([run(1, {}, custom), run(1, {}, { ...custom, time: 2 })]))).toContain(
      'the same run: seed 1 of far-away.',
    )
  })

  test('sorts groups by parameter value, with choices in declaration order and numbers in ascending order', async () => {
    const { options } = findScenario('gossip').parameters['style'] as { readonly options: readonly string[] }
    const points = options.flatMap((style) => [9, 10].map((size) => ({ style, size })))
    const collection = await collect(points.toReversed().map((point) => run(1, point, { scenario: 'gossip' })))
    expect(Object.fromEntries(variedParameters(collection))).toEqual({ style: options, size: [9, 10] })
    expect(groupBy(collection, ['style', 'size']).map(({ values }) => values)).toEqual(points)
  })

  test('accepts a last line without a newline', async () => {
    const collection = await collect([run(1)], JSON.stringify(run(2)))
    expect(groupBy(collection, [])[0]!.runs).toBe(2)
    expect(collection.truncatedFiles).toEqual([])
  })

  test('rejects an input that is a directory or that contains a line over the length limit', async () => {
    expect(await cliErrorOf(() => new SweepResults().read(createTempDir()))).toMatch(/^2 .* is a directory/)
    expect(await cliErrorOf(() => collect([], 'x'.repeat(2 ** 20 + 1)))).toMatch(/^2 .* is not a sweep file\./)
  })
})

describe('parsing sweep records', () => {
  test.each<object>([
    ...[{ scenario: 1 }, { version: 1 }, { seed: 1.5 }, { parameters: [] }, { parameters: null }, { parameters: 1 }],
    ...[{ error: 1 }, { fingerprint: 1 }, { measures: [] }, { measures: { a: 1, b: '1' } }],
  ])('rejects a record with %j', (change) => expect(readRecord(JSON.stringify(run(1, {}, change)))).toBeUndefined())

  test('isRecordPrefix() recognizes the start of a truncated sweep record', () => {
    expect(['', '{"sce', '{"scenario":"a', '{"seed"', 'x{"scenario":"'].map(isRecordPrefix)).toEqual([
      true,
      true,
      true,
      false,
      false,
    ])
    expect(['null', '[]', '{'].map(readRecord)).toEqual([undefined, undefined, undefined])
  })

  test.each(['utf8', 'utf16le'] as const)(
    'numbers lines correctly in a large %s file, counting empty lines',
    async (encoding) => {
      const file = fileOf([])
      const long = 'x'.repeat(300_000)
      writeFileSync(file, `${encoding === 'utf8' ? '' : '\ufeff'}\n a \r\n${long}\nb\n c `, encoding)
      const lines: unknown[] = []
      const tail = await forEachLine(file, (text, number) => lines.push([text.length, number]))
      expect(lines).toEqual([
        [1, 2],
        [long.length, 3],
        [1, 4],
      ])
      expect(tail).toEqual({ start: long.length + 9, text: 'c', line: 5, length: 3, isUtf16: encoding !== 'utf8' })
    },
  )

  test('closes the file before it reports an invalid line', async () => {
    const file = fileOf([], 'not JSON\n')
    const stream = fs.createReadStream(file)
    onTestFinished(replaceBuiltin(fs, 'createReadStream', () => stream))
    await expect(forEachLine(file, (text) => JSON.parse(text))).rejects.toThrow(SyntaxError)
    expect(stream.closed).toBe(true)
  })
})

describe('--reference', () => {
  const records = [run(1, { size: 4 }), run(1, { size: 8 })]
  const request = () => ({ plot: join(createTempDir(), 'a.svg'), metric: ['messages'], reference: ['8=2,4=2'] })

  test('draws its points on the same axes as the results', async () => {
    const options = request()
    await merge(records, options)
    const [measured, reference] = readFileSync(options.plot, 'utf8').match(/<polyline points="[^"]+"/g)!
    expect(reference).toBe(measured)
  })
})

test('a plot has at most 24 series, and may replace an existing file', async () => {
  const plot = fileOf([])
  const grid = (length: number) =>
    Array.from({ length }, (_, latency) => [2, 3].map((size) => run(1, { size, latency })))
  const request = { plot, by: ['size', 'latency'] }
  await expect(merge(grid(25).flat(), request)).rejects.toThrow('This plot would have 25 series')
  await merge(grid(24).flat(), request)
  expect(readFileSync(plot, 'utf8')).toContain('latency&#61;23')
})
