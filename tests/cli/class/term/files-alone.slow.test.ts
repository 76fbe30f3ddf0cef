/** What the instructor reads when the stored uploads give another grade than today's files would. */
import { expect, it } from 'vitest'
import { writeFiles } from '../../support/class.ts'
import { pageText } from '../../support/page-text.ts'
import { UploadingClass } from '../../support/uploading-class.ts'

const reviewList = (runs, { output }): string => runs.hidePaths(output.split(/To see the results.*\n/)[1])
const pageList = (runs): string =>
  runs.hidePaths(pageText(/<\/nav>([^]*?)<div class="figures">/.exec(runs.read('index.html'))[1]))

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
  expect(reviewList(runs, result)).toMatchInlineSnapshot(`
    "A resubmission needs no action: a student's best upload counts, even if today's files no longer have it.
    Withdraw an upload only if you graded the wrong file. That deletes its code, after making a backup.
    If only its time is wrong, grade again with --set-time ID="TIME".
    If a whole file of times was wrong, grade again with --reset-times <assignment>, which discards the earlier times for good.
    A resubmission would explain 2 grades:
      Ann Ash (ann), 03-gossip: 20 of 100 points
        today's files alone would give 15 points instead of 20
        upload 58a7ee20 is stored as submitted at 2026-11-08 10:00 UTC, but the files don't have that code
        npx peerlab class withdraw ann 03-gossip --upload 58a7ee20 --out grades
      Bob Birch (bob), 03-gossip: 15 of 100 points
        today's files alone would give 10 points instead of 15
        upload 572f3219 is stored as submitted at 2026-11-09 10:00 UTC, but the files don't have that code
        npx peerlab class withdraw bob 03-gossip --upload 572f3219 --out grades
    "
  `)
  expect(pageList(runs)).toMatchInlineSnapshot(`
    "## Resubmissions
    A resubmission needs no action: a student's best upload counts, even if today's files no longer have it. Withdraw an upload only if you graded the wrong file. That deletes its code, after making a backup. If only its time is wrong, grade again with --set-time ID="TIME". If a whole file of times was wrong, grade again with --reset-times <assignment>, which discards the earlier times for good. Run the commands in Peerlab’s directory.
    [Ann Ash (ann)](reports/ann.html)
    03-gossip: 20 of 100 points
    today's files alone would give 15 points instead of 20
    upload 58a7ee20 is stored as submitted at 2026-11-08 10:00 UTC, but the files don't have that code
    npx peerlab class withdraw ann 03-gossip --upload 58a7ee20 --out grades
    [Bob Birch (bob)](reports/bob.html)
    03-gossip: 15 of 100 points
    today's files alone would give 10 points instead of 15
    upload 572f3219 is stored as submitted at 2026-11-09 10:00 UTC, but the files don't have that code
    npx peerlab class withdraw bob 03-gossip --upload 572f3219 --out grades"
  `)
})

it("doesn't suggest a resubmission if the files have an earlier upload than the one that counts", async () => {
  const runs = await gradedClass()
  expect(reviewList(runs, await runs.download({ ann: [7, 'once'], bob: [9, 'spread'] }))).toMatchInlineSnapshot(`
    "Peerlab needs you to review 1 grade that may be wrong:
      Ann Ash (ann), 03-gossip: 20 of 100 points
        today's files alone would give 10 points instead of 20
        upload 58a7ee20 is stored as submitted at 2026-11-08 10:00 UTC, but the files don't have that code
        to correct or confirm its time, grade again with --set-time 58a7ee20=TIME
        keep upload 58a7ee20 if it's the student's own work, and withdraw it only if it's the wrong file
        npx peerlab class withdraw ann 03-gossip --upload 58a7ee20 --out grades
    A grade stands unless you change it. "Stored uploads" in index.html lists every upload. Put quotes around a TIME that has spaces. If a whole file of times was wrong, grade again with --reset-times <assignment>, which discards the earlier times for good.
    "
  `)
})

it('asks only for the time while an upload waits for one', async () => {
  const runs = await gradedClass()
  const result = await runs.download({ ann: [8, 'deliver spread'], bob: [9, 'spread'] })
  expect(reviewList(runs, result)).toMatchInlineSnapshot(`
    "Peerlab needs you to review 1 grade that may be too low:
      Ann Ash (ann), 03-gossip: 20 of 100 points
        "ann" has new code, but its time is still an earlier upload's, so update the time in the assignment's roster
        if that time is right, as when you repaired the file, grade again with --set-time 25b7f310=2026-11-08T10:00
        npx peerlab class set ann 03-gossip POINTS --why "reviewed" --out grades
    A grade stands unless you change it. To set it yourself, run the "class set" command under it, with the points that you decide on.
    "
  `)
})

it('gives a student one entry for a lab that has two things to review', async () => {
  const runs = await gradedClass()
  await runs.download({ ann: [9, 'deliver once spread'], bob: [9, 'spread'] })
  await runs.download({ ann: [10, 'once'], bob: [9, 'spread'] })
  const setTime = `${runs.uploads['ann: deliver once spread']}=2026-11-19`
  expect(reviewList(runs, await runs.gradeFile(undefined, { setTime }))).toMatchInlineSnapshot(`
    "A resubmission needs no action: a student's best upload counts, even if today's files no longer have it.
    Withdraw an upload only if you graded the wrong file. That deletes its code, after making a backup.
    If only its time is wrong, grade again with --set-time ID="TIME".
    If a whole file of times was wrong, grade again with --reset-times <assignment>, which discards the earlier times for good.
    Peerlab needs you to review 1 grade that may be wrong:
      Ann Ash (ann), 03-gossip: 20 of 100 points
        today's files alone would give 10 points instead of 20
        upload 58a7ee20 is stored as submitted at 2026-11-08 10:00 UTC, but the files don't have that code
        the grade went down from 35
        keep upload 58a7ee20 if it's the student's own work, and withdraw it only if it's the wrong file
        npx peerlab class withdraw ann 03-gossip --upload 58a7ee20 --out grades
        npx peerlab class set ann 03-gossip POINTS --why "reviewed" --out grades
    A grade stands unless you change it. To set it yourself, run the "class set" command under it, with the points that you decide on. "Stored uploads" in index.html lists every upload. Put quotes around a TIME that has spaces. If a whole file of times was wrong, grade again with --reset-times <assignment>, which discards the earlier times for good.
    "
  `)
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
  expect(pageList(runs)).toMatchInlineSnapshot(`
    "Listed for review earlier, and unchanged (1)
    A resubmission needs no action: a student's best upload counts, even if today's files no longer have it. Withdraw an upload only if you graded the wrong file. That deletes its code, after making a backup. If only its time is wrong, grade again with --set-time ID="TIME". If a whole file of times was wrong, grade again with --reset-times <assignment>, which discards the earlier times for good. Run the commands in Peerlab’s directory.
    [Ann Ash (ann)](reports/ann.html)
    03-gossip: 20 of 100 points
    today's files alone would give 10 points instead of 20
    upload 58a7ee20 is stored as submitted at 2026-11-08 10:00 UTC, but the files don't have that code
    npx peerlab class withdraw ann 03-gossip --upload 58a7ee20 --out grades"
  `)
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
