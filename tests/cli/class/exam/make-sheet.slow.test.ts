import { expect, test } from 'vitest'
import { renderSheet } from '../../../../cli/class/exam/pages/sheet-page.ts'
import { isTopicAvailable } from '../../../../course/labs/exam/overlap.ts'
import { optionLetters, type ExamQuestion } from '../../../../course/labs/exam/question.ts'
import { codeFromHints, sampleSheet } from '../../support/sample-sheets.ts'

/** Each statement delivers its own name, so a trace shows which one is missing. */
const labeledGossip = `export class Gossip {
  constructor(host) { this.host = host }
  total = 0
  onCommand() {}
  onMessage(from, { id, ids, ttl = 0 }) {
    const total = (this.total += ttl)
    const reply = ids && this.host.send(from, { type: 'want', ids: [total] })
    const deliver = (name) => this.host.report('delivered', { id: name })
    ${['one', 'two', 'three', 'four', 'five'].map((name) => `deliver('${name}')`).join('\n')}
    const sent = Array.from({ length: ttl }, () => this.host.send(from, { type: 'rumor', id, ttl }))
  }
}`

async function gossipQuestions(code: string): Promise<readonly ExamQuestion[]> {
  const [part] = (await sampleSheet('ann', { '03-gossip': code })).parts
  expect(part!.isProvided).toBe(false)
  return part!.questions
}

test('the key names the only statement whose effect is missing from the diagram', async () => {
  const questions = (await gossipQuestions(labeledGossip)).filter((question) => question.kind === 'removed-line')
  expect(questions).not.toEqual([])
  for (const { options, trace, answer } of questions) {
    const names = options.map(({ code }) => code.split("'")[1]!)
    expect(optionLetters.filter((_, i) => !JSON.stringify(trace).includes(`delivers ${names[i]}`))).toEqual([answer])
  }
})

test("a count follows the student's code, even where it breaks the protocol", async () => {
  const questions = (await gossipQuestions(labeledGossip)).filter(({ kind }) => kind === 'count')
  expect(questions).not.toEqual([])
  for (const { trace, answer } of questions) {
    const ttls = trace.map(({ event }) => Number(/ttl (\d)/.exec(event)?.[1] ?? 0))
    expect(Number(answer)).toBe(ttls.reduce((sum, ttl) => sum + ttl))
  }
})

test('exactly one option matches the steps in question', async () => {
  const questions = (await gossipQuestions(labeledGossip)).filter((question) => question.kind === 'next-action')
  expect(questions).not.toEqual([])
  for (const { options, steps, trace, answer } of questions) {
    const ending = JSON.stringify(steps.map((step) => trace[step - 1]!.actions))
    expect(optionLetters.filter((_, i) => JSON.stringify(options[i]) === ending)).toEqual([answer])
  }
})

test("a question doesn't ask about a step that's the same in every option", async () => {
  const { parts } = await sampleSheet('ann', { '06b-kademlia': codeFromHints('06b-kademlia') })
  const columns = parts[0]!.questions
    .filter((question) => question.kind === 'next-action')
    .flatMap(({ steps, options }) => steps.map((_, i) => new Set(options.map((option) => JSON.stringify(option[i])))))
  expect(columns).not.toEqual([])
  expect(columns.filter(({ size }) => size === 1)).toEqual([])
})

test('code that handles few topics gets six different questions of its own', async () => {
  const questions = await gossipQuestions(`export class Gossip {
    constructor(host) { this.host = host }
    onCommand() {}
    onMessage(from, { id, ttl }) {
      for (let i = 2; i < ttl; i++) this.host.send(from, { type: 'rumor', id, ttl })
    }
  }`)
  expect(new Set(questions.map(({ given, trace }) => JSON.stringify([given, trace]))).size).toBe(6)
  expect(questions.every((question, i) => isTopicAvailable(question, questions.slice(0, i)))).toBe(false)
})

test('code whose behavior is always random gets the provided listing', async () => {
  const code = labeledGossip.replace('length: ttl', 'length: this.host.random.integer(4)')
  expect((await sampleSheet('ann', { '03-gossip': code })).parts).toMatchObject([{ isProvided: true }])
})

test('two students with the same code get different questions, and one student always gets the same', async () => {
  const code = { '03-gossip': labeledGossip }
  const sheet = await sampleSheet('ann', code)
  expect(await sampleSheet('ann', code)).toEqual(sheet)
  expect((await sampleSheet('bob', code)).parts).not.toEqual(sheet.parts)
})

test("the student's page doesn't depend on the key", async () => {
  const sheet = await sampleSheet('ann', { '03-gossip': labeledGossip })
  const redact = (question: ExamQuestion): ExamQuestion =>
    question.kind === 'removed-line'
      ? { ...question, answer: '', intactTrace: [] }
      : { ...question, answer: '', trace: question.trace.map((row) => ({ ...row, actions: [] })) }
  const parts = sheet.parts.map((part) => ({
    ...part,
    questions: part.questions.map(redact),
    why: { prompt: part.why!.prompt, statements: [], reason: '', consequence: '' },
  }))
  expect(renderSheet('midterm', { ...sheet, parts })).toEqual(renderSheet('midterm', sheet))
})

test('a lab without a syllabus gets recorded events, and a lab without nodes leaves its share to the others', async () => {
  const sheet = await sampleSheet('ann', { '03-gossip': undefined, '08b-scoring': undefined, '09-search': undefined })
  expect(sheet.skippedLabs).toEqual(['08b-scoring'])
  expect(sheet.parts.map(({ questions }) => questions.length)).toEqual([3, 3])
})
