/** What the instructor reads when the stored uploads give another grade than today's files would. */
import { expect, it } from 'vitest'
import { ClassRuns, questionsIn } from '../../support/class-runs.ts'
import { writeFiles } from '../../support/class.ts'
import { gossipWith } from '../../support/graded-class.ts'
import { UploadingClass } from '../../support/uploading-class.ts'

const messagesIn = (runs, { output }): string =>
  runs.hidePaths(output.split(/To see the results.*\n/)[1].replace(/^\n {2}Student [^]*?^The gradebook is .*\n/m, ''))

/** Ann has 20 points and Bob 15, both on time. */
async function gradedClass(): Promise<UploadingClass> {
  const runs = new UploadingClass()
  await runs.download({ ann: [8, 'deliver once'], bob: [9, 'spread'] })
  return runs
}

/** Adds an assignment in which Ann earns 25 points before the penalty. */
function nextWeek(runs, time: string): object {
  writeFiles(runs.path(''), {
    'next/ann/store.ts': "export class AntiEntropy { passes = 'merge laws' }",
    'next/bob/store.ts': "export class AntiEntropy { passes = 'merge' }",
    'next.csv': `id,handed_in\nann,${time}\nbob,2026-11-16`,
  })
  return { next: { labs: ['04-partitions'], due: '2026-11-17', submissions: 'next', roster: 'next.csv' } }
}

it('only notes a resubmission that earns less', async () => {
  const runs = await gradedClass()
  const result = await runs.download({ ann: [14, 'deliver spread'], bob: [10, 'once'] })
  await expect(messagesIn(runs, result)).toMatchFileSnapshot('snapshots/resubmissions.txt')
  expect({ exitCode: result.exitCode, scores: runs.weekScores }).toEqual({ exitCode: 0, scores: ['20', '15'] })
})

it("doesn't suggest a resubmission if the files have an earlier upload than the one that counts", async () => {
  const runs = await gradedClass()
  await expect(messagesIn(runs, await runs.download({ ann: [7, 'once'], bob: [9, 'spread'] }))).toMatchFileSnapshot(
    'snapshots/earlier-upload.txt',
  )
})

it('asks only for the time if the files would give more with the untimed upload', async () => {
  const runs = await gradedClass()
  const result = await runs.download({ ann: [8, 'deliver spread'], bob: [9, 'spread'] })
  await expect(messagesIn(runs, result)).toMatchFileSnapshot('snapshots/untimed.txt')
})

it.each([
  ['untimed-too-high', {}, 9, 1],
  ['untimed-too-high-anyway', { anyway: true }, 9, 0],
  ['untimed-too-high-earlier', {}, 7, 1],
])('offers no withdrawal while it asks about an untimed upload (%s)', async (name, fields, day, code) => {
  const runs = new UploadingClass(fields)
  await runs.download({ ann: [8, 'deliver once'], bob: [9, 'spread'] })
  await runs.download({ ann: [8, 'deliver spread'], bob: [9, 'spread'] })
  const result = await runs.download({ ann: [day, 'once'], bob: [9, 'spread'] })
  const lists = messagesIn(runs, result).replace(/(?<=read at ).*? UTC/g, '<file date>')
  await expect(lists).toMatchFileSnapshot(`snapshots/${name}.txt`)
  expect(runs.weekScores).toEqual([code === 0 ? '20' : '', '15'])
  expect(result.exitCode).toBe(code)
})

it('notes the earlier work that counts after a withdrawal', async () => {
  const runs = await gradedClass()
  await runs.download({ ann: [9, 'deliver once spread'], bob: [9, 'spread'] })
  await runs.download({ ann: [10, 'once'], bob: [10, 'deliver'] })
  await runs.withdraw('ann', '--upload', runs.uploads['ann: deliver once spread'])
  await runs.withdraw('bob', '--upload', runs.uploads['bob: spread'])
  expect((await runs.gradeFile(undefined, { dryRun: true })).output.match(/\S.*today's files alone.*/g)).toEqual([
    "Ann Ash (ann): 03-gossip: today's files alone would give 10 points instead of 20",
  ])
})

it('notes a difference that only moves a late day', async () => {
  const runs = new UploadingClass()
  await runs.download({ ann: [8, 'deliver once spread'], bob: [9, 'spread'] })
  const uploads = { ann: [11, 'spread once deliver'], bob: [9, 'spread'] }
  const { output } = await runs.download(uploads, nextWeek(runs, '2026-11-18 10:00'), 1)
  expect(output.match(/today's files alone.*/g)).toEqual([
    "today's files alone would give the same 35 points, but move late days that change another score",
  ])
})

it('tells a student who is missing from the download that their earlier work counts', async () => {
  const runs = await gradedClass()
  await runs.download({ bob: [9, 'spread'] })
  expect(runs.column('week/gradebook.csv', 'remarks')).toEqual([
    "03-gossip: earlier work counts, because the latest download doesn't contain it",
    '',
  ])
})

/** Grades Ann's files, which were submitted on a day in November. Returns the output without IDs. */
async function outputAfter(runs, day: number, files: Record<string, string>): Promise<string> {
  runs.setRoster(`id,handed_in\nann,2026-11-${day} 10:00`)
  const rules = { due: '2026-11-10', late: '10%/day', timeZone: 'UTC', labs: 'gossip,04-partitions' }
  return (await runs.grade('in', files, rules)).output.replace(/\b[\da-f]{8}\b/g, 'ID')
}

it("offers no withdrawal if only another lab's helper has changed", async () => {
  const runs = new ClassRuns()
  const files = { 'ann/gossip.ts': gossipWith('deliver'), 'ann/store.ts': "import './utils.ts'" }
  await outputAfter(runs, 10, { ...files, 'ann/utils.ts': 'export const base = 1' })
  expect((await outputAfter(runs, 12, { 'ann/utils.ts': 'export const base = 2' })).match(/(?<=^ {4})\S.*/gm)).toEqual([
    'upload ID is stored as submitted at 2026-11-10 10:00 UTC, but the files have the same code for this lab at 2026-11-12 10:00 UTC',
    'either that code was submitted twice and the grade is right, or one of the times is wrong',
  ])
})

it.each([
  ['the files', 10, { 'ann/lib/utils.ts': '' }],
  ['the time', 12, {}],
  ['neither', 10, {}],
])('asks about the time of code with a late helper if %s came first', async (_, day, files) => {
  const runs = new ClassRuns()
  await outputAfter(runs, 10, { 'ann/src/gossip.ts': `import './utils.ts'\n${gossipWith('deliver')}` })
  await outputAfter(runs, day, files)
  expect(questionsIn(await outputAfter(runs, 12, { 'ann/lib/utils.ts': '' }))).toContainEqual({
    heading: '03-gossip+04-partitions: A late penalty depends on a time that may be wrong.',
    items: [
      'ann: "ann" counts as submitted at 2026-11-12 10:00 UTC, but an earlier run had 2026-11-10 10:00 UTC for it',
    ],
  })
})
