import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { readStoredClass } from '../../../cli/class/history/state.ts'
import { letterGradeName } from '../../../cli/class/roster/named-columns.ts'
import { parseRoster } from '../../../cli/class/roster/roster.ts'
import { labSubmissionOf, studentOf } from '../support/class-data.ts'
import { ClassRuns } from '../support/class-runs.ts'
import { gossip, reportOf, writeFiles } from '../support/class.ts'
import { gossipWith } from '../support/graded-class.ts'
import { writeOldClass } from '../support/old-class.ts'
import { answer } from '../support/platform-class.ts'

const dayMs = 86_400_000
const late = { share: 0.1, unit: dayMs, most: 1 }
const roster = [studentOf('ann'), studentOf('bob')]

/** The work earns 10 points. */
function graded(submission: string, verdict = {}, fields = {}) {
  const files = [{ path: 'gossip.ts', text: gossipWith('deliver') }]
  const report = reportOf(gossip, [{ task: 'deliver', status: 'passed', ...verdict }])
  return { ...labSubmissionOf(submission, { files, ...fields }), report }
}

it("changes nothing until the first write, which keeps each student's own result and leaves no absolute path", async () => {
  const runs = new ClassRuns()
  const asked = { submissions: runs.path('in'), key: runs.path('class.key') }
  const account = [`Reusing options from the previous run: --key ${asked.key}`]
  writeOldClass(runs.out, { asked, account }, [graded('ann'), graded('bob', { status: 'failed' }), graded('cem')])
  const readBytes = (): string => readFileSync(join(runs.out, 'class.sqlite'), 'latin1')
  const bytes = readBytes()
  readStoredClass(runs.out)
  expect(readBytes()).toBe(bytes)

  await runs.set('cem', '50')
  expect(runs.scores).toEqual({ ann: '10', bob: '0', cem: '50' })
  expect(readStoredClass(runs.out).settings).toMatchObject({ savedOptions: asked, messages: [{ text: account[0] }] })
  expect(readBytes()).not.toContain(runs.path(''))
})

it.each([
  ['missing', 'the grader could not judge it: no memory', ''],
  ['failed', 'the grader could not judge it: no memory', '0'],
  ['missing', 'there is no file', '0'],
])('discards a result only if it records a grader failure: %s, %s', async (status, message, score) => {
  const runs = new ClassRuns()
  writeOldClass(runs.out, {}, [graded('ann', { status, message })])
  await runs.set('ann', 'none')
  expect(runs.scores).toEqual({ ann: score })
})

it("reconstructs the first release's options, except for the paths", () => {
  const { out } = new ClassRuns()
  writeOldClass(out, { due: 0, late: { share: 0.07, unit: 3_600_000, most: 0.5 }, roster })
  expect(readStoredClass(out).settings.savedOptions).toEqual({
    due: '1970-01-01T00:00:00.000Z',
    late: '7%/hour',
    lateMax: '50%',
    roster: '',
  })
})

it('turns each deadline into an assignment with its own extensions', async () => {
  const runs = new ClassRuns()
  const extended = [studentOf('ann', { extension: { by: dayMs } })]
  const otherDeadlines = [{ labs: ['03-gossip'], due: 0, late, extended }]
  const writtenAt = new Date(2 * dayMs).toISOString()
  const work = roster.map(({ id }) => graded(id, {}, { writtenAt }))
  writeOldClass(runs.out, { roster, due: 9 * dayMs, late, otherDeadlines }, work)
  // The times are file dates, so the penalties need confirming.
  await answer(runs, await runs.set('ann', 'none'), 'keep')
  expect(runs.scores).toEqual({ ann: '9', bob: '8' })
})

it.each(['', '7'])('updates a grade that a release without history exported over %j', async (entry) => {
  const worksheet = (grade: string): string =>
    `Identifier,Full name,Grade,Maximum grade,Last modified (grade)\nParticipant 1,Ann Ash,${grade},100.00,-\n`
  const runs = new ClassRuns(worksheet('10.00'))
  const { students, sheet } = parseRoster(worksheet(entry), 'roster.csv')
  writeOldClass(runs.out, { roster: students, sheet }, [graded('Ann Ash')])
  await runs.grade('all', { 'Ann Ash/gossip.ts': gossipWith('deliver', 'spread') })
  expect(runs.column('gradebook-moodle.csv', 'Grade')).toEqual(['25'])
})

/** Cem has left the class. The assignment has the name of a field that the migration renames. */
function withManualGrades(points: number): ClassRuns {
  const runs = new ClassRuns('id\nann\nbob\ncem')
  const grade = (student: string) => ({ student, lab: 'account', points, why: 'appeal', at: '2026-11-01' })
  const record = { score: 0, labScores: { account: points }, manualEdits: { account: ['2026-11-01'] }, exported: [] }
  const formerStudents = [{ student: studentOf('cem'), setMarks: [grade('cem')] }]
  writeOldClass(runs.out, { labs: [], roster, classFile: '/elsewhere/class.yaml', inputs: [] }, [], {
    assignments: [[{ kind: 'imported', name: 'account', labs: [], max: 20, scores: [] }]],
    set_marks: [grade('bob')],
    history: [{ origins: [], students: [['bob', { ...record, comments: [] }]], formerStudents, fileHashes: {} }],
  })
  writeFiles(runs.path(''), { 'talks.csv': 'id,grade\nann,8.5' })
  return runs
}

const classFile = 'roster: roster.csv\nassignments:\n  account: { grades: talks.csv, outOf: 10 }'

it('gives a manual grade the scale that its assignment had', async () => {
  const runs = withManualGrades(19)
  expect((await runs.gradeFile(classFile)).exitCode).toBe(0)
  expect(runs.byId('grade')).toEqual({ ann: '85', bob: '95', cem: '95' })
  expect(readStoredClass(runs.out).history.students.find(([id]) => id === 'bob')[1].manualEdits).toEqual({
    account: ['2026-11-01'],
  })
})

it('asks for a manual grade that was already above the maximum', async () => {
  const runs = withManualGrades(38)
  expect(await runs.gradeFile(classFile)).toEqual({
    exitCode: 1,
    output: expect.stringContaining('npx peerlab class set STUDENT account POINTS'),
  })
  expect(runs.byId('grade')).toEqual({ ann: '85', bob: '', cem: '' })
})

it('updates a letter whose points were mistaken for an edit, and names the entries that it keeps', async () => {
  const canvas = `Student,ID,Section,Letter grade (9)
Points Possible,,,100
Ann,ann,A,100.00
Bob,bob,A,89.00
Cem,cem,A,A`
  const runs = new ClassRuns(canvas)
  const otherGrades = new Map([[letterGradeName, letterGradeName]])
  const { students, sheet } = parseRoster(canvas, 'roster.csv', { otherGrades })
  const letters = Object.entries({ A: 90, B: 80, F: 0 }).map(([letter, from]) => ({ letter, from }))
  const exported = [{ column: 'Letter grade (9)', labs: [letterGradeName], values: [] }]
  const records = students.map(({ id }) => [id, { score: 95, labScores: {}, exported, comments: [] }])
  const rules = { freeDays: 0, dropLowest: [], letters }
  writeOldClass(runs.out, { labs: [], roster: students, sheet, rules, classFile: '/class.yaml', inputs: [] }, [], {
    assignments: [[]],
    history: [{ origins: [], students: records, formerStudents: [], fileHashes: {} }],
  })
  writeFiles(runs.path(''), { 'talks.csv': 'id,grade\nann,5\nbob,5\ncem,5' })
  const { output } = await runs.gradeFile(`letters: { A: 90, B: 80, F: 0 }\n${classFile}`)
  expect(runs.column('letters-canvas.csv', 'Letter grade (9)').slice(1)).toEqual(['F'])
  expect(output.match(/\S.* instead of .*/g)).toEqual([
    "Bob (bob): 89 instead of Peerlab's F",
    "Cem (cem): A instead of Peerlab's F",
  ])
})
