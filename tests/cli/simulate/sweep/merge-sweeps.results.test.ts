/** Tests `peerlab sweep merge` against real runs: input validation, missing-run detection, and output. */
import { engineVersion, findScenario, Run } from '@peerlab/engine'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { resultOf } from '../../../../cli/simulate/run/run-result.ts'
import { SweepResults } from '../../../../cli/simulate/sweep/sweep-results.ts'
import { toCsv } from '../../../../cli/simulate/sweep/csv.ts'
import { failedLine, finishedLine } from '../../../../cli/simulate/sweep/record.ts'
import { shardOf } from '../../../../cli/shared/batch/shard.ts'
import { findSeedGaps, groupBy, skippedSeeds, variedParameters } from '../../../../cli/simulate/sweep/statistics.ts'
import { cases, fc } from '../../../support/fast-check.ts'
import { call } from '../../support/peerlab.ts'
import { parse } from 'csv-parse/sync'
import { writeFiles } from '../../support/class.ts'
import { expectCommands } from '../../support/commands.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

const gossip = findScenario('gossip')
const folder = createTempDir()

/** Real runs for fanouts 1 to 3 and seeds 1 to 8, in run-index order. A fanout of 1 never reaches every node. */
function linesWith(loss: number): string[] {
  return [1, 2, 3].flatMap((fanout) =>
    [1, 2, 3, 4, 5, 6, 7, 8].map((seed) => {
      const run = new Run({ scenario: 'gossip', seed, parameters: { fanout, loss, size: 30 } })
      run.finish()
      return finishedLine(resultOf(run))
    }),
  )
}

const lines = linesWith(0)

let files = 0
function fileOf(content: readonly string[] | string): string {
  const path = join(folder, `${files++}.jsonl`)
  writeFileSync(path, typeof content === 'string' ? content : content.map((line) => `${line}\n`).join(''))
  return path
}

async function collect(...paths: readonly string[]): Promise<SweepResults> {
  const collection = new SweepResults()
  for (const path of paths) await collection.read(path)
  return collection
}

const groupsOf = (collection: SweepResults) => groupBy(collection, [...variedParameters(collection).keys()])
const replaceIn = (line: string, from: string, to: string): string => {
  expect(line).toContain(from)
  return line.replace(from, to)
}

describe('merging sweep files', () => {
  it('produces bit-identical statistics regardless of the order of lines and files', async () => {
    const expected = JSON.stringify(groupsOf(await collect(fileOf(lines))))
    await fc.assert(
      fc.property(fc.shuffledSubarray(lines, { minLength: lines.length }), fc.nat(23), async (shuffled, cut) => {
        const collection = await collect(fileOf(shuffled.slice(cut)), fileOf(shuffled.slice(0, cut)))
        expect(JSON.stringify(groupsOf(collection))).toBe(expected)
      }),
      cases(20),
    )
  })

  it('detects a duplicate record even if its JSON keys are in a different order', async () => {
    const { measures, parameters, ...rest } = JSON.parse(lines[0]!)
    const reverseKeys = (object: object) => Object.fromEntries(Object.entries(object).reverse())
    const reordered = JSON.stringify({
      parameters: reverseKeys(parameters),
      ...reverseKeys(rest),
      measures: reverseKeys(measures),
    })
    expect((await collect(fileOf([lines[0]!]), fileOf([reordered]))).duplicates).toBe(1)
  })
})

describe('detecting missing runs', () => {
  it('reports missing runs when any one shard is left out of the merge', async () => {
    for (const count of [2, 3, 4, 5]) {
      for (let missing = 1; missing <= count; missing++) {
        const collection = await collect(fileOf(lines.filter((_, run) => shardOf(run, count) !== missing)))
        const found = findSeedGaps(collection).length + skippedSeeds(collection).count
        expect(found, `shard ${missing}/${count}`).toBeGreaterThan(0)
      }
    }
  })
})

describe('toCsv', () => {
  it('quotes special characters and prevents spreadsheet formula injection', async () => {
    const unsafeValues = ['=1+1', '+1', '-1', '@A1', '\t=1', 'a,"b"', 'two\nlines']
    const records = unsafeValues.map((text) => replaceIn(lines[0]!, '"random-regular"', JSON.stringify(text)))
    const groups = groupsOf(await collect(fileOf(records)))
    const rows = parse(toCsv(gossip, ['topology'], groups)).slice(1)
    const names = new Set(rows.map(([name]) => name!))
    expect(names).toEqual(new Set(["'=1+1", "'+1", "'-1", "'@A1", "'\t=1", 'a,"b"', 'two\nlines']))
  })
})

describe('peerlab sweep merge', () => {
  it('lists the first five parameter combinations with missing runs and counts the rest', async () => {
    const input = fileOf(
      [1, 2, 3, 4, 5, 6, 7].flatMap((size) =>
        lines.slice(0, size < 7 ? 1 : 8).map((line) => replaceIn(line, '"size":30', `"size":${30 + size}`)),
      ),
    )
    const { stderr } = await call(['sweep', 'merge', input])
    const points = [31, 32, 33, 34, 35].map((size) => `  size=${size}: 7 seeds: 2, 3, 4, 5, 6, …`)
    expect(stderr.split('\n')).toEqual([
      'Some points have fewer seeds than others (42 runs missing):',
      ...points,
      '  … and 1 more point',
      "A shard's file may be missing, or a sweep may not have finished.",
      '',
    ])
  })
})

it('summarizes the runs of two files as a table, a chart, sentences, JSON, CSV, and SVG', async () => {
  const lossy = linesWith(0.2)
  const failed = failedLine(JSON.parse(lossy[0]!), 'broke')
  const changed = (from: string, to: string): string => `${lines[0]}\n${replaceIn(lines[9]!, from, to)}\n`
  writeFiles(folder, {
    'a.jsonl': `${lines.join('\n')}\n`,
    'b.jsonl': [lines[3], failed, ...lossy.slice(1, -1), '{"scena'].join('\n'),
    'empty.jsonl': '',
    'notes.txt': 'hello\n',
    'unknown.jsonl': replaceIn(lines[0]!, '"gossip"', '"gone"'),
    'hello.jsonl': changed('"gossip"', '"hello"'),
    'old.jsonl': changed(engineVersion, '0.0.1'),
    'fingerprint.jsonl': changed('"fingerprint":"', '"fingerprint":"0'),
    'metric.jsonl': changed('"residue":', '"residue":1,"was":'),
  })
  await expectCommands(import.meta.dirname, 'merge.txt', folder)
  const plot = readFileSync(join(folder, 'a.svg'), 'utf8').replace(engineVersion, '(version)')
  await expect(plot).toMatchFileSnapshot('snapshots/plot.svg')
})
