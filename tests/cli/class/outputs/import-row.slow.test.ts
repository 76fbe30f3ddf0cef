/** Tests what reaches Moodle. Ann's work is worth 10, and Bob's 25. */
import { describe, expect, it } from 'vitest'
import { ClassState } from '../../../../cli/class/history/state.ts'
import { convertLastModified } from '../../../../cli/class/roster/moodle-worksheet.ts'
import { gossipWith } from '../../support/graded-class.ts'
import { MoodleClass, worksheet } from '../../support/moodle-class.ts'

const uploaded = 'Monday, 7 December 2026, 7:48 PM'
const ann = { grade: '10.00', modified: uploaded }
const bob = { grade: '25.00', modified: uploaded }
const outdated =
  "If you've uploaded anything since you downloaded the worksheet, download it again and grade before you import. " +
  'Otherwise, Moodle will skip the changes for Ann Ash (ann).'

/** Returns a class whose worksheet was downloaded after its first import. */
async function afterUpload(rows = {}): Promise<MoodleClass> {
  const moodle = new MoodleClass()
  await moodle.gradeWith(worksheet({ ann: {}, bob: {} }))
  await moodle.gradeWith(worksheet({ ann, bob, ...rows }))
  return moodle
}

describe('the rows of an import', () => {
  it('are left out once Moodle has their grades, and the run says so', async () => {
    const moodle = await afterUpload()
    const { output } = await moodle.gradeFile()
    expect(moodle.imported('Grade')).toEqual({})
    expect(output.match(/^Nothing to import.*/gm)).toEqual(['Nothing to import in week/gradebook-moodle.csv.'])
    expect(moodle.read('index.html')).not.toContain('href="week/gradebook-moodle.csv"')
  })

  it('include a grade that changed back, until a new download shows it', async () => {
    const moodle = await afterUpload()
    await moodle.set('ann', '50')
    await moodle.set('ann', 'none')
    expect((await moodle.gradeFile()).output.match(/^If you've.*/gm)).toEqual([outdated])
    expect(moodle.imported('Grade')).toEqual({ 'Ann Ash': '10' })
    await moodle.gradeWith(worksheet({ ann: { ...ann, modified: uploaded.replace('7:48', '8:15') }, bob }))
    expect(moodle.imported('Grade')).toEqual({})
  })

  it('include a remark that differs only in a sign, but not one that Moodle has only decoded', async () => {
    const remark = `[Peerlab: 03-gossip: manual grade of 10 points: Ann&#39;s "A-" & <b>]`
    const moodle = await afterUpload()
    await moodle.set('ann', '10', 'gossip', `Ann's "A-" & <b>`)
    await moodle.gradeWith(worksheet({ ann: { ...ann, modified: '2026-12-08 10:00', comment: remark }, bob }))
    expect(moodle.imported('Grade')).toEqual({})
    await moodle.set('ann', '10', 'gossip', `Ann's "A+" & <b>`)
    expect(moodle.imported('Grade')).toEqual({ 'Ann Ash': '10' })
  })
})

describe('a corrected grade', () => {
  it('asks for a new worksheet only while the old one lacks what we wrote', async () => {
    const moodle = new MoodleClass()
    await moodle.gradeWith(worksheet({ ann: {}, bob: {} }))
    const runs = [await moodle.gradeFile(), await moodle.set('ann', '50'), await moodle.gradeFile()]
    runs.push(await moodle.gradeWith(worksheet({ ann, bob })))
    expect(runs.map(({ output }) => output.match(/^If you've.*/gm))).toEqual([null, [outdated], [outdated], null])
    expect(moodle.imported('Last modified (grade)')).toEqual({ 'Ann Ash': '2026-12-07T18:48:00+00:00' })
  })

  it('also asks if an earlier release wrote the first grade', async () => {
    const moodle = new MoodleClass()
    await moodle.gradeWith(worksheet({ ann: {}, bob: {} }))
    const state = ClassState.open(moodle.path('grades/class.sqlite'))
    state.storeRecords(
      JSON.parse(JSON.stringify(state.read()), (key, value) => (key === 'offered' ? undefined : value)),
    )
    state.close()
    expect((await moodle.set('ann', '50')).output.match(/^If you've.*/gm)).toEqual([outdated])
  })

  it.each([
    ['понедельник, 4 января 2027, 19:48', 'Europe/Berlin', '2027-01-04T18:48:00+00:00', true],
    ['Monday, 5 July 2027, 7:48 PM', 'America/Chicago', '2027-07-06T00:48:00+00:00', true],
    ['Montag, 4. Januar 2027, 19:48', undefined, '2027-01-04T19:48:00', false],
    ['Sunday, 25 October 2026, 2:30 AM', 'Europe/Berlin', '2026-10-25T00:30:00+00:00', false],
    ['14 Dey 1405, 19:48', 'Asia/Tehran', '14 Dey 1405, 19:48', false],
    ['', undefined, '', true],
  ])('turns the time "%s" in %s into "%s"', (cell, zone, text, isExact) => {
    expect(convertLastModified(cell, zone)).toEqual({ text, isExact })
  })

  it('names the student if the class has no time zone', async () => {
    const moodle = await afterUpload()
    await moodle.gradeFile(moodle.read('../class.yaml').replace(/^(timeZone|late).*/gm, ''))
    expect((await moodle.set('ann', '50')).output.match(/^Moodle may skip [^,]+/gm)).toEqual([
      'Moodle may skip Ann Ash (ann)',
    ])
  })
})

describe("an instructor's comment", () => {
  const warning = /^Importing will turn your comment for .* into plain text/gm

  it('stays out of an import that changes no remark', async () => {
    const moodle = new MoodleClass()
    const { output } = await moodle.gradeWith(worksheet({ ann: { comment: 'See these notes' }, bob: {} }))
    expect(moodle.imported('Feedback comments')).toEqual({ 'Ann Ash': undefined, 'Bob Birch': undefined })
    expect(output.match(warning)).toBeNull()
  })

  it("isn't rewritten just to add a remark", async () => {
    const moodle = await afterUpload({ ann: { ...ann, comment: 'See these notes' } })
    await moodle.set('ann', '10')
    expect(moodle.imported('Grade')).toEqual({})
  })

  it("is rewritten to add the term's letter", async () => {
    const moodle = new MoodleClass()
    moodle.write({ 'term.csv': worksheet({ ann: { ...ann, comment: 'Good' } }, { first: 21 }) })
    await moodle.gradeWith(worksheet({ ann, bob }), { top: 'termRoster: term.csv\nletters: { A: 90, F: 0 }' })
    expect(moodle.column('gradebook-moodle.csv', 'Feedback comments')).toEqual(['Good [Peerlab: letter grade F]'])
  })

  it('is rewritten with a warning, and only for the student whose grade changes', async () => {
    const moodle = await afterUpload({ ann: { ...ann, comment: 'i <n' }, bob: { ...bob, comment: 'Good' } })
    const { output } = await moodle.set('ann', '50')
    expect(moodle.imported('Feedback comments')).toEqual({
      'Ann Ash': 'i &lt;n [Peerlab: 03-gossip: manual grade of 50 points: demo]',
    })
    expect(output.match(warning)).toEqual(['Importing will turn your comment for Ann Ash (ann) into plain text'])
  })
})

describe("an assignment's worksheets", () => {
  const missing = /^There's no row for the grade of [^.]+/gm

  it('name each student who has a grade but no row', async () => {
    const { output } = await new MoodleClass().gradeWith(worksheet({ ann: {} }))
    expect(output.match(missing)).toEqual(["There's no row for the grade of Bob Birch (bob)"])
  })

  it.each([
    ['are merged, even if only one has a due date', { ann: {} }, {}, { 'Ann Ash': '10', 'Bob Birch': '25' }],
    ["aren't merged if their maxima differ", { ann: {} }, { max: '20.00' }, { 'Bob Birch': '5' }],
    ["aren't merged if a student has two numbers", { ann: {}, bob: {} }, { first: 21 }, { 'Bob Birch': '25' }],
  ])('%s', async (_, earlier, later, expected) => {
    const moodle = new MoodleClass()
    moodle.write({
      'first.csv': worksheet(earlier, { extra: ['Due date', ''] }),
      'first/ann/gossip.ts': gossipWith('deliver'),
    })
    const week = 'submissions: [first, work], roster: [first.csv, week.csv]'
    const { output } = await moodle.gradeWith(worksheet({ bob: {} }, later), { week, work: ['bob'] })
    expect(moodle.imported('Grade')).toEqual(expected)
    expect(output.match(missing)).toEqual(
      'Ann Ash' in expected ? null : ["There's no row for the grade of Ann Ash (ann)"],
    )
  })

  it("can't also be the term's, even from another download", async () => {
    const moodle = new MoodleClass()
    moodle.write({ 'term.csv': worksheet({ ann, bob }) })
    await expect(
      moodle.gradeWith(worksheet({ ann: {}, bob: {} }), { top: 'termRoster: term.csv' }),
    ).rejects.toMatchObject({
      message: '03-gossip and (term grade) would overwrite each other in the column "Grade".',
      fix: expect.stringMatching(/^A Moodle worksheet holds one grade/),
    })
  })

  it.each([
    ['Email address,Assignment: Lab (Real),Last downloaded from this course', 1],
    ['E-Mail-Adresse,Aufgabe: Lab (Punkte),Zuletzt aus diesem Kurs geladen', 1],
    ['email,points,phone', 0],
  ])('are asked for if the roster has the columns %s', async (header, count) => {
    const rows = ['ann', 'bob'].map((id) => `${id}@example.org,10.00,1768384800`)
    const moodle = new MoodleClass()
    moodle.setRoster([header, ...rows].join('\n'))
    const { output } = await moodle.gradeFile(
      'roster: roster.csv\nassignments:\n  talk: { grades: talk.csv, outOf: 5 }',
    )
    expect(output.match(/an export of Moodle's gradebook/g) ?? []).toHaveLength(count)
  })
})

it.each([
  ['Submitted for grading - 30 mins late - Graded', true],
  ['Отправлено для оценивания - Срок выполнения закончился 30 мин. назад', true],
  ['Submitted for grading - Extension granted until: Wednesday, 9 December 2026, 6:00 PM', false],
])('decides whether to list an on-time upload with the status "%s"', async (status, isListed) => {
  const { output } = await new MoodleClass().gradeWith(worksheet({ ann: { status }, bob: {} }))
  expect(output.match(/Moodle marks .* as late/g)).toEqual(isListed ? ['Moodle marks "ann" as late'] : null)
})

it("doesn't list an upload in the last minute of the day, although Moodle counts its seconds", async () => {
  const moodle = new MoodleClass()
  const sheet = worksheet({ ann: { status: 'Submitted for grading - 25 secs late' }, bob: {} })
  const { output } = await moodle.gradeWith(sheet.replaceAll('5:30 PM', '11:59 PM'), { due: '2026-12-07 23:59' })
  expect(output.match(/Moodle marks .* as late/g)).toBeNull()
})
