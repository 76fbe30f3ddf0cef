/** Words the questions and notes once, for both the terminal and the summary page. */
import { safeLine } from '../../../shared/safe-text.ts'
import { formatNames } from '../../shared/format-names.ts'
import { formatArgument } from '../../shared/format.ts'
import { letterGradeName, termGradeName } from '../roster/named-columns.ts'
import { displayName } from '../roster/student.ts'
import { quoteStudentId } from '../shell-quote.ts'
import { questionId } from './answers.ts'
import { digest, groupMessages, isQuestion, type Message } from './message.ts'

/** A question or a note, in text that's safe to print. */
export interface Entry {
  /** Changes whenever the entry does. */
  readonly key: string
  readonly isQuestion: boolean
  readonly heading: string
  /** One for each student or upload. */
  readonly items: readonly Item[]
  readonly answers: readonly Answer[]
}

export interface Item {
  readonly lines: readonly string[]
  readonly command?: string | undefined
}

export interface Answer {
  readonly text: string
  readonly command?: string
}

/** @param folder the results directory, as the commands should refer to it */
export function describeMessages(messages: readonly Message[], folder: string): Entry[] {
  const out = `--out ${formatArgument(folder)}`
  return groupMessages(messages).map((group) => {
    const { subject, text } = group[0]!
    const names = group.flatMap(({ student, details = [] }) =>
      student === undefined || details.length > 0 ? [] : displayName(student),
    )
    const detailed = group.filter(({ details = [] }) => details.length > 0).map((each) => describeItem(each, out))
    const heading = clean(subject === undefined ? text : `${subject}: ${text}`)
    const items = [
      ...detailed,
      ...(names.length === 0 ? [] : [{ lines: [formatNames([...new Set(names)], Infinity)] }]),
    ]
    const asks = isQuestion(group[0]!)
    const key = digest([heading, items.map(({ lines }) => lines)])
    return { key, isQuestion: asks, heading, items, answers: asks ? listAnswers(group, out) : [] }
  })
}

function describeItem({ student, details = [], withdraw }: Message, out: string): Item {
  const [first, ...rest] = details
  const name = student === undefined ? '' : `${safeLine(displayName(student), 100)}: `
  const lines = [name + first, ...rest].map(clean)
  if (student === undefined || withdraw === undefined) return { lines }
  const target = `${quoteStudentId(student.id)} ${formatArgument(withdraw.lab)} --upload ${withdraw.id}`
  return {
    lines: [...lines, `if upload ${withdraw.id} is the wrong file, withdraw it, which can lower the grade:`],
    command: `npx peerlab class withdraw ${target} ${out}`,
  }
}

function listAnswers(group: readonly Message[], out: string): Answer[] {
  const { fix, keep, ignores } = group[0]!.question!
  const command = `npx peerlab class answer ${questionId(group)}`
  const answers: Answer[] = [{ text: clean(fix) }]
  if (keep !== undefined) answers.push({ text: `${keep}:`, command: `${command} keep ${out}` })
  if (group.every(({ question }) => question!.canReplace))
    answers.push({ text: "To overwrite the entry with Peerlab's grade:", command: `${command} replace ${out}` })
  const students = new Set(group.flatMap(({ student }) => student?.id ?? []))
  const grades = new Set(group.flatMap(({ question }) => question!.grades))
  if (grades.size === 0 || grades.has(termGradeName) || grades.has(letterGradeName) || ignores === 'manual grades')
    return answers
  const student = students.size === 1 ? quoteStudentId([...students][0]!) : 'STUDENT'
  const grade = grades.size === 1 ? formatArgument([...grades][0]!) : 'LAB'
  // The points are a placeholder, so that pasting the command can't confirm a zero by accident.
  const set = `npx peerlab class set ${student} ${grade} POINTS --why "reviewed" ${out}`
  return [...answers, { text: 'To set a grade yourself:', command: set }]
}

function clean(text: string): string {
  return safeLine(text, Infinity)
}
