import { LocalSubject } from '@peerlab/engine/judging'
import { expect, test } from 'vitest'
import { formatActions, formatQuestion } from '../../../cli/grading/format-questions.ts'
import { contractOf } from '../../../cli/grading/lab/contract-of.ts'
import { writeQuiz } from '../../../course/labs/quiz.ts'
import { examLabs } from '../../cli/support/sample-sheets.ts'
import { solutionOf } from '../../support/solutions.ts'

test.each(examLabs)('each question of %s shows its run, and only its answer matches that run', async (lab) => {
  const solution = { ...(await solutionOf(lab)) }
  const questions = await writeQuiz(await contractOf(lab), async () => new LocalSubject(solution), 5)
  expect(questions).toHaveLength(3)
  for (const question of questions!) {
    for (const { event } of question.run!.trace) expect(formatQuestion(question)).toContain(event)
  }
  for (const { options, answer, run } of questions!.filter((question) => question.options)) {
    const actions = formatActions(run!)
    expect(options!.filter((option) => option.split('\n').every((step) => actions.includes(step)))).toEqual([answer])
  }
})
