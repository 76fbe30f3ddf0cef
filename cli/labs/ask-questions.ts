import { createInterface } from 'node:readline/promises'
import { isAnswer, isRight, type Question } from '@peerlab/engine/judging'
import type { Context } from '../shared/context.ts'
import { exitCodes } from '../shared/failure.ts'
import { Grader } from '../grading/grader.ts'
import { asked } from '../grading/questions-in-words.ts'
import { askedLab } from './asked-lab.ts'
import { contractOf } from '../grading/lab/contract-of.ts'
import { foldersOf } from '../grading/lab/lab-folders.ts'
import { ProgressFile } from './progress.ts'
import { latinOf } from './watch/keys.ts'

/** `peerlab lab questions`: asks about a run of the student's own code, and says what the trace says. */
export async function askQuestions(context: Context, lab: string | undefined): Promise<void> {
  const { out } = context
  const manifest = askedLab(lab, new ProgressFile())
  if ((await contractOf(manifest.id)).questions === undefined) {
    out.line(`${manifest.id} has no questions: continue with npx peerlab lab next`)
    return
  }
  const grader = new Grader()
  try {
    const folder = foldersOf(manifest.id).work
    const { questions = [] } = await grader.grade(manifest, { folder, tasks: [], questions: true })
    const [first] = questions
    if (first === undefined) {
      out.line(`There is nothing to ask about ${manifest.id} yet: its code has to complete a run first.`)
      out.line(`See what is missing with: npx peerlab lab watch ${manifest.id}`)
      process.exitCode = exitCodes.checksFailed
      return
    }
    out.line(`Look at this run of your own code, then answer:\n  npx peerlab open "${first.replay}"`)
    out.line('Play it to the end. Its events and messages are under "More".\n')
    if (process.stdin.isTTY) {
      const lines = createInterface({ input: process.stdin, output: process.stdout })
      await askEach(context, questions, () => lines.question('   > ')).finally(() => lines.close())
    } else for (const [i, question] of questions.entries()) out.line(`${i + 1}. ${asked(question)}`)
  } finally {
    await grader.close()
  }
}

/**
 * Asks until an answer can be one. An empty answer shows the right one.
 *
 * @param readLine what somebody types next
 */
export async function askEach(
  { out }: Context,
  questions: readonly Question[],
  readLine: () => Promise<string>,
): Promise<void> {
  /** The letter of an option may be typed in another keyboard layout. */
  const answerTo = async (question: Question): Promise<string> => {
    const given = await readLine()
    return isAnswer(question, given) ? given : latinOf(given)
  }
  let right = 0
  for (const [i, question] of questions.entries()) {
    out.line(`${out.bold(`${i + 1}.`)} ${asked(question)}`)
    let given = await answerTo(question)
    while (given.trim() !== '' && !isAnswer(question, given)) {
      out.line(`   ${question.options === undefined ? 'The answer is a number.' : 'Type one of the letters.'}`)
      given = await answerTo(question)
    }
    if (isRight(question, given)) {
      right++
      out.line(`   ${out.green('Right.')} ${question.because}\n`)
    } else
      out.line(
        `   ${given.trim() === '' ? 'It is' : out.yellow('No: it is')} ${question.answer}. ${question.because}\n`,
      )
  }
  out.line(`${right} of ${questions.length} right.`)
}
