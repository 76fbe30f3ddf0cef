/** Opens the links and files that each release wrote. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fromLink, Run, type RunSpec } from '@peerlab/engine'
import { parse } from 'csv-parse/sync'
import { expect, it } from 'vitest'
import { parse as parseYaml } from 'yaml'
import { ProgressFile, type Progress } from '../../cli/labs/progress.ts'
import { SweepResults } from '../../cli/simulate/sweep/sweep-results.ts'
import { labText } from '../../course/labs/lab-text.ts'
import { peerlab } from '../cli/support/peerlab.ts'
import { sample } from '../support/sample.ts'
import { createTempDir } from '../support/temp-dir.ts'
import { copyRelease, releases, releasesWith } from './releases.ts'

/** The parameters that restore a scenario's released behavior, where we've since corrected a default. */
const releasedDefaults: Record<string, RunSpec['parameters']> = { 'ethereum-slot': { transport: 'serial' } }

function fingerprintOf(spec: RunSpec): string {
  const run = new Run({ ...spec, parameters: { ...releasedDefaults[spec.scenario], ...spec.parameters } })
  run.finish()
  return run.session.simulation.fingerprint
}

/** Works on a copy, because opening a file may write to its directory. */
function open(release: string) {
  const dir = createTempDir()
  copyRelease(release, dir)
  const read = (file: string): string => readFileSync(join(dir, file), 'utf8')
  return { dir, read, readLines: (file: string): string[] => read(file).trim().split('\n') }
}

it('checks every release directory', () => {
  const dirs = readdirSync(import.meta.dirname, { withFileTypes: true }).filter((entry) => entry.isDirectory())
  expect(dirs.map(({ name }) => name).sort()).toEqual(releases.toSorted())
})

it.each(releasesWith('links.txt'))('every replay link from %s reproduces its fingerprint', (release) => {
  const lines = sample(open(release).readLines('links.txt'), (_, i) => i % 8 === 0)
  for (const [link, fingerprint] of lines.map((line) => line.split(' ')))
    expect.soft(fingerprintOf(fromLink(link!)), link).toBe(fingerprint)
})

it.each(releasesWith('my-workshop.yaml'))('a workshop plan from %s loads', async (release) => {
  const { dir, read } = open(release)
  const { code, stdout } = await peerlab(['plan', 'show', join(dir, 'my-workshop.yaml')])
  expect(code).toBe(0)
  expect(stdout).toContain(parseYaml(read('my-workshop.yaml')).title)
})

it.each(releasesWith('sweep.jsonl'))('every run in a sweep from %s reproduces its fingerprint', (release) => {
  for (const line of open(release).readLines('sweep.jsonl')) {
    const run = JSON.parse(line) as RunSpec & { readonly fingerprint: string }
    expect(fingerprintOf(run)).toBe(run.fingerprint)
  }
})

it.each(releasesWith('sweep.jsonl'))('sweep results from %s load', async (release) => {
  const { dir, readLines } = open(release)
  const collection = new SweepResults()
  await collection.read(join(dir, 'sweep.jsonl'))
  const runs = [...collection.points.values()].flatMap((point) => [...point.runs])
  expect(runs).toHaveLength(readLines('sweep.jsonl').length)
})

it.each(releasesWith('progress.json'))("a student's progress from %s loads", (release) => {
  const { dir, read } = open(release)
  const progress = new ProgressFile(join(dir, 'progress.json'))
  for (const [lab, done] of Object.entries(JSON.parse(read('progress.json')) as Progress)) {
    expect(progress.of(lab)).toEqual(done)
  }
})

it.each([
  ['3a8eec4', 'go.json'],
  ['3a8eec4', 'rust.json'],
  ['ba20092', 'go.json'],
])('the score configuration %s/%s loads', async (release, file) => {
  const { stdout } = await peerlab(['score', join(open(release).dir, 'score', file), '--no-simulation', '--json'])
  expect(stdout).toContain('"invalid-messages"')
})

it.each(releasesWith('lab/tasks.md'))("an author's tasks.md from %s gives each task its hints", (release) => {
  const { read } = open(release)
  const documents = { readme: read('lab/README.md'), tasks: read('lab/tasks.md') }
  const { tasks } = labText(documents, JSON.parse(read('lab/manifest.json')), 'terminal')
  expect(tasks.map(({ id, hints }) => `${id} ${hints.length}`)).toEqual(['pass-on 3', 'once 2', 'bad-input 2'])
})

it.each(releasesWith('room-votes.csv'))('the report of a session from %s includes every vote', async (release) => {
  const { dir, read } = open(release)
  const cwd = join(dir, 'workspace')
  const args = ['session', 'report', '--out', join(dir, 'report')]
  expect(await peerlab(args, { cwd, env: { PEERLAB_WORKSPACE: cwd } })).toMatchObject({ code: 0 })
  const votes = readdirSync(join(dir, 'report')).find((name) => name.endsWith('.csv'))!
  expect(parse(read(`report/${votes}`), { bom: true })).toEqual(parse(read('room-votes.csv'), { bom: true }))
})
