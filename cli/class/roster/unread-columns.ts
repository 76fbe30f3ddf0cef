/** Finds the columns that a person filled in, but that we don't read. */
import { fullLine } from '../../../shared/safe-text.ts'
import { isGradebookExport, worksheetOf } from './moodle-worksheet.ts'
import { detectFormat } from './platform-sheets.ts'
import type { Table } from './read-table.ts'
import { isKnownColumn } from './roster-columns.ts'

/** For each platform, a header or a row's label that only its export has, and the headers that it writes. */
const exportFormats: { readonly [platform: string]: readonly [signature: RegExp, headers: RegExp] } = {
  canvas: [
    /^Points Possible$/,
    /^(?:Section|Integration ID|Root Account|Notes)$| \(\d+\)$|(?:Current|Final|Override) (?:Score|Points|Grade|Status)/,
  ],
  moodle: [
    /^Last modified \(grade\)$/,
    /^(?:Department|Institution|(?:Mobile p|P)hone|City\/town|Country|Status|Allow submissions from|(?:Due|Cut-off) date|Time limit|Mark(?:er|ing workflow state)|Scale|(?:Maximum )?[Gg]rade(?: can be changed)?|Online text|Last modified .*|Feedback comments)$/,
  ],
  blackboard: [
    /^Last Access$|\[Total Pts: /,
    /^(?:Last Access|Availability|Child Course ID|Grading Notes|Feedback to Learner|\w+ Format)$|\|\d+$/,
  ],
  brightspace: [/^End-of-Line Indicator$/, /^End-of-Line|^Section| (?:Grade|Numerator|Denominator|Symbol)\b/],
  // The course's export names a column after each assignment.
  gradescope: [/Lateness \(H:M:S\)$/, /./],
  sakai: [/^Display ID$/, /^(?:Display ID|grade|Late submission)$/],
  teams: [/^Assignments$/, /^(?:Assignments|Due Date|Tag|Status|Feedback|(?:Max )?Points|Percent)$/],
  github: [/^github_id$/, /^(?:github_id|section)$/],
}

/** Returns a test for the columns that a platform wrote, or undefined if the table isn't a platform's export. */
export function findExportedColumns(table: Table): ((column: number) => boolean) | undefined {
  const { header, rows } = table
  const labels = [...header, ...rows.map(({ cells }) => cells[0]!)]
  const format = Object.values(exportFormats).find(([signature]) => labels.some((label) => signature.test(label)))
  if (format !== undefined) return (column) => format[1].test(header[column]!) || isKnownColumn(header[column]!)
  if (isGradebookExport(table)) return () => true
  // We don't know every header of a translated worksheet, so we only notice a column that was added at its end.
  const worksheet = worksheetOf(table)
  const isTranslated = detectFormat(header)?.platform === 'moodle' || !isKnownColumn(header[0]!)
  return worksheet && isTranslated ? (column) => column <= (worksheet.last ?? Infinity) : undefined
}

/** Returns a label for each filled column that's neither read nor a platform's. */
export function listUnreadColumns(table: Table, read: readonly number[], rows = table.rows): string[] {
  const isExported = findExportedColumns(table)
  return table.header.flatMap((_, column) => {
    if (read.includes(column) || isExported?.(column) || rows.every(({ cells }) => cells[column] === '')) return []
    return labelColumn(table, column)
  })
}

export function labelColumn({ header }: Table, column: number): string {
  return header[column] === '' ? `column ${column + 1}` : `"${fullLine(header[column]!)}"`
}
