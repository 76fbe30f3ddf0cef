import { expect, test } from 'vitest'
import { answerKey } from '../../../../cli/class/exam/sheet.ts'
import { isTopicAvailable, overlaps } from '../../../../course/labs/exam/overlap.ts'
import { codeFromHints, examLabs, sampleSheet } from '../../support/sample-sheets.ts'

test.each(examLabs)('%s gives six questions on the reference solution, and on code from the hints', async (lab) => {
  for (const code of [undefined, codeFromHints(lab)]) {
    const { isProvided, questions, listing, why } = (await sampleSheet('ann', { [lab]: code })).parts[0]!
    expect(isProvided).toBe(code === undefined)
    expect(questions).toHaveLength(6)
    expect(why).toBeDefined()
    for (const [i, question] of questions.entries()) {
      const earlier = questions.slice(0, i)
      expect(isTopicAvailable(question, earlier)).toBe(true)
      expect(earlier.filter((other) => overlaps(question, other))).toEqual([])
    }
    const marked = questions.flatMap((question) => (question.kind === 'removed-line' ? question.options : []))
    expect(listing[0]!.lines.map(({ number }) => number)).toEqual(
      expect.arrayContaining(marked.map(({ line }) => line)),
    )
  }
})

test('students with consecutive IDs get evenly spread answers', async () => {
  const answers: string[] = []
  for (let id = 1000; id < 1030; id++)
    answers.push(...answerKey(await sampleSheet(`s${id}`, { '03-gossip': undefined })))
  for (const pattern of [/[A-E]/, /\d/]) {
    const group = answers.filter((answer) => pattern.test(answer))
    const counts = [...Map.groupBy(group, (answer) => answer).values()].map(({ length }) => length)
    expect(counts.length).toBeGreaterThanOrEqual(5)
    expect(Math.max(...counts) / group.length).toBeLessThan(0.3)
  }
})
