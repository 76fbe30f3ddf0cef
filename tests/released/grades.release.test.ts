/** Repeats grades.sampled.test.ts in the sandbox, which adds its own limits and takes several times as long. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { Grader } from '../../cli/grading/grader.ts'
import { corrections, listDistinctWork } from './released-work.ts'
import { createTempDir } from '../support/temp-dir.ts'

const grader = new Grader({ concurrency: 1 })
afterAll(() => grader.close())

it.each(listDistinctWork())('$name keeps its grade', async ({ name, manifest, sources }) => {
  const folder = createTempDir()
  for (const [file, source] of Object.entries(sources)) writeFileSync(join(folder, file), source)
  const { tasks } = await grader.grade(manifest, { folder })
  const failed = tasks.filter(({ status }) => status !== 'passed')
  const failedIds = failed.map(({ id }) => id)
  expect(failedIds, failed[0]?.message).toEqual(corrections[name] ?? [])
})
