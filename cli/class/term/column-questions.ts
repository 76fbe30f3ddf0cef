import { isDeepStrictEqual } from 'node:util'
import { safeLine } from '../../../shared/safe-text.ts'
import { inputRequiredError, type CliError } from '../../shared/failure.ts'
import type { ImportSheet } from '../roster/import-sheet.ts'
import { columnKey } from '../roster/named-columns.ts'
import { isWorksheet } from '../roster/platform-sheets.ts'
import { spellingFor } from '../spell-option.ts'
import { labAssignments, type StoredTerm } from './assignment.ts'

/** Why a grade has no column on the platform. */
export type ColumnQuestion = {
  readonly grade: string
  readonly sheet: ImportSheet
  /** The headers that could answer it, likeliest first. */
  readonly candidates: readonly string[]
} & (
  | { readonly kind: 'unclear' }
  | { readonly kind: 'gone' | 'percentage'; readonly header: string }
  | { readonly kind: 'shared'; readonly header: string; readonly grades: readonly string[] }
)

/** Asks about one roster at a time, because each has its own `columns`. */
export function askAboutColumns(all: readonly ColumnQuestion[], term: StoredTerm): CliError | undefined {
  if (all.length === 0) return undefined
  const questions = all.filter(({ sheet }) => isDeepStrictEqual(sheet.marks, all[0]!.sheet.marks))
  const message = [...new Set(questions.map(describe))].join('\n')
  if (questions.some(({ kind, sheet }) => kind === 'shared' && isWorksheet(sheet))) {
    return inputRequiredError(
      message,
      'A Moodle worksheet holds one grade. Give each its own Moodle assignment and worksheet, or list the labs in one assignment.',
    )
  }
  if (questions.some(({ kind }) => kind === 'percentage'))
    return inputRequiredError(
      message,
      "Change the column's Primary Display to Score, and download the gradebook again.",
    )
  const labs = labAssignments(term).flatMap((each) => each.labs)
  const open = questions.filter(({ kind, candidates }) => kind !== 'shared' || candidates.length > 0)
  // Offering a single line would invite pasting it unread.
  const lines = Array.from({ length: Math.max(1, ...open.map(({ candidates }) => candidates.length)) }, (_, i) => {
    const answers = open.map(
      ({ grade, candidates }) => [columnKey(grade, labs), candidates[i] ?? candidates[0] ?? '<its header>'] as const,
    )
    return `  ${spellingFor(term.settings)('columns', Object.fromEntries(answers))}`
  })
  const has = (kind: ColumnQuestion['kind']): boolean => questions.some((each) => each.kind === kind)
  const fixes = [
    has('gone') && 'If the export was filtered, export the whole gradebook again.',
    `To choose, check the headers and add ${lines.length > 1 ? 'one of these' : 'this'}, merged with any columns that you have already chosen:`,
    ...lines,
    has('shared') && 'Each assignment needs its own column, and the import creates one if you choose none.',
    (has('unclear') || has('gone')) &&
      "You can also name any other header. If there's no such column, create it on the platform, and export again.",
  ]
  return inputRequiredError(message, fixes.filter(Boolean).join('\n'))
}

function describe(question: ColumnQuestion): string {
  const { grade, candidates } = question
  const quote = (header: string): string => `"${safeLine(header, 200)}"`
  const options = candidates.map(quote).join(' or ')
  if (question.kind === 'unclear') {
    const doubt = candidates.length === 1 ? ", or if that's another assignment's" : ''
    return `Peerlab can't tell if the column for ${grade} is ${options}${doubt}.`
  }
  if (question.kind === 'shared')
    return `${question.grades.join(' and ')} would overwrite each other in the column ${quote(question.header)}.`
  if (question.kind === 'percentage')
    return `The column for ${grade}, ${quote(question.header)}, has percentages, but Peerlab reads and writes points.`
  const guess = options === '' ? '' : ` Is it now ${options}?`
  return `The roster no longer has ${quote(question.header)}, which was the column for ${grade}.${guess}`
}
