/** Tests what reaches Moodle. Ann's work is worth 10, and Bob's 25. */
import { describe, expect, it } from 'vitest'
import { lastModifiedFor } from '../../../../cli/class/roster/moodle-worksheet.ts'
import { parseRoster } from '../../../../cli/class/roster/roster.ts'
import { gossipWith } from '../../support/graded-class.ts'
import { MoodleClass, worksheet } from '../../support/moodle-class.ts'
import { answer } from '../../support/platform-class.ts'

const uploaded = 'Monday, 7 December 2026, 7:48 PM'
const ann = { grade: '10.00', modified: uploaded }
const bob = { grade: '25.00', modified: uploaded }
const isOutdated = ({ output }): boolean =>
  output.includes('first download the worksheet and grade again, or Moodle will skip')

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
    expect(output).toContain('Nothing new to upload.')
    expect(moodle.read('index.html')).not.toContain('href="week/gradebook-moodle.csv"')
  })

  it('include a grade that changed back, until a new download shows it', async () => {
    const moodle = await afterUpload()
    await moodle.set('ann', '50')
    expect(isOutdated(await moodle.set('ann', 'none'))).toBe(true)
    expect(moodle.imported('Grade')).toEqual({ 'Ann Ash': '10' })
    await moodle.gradeWith(worksheet({ ann: { ...ann, modified: uploaded.replace('7:48', '8:15') }, bob }))
    expect(moodle.imported('Grade')).toEqual({})
  })

  it('include a grade that was typed into the worksheet, but not one that Moodle already has', async () => {
    const moodle = new MoodleClass()
    const { exitCode } = await moodle.gradeWith(worksheet({ ann: { grade: '70' }, bob: { ...bob, grade: '80.00' } }))
    expect([exitCode, moodle.byId('week')]).toEqual([0, { ann: '70', bob: '80' }])
    expect(moodle.imported('Grade')).toEqual({ 'Ann Ash': '70' })
  })

  it("have no comments, which would replace the instructor's formatted ones", async () => {
    const moodle = new MoodleClass()
    moodle.write({ 'term.csv': worksheet({ ann: { comment: 'Good' }, bob: {} }, { first: 21 }) })
    const sheet = worksheet({ ann: { comment: 'Read these notes.' }, bob: {} })
    await moodle.gradeWith(sheet, { top: 'termRoster: term.csv\nletters: { A: 90, F: 0 }' })
    await moodle.set('ann', '50')
    const columns =
      'Identifier,Full name,Email address,Status,Maximum Grade,Last modified (submission),Last modified (grade),Grade'
    const headers = ['week/', ''].map((prefix) => moodle.read(`${prefix}gradebook-moodle.csv`).split('\r\n')[0])
    expect(headers).toEqual([columns, columns])
  })

  it("date a first grade at the submission, as Moodle does when the student's grading form is opened", async () => {
    const moodle = new MoodleClass()
    await moodle.gradeWith(worksheet({ ann: {}, bob: { modified: uploaded } }))
    expect(moodle.imported('Last modified (grade)')).toEqual({
      'Ann Ash': '2026-12-07T16:30:00+00:00',
      'Bob Birch': '2026-12-07T18:48:00+00:00',
    })
  })
})

describe('a corrected grade', () => {
  it('asks for a new worksheet only while the old one lacks what we wrote', async () => {
    const moodle = new MoodleClass()
    await moodle.gradeWith(worksheet({ ann: {}, bob: {} }))
    const runs = [await moodle.gradeFile(), await moodle.set('ann', '50')]
    runs.push(await moodle.gradeWith(worksheet({ ann, bob })))
    expect(runs.map(isOutdated)).toEqual([false, true, false])
    expect(moodle.imported('Last modified (grade)')).toEqual({ 'Ann Ash': '2026-12-07T18:48:00+00:00' })
  })

  it('raises no question if the instructor sets it, downloads the worksheet again, and grades', async () => {
    const moodle = await afterUpload()
    await moodle.set('ann', '40')
    await moodle.set('ann', '50')
    expect((await moodle.gradeWith(worksheet({ ann, bob }))).exitCode).toBe(0)
    expect(moodle.imported('Grade')).toEqual({ 'Ann Ash': '50' })
    const { exitCode } = await moodle.gradeWith(worksheet({ ann: { ...ann, grade: '50.00' }, bob }))
    expect([exitCode, moodle.imported('Grade')]).toEqual([0, {}])
  })

  it.each([
    ['понедельник, 4 января 2027, 19:48', 'Europe/Berlin', '2027-01-04T18:48:00+00:00', true],
    ['Monday, 5 July 2027, 7:48 PM', 'America/Chicago', '2027-07-06T00:48:00+00:00', true],
    ['Montag, 4. Januar 2027, 19:48', undefined, '2027-01-04T19:48:00', false],
    ['Sunday, 25 October 2026, 2:30 AM', 'Europe/Berlin', '2026-10-25T00:30:00+00:00', false],
    ['14 Dey 1405, 19:48', 'Asia/Tehran', '14 Dey 1405, 19:48', false],
    ['', undefined, '', true],
  ])('turns the time "%s" in %s into "%s"', (cell, zone, text, isExact) => {
    const { sheet } = parseRoster(`ID,Grade,Last modified (grade)\nann,,"${cell}"`, 'week.csv')
    expect(lastModifiedFor(sheet, 'ann', zone)).toEqual({ text, isExact })
  })

  it('names the student if the class has no time zone', async () => {
    const moodle = await afterUpload()
    await moodle.gradeFile(moodle.read('../class.yaml').replace(/^(timeZone|late).*/gm, ''))
    expect((await moodle.set('ann', '50')).output.match(/Moodle may skip [^,]+/g)).toEqual([
      'Moodle may skip Ann Ash (ann)',
    ])
  })
})

describe("an assignment's worksheets", () => {
  const missing = /The export has no row for [^.]+/g

  it('ask about a student without a row, whose edit a filter could hide, and then name them', async () => {
    const moodle = new MoodleClass()
    // Bob's time is then a file date, which mustn't be late.
    const asked = await moodle.gradeWith(worksheet({ ann: {} }), { due: '2026-12-31' })
    expect(moodle.byId('grade')).toEqual({ ann: '10', bob: '' })
    const { output } = await answer(moodle, asked, 'keep')
    expect(output.match(missing)).toEqual(['The export has no row for Bob Birch (bob)'])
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
    const { exitCode } = await moodle.gradeWith(worksheet({ bob: {} }, later), { week, work: ['bob'] })
    expect(moodle.imported('Grade')).toEqual(expected)
    expect(exitCode).toBe('Ann Ash' in expected ? 0 : 1)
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

it("counts a make-up grade that was typed on Moodle, but doesn't import it again", async () => {
  const moodle = new MoodleClass()
  const exam = worksheet({ ann: {}, bob: { grade: '80.00', modified: uploaded } }, { first: 21 })
  moodle.write({ 'exam.csv': exam, 'points.csv': 'id,grade\nann,9' })
  const more = 'exam: { grades: points.csv, outOf: 10, roster: exam.csv }'
  const { exitCode } = await moodle.gradeWith(worksheet({ ann, bob }), { more })
  expect([exitCode, moodle.byId('grade')]).toEqual([0, { ann: '50', bob: '52.5' }])
  expect(moodle.imported('Grade', 'exam/gradebook-moodle.csv')).toEqual({ 'Ann Ash': '90' })
})

it("keeps counting a stored worksheet's edit after its student gets a new ID", async () => {
  const moodle = new MoodleClass()
  await moodle.gradeWith(worksheet({ ann: { grade: '70.00', modified: uploaded }, bob: {} }))
  moodle.setRoster('id,name,email\ns1,Ann Ash,ann@example.org\nbob,Bob Birch,bob@example.org')
  const { exitCode } = await moodle.gradeFile('roster: roster.csv\nassignments:\n  week: { labs: [03-gossip] }')
  expect([exitCode, moodle.byId('week')]).toEqual([0, { s1: '70', bob: '25' }])
})
