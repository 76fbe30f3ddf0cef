/** Checks backward compatibility with the names, links, and stored data of each released version. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fromLink, Run, type RunSpec } from '@peerlab/engine'
import { parse } from 'csv-parse/sync'
import { beforeAll, describe, expect, it } from 'vitest'
import { parse as parseYaml } from 'yaml'
import { ProgressFile, type Progress } from '../../cli/labs/progress.ts'
import { SweepResults } from '../../cli/simulate/sweep/sweep-results.ts'
import { peerlab } from '../cli/support/peerlab.ts'
import { sample } from '../support/sample.ts'
import { copyRelease, newFiles, releases } from './releases.ts'
import { namesMissingFrom, readSurface, type Surface } from './surface.ts'
import { createTempDir } from '../support/temp-dir.ts'

const surface = readSurface()

/** The parameters that restore a scenario's released behavior, where we've since corrected a default. */
const releasedDefaults: Record<string, RunSpec['parameters']> = { 'ethereum-slot': { transport: 'serial' } }

function fingerprintOf(spec: RunSpec): string {
  const run = new Run({ ...spec, parameters: { ...releasedDefaults[spec.scenario], ...spec.parameters } })
  run.finish()
  return run.session.simulation.fingerprint
}

it('checks every release directory', () => {
  const dirs = readdirSync(import.meta.dirname, { withFileTypes: true }).filter((entry) => entry.isDirectory())
  expect(dirs.map(({ name }) => name).sort()).toEqual(releases.toSorted())
})

describe.each(releases)('compatibility with release %s', (release) => {
  // Work on a copy, because resuming a class writes to its directory.
  let dir: string
  beforeAll(() => {
    dir = createTempDir()
    copyRelease(release, dir)
  })
  const read = (file: string): string => readFileSync(join(dir, file), 'utf8')
  const readLines = (file: string): string[] => read(file).trim().split('\n')
  const newPaths = [...newFiles(release).keys()]
  const has = (name: string): boolean => newPaths.some((path) => path.split('/')[0] === name)

  if (has('surface.json'))
    it('every export, command, option, and scenario name still exists', () => {
      expect(namesMissingFrom(surface, JSON.parse(read('surface.json')) as Surface)).toEqual({})
    })

  if (has('links.txt'))
    it('every replay link reproduces its fingerprint', () => {
      const lines = sample(readLines('links.txt'), (_, i) => i % 8 === 0)
      for (const [link, fingerprint] of lines.map((line) => line.split(' ')))
        expect.soft(fingerprintOf(fromLink(link!)), link).toBe(fingerprint)
    })

  if (has('my-workshop.yaml'))
    it('a workshop plan still loads', async () => {
      const { code, stdout } = await peerlab(['plan', 'show', join(dir, 'my-workshop.yaml')])
      expect(code).toBe(0)
      expect(stdout).toContain(parseYaml(read('my-workshop.yaml')).title)
    })

  it('every run in a sweep reproduces its fingerprint', () => {
    for (const line of readLines('sweep.jsonl')) {
      const run = JSON.parse(line) as RunSpec & { readonly fingerprint: string }
      expect(fingerprintOf(run)).toBe(run.fingerprint)
    }
  })

  it('sweep results still load', async () => {
    const collection = new SweepResults()
    await collection.read(join(dir, 'sweep.jsonl'))
    const runs = [...collection.points.values()].flatMap((point) => [...point.runs])
    expect(runs).toHaveLength(readLines('sweep.jsonl').length)
  })

  if (has('progress.json'))
    it("a student's progress file still loads", () => {
      const progress = new ProgressFile(join(dir, 'progress.json'))
      for (const [lab, done] of Object.entries(JSON.parse(read('progress.json')) as Progress)) {
        expect(progress.of(lab)).toEqual(done)
      }
    })

  if (has('score'))
    it.each(['go.json', 'rust.json'])('the score configuration %s still loads', async (file) => {
      const { stdout } = await peerlab(['score', join(dir, 'score', file), '--no-simulation', '--json'])
      expect(stdout).toContain('"invalid-messages"')
    })

  if (!has('workspace')) return
  describe("an author's workspace", () => {
    const inWorkspace = (...args: string[]) => {
      const cwd = join(dir, 'workspace')
      return peerlab(args, { cwd, env: { PEERLAB_WORKSPACE: cwd } })
    }

    it("an author's scenario from that release still runs", async () => {
      expect(await inWorkspace('run', 'relays', '--seed', '7')).toMatchObject({ code: 0 })
    })

    if (newPaths.includes('workspace/labs/relays/tasks.md'))
      it("an author's tasks.md from that release still gives its hints", async () => {
        const { stdout } = await inWorkspace('lab', 'hint', 'relays')
        expect(stdout).toContain('who wants it')
      })

    it('the report of a session saved by that release includes every vote', async () => {
      expect(await inWorkspace('room', 'report', '--out', join(dir, 'report'))).toMatchObject({ code: 0 })
      const votes = readdirSync(join(dir, 'report')).find((name) => name.endsWith('.csv'))!
      expect(parse(read(`report/${votes}`), { bom: true })).toEqual(parse(read('room-votes.csv'), { bom: true }))
    })
  })
})
