import { explain, judgeTask, publicDraw } from '@peerlab/engine/judging'
import { expect, it } from 'vitest'
import { contractOf } from '../../cli/grading/lab/contract-of.ts'
import { findManifest } from '../../cli/grading/lab/manifest.ts'
import { atRevision } from '../../cli/grading/lab/revisions.ts'
import { withLoadedCode } from '../../cli/labs/course/grade-derived.ts'
import { sample } from '../support/sample.ts'
import { corrections, listDistinctWork } from './released-work.ts'
import { readSources } from './releases.ts'

async function findFailures(manifest, sources, stage?: 'short') {
  const checks = (await contractOf(manifest.id)).tasks({ ...publicDraw, revision: manifest.revision })
  return await withLoadedCode(manifest, Object.entries(sources), async (load) => {
    const failures = []
    for (const { id } of manifest.tasks) {
      const task = checks.find((each) => each.id === id)
      const verdict = await judgeTask(task, load, stage)
      if (verdict.status !== 'passed') failures.push({ id, message: explain(verdict.finding, manifest.id) })
    }
    return failures
  })
}

/** On a push, one lab stands for the others. This one has work at two revisions, and a correction. */
const work = sample(listDistinctWork(), ({ manifest }) => manifest.id === '05-eclipse')

it.each(work)('$name keeps its grade', async ({ name, manifest, sources }) => {
  const failures = await findFailures(manifest, sources)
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
