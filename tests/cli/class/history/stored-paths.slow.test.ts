import { mkdirSync, renameSync } from 'node:fs'
import { expect, it } from 'vitest'
import { copyDirectory } from '../../../../shared/copy-directory.ts'
import { readStoredClass } from '../../../../cli/class/history/state.ts'
import { ClassRuns } from '../../support/class-runs.ts'
import { writeFiles } from '../../support/class.ts'
import { gossipWith } from '../../support/graded-class.ts'

async function gradeWithKey(): Promise<ClassRuns> {
  const runs = new ClassRuns()
  writeFiles(runs.path(''), { 'class.key': '0123456789abcdef' })
  mkdirSync(runs.path('old/2026'), { recursive: true })
  const options = { key: runs.path('class.key'), out: runs.path('fall/grades') }
  await runs.grade('fall', { 'ann/gossip.ts': gossipWith('deliver') }, options)
  return runs
}

it.each([
  ['fall/grades', 'old/2026/grades', 'fall', 'old/2026/grades'],
  ['fall/grades', 'grades', 'fall', 'grades'],
  ['fall', 'old/2026/fall', 'old/2026/fall', 'old/2026/fall/grades'],
])('reuses the key after %s has moved to %s', async (from, to, download, out) => {
  const runs = await gradeWithKey()
  renameSync(runs.path(from), runs.path(to))
  await runs.grade(download, {}, { out: runs.path(out), key: undefined })
  expect(readStoredClass(runs.path(out)).settings.savedOptions.key).toBe(runs.path('class.key'))
})

it("asks for the key in a copy of the results, instead of using the original's files", async () => {
  const runs = await gradeWithKey()
  copyDirectory(runs.path('fall/grades'), runs.path('old/2026/grades'))
  await expect(runs.grade('fall', {}, { out: runs.path('old/2026/grades'), key: undefined })).rejects.toThrow(
    'used --key <file>, but a file or the results have moved since.',
  )
})
