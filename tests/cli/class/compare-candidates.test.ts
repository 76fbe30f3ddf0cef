import { join } from 'node:path'
import { expect, test } from 'vitest'
import { gradeClass } from '../../../cli/class/grade-class.ts'
import { planGrading } from '../../../cli/class/plan-grading.ts'
import { SandboxedGrader } from '../../../cli/class/submission-grader.ts'
import type { Key } from '../../../cli/grading/key.ts'
import { captureOutput, filesOf, keywordGrader, writeFiles } from '../support/class.ts'
import { restoreAfterEach } from '../support/fakes.ts'
import { gossip, gossipWith, writeClass, type Files } from '../support/graded-class.ts'
import { createTempDir } from '../../support/temp-dir.ts'

restoreAfterEach()

const now = Date.UTC(2027, 0, 1)
const draft = { 'ann/draft/gossip.ts': { text: gossipWith('deliver'), time: Date.UTC(2026, 10, 30) } }
const both = { ...draft, 'ann/final/gossip.ts': { text: gossipWith('deliver', 'spread'), time: Date.UTC(2026, 10, 1) } }

/** Grades a class with a key, and returns which tests ran. */
async function grade(dir: string, files: Files, dryRun = false): Promise<string[]> {
  writeFiles(dir, { key: 'k'.repeat(32) })
  const runs: string[] = []
  const createGrader = (key: Key | undefined) => keywordGrader(() => void runs.push(key ? 'hidden' : 'public'))
  const request = { ...writeClass(dir, files, 'id\nann\n'), out: join(dir, 'out'), key: join(dir, 'key'), dryRun }
  await gradeClass(captureOutput().context, await planGrading(request, now, { createGrader }), createGrader)
  return runs
}

test('runs the hidden tests on one candidate, and runs nothing in a dry run or a repeated run', async () => {
  const dir = createTempDir()
  expect(await grade(dir, both, true)).toEqual([])
  expect(await grade(dir, both)).toEqual(['public', 'public', 'hidden'])
  expect(await grade(dir, both)).toEqual([])
})

test('a better candidate replaces the stored one even though its file is older', async () => {
  const dir = createTempDir()
  await grade(dir, draft)
  await grade(dir, both)
  expect(filesOf(join(dir, 'out'))['gradebook.csv']).toMatch(/^ann,,,,25,/m)
})

test("there's no grade if the candidates couldn't be compared", async () => {
  const createGrader = () => keywordGrader(() => Promise.reject(new Error('no compiler')))
  const { labSubmissions } = await planGrading(writeClass(createTempDir(), both, 'id\nann\n'), now, { createGrader })
  const request = { manifest: gossip, labSubmission: labSubmissions[0]!, signal: new AbortController().signal }
  await expect(new SandboxedGrader(undefined).grade(request)).rejects.toThrow('no compiler')
})
