import { expect, it } from 'vitest'
import { gradeClass } from '../../../../cli/class/grade-class.ts'
import type { GradingRequest } from '../../../../cli/class/grade-options.ts'
import { mergeClasses } from '../../../../cli/class/merge-classes.ts'
import { planGrading } from '../../../../cli/class/plan-grading.ts'
import type { SubmissionGrader } from '../../../../cli/class/submission-grader.ts'
import type { Key } from '../../../../cli/grading/key.ts'
import { ClassRuns, questionIds, questionsIn, type RunResult } from '../../support/class-runs.ts'
import { keywordGrader, writeFiles } from '../../support/class.ts'
import { gossipWith } from '../../support/graded-class.ts'

/** Ann's code fails a hidden test of the strict key. Bob's always passes. */
function createGrader(key: Key | undefined): SubmissionGrader {
  const keyText = Buffer.from(key?.bytes ?? []).toString()
  const grader = keywordGrader()
  return {
    ...grader,
    grade: (request) => {
      const { labSubmission } = request
      if (labSubmission.submission !== 'ann') return grader.grade(request)
      const text = keyText.startsWith('strict') ? gossipWith('deliver') : labSubmission.files[0]!.text
      return grader.grade({ ...request, labSubmission: { ...labSubmission, files: [{ path: 'gossip.ts', text }] } })
    },
  }
}

function grade(
  runs: ClassRuns,
  key?: string,
  options: Partial<GradingRequest> = {},
  grader = createGrader,
): Promise<RunResult> {
  const assignments = 'assignments: { week: { labs: [03-gossip], submissions: week } }'
  writeFiles(runs.path(''), {
    'class.yaml': `roster: roster.csv\n${key === undefined ? '' : 'key: key'}\n${assignments}`,
    key: `${key} key for the tests`,
  })
  const request = { submissions: runs.path('class.yaml'), ...options }
  return runs.run(async (context) => gradeClass(context, await planGrading(request, runs.now), grader))
}

async function gradedWith(key?: string): Promise<ClassRuns> {
  const runs = new ClassRuns('id\nann\nbob\n')
  writeFiles(runs.path('week'), {
    'ann/gossip.ts': gossipWith('deliver', 'spread'),
    'bob/gossip.ts': gossipWith('spread'),
  })
  await grade(runs, key)
  return runs
}

it.each([
  ['added', undefined, 'strict', '25 → 10'],
  ['replaced', 'lenient', 'strict', '25 → 10'],
  ['removed', 'strict', undefined, '10 → 25'],
])('withholds only the grades that would change if the key is %s, even with --anyway', async (_, from, to, change) => {
  const runs = await gradedWith(from)
  const { exitCode, output } = await grade(runs, to, { anyway: true })
  expect(exitCode).toBe(1)
  expect(questionsIn(output)).toMatchObject([{ items: [`ann: 03-gossip: ${change}`] }])
  expect(runs.byId('week')).toEqual({ ann: '', bob: '15' })
})

it('asks again in the next run', async () => {
  const runs = await gradedWith('lenient')
  await grade(runs, 'strict')
  expect(await grade(runs, 'strict')).toMatchObject({ exitCode: 1 })
})

it('gives the earlier grades back if the earlier key returns', async () => {
  const runs = await gradedWith('lenient')
  await grade(runs, 'strict')
  expect(await grade(runs, 'lenient')).toMatchObject({ exitCode: 0 })
  expect(runs.byId('week')).toEqual({ ann: '25', bob: '15' })
})

it("counts the new key's grades once they're accepted, and doesn't ask about later work", async () => {
  const runs = await gradedWith('lenient')
  await runs.answer(questionIds((await grade(runs, 'strict')).output)[0]!)
  writeFiles(runs.path('week'), { 'bob/gossip.ts': gossipWith('spread', 'deliver') })
  expect(await grade(runs, 'strict')).toMatchObject({ exitCode: 0 })
  expect(runs.byId('week')).toEqual({ ann: '10', bob: '25' })
})

it("doesn't ask about later work while a question that withholds no grade is open", async () => {
  const runs = await gradedWith('lenient')
  writeFiles(runs.path('week'), { 'stranger/gossip.ts': gossipWith('spread') })
  await grade(runs, 'other')
  writeFiles(runs.path('week'), { 'bob/gossip.ts': gossipWith('spread', 'deliver') })
  expect(await grade(runs, 'other')).toMatchObject({ exitCode: 1 })
  expect(runs.byId('week')).toEqual({ ann: '25', bob: '25' })
})

it("still asks about work that couldn't be graded when the key first changed", async () => {
  const runs = await gradedWith('lenient')
  await grade(runs, 'strict', {}, () => keywordGrader(() => Promise.reject(new Error('out of memory'))))
  const { output } = await grade(runs, 'strict')
  expect(questionsIn(output)).toMatchObject([{ items: ['ann: 03-gossip: 25 → 10'] }])
})

it('asks when shards that were graded with another key are merged', async () => {
  const runs = await gradedWith('lenient')
  const folders = [runs.path('shard-1'), runs.path('shard-2')]
  for (const [i, out] of folders.entries()) await grade(runs, 'strict', { out, shard: `${i + 1}/2` })
  expect(await runs.run((context) => mergeClasses(context, { folders, out: runs.out }))).toMatchObject({ exitCode: 1 })
  expect(runs.byId('week')).toEqual({ ann: '', bob: '15' })
})

it('says in a dry run that the key has changed', async () => {
  const { output } = await grade(await gradedWith(), 'strict', { dryRun: true })
  expect(output).toMatch(/has changed \(before: none, now: [\da-f]{8}\)/)
})
