/** Finds the rows in which a person may have excused a student, so that we don't give them a 0 without asking. */
import { safeLine } from '../../../shared/safe-text.ts'
import { ask, type Case, type Message } from '../messages/message.ts'
import { isBlank } from './cells.ts'
import { normalizeHeader } from './column-names.ts'
import type { Table, TableRow } from './read-table.ts'
import { findExportedColumns, labelColumn } from './unread-columns.ts'

/** The starts of words such as "excused" and "waived", in the languages of our rosters. */
const stems =
  'excus|exempt|waive|mitigat|extenuat|defer|entschuldigt|befreit|dispens|justifié|justificad|giustificat|e[sx]ent|' +
  'isent|esoner|vrijstel|vrijgest|scutit|mazeret|muaf|освобожд|звільн'
const excusal = new RegExp(`(?<!\\p{L})(?:${stems})|^(?:exc?|ill|sick)\\.?$|免除|免考|면제`, 'iu')
const illness = /(?<!\p{L})(?:sick|illness|medical|krank|malad|enferm|ziek|sjuk)/iu
/** In these columns, a word about illness names a subject, as in "Medical Informatics". */
const studiesHeader =
  /^(?:(?:degree|study) )?(?:program(?:me)?|major|minor|degree|department|faculty|school|studiengang|carrera|opleiding)$/
/** These columns waive a payment, not an assignment. */
const paymentHeader = /\b(?:fees?|tuition)\b/
const negation = /^(?:n|0|false|nein|non)$/i

export interface Excusal {
  /** Quotes the cell, and names its column. */
  readonly detail: string
  /** The whole cell, which `detail` may shorten. */
  readonly cell: string
  /** Whether the whole column is for excusals, so that it's no passing remark. */
  readonly hasColumn: boolean
}

/**
 * @param skipped the columns that can't have one, such as those with names
 * @param timed the columns that we read for times or statuses. Their headers say nothing, but a cell may have a word instead.
 */
export function excusalFinder(
  table: Table,
  skipped: readonly number[],
  timed: readonly number[] = [],
): (row: TableRow) => Excusal[] {
  const headers = table.header.map(normalizeHeader)
  const searched = [...headers.keys()].filter((i) => !skipped.includes(i) && !paymentHeader.test(headers[i]!))
  const mayExcuse = (text: string, i: number): boolean =>
    excusal.test(text) || (illness.test(text) && !studiesHeader.test(headers[i]!))
  const unmarked = [...findExportedColumns(table), ...timed]
  const marked = searched.filter((i) => !unmarked.includes(i) && mayExcuse(table.header[i]!, i))
  return ({ cells }) => {
    const isMarked = (i: number): boolean => marked.includes(i) && !isBlank(cells[i]!) && !negation.test(cells[i]!)
    return searched
      .filter((i) => isMarked(i) || mayExcuse(cells[i]!, i))
      .map((i) => ({
        detail: `"${safeLine(cells[i]!, 60)}" in ${labelColumn(table, i)}`,
        cell: cells[i]!,
        hasColumn: isMarked(i),
      }))
  }
}

/** @param classRoster identifies the roster if it's the whole class's. One answer then covers later assignments too. */
export function askAboutExcusal(
  { detail, cell, hasColumn }: Excusal,
  about: Pick<Case, 'student' | 'grades'>,
  classRoster?: string,
): Message {
  const lastingFacts = classRoster === undefined ? undefined : [classRoster, detail, cell]
  const topic = {
    kind: 'excusal',
    text: "These students may be excused, but Peerlab doesn't read that here.",
    fix: 'If so, list them under "excused" in the class file, and grade again.',
    keep: `To count their grades as they are${lastingFacts ? ', in later assignments too' : ''}`,
    unless: hasColumn ? 'full points' : 'any points',
  } as const
  return ask(topic, { ...about, facts: detail, lastingFacts, details: [detail] })
}
