import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { renderExam } from '../../../../cli/class/exam/exam-files.ts'
import { FrozenSheets, listExamDirectories } from '../../../../cli/class/exam/frozen-sheets.ts'
import { findAnswered, gradeExam, toScores, type ExamResults } from '../../../../cli/class/exam/grade-exam.ts'
import { normalizeAnswer } from '../../../../cli/class/exam/read-answers.ts'
import { findBetterSheets } from '../../../../cli/class/exam/wrong-sheets.ts'
import { studentWithId } from '../../../../cli/class/roster/student.ts'
import { expectTranscript } from '../../../support/transcript.ts'
import { formatError } from '../../support/class-data.ts'
import { freezeSheets, sheetOf } from '../../support/exam-sheets.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

const exam = { out: createTempDir(), name: 'midterm' }

const ann = { ...studentWithId('002'), name: 'Ann Müller', email: 'ann@example.test' }
const bob = { ...studentWithId('001'), name: 'Bob <script>', email: 'bob@example.test' }
freezeSheets(exam, sheetOf(ann, 'A3BC0D'), sheetOf(bob, 'E1AA2B'))

const columns = 'q1,q2,q3,q4,q5,q6'

const file = join(exam.out, 'answers.csv')

function grade(content: string | Buffer, students = [ann, bob]): ExamResults {
  writeFileSync(file, content)
  return gradeExam(exam, students, [{ file }])
}

function points({ scores }: ExamResults): string[] {
  return [...scores].map(([id, score]) => `${id}: ${score.points}/${score.max}`)
}

const notesOf = ({ messages }: ExamResults): string[] => messages.map(({ text }) => text)

function describeAnswers(content: string): string[] {
  try {
    const results = grade(content)
    const problems = results.problems.map(({ student = 'nobody', message }) => `Problem for ${student}: ${message}`)
    return [...points(results), ...problems, ...notesOf(results)]
  } catch (error) {
    return formatError(error).split('\n')
  }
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
  ['a name in two columns', `First name,Last name,${columns}\nAnn,Muller,A,3,B,C,0,D`],
  [
    'a form with its own points',
    `What is your name?,Code,Points - Q1,${columns.replaceAll('q', 'Answer to question ')}\nAnn Müller,X002,1,A,3,B,C,0,D`,
  ],
  ['a form that was sent twice', `id,${columns}\n002,A,3,B,C,0,D\n002,a,3,b,c,0,d`],
])('it reads %s', (_, content) => {
  const results = grade(content)
  expect(points(results)).toEqual(['002: 6/6'])
  expect(results).toMatchObject({ absent: ['001'], problems: [] })
})

test('a faulty row gets no score and a message, while the other rows still count', () =>
  expectTranscript(import.meta.dirname, 'answers.txt', (content) =>
    describeAnswers(content.replace('q1-6', columns))
      .map((line) => `  ${line.replaceAll(file, 'answers.csv')}`)
      .join('\n'),
  ))

test('the why question counts only where it has points, and the others are named', () => {
  const results = grade(`id,${columns},why\n002,A,3,B,C,0,D,1.5\n001,E,1,A,A,2,B,`)
  expect(points(results)).toEqual(['002: 7.5/9', '001: 6/6'])
  expect(notesOf(results)).toEqual([expect.stringContaining('no "why" points for 001,')])
  const bounds = grade(`id,${columns},Question 7\n002,A,3,B,C,0,D,3\n001,E,1,A,A,2,B,0`)
  expect(points(bounds)).toEqual(['002: 9/9', '001: 6/9'])
  expect(notesOf(bounds)).toEqual([])
})

test.each(
  Object.entries({
    '–': '',
    '--': '',
    '?': '',
    'n/a': '',
    '-3': '-3',
    'a?': 'A?',
    "'12": '12',
    '[ｂ]': 'B',
    '10.50': '10.5',
    '3 or': '3 OR',
    '3 messages 4': '3 MESSAGES 4',
  }),
)('the answer %j is read as %j', (cell, answer) => {
  expect(normalizeAnswer(cell)).toBe(answer)
})

test.each([
  ['only their email address', { id: 's9', name: 'Eve Elm' }, 's9'],
  ['only their name', { id: 's9', email: '' }, 's9'],
  ['only their ID', { name: 'Eve Elm', email: '' }, '002'],
  ['nothing, but the answers have their old ID', { id: 's9', name: 'Eve Elm', email: '', earlierRows: [ann] }, '002'],
  ['their name, and the answers have their login', { id: 's9', also: ['amueller'] }, 'AMueller'],
])('a student keeps their sheet if they keep %s', (_, changes, cell) => {
  const student = { ...ann, ...changes }
  expect(points(grade(`id,${columns}\n${cell},A,3,B,C,0,D`, [bob, student]))).toEqual([`${student.id}: 6/6`])
})

test('students who swap IDs keep their own sheets', () => {
  const students = [
    { ...ann, id: bob.id, earlierRows: [ann] },
    { ...bob, id: ann.id, earlierRows: [bob] },
  ]
  expect(points(grade(`id,${columns}\n001,A,3,B,C,0,D\n002,E,1,A,A,2,B`, students))).toEqual(['001: 6/6', '002: 6/6'])
})

test.each([
  ['a student has nothing in common with it', [studentWithId('eve')]],
  [
    'two students have its name',
    [
      { ...ann, id: 'a', email: '' },
      { ...ann, id: 'b', email: '' },
    ],
  ],
  ['a new student has its ID', [{ ...studentWithId(ann.id), formerly: 'none' }]],
  ["it's unclear who has its ID", [{ ...studentWithId(ann.id), mightBe: [ann] }]],
])('nobody gets a sheet if %s', (_, students) => {
  expect(new FrozenSheets(exam).byStudent(students).size).toBe(0)
})

test("a newcomer's sheet replaces an empty one, but not that of the student who had the ID before", () => {
  const store = new FrozenSheets({ out: join(exam.out, 'added'), name: 'final' })
  const dan = { ...studentWithId(ann.id), name: 'Dan Dogwood' }
  store.add({ ...sheetOf(ann, ''), parts: [] })
  for (const student of [ann, dan, { ...dan, name: 'Eve Elm' }]) store.add(sheetOf(student, 'A'))
  expect(store.all().map(({ student }) => student.name)).toEqual(['Dan Dogwood', 'Eve Elm', 'Ann Müller'])
  expect(store.byStudent([dan]).get(dan.id).student.name).toBe(dan.name)
  expect(store.byStudent([studentWithId(ann.id)]).size).toBe(0)
})

test('a sheet goes to the student who had its whole row, even if the next student now has its ID', () => {
  const store = new FrozenSheets({ out: join(exam.out, 'renumbered'), name: 'final' })
  const [first, second] = ['1', '2'].map(studentWithId)
  store.add(sheetOf({ ...first, name: 'Ann Ash' }, 'A'))
  const students = [{ ...second, earlierRows: [{ ...first, name: 'Ann Ash' }] }, first]
  expect([...store.byStudent(students).keys()]).toEqual(['2'])
  expect(store.byStudent([second]).size).toBe(0)
})

test.each(['{', '{"student":{"id":1},"parts":[]}', '{"student":{"id":"a"}}'])(
  'the damaged sheet %s is an error',
  (text) => {
    const store = new FrozenSheets({ out: join(exam.out, 'damaged'), name: 'final' })
    mkdirSync(store.directory, { recursive: true })
    writeFileSync(join(store.directory, 'ann.json'), text)
    expect(() => store.all()).toThrow(/Couldn't read the exam sheet .*ann.json/)
  },
)

test("neither stray files nor the oral sheets count as a class file's exam", () => {
  const out = join(exam.out, 'stray')
  mkdirSync(join(out, 'frozen-sheets/final'), { recursive: true })
  for (const path of ['.DS_Store', 'final/._ann.json', 'final/ann.json~'])
    writeFileSync(join(out, 'frozen-sheets', path), '')
  freezeSheets({ out, name: 'Oral exam' }, sheetOf(ann, 'A'))
  expect(listExamDirectories(out)).toEqual([])
})

test('scales the scores, and gives an absent student 0 unless an unknown row may be theirs', () => {
  const scores = (row: string) => toScores(grade(`id,${columns},why\n002,A,3,B,,,,0\n${row}`), 90)
  const breakdown = expect.objectContaining({ code: 'X002', points: 3, max: 9, why: 0 })
  const annsScore = { student: '002', points: 30, remarks: ['3 of 9 points on the sheet'], breakdown }
  expect(scores('')).toEqual([annsScore, { student: '001', points: 0, isAbsent: true, remarks: ['no answers'] }])
  expect(scores('003,A')).toEqual([annsScore])
  expect(scores('002,B')).toMatchObject([{ student: '001', isAbsent: true }])
})

test("a file with only a row of dashes isn't still awaited, so that student is absent", () => {
  expect(grade(`id,${columns}\n002,-,-,-,-,-,-`).absent).toEqual(['002', '001'])
})

test.each(['-,-,-,-,-,-', 'excused', '3,A'])('the row %s has no valid answer, so it counts as absent', (row) => {
  expect(grade(`id,${columns}\n002,${row}\n001,E`).absent).toEqual(['002'])
})

test('finds who has answers, and their codes, before there are any sheets', () => {
  writeFileSync(file, `id,sheet,${columns}\n002,xabc,A\n002,,A\n001,X001\neve,,A`)
  expect([...findAnswered([ann, bob, studentWithId('eve')], [{ file }])]).toEqual([
    ['002', 'XABC'],
    ['eve', ''],
  ])
})

test.each([
  ['B,B,B,B,,', 'other'],
  ['B,B,B,,,', undefined],
  ['A,3,B,B,B,B', undefined],
  ['A,B,C,B,B,B', 'other'],
  ['A,B,B,,B,B', undefined],
])("the answers %s point to the sheets in %s rather than the exam's own", (answers, directory) => {
  freezeSheets({ ...exam, name: 'other' }, sheetOf(ann, 'BBBBBB'))
  writeFileSync(file, `id,${columns}\n002,${answers}`)
  expect(findBetterSheets(exam, [ann, bob], { file })).toBe(directory)
})

test('the unfilled template gives no scores and no problems', () => {
  const template = renderExam(exam, [ann, bob]).get('exams/midterm/answers-template.csv')!
  expect(grade(' \n')).toEqual(grade(template))
  expect(grade(template)).toEqual({ scores: new Map(), absent: [], problems: [], messages: [] })
})

test('names and code stay text on the pages', () => {
  const files = renderExam(exam, [ann, bob])
  for (const page of ['sheets', 'keys']) {
    expect(files.get(`exams/midterm/${page}.html`)).toContain('&#60;script')
    expect(files.get(`exams/midterm/${page}.html`)).not.toContain('<script')
  }
})

test("a student who has no sheet is named, and doesn't count as absent", () => {
  const { absent, messages } = grade(`id,${columns}\n002,A,3,B,C,0,D`, [ann, bob, studentWithId('eve')])
  expect(absent).toEqual(['001'])
  expect(messages).toEqual([{ text: "There's no sheet, and so no grade, for eve." }])
  const { problems } = grade(`id,${columns}\neve,A\ndan,A`, [
    studentWithId('eve'),
    { ...studentWithId('dan'), mightBe: [bob] },
  ])
  expect(problems).toEqual([{ student: 'eve', message: expect.stringContaining("There's no sheet for eve") }])
})
