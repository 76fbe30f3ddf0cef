import { rmSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { formatError } from '../support/class-data.ts'
import { ClassRuns, questionIds, questionsIn } from '../support/class-runs.ts'
import { writeFiles } from '../support/class.ts'
import { pageText } from '../support/page-text.ts'
import { call } from '../support/peerlab.ts'
import { onTime, strong, weak, WeekRuns } from '../support/week-runs.ts'

const classFile = 'roster: roster.csv\nassignments:\n  talk: { grades: talks.csv, outOf: 20 }'
const withheld = { ann: '', bob: '', cem: '60' }
const answered = { ann: '90', bob: '75', cem: '60' }

/** A decimal comma may have split Ann's and Bob's grades. */
async function askedClass(): Promise<{ runs: ClassRuns; id: string }> {
  const runs = new ClassRuns('id,name\nann,Ann Ash\nbob,Bob Birch\ncem,Cem Cedar')
  writeFiles(runs.path(''), { 'talks.csv': 'name,grade,comment\nAnn Ash,18,5\nBob Birch,15,25\nCem Cedar,12,Good' })
  const { output, exitCode } = await runs.gradeFile(classFile)
  const ids = questionIds(output)
  expect({ exitCode, count: ids.length, grades: runs.byId('grade') }).toEqual({
    exitCode: 1,
    count: 1,
    grades: withheld,
  })
  return { runs, id: ids[0]! }
}

describe('the answer "keep"', () => {
  it('gives every student of the question their grade, in this run and the later ones', async () => {
    const { runs, id } = await askedClass()
    expect(await call(['class', 'answer', id, 'keep', '--out', runs.out])).toMatchObject({ code: 0, stderr: '' })
    expect(runs.byId('grade')).toEqual(answered)
    expect(await runs.gradeFile()).toMatchObject({ exitCode: 0 })
    expect(runs.byId('grade')).toEqual(answered)
  })

  it('leaves the question open for the students whom it does not name', async () => {
    const { runs, id } = await askedClass()
    const { output, exitCode } = await runs.answer(id, 'keep', 'Bob Birch')
    expect({ exitCode, grades: runs.byId('grade') }).toEqual({ exitCode: 0, grades: { ...answered, ann: '' } })
    expect(questionsIn(output)).toMatchObject([{ items: [expect.stringMatching(/^Ann Ash/)] }])
    expect(await runs.gradeFile()).toMatchObject({ exitCode: 1 })
  })

  it('is taken back by "none"', async () => {
    const { runs, id } = await askedClass()
    expect((await runs.answer(id)).output).toContain(`npx peerlab class answer ${id} none`)
    expect(questionIds((await runs.answer(id, 'none')).output)).toEqual([id])
    expect(runs.byId('grade')).toEqual(withheld)
  })

  it('no longer holds for a student whose facts have changed, but still does for the others', async () => {
    const { runs, id } = await askedClass()
    await runs.answer(id)
    writeFiles(runs.path(''), { 'talks.csv': 'name,grade,comment\nCem Cedar,12,Good\nBob Birch,15,25\nAnn Ash,17,5' })
    expect(await runs.gradeFile()).toMatchObject({ exitCode: 1 })
    expect(runs.byId('grade')).toEqual({ ...answered, ann: '' })
  })

  it('follows a student to a new ID', async () => {
    const { runs, id } = await askedClass()
    await runs.answer(id, 'keep', 'ann')
    runs.setRoster('id,name\na1,Ann Ash\nb2,Bob Birch\ncem,Cem Cedar')
    await runs.gradeFile()
    expect(runs.byId('grade')).toEqual({ a1: '90', b2: '', cem: '60' })
  })

  it('follows an assignment to a new name', async () => {
    const { runs, id } = await askedClass()
    await runs.answer(id, 'keep', 'ann')
    await runs.gradeFile(classFile.replace('talk:', 'demo:'))
    expect(runs.byId('demo')).toEqual({ ...answered, bob: '' })
  })

  it("doesn't settle the same doubt in another assignment", async () => {
    const { runs, id } = await askedClass()
    await runs.answer(id)
    writeFiles(runs.path(''), { 'quiz.csv': 'id,grade,comment\nann,18,5\nbob,15,\ncem,12,' })
    await runs.gradeFile(`${classFile}\n  quiz: { grades: quiz.csv, outOf: 20 }`)
    expect([runs.byId('talk'), runs.byId('quiz')]).toEqual([answered, { ...answered, ann: '' }])
  })
})

it('rejects an unknown ID, answer, or student, and stores nothing', async () => {
  const { runs, id } = await askedClass()
  const refusal = (...args: Parameters<ClassRuns['answer']>) => runs.answer(...args).then(() => '', formatError)
  expect(await refusal('0badc0de')).toContain('No open question has the ID "0badc0de".')
  expect(await refusal(id, 'yes')).toBe('Invalid answer "yes".\nUse "keep", "replace", or "none".')
  expect(await refusal(id, 'replace')).toContain(`"replace" doesn't answer this question.`)
  expect(await refusal(id, 'keep', 'ann', 'cem')).toContain(`This question isn't about "cem".`)
  expect(await refusal(id, 'keep', 'eve')).toContain('No student matches "eve"')
  expect(await refusal(id, 'none')).toContain(`No stored answer has the ID "${id}".`)
  expect(await refusal(id, 'none', 'ann')).toContain('takes back the answer for all of its students')
  expect(questionIds((await runs.gradeFile()).output)).toEqual([id])
})

it("rejects a question's old ID once its facts have changed", async () => {
  const { runs, id } = await askedClass()
  writeFiles(runs.path(''), { 'talks.csv': 'name,grade,comment\nAnn Ash,8,5\nBob Birch,15,25' })
  await runs.gradeFile()
  await expect(runs.answer(id)).rejects.toThrow('No open question has the ID')
})

it('accepts the ID of a question that depends on a tie between two earlier uploads', async () => {
  const runs = new WeekRuns()
  await runs.week({ 'ann/gossip.ts': onTime(`${strong}// First`) })
  await runs.week({ 'ann/gossip.ts': onTime(`${strong}// Second`), 'ann/drafts/notes.py': onTime('') })
  rmSync(runs.path('submissions/ann/drafts'), { recursive: true })
  const output = await runs.week({ 'ann/gossip.ts': onTime(weak) })
  const [id] = questionIds(output)
  expect(output).toContain('notes.py may hold work')
  expect((await runs.answer(id)).output).toContain('Stored the answer.')
})

it('shows a question first in index.html until it is answered', async () => {
  const { runs, id } = await askedClass()
  const firstSection = (): string => /^## .*/m.exec(pageText(runs.read('index.html')))![0]
  expect(firstSection()).toBe('## Questions (1)')
  await runs.answer(id)
  expect(firstSection()).toBe('## Assignments')
})
