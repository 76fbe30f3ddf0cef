import { describe, expect, it } from 'vitest'
import type { ExportRecord } from '../../../../cli/class/history/platform-grades.ts'
import { PlatformExport } from '../../../../cli/class/outputs/platform-export.ts'
import { letterGradeName, termGradeName } from '../../../../cli/class/roster/named-columns.ts'
import { parseRoster } from '../../../../cli/class/roster/roster.ts'
import type { ScoredAssignment } from '../../../../cli/class/term/scored-assignment.ts'
import { gradeScored } from '../../../../cli/class/term/scored-grades.ts'
import { noRules } from '../../../../cli/class/term/term-rules.ts'
import { studentOf, settingsOf } from '../../support/class-data.ts'
import { exam, manualGrade, withTargets } from '../../support/term-data.ts'

const ann = studentOf('ann')
const otherGrades = new Map(['midterm', termGradeName, letterGradeName].map((name) => [name, name]))

/** A Canvas export with these cells for Ann, in columns that are worth 60 points. */
function sheetWith(cells: Record<string, string>, columns = '') {
  const header = Object.keys(cells).join()
  const row = Object.values(cells)
  const text = `Student,ID,Section,${header}\nPoints Possible,,,${row.map(() => 60).join()}\nAsh,ann,1,${row.join()}`
  const sheet = parseRoster(text, 'canvas.csv', { otherGrades, columns }).sheet!
  return withTargets(sheet, ...otherGrades.values())
}

/** Returns a function that starts the next run, with what the previous one has recorded. */
function createRuns(): () => PlatformExport {
  let platform: PlatformExport | undefined
  return () => {
    const records = new Map<string, ExportRecord>(platform && [['ann', platform.record('ann')]])
    platform = new PlatformExport(records)
    return platform
  }
}

/** Returns Ann's last cell in a Canvas import, which is empty if it has no row for her. */
const lastCell = (csv: string | undefined): string | undefined => csv && (/^Ash,.*,(.+)/m.exec(csv)?.[1] ?? '')

describe("an exam's cell", () => {
  function upload(platform: PlatformExport, fields: Partial<ScoredAssignment>, manualGrades = []) {
    const assignment = exam('midterm', { ann: 5 }, fields)
    const grades = gradeScored(assignment, { settings: settingsOf({ roster: [ann] }), manualGrades })
    const edit = platform.addScores({ assignment, grades }).get('ann')
    const uncounted = platform.doubts.map(({ entry }) => entry)
    return { cell: lastCell(platform.files.get('midterm/gradebook-canvas.csv')), counted: edit?.score, uncounted }
  }
  const showing = (entry: string) => ({ sheet: sheetWith({ 'Midterm (1)': entry }) })
  const absent = {
    scores: [
      { student: 'ann', points: 0, isAbsent: true },
      { student: 'bob', points: 1 },
    ],
  }

  it.each([
    ['has the scaled score', {}, [], '50'],
    [
      'has a zero that was earned',
      {
        scores: [
          { student: 'bob', isAbsent: true },
          { student: 'ann', points: 0 },
        ],
      },
      [],
      '0',
    ],
    ['is empty for an absent student', absent, [manualGrade('bob', 'midterm', 1), manualGrade('ann', 'final', 1)], ''],
    [
      "has an absent student's manual grade",
      absent,
      [manualGrade('ann', 'midterm', 0), manualGrade('ann', 'final', 1)],
      '0',
    ],
    ["isn't written if the assignment uses a scale", { sheet: { ...sheetWith({}), usesScale: true } }, [], undefined],
    ['is empty for an excused student', { excused: ['ann'] }, [manualGrade('ann', 'midterm', 3)], ''],
    ['is empty for a student without a score', { scores: [] }, [], ''],
    ['has a manual grade before there are scores', { scores: null }, [manualGrade('ann', 'midterm', 3)], '30'],
  ])('%s', (_, fields, manualGrades, cell) => {
    expect(upload(createRuns()(), { ...showing(''), ...fields }, manualGrades)).toEqual({ cell, uncounted: [] })
  })

  it.each([
    ['57', 5.7],
    ['EX', null],
  ])('counts on every later run once our grade is changed to %s', (entry, counted) => {
    const next = createRuns()
    const results = ['', entry, entry].map((each) => upload(next(), showing(each)))
    expect(results[2]).toEqual({ cell: '', counted, uncounted: [] })
  })

  it.each([{}, absent])("never counts if it was there first, and is reported if there's a score (%j)", (fields) => {
    const next = createRuns()
    const results = ['57', '57'].map((each) => upload(next(), { ...showing(each), ...fields }))
    expect(results[1]).toEqual({ cell: '', uncounted: ['57'] })
  })

  it("isn't reported if it equals our grade, but is if we have none", () => {
    expect(upload(createRuns()(), showing('50.00')).uncounted).toEqual([])
    expect(upload(createRuns()(), { ...showing('57'), scores: [] }).uncounted).toEqual(['57'])
  })

  it.each([
    ['57', { cell: '', uncounted: ['57'] }],
    ['50', { cell: '40', uncounted: [] }],
  ])('is ours in a newly chosen column only if it has what we wrote (%s)', (entry, expected) => {
    const next = createRuns()
    upload(next(), showing(''))
    const sheet = sheetWith({ 'Exam (2)': entry }, 'midterm=Exam (2)')
    expect(upload(next(), { sheet, scores: [{ student: 'ann', points: 4 }] })).toEqual(expected)
  })
})

describe("the term's files", () => {
  function upload(
    platform: PlatformExport,
    [total, letterCell]: string[],
    grade: number | null,
    letter: string | null,
  ) {
    const sheet = sheetWith({ 'Term grade (1)': total, 'Letter grade (2)': letterCell })
    const rules = { ...noRules, letters: letter === null ? [] : [[letter, 0]] }
    platform.addTerm(sheet, {
      rules,
      students: [
        { student: ann, grade, letter },
        { student: studentOf('bob'), grade: null, letter: null },
      ],
    })
    return ['gradebook', 'letters'].map((stem) => lastCell(platform.files.get(`${stem}-canvas.csv`)))
  }

  it("don't exist without a grade, and have no letters unless the class does", () => {
    expect(upload(createRuns()(), ['', ''], null, null)).toEqual([undefined, undefined])
    expect(upload(createRuns()(), ['', ''], 50, null)).toEqual(['30', undefined])
  })

  it.each([
    ['replace the grade and the letter that we wrote', ['54.00', '1.0'], ['30', 'C']],
    ['keep an edited grade, and still update its letter', ['59', '1.0'], ['', 'C']],
    ['give no letter to a student who is excused on the platform', ['EX', ''], ['', '']],
    ['keep an edited letter', ['54', 'I'], ['30', '']],
  ])('%s', (_, cells, expected) => {
    const next = createRuns()
    expect(upload(next(), ['', ''], 90, '1.0')).toEqual(['54', '1.0'])
    expect(upload(next(), cells, 50, 'C')).toEqual(expected)
  })
})

it("keeps Moodle's worksheets apart, although each calls its column Grade, and puts the letter in the comment", () => {
  const worksheet = (entry: string) =>
    withTargets(
      parseRoster(`ID,Grade,Maximum grade,Last modified (grade),Feedback comments\nann,${entry},60,-,`, 'moodle.csv')
        .sheet!,
      ...otherGrades.values(),
    )
  const term = { rules: { ...noRules, letters: [['A', 0]] }, students: [{ student: ann, grade: 90, letter: 'A' }] }
  const next = createRuns()
  const [, platform] = ['', '54'].map((entry) => {
    const run = next()
    const assignment = exam('midterm', { ann: 5 }, { sheet: worksheet(entry) })
    const grades = gradeScored(assignment, { settings: settingsOf({ roster: [ann] }), manualGrades: [] })
    run.addScores({ assignment, grades })
    run.addTerm(worksheet(''), term)
    return run
  })
  expect([...platform.files.keys()]).toEqual(['midterm/gradebook-moodle.csv', 'gradebook-moodle.csv'])
  expect(platform.files.get('gradebook-moodle.csv')).toContain(',54,[Peerlab: letter grade A]')
  expect(platform.notes.slice(0, 3)).toEqual([
    'midterm:',
    expect.stringMatching(/^Keeping/),
    "  ann: 54 (Peerlab's grade is 50)",
  ])
  expect(platform.record('ann').exported).toMatchObject([
    { labs: ['midterm'], values: [] },
    { labs: [termGradeName], values: ['54'] },
  ])
})
