/** Runs a term in which drops, late days, uploads, and a released exam are all active. */
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { expect, it } from 'vitest'
import { findManifest } from '../../../../cli/grading/lab/manifest.ts'
import { studentOf } from '../../support/class-data.ts'
import { ClassRuns } from '../../support/class-runs.ts'
import { writeFiles } from '../../support/class.ts'
import { freezeSheets, sheetOf } from '../../support/exam-sheets.ts'
import { writeClass } from '../../support/graded-class.ts'

const week4 = '  week-4: { labs: 04-partitions, due: 2026-11-02, submissions: 04-partitions/submissions, weight: 2 }\n'
const classFile = `roster: roster.csv
timeZone: UTC
late: { rate: 10%/day, freeDays: 1 }
dropLowest: { count: 1, of: [quiz, gossip talk] }
letters: { A: 90, F: 0 }
assignments:
  week-3: { labs: 03-gossip, due: 2026-11-02, submissions: 03-gossip/submissions, weight: 1 }
${week4}  quiz: { grades: quiz.csv, outOf: 5, weight: 1 }
  gossip talk: { grades: talks.csv, outOf: 5, weight: 1 }
  midterm: { exam: 03-gossip, answers: midterm.csv, weight: 2, released: true }
  final: { exam: 03-gossip, answers: final.csv, weight: 2 }`
const answers = 'id,q1,q2,q3,q4,q5,q6,why\n'

/** Saves a Canvas export with Ann's entries, by column. */
function exportRoster(runs: ClassRuns, entries: Record<string, string> = {}, ann = 'ann'): void {
  const all = { 'Gossip (1)': '', 'Gossip talk (2)': '', 'Midterm (3)': '', ...entries }
  const row = (start: string, cell: (entry: string) => string): string =>
    [start, ...Object.values(all).map(cell)].join()
  const header = ['Student,ID,Section', ...Object.keys(all)].join()
  runs.setRoster(
    [header, row('Points Possible,,', () => '100'), row(`Ann,${ann},A`, String), row('Bob,bob,A', () => '')].join('\n'),
  )
}

/** Both students solve both labs, and Ann is a day late with each. */
function setUp(): ClassRuns {
  const runs = new ClassRuns()
  exportRoster(runs)
  for (const { id, files, tasks } of [findManifest('03-gossip'), findManifest('04-partitions')]) {
    const text = `export const passes = '${tasks.map((task) => task.id).join(' ')}'`
    writeClass(runs.path(id), {
      [`lab_ann_attempt_2026-11-03-12-00-00_${files[0]}`]: text,
      [`lab_bob_attempt_2026-11-01-00-00-00_${files[0]}`]: text,
    })
  }
  for (const [name, key] of Object.entries({ midterm: 'AAAAAA', final: 'BBBBBB' }))
    freezeSheets({ out: runs.out, name }, ...['ann', 'bob'].map((id) => sheetOf(studentOf(id), key)))
  writeFiles(runs.path(''), {
    'quiz.csv': 'id,grade\nann,1\nbob,4',
    'talks.csv': 'id,grade\nann,4\nbob,3',
    'midterm.csv': `${answers}ann,A,A,A,C,C,C,\nbob,A,A,A,A,A,A,`,
    'final.csv': `${answers}ann,B,B,B,B,B,C,\nbob,B,B,B,C,C,C,`,
  })
  return runs
}

function listReviewed(runs: ClassRuns, id: string): string[] {
  const { assignments } = JSON.parse(runs.read(`reports/${id}.json`))
  return assignments.flatMap(({ name, review }) => (review ? name : []))
}

it("keeps every grade and the platform's edits, and releases no other exam, through renames", async () => {
  const runs = setUp()
  await runs.gradeFile(classFile)
  const edits = { 'Gossip (1)': '70', 'Gossip talk (2)': '87.5', 'Midterm (3)': '60' }
  exportRoster(runs, edits)
  await runs.gradeFile()
  expect(runs.byId('gossip talk').ann).toBe('87.5')
  const grades = runs.column('gradebook.csv', 'grade')
  const renamed = classFile
    .replaceAll('gossip talk', 'speech')
    .replace('week-3', 'first')
    .replace('midterm:', 'exam-1:')
    .replace('final:', 'exam-2:')
  for (const id of ['ann', 'a1']) {
    exportRoster(runs, edits, id)
    expect(await runs.gradeFile(renamed)).toMatchObject({ exitCode: 0 })
    expect(runs.column('gradebook.csv', 'grade')).toEqual(grades)
    expect(listReviewed(runs, id)).toEqual(['exam-1'])
  }
})

it.each([
  ['week-3', 'Gossip (1)', '90'],
  ['midterm', 'Midterm (3)', '50'],
])('lists an uploaded %s grade while the platform has it for an excused student', async (name, column, entry) => {
  const runs = setUp()
  await runs.gradeFile(classFile)
  // An excused student's answers would raise a question.
  if (name === 'midterm') writeFiles(runs.path(''), { 'midterm.csv': `${answers}bob,A,A,A,A,A,A,` })
  const excused = classFile.replace(`${name}: {`, '$& excused: ann,')
  const listAdvice = async () => (await runs.gradeFile(excused)).output.match(/.*no longer gives.*/g)
  expect([await listAdvice(), await listAdvice()]).toEqual([
    [`${name}: Peerlab no longer gives these grades. If you've imported them, clear them there: Ann (ann): ${entry}`],
    null,
  ])
  exportRoster(runs, { [column]: entry })
  expect(await listAdvice()).toEqual([
    `${name}: The platform has a grade that Peerlab no longer gives Ann (ann). Clear or excuse it there.`,
  ])
})

it('asks about conflicting rows, and tells the student only that they have no grade yet', async () => {
  const runs = setUp()
  writeFiles(runs.path(''), {
    'quiz.csv': 'id,grade\nann,1\nann,2',
    'final.csv': `${answers}ann,B,B,B,B,B,B,\nann,B,B,B,B,B,C,`,
  })
  await runs.gradeFile(classFile)
  for (const text of ['1 (quiz.csv, line 2) and 2', 'line 3 have different answers'])
    expect(runs.read('index.html')).toContain(text)
  expect(runs.byId('remarks').ann).toMatch(/quiz: no grade yet.*final: no grade yet/)
  expect(runs.read('reports/ann.json')).not.toContain('.csv')
})

it('releases no keys to a student who has only answered the why question', async () => {
  const runs = setUp()
  writeFiles(runs.path(''), { 'midterm.csv': `${answers}ann,,,,,,,2\nbob,A,A,A,A,A,A,2` })
  await runs.gradeFile(classFile)
  expect(['ann', 'bob'].map((id) => listReviewed(runs, id))).toEqual([[], ['midterm']])
})

it("says nothing about other assignments in a group's reports", async () => {
  const runs = setUp()
  await runs.gradeFile(classFile.replace('week-3: {', '$& groups: { red: [ann] },'))
  expect(runs.byId('late_days').ann).toBe('1 on week-4')
  for (const format of ['html', 'md']) expect(runs.read(`week-3/reports/ann.${format}`)).not.toContain('week-4')
})

it.each([
  ['gossip', 'Peerlab gossip assignment'],
  ['Term grade', 'Term grade (4)'],
  ['letter', 'Peerlab letter'],
  ['term', 'Peerlab term'],
])('gives an assignment named "%s" a column of its own', async (name, column) => {
  const runs = setUp()
  runs.setRoster('Student,ID,Section,Gossip (1),Term grade (4)\nPoints Possible,,,100,100\nAnn,ann,A,,\nBob,bob,A,,')
  await runs.gradeFile(`roster: roster.csv
assignments:
  week-3: { labs: 03-gossip, submissions: 03-gossip/submissions }
  ${name}: { grades: quiz.csv, outOf: 100 }`)
  expect(runs.column(`${name}/gradebook-canvas.csv`, column)).toEqual(['100', '1', '4'])
  expect(runs.read('week-3/gradebook-canvas.csv')).toContain('Gossip (1)')
})

it('keeps answers and letters as text', async () => {
  const runs = setUp()
  writeFiles(runs.path(''), { 'midterm.csv': `${answers}ann,=1+1,<i>x,A,A,A,A,` })
  await runs.gradeFile(classFile.replace('A: 90', 'A<I>X: 50'))
  expect(runs.column('midterm/gradebook.csv', 'q1_answer')[0]).toBe("'=1+1")
  for (const page of ['index.html', 'midterm/answers.html', 'reports/ann.html', 'reports/ann.md'])
    expect(runs.read(page)).not.toContain('<I>X')
})

it('writes nothing in a dry run', async () => {
  const runs = setUp()
  const snapshot = (): unknown[] =>
    readdirSync(runs.out, { recursive: true, encoding: 'utf8' })
      .map((name) => `${runs.out}/${name}`)
      .map((path) => [path, statSync(path).isFile() && readFileSync(path, 'latin1')])
  await runs.gradeFile(classFile.replace(week4, ''))
  const before = snapshot()
  await runs.gradeFile(classFile.replace('final: {', 'exam-2: { released: true,'), { dryRun: true })
  expect(snapshot()).toEqual(before)
})
