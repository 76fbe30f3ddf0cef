/** What the instructor reads when the stored uploads give another grade than today's files would. */
import { expect, it } from 'vitest'
import { ClassRuns } from '../../support/class-runs.ts'
import { writeFiles } from '../../support/class.ts'
import { gossipWith } from '../../support/graded-class.ts'
import { pageText } from '../../support/page-text.ts'
import { UploadingClass } from '../../support/uploading-class.ts'

const reviewList = (runs, { output }): string => runs.hidePaths(output.split(/To see the results.*\n/)[1])
const pageList = (runs): string =>
  runs.hidePaths(pageText(/<\/nav>([^]*?)<div class="figures">/.exec(runs.read('index.html'))[1])) + '\n'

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

it('says first, and only once, that a resubmission needs no action', async () => {
  const runs = await gradedClass()
  const result = await runs.download({ ann: [14, 'deliver spread'], bob: [10, 'once'] })
  await expect(reviewList(runs, result)).toMatchFileSnapshot('snapshots/resubmissions.txt')
  await expect(pageList(runs)).toMatchFileSnapshot('snapshots/resubmissions-page.txt')
})

it("doesn't suggest a resubmission if the files have an earlier upload than the one that counts", async () => {
  const runs = await gradedClass()
  await expect(reviewList(runs, await runs.download({ ann: [7, 'once'], bob: [9, 'spread'] }))).toMatchFileSnapshot(
    'snapshots/earlier-upload.txt',
  )
})

it('asks only for the time if the files would give more with the untimed upload', async () => {
  const runs = await gradedClass()
  const result = await runs.download({ ann: [8, 'deliver spread'], bob: [9, 'spread'] })
  await expect(reviewList(runs, result)).toMatchFileSnapshot('snapshots/untimed.txt')
})

it.each([
  ['untimed-too-high', {}, 9, 1],
  ['untimed-too-high-anyway', { anyway: true }, 9, 0],
  ['untimed-too-high-earlier', {}, 7, 1],
])(
  "adds the files' lower score to an untimed upload's entry, but no withdrawal (%s)",
  async (name, fields, day, code) => {
    const runs = new UploadingClass(fields)
    await runs.download({ ann: [8, 'deliver once'], bob: [9, 'spread'] })
    await runs.download({ ann: [8, 'deliver spread'], bob: [9, 'spread'] })
    const result = await runs.download({ ann: [day, 'once'], bob: [9, 'spread'] })
    const lists = `${reviewList(runs, result)}\n${pageList(runs)}`.replace(/(?<=read at ).*? UTC/g, '<file date>')
    await expect(lists).toMatchFileSnapshot(`snapshots/${name}.txt`)
    expect(runs.weekScores).toEqual(['20', '15'])
    expect(result.exitCode).toBe(code)
  },
)

it('lists a grade again, with both reasons, if it has an old one and a new one', async () => {
  const runs = await gradedClass()
  await runs.download({ ann: [18, 'deliver once spread'], bob: [9, 'spread'] })
  const uploads = { ann: [19, 'once'], bob: [10, 'deliver'] }
  await runs.download(uploads)
  await runs.download(uploads, nextWeek(runs, '2026-11-16'))
  const result = await runs.gradeFile(undefined, { setTime: `${runs.uploads['ann: deliver once spread']}=2027-11-09` })
  await expect(reviewList(runs, result)).toMatchFileSnapshot('snapshots/old-and-new.txt')
})

it('gives a student one entry for a lab that has two things to review', async () => {
  const runs = await gradedClass()
  await runs.download({ ann: [9, 'deliver once spread'], bob: [9, 'spread'] })
  await runs.download({ ann: [10, 'once'], bob: [9, 'spread'] })
  const setTime = `${runs.uploads['ann: deliver once spread']}=2026-11-19`
  await expect(reviewList(runs, await runs.gradeFile(undefined, { setTime }))).toMatchFileSnapshot(
    'snapshots/merged.txt',
  )
})

it('keeps a student listed after a withdrawal, but as a resubmission if their earlier work now counts', async () => {
  const runs = await gradedClass()
  await runs.download({ ann: [9, 'deliver once spread'], bob: [9, 'spread'] })
  await runs.download({ ann: [10, 'once'], bob: [10, 'deliver'] })
  await runs.withdraw('ann', '--upload', runs.uploads['ann: deliver once spread'])
  await runs.withdraw('bob', '--upload', runs.uploads['bob: spread'])
  expect(reviewList(runs, await runs.gradeFile()).match(/^\S.*:$|^ {2}\S.*/gm)).toEqual([
    'A resubmission would explain 1 grade:',
    '  Ann Ash (ann), 03-gossip: 20 of 100 points',
    'Peerlab needs you to review 1 grade that may be too low:',
    '  Bob Birch (bob), 03-gossip: 10 of 100 points',
  ])
})

it('folds an entry on the page, with its explanation, once the next lab is graded', async () => {
  const runs = await gradedClass()
  const uploads = { ann: [10, 'once'], bob: [9, 'spread'] }
  await runs.download(uploads)
  await runs.download(uploads, nextWeek(runs, '2026-11-16'))
  await expect(pageList(runs)).toMatchFileSnapshot('snapshots/folded-page.txt')
})

it('names the other grade that would change if a late day moved', async () => {
  const runs = new UploadingClass()
  await runs.download({ ann: [8, 'deliver once spread'], bob: [9, 'spread'] })
  const uploads = { ann: [11, 'spread once deliver'], bob: [9, 'spread'] }
  const { output } = await runs.download(uploads, nextWeek(runs, '2026-11-18 10:00'), 1)
  expect(output.match(/today's files alone.*/g)).toEqual([
    "today's files alone would give the same 35 points, and after moving late days, 22.5 points in 04-partitions",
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

/** Grades Ann's files, which were submitted on a day in November. Returns the reasons in her entry, without IDs. */
async function reasonsAfter(runs, day: number, files: Record<string, string>): Promise<string[]> {
  runs.setRoster(`id,handed_in\nann,2026-11-${day} 10:00Z`)
  const { output } = await runs.grade('in', files, { due: '2026-11-10', late: '10%/day', labs: 'gossip,04-partitions' })
  return output.replace(/\b[\da-f]{8}\b/g, 'ID').match(/(?<=^ {4})\S.*/gm)
}

it("offers no withdrawal if only another lab's helper has changed", async () => {
  const runs = new ClassRuns()
  const files = { 'ann/gossip.ts': gossipWith('deliver'), 'ann/store.ts': "import './utils.ts'" }
  await reasonsAfter(runs, 10, { ...files, 'ann/utils.ts': 'export const base = 1' })
  expect(await reasonsAfter(runs, 12, { 'ann/utils.ts': 'export const base = 2' })).toEqual([
    "today's files alone would give 8 points instead of 10",
    'upload ID is stored as submitted at 2026-11-10 10:00 UTC, but the files have the same code for this lab at 2026-11-12 10:00 UTC',
    'either that code was submitted twice and the grade is right, or one of the times is wrong',
    'to correct or confirm its time, grade again with --set-time ID=TIME',
  ])
})

it.each([
  ['the files', 10, { 'ann/lib/utils.ts': '' }, 'instead of'],
  ['the time', 12, {}, 'instead of'],
  ['neither', 10, {}, 'but its code is also stored without its helper, at'],
])("doesn't call code with a late helper unchanged if %s came first", async (_, day, files, contrast) => {
  const runs = new ClassRuns()
  await reasonsAfter(runs, 10, { 'ann/src/gossip.ts': `import './utils.ts'\n${gossipWith('deliver')}` })
  await reasonsAfter(runs, day, files)
  const reasons = await reasonsAfter(runs, 12, { 'ann/lib/utils.ts': '' })
  expect(reasons.slice(0, 3)).toEqual([
    `"ann" counts as submitted at 2026-11-12 10:00 UTC, ${contrast} 2026-11-10 10:00 UTC`,
    "Peerlab can't tell whether the student added a helper or only the time changed",
    'if the first upload already had every helper, grade again with --set-time ID=2026-11-10T10:00:00',
  ])
})
