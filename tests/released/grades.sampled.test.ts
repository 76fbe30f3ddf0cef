import { afterAll, expect, it } from 'vitest'
import { Grader } from '../../cli/grading/grader.ts'
import { findManifest } from '../../cli/grading/lab/manifest.ts'
import { atRevision } from '../../cli/grading/lab/revisions.ts'
import { dirWith } from '../cli/support/class.ts'
import { findFailures } from '../support/find-failures.ts'
import { sample } from '../support/sample.ts'
import { corrections, listDistinctWork } from './released-work.ts'
import { readSources } from './releases.ts'

const grader = new Grader({ concurrency: 1 })
afterAll(() => grader.close())

/** On a push, the oldest solution of one lab stands for the others. It has an earlier revision, and a correction. */
const work = sample(listDistinctWork(), ({ name }) => name === '1ec9040/solutions/05-eclipse')

it.each(work)('$name keeps its grade', async ({ name, manifest, sources }) => {
  const { tasks } = await grader.grade(manifest, { folder: dirWith(sources) })
  const failures = tasks.filter(({ status }) => status !== 'passed')
  const failedIds = failures.map(({ id }) => id)
  expect(failedIds, failures[0]?.message).toEqual(corrections[name] ?? [])
})

/** The later revisions of these labs ask nothing of the core tasks that a released solution doesn't do. */
const stricterWork = work.filter(({ manifest: { id, revision } }) => {
  const latest = findManifest(id)
  return /^(0[1-9]|1[0-4])/.test(id) && id !== '06c-wire' && revision !== latest.revision
})

it.each(stricterWork)("$name passes the latest revision's core tasks", async ({ name, manifest, sources }) => {
  const tasks = manifest.tasks.filter(({ id, tier }) => tier === 'core' && !corrections[name]?.includes(id))
  expect(await findFailures({ ...findManifest(manifest.id), tasks }, sources, 'short')).toEqual([])
})

it("the solution of 06c-wire from ba20092 loses only `identify` in revision 2, for replacing the answer's lists", async () => {
  const manifest = atRevision(findManifest('06c-wire'), { '06c-wire': 2 })
  const failures = await findFailures(manifest, readSources('ba20092', 'solutions/06c-wire'))
  expect(failures).toMatchObject([{ id: 'identify', message: expect.stringContaining('split across') }])
})
