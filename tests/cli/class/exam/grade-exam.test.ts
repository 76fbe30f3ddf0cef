import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { renderExam } from '../../../../cli/class/exam/exam-files.ts'
import { FrozenSheets } from '../../../../cli/class/exam/frozen-sheets.ts'
import { gradeExam, type ExamResults } from '../../../../cli/class/exam/grade-exam.ts'
import { studentWithId } from '../../../../cli/class/roster/student.ts'

const exam = { out: mkdtempSync(join(tmpdir(), 'peerlab-exam-')), name: 'midterm' }
afterAll(() => rmSync(exam.out, { recursive: true }))

const ann = { ...studentWithId('002'), name: 'Ann Müller', email: 'ann@example.test' }
const bob = { ...studentWithId('001'), name: 'Bob <script>', email: 'bob@example.test' }
for (const [student, key] of [
  [ann, 'A3BC0D'],
  [bob, 'E1AA2B'],
] as const) {
  const blank = { kind: 'count', topic: '', given: '', scope: '', prompt: '', trace: [] } as const
  const questions = key.split('').map((answer) => ({ ...blank, answer }))
  const listing = [{ path: 'gossip.ts', lines: [{ number: 1, text: "'<script>'" }] }]
  const parts = [{ lab: '03-gossip', isProvided: false, notes: '', listing, questions }]
  new FrozenSheets(exam).save({ code: `X${student.id}`, student, labs: [], work: [], skippedLabs: [], parts })
}

const columns = 'q1,q2,q3,q4,q5,q6'

function grade(content: string | Buffer, students = [ann, bob]): ExamResults {
  const file = join(exam.out, 'answers.csv')
  writeFileSync(file, content)
  return gradeExam(exam, students, file)
}

function points({ scores }: ExamResults): string[] {
  return [...scores].map(([id, score]) => `${id}: ${score.points}/${score.max}`)
}

test("each row is graded against its own student's key, and a blank isn't the number 0", () => {
  expect(points(grade(`id,${columns}\n001,A,1,B,C,0,B\n002,A,3,B,C,,D`))).toEqual(['002: 5/6', '001: 2/6'])
})

test.each([
  ['loosely typed answers', 'ID;1;2;3;4;5;6\r\n2; a ;3,0;(B);c);0 messages;Option D\r\n;;;;;;'],
  ['columns in another order', 'q6,q5,q4,q3,q2,q1,sheet\nD,0,C,B,3,A,x002'],
  ['UTF-16 with tabs', Buffer.from(`\ufeffname,${columns}\nAnn Müller,A,3,B,C,0,D`.replaceAll(',', '\t'), 'utf16le')],
  ['Windows-1252 under a title', Buffer.from(`Midterm 1\nname,${columns}\n"Müller, Ann",A,3,B,C,0,D`, 'latin1')],
  [
    'a quiz form',
    `Timestamp,Email Address,${columns.replaceAll('q', 'Question ')},Question 1 [Score]\nnow,ANN@example.test,A,3,B,C,0,D,0`,
  ],
  [
    'a form that numbers its responses',
    `ID,Start time,Completion time,Email,Your student ID,${columns}\n1,then,now,anonymous,002,A,3,B,C,0,D`,
  ],
  ['a form with wordy titles', `Student ID (as on your sheet),Room 2,${columns}\n002,yes,A,3,B,C,0,D`],
  ['a form that was sent twice', `id,${columns}\n002,A,3,B,C,0,D\n002,a,3,b,c,0,d`],
])('it reads %s', (_, content) => {
  const results = grade(content)
  expect(points(results)).toEqual(['002: 6/6'])
  expect(results).toMatchObject({ absent: ['001'], problems: [] })
})

test.each([
  ['003,,A,3,B,C,0,D,', 'line 3: No student matches "003"'],
  ['002,XABC,A,3,B,C,0,D,', 'for sheet "XABC", but the sheet for 002 is X002'],
  ['002,,A,3,B,C,0,D,\n002,,B,3,B,C,0,D,', 'line 3: Line 4 has different answers'],
  ['002,,A,3,B,C,0,D,4', 'has "4". Enter the points from 0 to 3'],
])('the row %j gets no score, and the others still do', (row, message) => {
  const results = grade(`id,sheet,${columns},why\n001,,E,1,A,A,2,B,\n${row}`)
  expect(points(results)).toEqual(['001: 6/6'])
  expect(results.problems).toMatchObject([{ message: expect.stringContaining(message) }])
})

test("a row with one student's ID and another's name counts for neither", () => {
  const { problems, scores } = grade(`id,name,${columns}\n001,Ann Müller,A,3,B,C,0,D`)
  expect(problems.map(({ student }) => student)).toEqual(['002', '001'])
  expect(scores.size).toBe(0)
})

test('the why question counts only where it has points, and the others are named', () => {
  const results = grade(`id,${columns},why\n002,A,3,B,C,0,D,1.5\n001,E,1,A,A,2,B,`)
  expect(points(results)).toEqual(['002: 7.5/9', '001: 6/6'])
  expect(results.notes.join()).toContain('no "why" points for 001')
})

test('an answer of the wrong kind counts as wrong, with a note', () => {
  const results = grade(`id,${columns}\n002,A/B,3,B,C,0,D`)
  expect(points(results)).toEqual(['002: 5/6'])
  expect(results.notes.join()).toContain('line 2: Question 1 needs a letter')
})

test('a missing column is an error', () => {
  expect(() => grade('id,q1,q2,q3,q5,q6\n002,A,3,B,0,D')).toThrow('no column for question 4')
})

test('a student keeps their sheet when their ID changes', () => {
  expect(points(grade(`id,${columns}\ns9,A,3,B,C,0,D`, [bob, { ...ann, id: 's9' }]))).toEqual(['s9: 6/6'])
})

test('the unfilled template gives no scores and no problems', () => {
  const template = renderExam(exam, [ann, bob]).get('exams/midterm/answers-template.csv')!
  expect(grade(template)).toEqual({ scores: new Map(), absent: ['002', '001'], problems: [], notes: [] })
})

test('names and code stay text on the pages', () => {
  const files = renderExam(exam, [ann, bob])
  for (const page of ['sheets', 'keys']) {
    expect(files.get(`exams/midterm/${page}.html`)).toContain('&#60;script')
    expect(files.get(`exams/midterm/${page}.html`)).not.toContain('<script')
  }
})

test("a student who has no sheet is named, and doesn't count as absent", () => {
  const { absent, notes } = grade(`id,${columns}\n002,A,3,B,C,0,D`, [ann, bob, studentWithId('eve')])
  expect(absent).toEqual(['001'])
  expect(notes).toEqual(["midterm: There's no sheet, and so no grade, for eve."])
})
