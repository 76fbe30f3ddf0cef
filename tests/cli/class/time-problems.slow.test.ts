/** A date, deadline, status, or file that we can't interpret must never affect a grade. */
import { zipSync } from 'fflate'
import { describe, expect, it } from 'vitest'
import { gossipWith, graded } from '../support/graded-class.ts'

// The fake grader gives these two files 10 and 25 points.
const older = gossipWith('deliver')
const newer = gossipWith('deliver', 'spread')
const penalty = { due: '2026-11-30T18:00', late: '10%/day', timeZone: 'Europe/Berlin' }
const roster = 'id,name\nann,Ann Ash\n'
const onTime = (text: string) => ({ text, time: Date.UTC(2026, 10, 1) })

describe('a submission time in the roster', () => {
  const files = { 'ann/gossip.ts': onTime(newer) }

  it.each(['yesterday', '04/12/2026 10:00'])(
    'the unreadable submission time %j only causes a warning if there is no late penalty',
    async (time) => {
      const { scores, account } = await graded(files, `id,Timestamp\nann,${time}`)
      expect(scores).toEqual({ ann: 25 })
      expect(account).toMatch(/line 2: the submission time .* No grade depends on this/)
    },
  )

  it('an unreadable submission time stops grading if there is a late penalty, even with --anyway', async () => {
    await expect(graded(files, 'id,Timestamp\nann,yesterday', { ...penalty, anyway: true })).rejects.toThrow(
      'line 2: the submission time "yesterday"',
    )
  })

  it("an unreadable submission time stops grading if that time is needed to find a group's newest submission", async () => {
    const both = { ...files, 'bob/gossip.ts': older }
    await expect(
      graded(both, 'id,group,Timestamp\nann,red,yesterday\nbob,red,today', { anyway: true }),
    ).rejects.toThrow('"yesterday"')
  })

  it('a submission time made ambiguous by daylight saving time stops grading only if it affects the late penalty', async () => {
    const sheet = 'id,Timestamp\nann,2026-10-25 02:30'
    const { scores, account } = await graded(files, sheet, penalty)
    expect(scores).toEqual({ ann: 25 })
    expect(account).not.toContain('no time zone')
    await expect(graded(files, sheet, { ...penalty, due: '2026-10-25T01:00Z' })).rejects.toThrow(
      'when the clocks change',
    )
  })
})

describe("Moodle's worksheet", () => {
  const files = { 'Ann Ash/gossip.ts': onTime(newer), 'Bob Birch/gossip.ts': onTime(newer) }
  const english =
    'Identifier,Full name,Status,Due date,Grade,Maximum grade,Last modified (submission),Last modified (grade),Online text,extension'
  const usual = 'Monday, 30 November 2026, 6:00 PM'
  const later = 'Friday, 4 December 2026, 6:00 PM'
  const granted = `Submitted for grading - Extension granted until: ${later}`
  /** Bob submits two days after the class's deadline. */
  const worksheet = ({
    header = english,
    status = 'Submitted for grading',
    due = usual,
    text = '',
    extension = '',
  }): string => `${header}
Participant 1,Ann Ash,Submitted for grading,"${usual}",,100.00,"Monday, 30 November 2026, 5:00 PM",-,,
Participant 2,Bob Birch,"${status}","${due}",,100.00,"Wednesday, 2 December 2026, 5:00 PM",-,"${text}",${extension}`
  const bob = async (cells: Parameters<typeof worksheet>[0], options = {}) =>
    (await graded(files, worksheet(cells), { ...penalty, ...options })).scores['Bob Birch']

  it.each([
    ['an override', { due: later }],
    ['an extension, although the extension column is empty', { status: granted }],
    ['an extension that agrees with the extension column', { status: granted, extension: '4' }],
    ['an extension rather than an earlier override', { status: granted, due: '2026-12-01 18:00' }],
    [
      'an extension in Portuguese, which has no colon',
      { status: 'Submetido - Prazo prolongado até sexta-feira, 4 de dezembro de 2026 às 18:00' },
    ],
    ['an extension in Chinese', { status: '已提交请评分 - 延期到：2026年12月04日 星期五 18:00' }],
    ['an extension in Korean', { status: '제출 - 금요일, 4 12월 2026, 6:00 PM 까지 연장되었습니다.' }],
  ])('no late penalty is deducted when the Moodle worksheet has %s', async (_, cells) => {
    expect(await bob(cells)).toBe(25)
  })

  it.each([
    ['text that the student typed', { text: granted }],
    ['a status that only reports lateness', { status: 'Submitted - 1 day 23 hours late' }],
  ])("doesn't take %s for an extension", async (_, cells) => {
    expect(await bob(cells)).toBe(20)
  })

  it.each([
    [
      'an unreadable extension',
      { status: 'Abc - Def: Ghi, 4 Xyzzy 2026, 18:00' },
      'the deadline "Def: Ghi, 4 Xyzzy 2026, 18:00"',
    ],
    ['an extension without a date', { status: 'No submission - Extension granted until: soon' }, 'until: soon"'],
    ['an extension without a year', { status: 'No submission - Extension granted until: 4 Dec' }, 'until: 4 Dec"'],
    ['an undated extension in an unknown language', { status: 'Reopened - Def: ghi' }, 'the deadline "Def: ghi"'],
    ['an unknown status of a late student', { status: 'Frobnicated' }, /line 3: .* the status "Frobnicated"/],
    ['an unreadable override', { due: 'next week' }, 'the deadline "next week"'],
    ['two extensions that disagree', { status: granted, extension: '1' }, 'the extension "1" disagrees'],
    ['a due date under an unknown header', { header: english.replace('Due date', 'Frist'), due: later }, '"Frist"'],
  ])('grading stops with an explanation if the Moodle worksheet has %s', async (_, cells, message) => {
    await expect(bob(cells)).rejects.toThrow(message)
  })

  it("grading stops if a student who submitted nothing has an unrecognized status, but accepts Moodle's overdue status", async () => {
    const grade = (status: string) => graded({ 'Ann Ash/gossip.ts': onTime(newer) }, worksheet({ status }), penalty)
    await expect(grade('Frobnicated')).rejects.toThrow('the status "Frobnicated"')
    expect((await grade('No submission - Assignment is overdue by: 2 days')).scores['Bob Birch']).toBe(0)
  })

  it.each([
    ['there is no late penalty', {}, {}, 25],
    ['the student is on time', { due: later }, penalty, 25],
    ['the extension column is filled in', { extension: '0' }, penalty, 20],
    ['the instructor confirms the column', {}, { ...penalty, columns: 'status=Status' }, 20],
  ])('only warns about an unknown status if %s', async (_, cells, options, score) => {
    const { scores, account } = await graded(files, worksheet({ status: 'Frobnicated', ...cells }), options)
    expect(scores['Bob Birch']).toBe(score)
    expect(account).toMatch(/line 3: .* the status "Frobnicated"/)
  })

  it('if most due dates in the worksheet differ from --due, grading stops until --columns says which deadline to use', async () => {
    const due = '2026-12-03T18:00'
    await expect(bob({}, { due })).rejects.toThrow("Most students' deadline")
    expect(await bob({}, { due, columns: 'due=Due date' })).toBe(20)
    expect(await bob({}, { due, columns: 'due=' })).toBe(25)
  })

  it("if the worksheet's headers are in an unknown language, grading stops until --columns names the submission time column", async () => {
    const cells = { header: 'A,B,C,D,E,F,G,H,I,J', status: granted }
    await expect(bob(cells, { columns: 'id=A,name=B' })).rejects.toThrow('The column "G"')
    expect(await bob(cells, { columns: 'id=A,name=B,handed_in=G' })).toBe(25)
  })

  it.each([
    ['Submitted for grading', null],
    ['Erneut geöffnet', null],
    ['No submission', 0],
  ])('gives a student with the status %j and no files the grade %s', async (status, score) => {
    expect((await graded({ 'Ann Ash/gossip.ts': newer }, worksheet({ status }))).scores['Bob Birch']).toBe(score)
  })

  it('grades a draft and lists it in the summary', async () => {
    expect((await graded(files, worksheet({ status: 'Brouillon (non remis)' }))).account).toMatch(
      /Drafts .*: Bob Birch/,
    )
  })
})

it.each([
  ['Deadline', '2026-12-04'],
  ['Extension (days)', '3'],
])('asks about the unmapped column %j if there is a late penalty', async (header, cell) => {
  const grade = (options = {}) => graded({ 'ann/gossip.ts': onTime(newer) }, `id,${header}\nann,${cell}`, options)
  await expect(grade(penalty)).rejects.toThrow(`The column "${header}"`)
  expect((await grade()).scores).toEqual({ ann: 25 })
})

it.each([
  ['two columns have the same name', 'Timestamp,id,Timestamp\n2026-12-02 10:00,ann,2026-11-01 10:00', 'Timestamp'],
  ["Google Forms' header is in an unknown language", 'Aikaleima,id\n2026-12-02 10:00,ann', 'Aikaleima'],
  ["Microsoft Forms' header is in an unknown language", 'id,Alku,Loppu\nann,2026-12-02 9:00,2026-12-02 10:00', 'Loppu'],
])('asks for the submission time column only if there is a late penalty and %s', async (_, sheet, column) => {
  const grade = async (options = {}) => (await graded({ 'ann/gossip.ts': onTime(newer) }, sheet, options)).scores
  expect(await grade()).toEqual({ ann: 25 })
  await expect(grade(penalty)).rejects.toThrow(`The column "${column}"`)
  expect(await grade({ ...penalty, columns: `handed_in=${column}` })).toEqual({ ann: 20 })
})

describe('two uploads from one student', () => {
  const uploads = (first: string, second: string) => ({
    [`81-67 - Ann Ash - ${first}/gossip.ts`]: onTime(older),
    [`81-67 - Ann Ash - ${second}/gossip.ts`]: onTime(newer),
  })
  const unreadable = uploads('30 Xyzzy 2026 958', '30 Xyzzy 2026 1005')

  it.each([
    ['30 November, 2026 958 AM', '30 November, 2026 558 PM'],
    ['9 nov. 2026 17 h 58', '10 nov. 2026 09 h 05'],
    ['30 de noviembre de 2026 958', '30 de noviembre de 2026 1005'],
    ['2026年11月9日 1758', '2026年11月10日 0905'],
  ])(
    'two uploads from one student are ordered by the timestamps in their Brightspace directory names: %s',
    async (first, second) => {
      expect((await graded(uploads(first, second), roster)).scores).toEqual({ 'Ann Ash': 25 })
    },
  )

  it('the better one counts if their times are unreadable, unless the roster names the other', async () => {
    expect((await graded(unreadable, roster)).scores).toEqual({ 'Ann Ash': 25 })
    const { scores, account } = await graded(
      unreadable,
      'id,name,submission\nann,Ann Ash,81-67 - Ann Ash - 30 Xyzzy 2026 958',
    )
    expect(scores).toEqual({ 'Ann Ash': 10 })
    expect(account).not.toContain('match no student')
  })

  it('two uploads from one student stop grading if their times are unreadable and there is a late penalty', async () => {
    await expect(graded(unreadable, roster, penalty)).rejects.toThrow('the time "30 Xyzzy 2026 1005"')
  })
})

describe('a download', () => {
  const pair = 'id,name\nann,Ann Ash\nbob,Bob Birch\n'

  it.each(['birchbob_7_text.html', 'birchbob_LATE_7_link.html', 'Bob Birch.pdf'])(
    'gives no grade rather than a zero to a student whose only file is %s',
    async (name) => {
      expect((await graded({ 'ashann_6_1_gossip.ts': newer, [name]: '' }, pair)).scores).toEqual({
        'Ann Ash': 25,
        'Bob Birch': null,
      })
    },
  )

  it("lists the files in a download that weren't used, including those next to the submissions directory", async () => {
    const { account } = await graded(
      { 'all/ann/gossip.ts': newer, 'all/bob/gossip.ts': newer, 'all/index.html': '', 'late.ts': newer },
      pair,
    )
    expect(account).toContain("Files that aren't part of any submission: late.ts, index.html.")
  })

  it('a zipped Brightspace directory keeps its submission time', async () => {
    const files = { '81-67 - Ann Ash - Dec 2, 2026 558 PM.zip': zipSync({ 'gossip.ts': Buffer.from(newer) }) }
    expect((await graded(files, roster, penalty)).scores).toEqual({ 'Ann Ash': 20 })
  })

  it("asks the instructor if Canvas flags a file as late but the file's date is before the deadline", async () => {
    await expect(graded({ 'ashann_LATE_6_1_gossip.ts': onTime(newer) }, roster, penalty)).rejects.toThrow(
      'flags these submissions as late',
    )
  })
})
