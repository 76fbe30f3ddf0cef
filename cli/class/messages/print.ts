/** Prints what a command has to tell the instructor: the new notes, and then either the questions or what to upload. */
import { columns, formatCount } from '../../shared/format.ts'
import type { Output } from '../../shared/output.ts'
import type { UploadList } from '../outputs/upload-list.ts'
import type { Entry, Item } from './describe.ts'

/** The length of each list in the terminal. The summary page has them in full. */
const maxItems = 30

/** @param seen the keys of the notes that have been printed before */
export function printNotes(output: Output, entries: readonly Entry[], seen: readonly string[] = []): void {
  for (const { heading, items } of entries.filter(({ isQuestion, key }) => !isQuestion && !seen.includes(key))) {
    const lines = listItems(items)
    if (lines.length === 1) output.line(`${heading} ${lines[0]}`)
    else for (const line of [heading, ...lines.map((each) => `  ${each}`)]) output.line(line)
  }
}

interface QuestionOptions {
  readonly hasPlatform: boolean
  /** Whether to leave out the commands, which only work once a run has stored the question. */
  readonly isDryRun?: boolean
}

/** Returns whether there are any questions. */
export function printQuestions(output: Output, entries: readonly Entry[], options: QuestionOptions): boolean {
  const { hasPlatform, isDryRun } = options
  const questions = entries.filter(({ isQuestion }) => isQuestion)
  if (questions.length === 0) return false
  output.line('')
  const effect = hasPlatform ? 'empty and in no import' : 'empty'
  output.line(`Peerlab has ${formatCount(questions.length, 'questions')}. The grades in doubt are ${effect}.`)
  for (const [i, { heading, items, answers }] of questions.entries()) {
    const shown = answers.filter(({ command }) => !isDryRun || command === undefined)
    const steps = shown.flatMap(({ text, command }) => (command === undefined ? text : [text, `  ${command}`]))
    output.line('')
    output.line(`${i + 1}. ${heading}`)
    for (const line of [...listItems(items).map((each) => `  ${each}`), ...steps]) output.line(`   ${line}`)
  }
  return true
}

export function printUploads(output: Output, { fresh, earlier, blocked }: UploadList, folder: string): void {
  if (fresh.length > 0) {
    output.line(`Upload these files from ${folder}, in this order:`)
    for (const line of columns(fresh.map(({ path, destination }) => [path, destination]))) output.line(line)
  }
  const paths = earlier.map(({ path }) => path).join(', ')
  if (paths !== '')
    output.line(`Upload these ${fresh.length > 0 ? 'too' : `from ${folder}`}, unless you already have: ${paths}.`)
  else if (fresh.length === 0) output.line('Nothing new to upload.')
  for (const line of blocked) output.line(line)
}

function listItems(items: readonly Item[]): string[] {
  const shown = items.slice(0, maxItems).flatMap(({ lines: [first, ...rest], command }) => {
    const more = command === undefined ? rest : [...rest, `  ${command}`]
    return [first!, ...more.map((line) => `  ${line}`)]
  })
  return items.length > maxItems ? [...shown, `and ${items.length - maxItems} more (see index.html)`] : shown
}
