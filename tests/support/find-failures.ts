import { explain, judgeTask, publicDraw } from '@peerlab/engine/judging'
import { contractOf } from '../../cli/grading/lab/contract-of.ts'
import { withLoadedCode } from '../../cli/labs/course/grade-derived.ts'

/** Grades code in this process, at the manifest's revision. The `short` stage leaves out the soak tests. */
export async function findFailures(manifest, sources, stage?: 'short') {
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
