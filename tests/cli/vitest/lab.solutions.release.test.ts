/** This takes as long as all of lab.release.test.ts, so it has its own file and runs on another core. */
import { expect, test } from 'vitest'
import { readManifests } from '../../../cli/grading/lab/manifest.ts'
import { StudentWorkspace } from './student-workspace.ts'

const labs = readManifests().map(({ id }) => id)

test.each(labs)('Vitest and "lab check" both pass every task of the solution of %s', async (lab) => {
  const workspace = new StudentWorkspace(lab)
  workspace.solve(lab)
  const { inVitest, inLabCheck } = await workspace.compareWithLabCheck(lab)
  expect(inVitest).toEqual(inLabCheck)
  expect(inVitest.map(([, status]) => status)).not.toContain('failed')
})
