/** What the instructor reads after a restore, and whether its commands bring back the grades from before it. */
import { beforeEach, describe, expect, it } from 'vitest'
import { backUpClass } from '../../../../cli/class/history/backups.ts'
import { ClassState, readStoredClass } from '../../../../cli/class/history/state.ts'
import { regradeClass } from '../../../../cli/class/regrade-class.ts'
import { copyRelease } from '../../../released/releases.ts'
import { keywordGrader, writeFiles } from '../../support/class.ts'
import { call } from '../../support/peerlab.ts'
import { UploadingClass } from '../../support/uploading-class.ts'

const uploads = { ann: [12, 'deliver once'], bob: [13, 'spread'] }
const roster = 'id,name\nann,Ann Ash\nbob,Bob Birch'
const talk = { grades: 'talk.csv', outOf: 20 }

let runs: UploadingClass
beforeEach(() => {
  runs = new UploadingClass()
  write({ 'talk.csv': 'id,grade\nann,10', 'other.csv': 'id,grade\nann,3' })
})

const write = (files) => writeFiles(runs.path(''), files)
const backUp = () => backUpClass(runs.out, 'withdraw')
const set = (id, lab, points, why) => call(['class', 'set', id, lab, points, '--why', why, '--out', runs.out])
const setTime = (upload, time) => runs.gradeFile(undefined, { setTime: `${runs.uploads[upload]}=${time}` })
const restore = async (name = 'before-withdraw-1') =>
  (await call(['class', 'restore', runs.path(`grades/backups/${name}`)])).stdout

/** Leaves out the changed scores, and the lines that every restore prints. */
const report = (stdout): string => runs.hidePaths(stdout).replace(/^Restored.*\n|The class as it was[^]*/g, '')

const expectReport = (stdout, name) => expect(report(stdout)).toMatchFileSnapshot(`snapshots/${name}.txt`)

async function expectRoundTrip(name: string): Promise<void> {
  const before = runs.read('gradebook.csv')
  const stdout = await restore()
  await expectReport(stdout, name)
  await runs.pasteAll(stdout)
  expect(runs.read('gradebook.csv')).toBe(before)
}

describe('manual grades', () => {
  it('lists those that it drops, changes, or brings back, and no others', async () => {
    await runs.download(uploads, { talk })
    await set('ann', 'gossip', '50', 'unchanged')
    await set('bob', 'gossip', '60', 'first try')
    await set('ann', 'talk', '11', 'a mistake')
    await set('bob', 'talk', '12', 'old reason')
    backUp()
    runs.setRoster(`${roster}\ncem,Cem Cedar`)
    await runs.download(uploads, { talk, project: { grades: 'other.csv', outOf: 2000 } })
    await set('ann', 'gossip', '50', 'unchanged')
    await set('bob', 'gossip', '0', 'first try')
    await runs.set('ann', 'none', 'talk')
    await set('bob', 'talk', '12', 'new reason')
    await set('cem', 'project', '1234.567', `Cem's "$5 node" works!`)
    await expectRoundTrip('manual-grades')
  })

  it('shortens neither a long list nor a long reason', async () => {
    await runs.download(uploads)
    backUp()
    const ids = Array.from({ length: 32 }, (_, i) => `s${i}`)
    const why = 'because '.repeat(40).trim()
    runs.setRoster([roster, ...ids.map((id) => `${id},`)].join('\n'))
    await runs.gradeFile()
    await set(ids[0], 'gossip', '5', why)
    const state = ClassState.open(runs.path('grades/class.sqlite'))
    const stored = state.read()
    state.store({ ...stored, manualGrades: ids.map((student) => ({ ...stored.manualGrades[0], student })) })
    state.close()
    const lines = report(await restore()).split('\n')
    expect(lines.slice(1, 33)).toEqual(
      ids.map((id) => `  ${id}, 03-gossip: 5 of 100 points ("${why}") → no manual grade`),
    )
  })

  it('lists those of a removed student or assignment, without a command that would fail', async () => {
    await runs.download(uploads)
    backUp()
    await runs.download(uploads, { talk })
    await runs.set('ann', '18', 'talk')
    await runs.set('bob', '70')
    runs.setRoster('id,name\nann,Ann Ash')
    await runs.download({ ann: uploads.ann })
    await expectReport(await restore(), 'removed')
  })

  it("doesn't take a rename for a change, in either direction", async () => {
    await runs.download(uploads, { talk })
    await runs.set('bob', '18', 'talk')
    backUp()
    runs.setRoster(roster.replace('bob,', 's2,'))
    await runs.download(uploads, { seminar: { ...talk, formerly: 'talk' } })
    expect(report(await restore())).toBe('')
    expect(report(await restore('before-restore-1'))).toBe('')
  })

  it("enters one again under today's ID, name, and maximum", async () => {
    await runs.download(uploads, { talk })
    await runs.set('bob', '15', 'talk')
    backUp()
    await runs.set('bob', '18', 'talk')
    runs.setRoster(roster.replace('bob,', 's2,'))
    await runs.download(uploads, { seminar: { ...talk, outOf: 40, formerly: 'talk' } })
    await expectRoundTrip('renamed')
  })
})

describe('times', () => {
  it('lists those that it drops, changes, or brings back, and no others', async () => {
    runs.setRoster(`${roster}\ncem,Cem Cedar\ndee,Dee Dunn`)
    await runs.download({ ...uploads, cem: [14, 'once'], dee: [15, 'deliver'] })
    for (const upload of ['ann: deliver once', 'bob: spread', 'cem: once']) await setTime(upload, '2026-11-09T09:00')
    backUp()
    await setTime('bob: spread', '2026-11-11T09:00:30')
    await runs.gradeFile(undefined, { resetTimes: 'week:cem' })
    await setTime('dee: deliver', '2026-11-10')
    await expectRoundTrip('times')
  })

  it("sets a later week's again, even if the files would now give the upload another ID", async () => {
    const next = { labs: ['04-partitions'], due: '2026-11-17', submissions: 'next', roster: 'next.csv' }
    await runs.download(uploads, { next })
    backUp()
    write({
      'next/ann/store.ts': "export class AntiEntropy { passes = 'laws' }",
      'next/bob/store.ts': "export class AntiEntropy { passes = 'merge' }",
      'next.csv': 'id,handed_in\nann,2026-11-19\nbob,2026-11-20',
    })
    await runs.gradeFile()
    write({ 'next.csv': 'id,handed_in\nann,2026-11-19\nbob,2026-11-21' })
    await setTime('ann: laws', '2026-11-16T09:00')
    await setTime('bob: merge', '2026-11-18T09:00')
    await expectRoundTrip('later-week')
    expect(report(await restore('before-restore-1')), 'the same times, although one ID differs').toBe('')
    await restore()
    await expectReport(await restore('before-restore-1'), 'later-week-undone')
  })

  it("lists one that the backup has too, if the roster's newer time would replace it", async () => {
    await runs.download(uploads)
    await setTime('bob: spread', '2026-11-09T09:00')
    backUp()
    await runs.download({ ...uploads, bob: [14, 'spread'] })
    await setTime('bob: spread', '2026-11-09T09:00')
    await expectRoundTrip('set-twice')
  })

  it('lists a typed time only if the files no longer have it', async () => {
    await runs.download(uploads)
    backUp()
    await runs.download({ ann: [8, 'deliver once'], bob: [9, 'spread'] })
    await runs.download({ ann: [8, 'deliver once'], bob: [14, 'once'] })
    await expectRoundTrip('typed-times')
  })

  it('lists an untimed upload that the instructor accepted, with --set-time or in the roster', async () => {
    await runs.download({ ann: [8, 'once'], bob: [9, 'deliver'] })
    await runs.download({ ann: [8, 'deliver once'], bob: [9, 'spread'] })
    backUp()
    write({ 'times.csv': 'id,handed_in,submission\nann,2026-11-08 10:00,\nbob,2026-11-09 10:00,bob' })
    await setTime('ann: deliver once', '2026-11-08T10:00')
    await runs.download({ ann: [8, 'deliver once'], bob: [9, 'spread'] })
    await expectRoundTrip('accepted')
  })

  it("lists a lost upload's, without an option that would fail", async () => {
    await runs.download(uploads)
    backUp()
    await runs.download({ ...uploads, bob: [14, 'spread once'] })
    await setTime('bob: spread once', '2026-11-09T09:00')
    await runs.download({ ...uploads, bob: [15, 'once'] })
    await expectReport(await restore(), 'lost-upload')
  })
})

describe('other decisions', () => {
  it('names every withdrawal that it undoes', async () => {
    await runs.download(uploads)
    await runs.withdraw('ann')
    await runs.download({ bob: uploads.bob })
    await runs.withdraw('bob')
    await expectReport(await restore(), 'withdrawals')
  })

  it('names the "formerly" answers and the revisions that the files no longer have', async () => {
    await runs.download(uploads, { talk })
    await runs.set('bob', '18', 'talk')
    backUp()
    const other = { grades: 'other.csv', outOf: 5 }
    runs.setRoster('id,name,formerly\nann,Ann Ash,\ns2,Robin Wood,bob')
    await runs.download(uploads, { seminar: { ...talk, formerly: 'talk' }, talk: { ...other, formerly: 'none' } })
    await runs.gradeFile(JSON.stringify({ ...JSON.parse(runs.read('../class.yaml')), revisions: { '16g-on-call': 1 } }))
    runs.setRoster('id,name\nann,Ann Ash\ns2,Robin Wood')
    await runs.download(uploads, { seminar: talk, talk: other })
    await expectReport((await restore()).replace(/(?<=revision 1 → )\d+/, '<latest>'), 'formerly')
  })

  it("mentions --anyway, but doesn't pass it for files that may have changed", async () => {
    await runs.download(uploads)
    backUp()
    await set('ann', 'gossip', '5', 'appeal')
    await runs.gradeFile(undefined, { anyway: true })
    await expectReport(await restore(), 'anyway')
  })

  it("doesn't report the options that the first release stored in another way", async () => {
    copyRelease('1ec9040', runs.path(''))
    const [submissions, out, key, file] = ['class-in', 'marks', 'class.key', 'roster.csv'].map((each) =>
      runs.path(each),
    )
    const options = { due: '2026-11-30T18:00+01:00', late: '10%/day', oralExams: false }
    await runs.gradeRequest({ submissions, out, key, roster: file, ...options })
    const { code, stdout } = await call(['class', 'restore', runs.path('marks/backups/before-upgrade-1')])
    expect(code).toBe(0)
    expect(stdout.match(/^ +--.*/gm)).toBeNull()
  })

  it('names a regraded task whose results go back', async () => {
    await runs.download(uploads)
    backUp()
    const grader = keywordGrader()
    const [labSubmission] = readStoredClass(runs.out).labSubmissions
    const lenient = { ...grader, grade: (job) => grader.grade({ ...job, labSubmission }) }
    await runs.run((context) => regradeClass(context, { folder: runs.out, task: 'once' }, () => lenient))
    await expectReport(await restore(), 'regrade')
  })

  it('names the options and deadlines of a class without a class file', async () => {
    const options = { labs: '03-gossip', due: '2026-11-10', timeZone: 'UTC', revision: '16g-on-call=2', anyway: true }
    const gossip = { 'ann/gossip.ts': "export class Gossip { passes = 'once' }" }
    await runs.grade('week-1', gossip, options)
    backUp()
    await runs.grade('week-1', {}, { due: '2026-11-11', late: '5%/day', anyway: true })
    const partitions = { 'ann/store.ts': "export class AntiEntropy { passes = 'laws' }" }
    const next = { labs: '03-gossip,04-partitions', due: '2026-11-17', late: 'none', revision: '16g-on-call=1' }
    await runs.grade('week-2', partitions, { ...next, timeZone: 'none' })
    await expectReport(await restore(), 'flags')
  })
})

it("keeps the platform's later edits, although the backup's export lacks them", async () => {
  const canvas = (ann): string => `Student,ID,Section,Gossip (1)\nPoints Possible,,,100\nAnn,ann,A,${ann}\nBob,bob,A,\n`
  runs.setRoster(canvas(''))
  await runs.download(uploads)
  backUp()
  runs.setRoster(canvas('97'))
  await runs.gradeFile()
  await restore()
  expect([runs.byId('week').ann, runs.read('week/gradebook-canvas.csv').includes('Ann')]).toEqual(['97', false])
})

it('still recognizes the grades that it wrote for a later student, instead of taking them for edits', async () => {
  const canvas = 'Student,ID,Section,Gossip (1)\nPoints Possible,,,100\nAnn,ann,A,\nBob,bob,A,\n'
  runs.setRoster(canvas)
  await runs.download(uploads)
  backUp()
  runs.setRoster(`${canvas}Cem,cem,A,\n`)
  await runs.download({ ...uploads, cem: [8, 'once'] })
  await restore()
  runs.setRoster(`${canvas}Cem,cem,A,10\n`)
  await runs.download({ ...uploads, cem: [9, 'spread'] })
  expect(runs.byId('week').cem).toBe('15')
})

it("keeps counting the platform's edits of an imported grade, also for a later or renamed student", async () => {
  const gradeWith = (...rows) => {
    runs.setRoster(['Student,ID,Section,talk (2)', 'Points Possible,,,20', 'Ann,ann,A,', ...rows].join('\n'))
    return runs.download(uploads, { talk })
  }
  write({ 'talk.csv': 'id,grade\nbob,11' })
  await gradeWith('Bob Birch,bob,A,')
  backUp()
  write({ 'talk.csv': 'id,grade\nbob,11\ncem,13\ndee,14\neve,15' })
  await gradeWith('Bob Birch,bob,A,', 'Cem,cem,A,', 'Dee,dee,A,', 'Eve,eve,A,')
  write({ 'talk.csv': 'id,grade\nbob,11\ncem,13\ndee,14\neve,18' })
  await gradeWith('Bob Birch,s2,A,17', 'Cem,cem,A,19', 'Dee,dee,A,EX', 'Eve,eve,A,18')
  const before = runs.byId('talk')
  await restore()
  expect([(await runs.gradeFile()).exitCode, runs.byId('talk')]).toEqual([0, before])
})

it('warns about a lost upload for each member of its group, with their own grade', async () => {
  runs.setRoster('id,name,group\nann,Ann Ash,blue\nbob,Bob Birch,red\ncem,Cem Cedar,blue')
  const bob = [8, 'once']
  await runs.download({ bob })
  backUp()
  await runs.download({ bob, ann: [8, 'deliver once'] })
  await runs.download({ bob, ann: [14, 'spread'] })
  await set('cem', 'gossip', '25', 'a bonus')
  const id = runs.uploads['ann: deliver once']
  expect((await restore()).match(/.*grade before the restore.*/g)).toEqual([
    `  Ann Ash (ann), 03-gossip, upload ${id} (grade before the restore: 20)`,
    `  Cem Cedar (cem), 03-gossip, upload ${id} (grade before the restore: 25)`,
  ])
})
