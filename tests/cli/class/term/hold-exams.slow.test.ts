import { existsSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { FrozenSheets } from '../../../../cli/class/exam/frozen-sheets.ts'
import { answerKey } from '../../../../cli/class/exam/sheet.ts'
import { ClassRuns } from '../../support/class-runs.ts'
import { writeFiles } from '../../support/class.ts'
import { studentOf } from '../../support/class-data.ts'
import { freezeSheets, sheetOf } from '../../support/exam-sheets.ts'
import { gossipWith } from '../../support/graded-class.ts'

it("makes an exam's sheets once its lab is graded, and ties the answers to them through a rename or a loss", async () => {
  const runs = new ClassRuns('id\nann\n')
  const sheets = join(runs.out, 'exams/midterm/sheets.html')
  runs.writeKey()
  const classFile = `roster: roster.csv
key: key
assignments:
  week-3: { labs: [06a-multiaddr], submissions: week-3, weight: 1 }
  midterm: { exam: [06a-multiaddr], answers: midterm.csv, weight: 3 }`
  await runs.gradeFile(classFile)
  expect(existsSync(sheets)).toBe(false)

  writeFiles(runs.path('week-3'), { 'ann/multiaddr.ts': 'varint' })
  await runs.gradeFile()
  expect(existsSync(sheets)).toBe(true)

  const sheet = new FrozenSheets({ out: runs.out, name: 'midterm' }).find('ann')!
  const { code } = sheet
  const key = answerKey(sheet)
  writeFiles(runs.path(''), { 'midterm.csv': `id,q1,q2,q3,q4,q5,q6\nann,${key.slice(0, 5).join()},` })
  await runs.gradeFile()
  expect(runs.byId('grade')).toEqual({ ann: '65' })

  const renamed = `${classFile.replace('midterm:', 'exam-1:')}
  midterm: { exam: [06a-multiaddr], answers: retake.csv, weight: 3 }`
  expect(await runs.gradeFile(renamed)).toMatchObject({ exitCode: 0 })
  expect(runs.byId('grade')).toEqual({ ann: '65' })
  const codes = (exam: string): string[] => runs.column(`exams/${exam}/answers-template.csv`, 'sheet')
  expect(codes('exam-1')[0]).toBe(code)
  expect(codes('midterm')[0]).not.toBe(code)

  // Without the results, only the sheet's code can show that a new sheet is the one that was printed.
  rmSync(runs.out, { recursive: true })
  expect(await runs.gradeFile(classFile)).toEqual({
    exitCode: 1,
    output: expect.stringContaining('already has answers'),
  })
  expect(runs.byId('midterm')).toEqual({ ann: '' })
  writeFiles(runs.path(''), { 'midterm.csv': `id,sheet,q1,q2,q3,q4,q5,q6\nann,${code},${key.slice(0, 5).join()},` })
  expect(await runs.gradeFile()).toMatchObject({ exitCode: 0 })
  expect(runs.byId('grade')).toEqual({ ann: '65' })
})

it("refuses answers that fit another exam's sheets, as after a rename in an earlier release", async () => {
  const runs = new ClassRuns('id\nann\n')
  writeFiles(runs.path(''), { 'week/ann/gossip.ts': gossipWith('deliver') })
  freezeSheets({ out: runs.out, name: 'midterm' }, sheetOf(studentOf('ann'), 'AAAAAA'))
  freezeSheets({ out: runs.out, name: 'exam-1' }, sheetOf(studentOf('ann'), 'ABBBBB'))
  const classFile = `roster: roster.csv
assignments:
  week: { labs: [03-gossip], submissions: week }
  exam-1: { exam: [03-gossip], answers: answers.csv }`
  await runs.gradeFile(classFile)

  writeFiles(runs.path(''), { 'answers.csv': 'id,q1,q2,q3,q4,q5,q6\nann,A,A,A,A,A,A' })
  expect(await runs.gradeFile()).toEqual({ exitCode: 1, output: expect.stringContaining('"formerly: midterm"') })
  expect(runs.byId('exam-1')).toEqual({ ann: '' })
  await runs.gradeFile(classFile.replace('answers.csv', '$&, formerly: midterm'))
  expect(await runs.gradeFile()).toMatchObject({ exitCode: 0 })
  expect(runs.byId('exam-1')).toEqual({ ann: '100' })
})

it('says so if an exam has no questions that work on paper, and leaves it out of the grade', async () => {
  const runs = new ClassRuns('id\nann\nbob\n')
  writeFiles(runs.path('week'), { 'ann/gossip.ts': gossipWith('deliver'), 'bob/gossip.ts': gossipWith('spread') })
  runs.writeKey()
  const classFile = `roster: roster.csv
key: key
assignments:
  week: { labs: [03-gossip, 08b-scoring], submissions: week, weight: 1 }`
  await runs.gradeFile(classFile)
  const before = runs.byId('grade')

  const { output, exitCode } = await runs.gradeFile(`${classFile}
  final: { exam: [08b-scoring], answers: final.csv, weight: 3 }`)
  expect(output).toContain("final: Couldn't make any sheets for 08b-scoring")
  expect(exitCode).toBe(1)
  expect(runs.byId('grade')).toEqual(before)
})

it("reads the answers in the class file's encoding, so that names match the roster", async () => {
  const runs = new ClassRuns('id,name\nann,Ольга\nbob,Борис\n')
  freezeSheets(
    { out: runs.out, name: 'midterm' },
    sheetOf(studentOf('ann'), 'AAAAAA'),
    sheetOf(studentOf('bob'), 'BBBBBB'),
  )
  writeFiles(runs.path(''), { 'week/ann/gossip.ts': gossipWith('deliver') })
  const inWindows1251 = { ann: '\xce\xeb\xfc\xe3\xe0', bob: '\xc1\xee\xf0\xe8\xf1' }
  const answers = `name,q1,q2,q3,q4,q5,q6\n${inWindows1251.ann},A,A,A,A,A,A\n${inWindows1251.bob},B,B,B,C,C,C\n`
  writeFileSync(runs.path('midterm.csv'), answers, 'latin1')

  await runs.gradeFile(`roster: roster.csv
encoding: windows-1251
assignments:
  week: { labs: [03-gossip], submissions: week }
  midterm: { exam: [03-gossip], answers: midterm.csv }`)

  expect(runs.byId('midterm')).toEqual({ ann: '100', bob: '50' })
})
