/** Finds the columns that a person filled in, but that we don't read. */
import { fullLine } from '../../../shared/safe-text.ts'
import { isGradebookExport, worksheetOf } from './moodle-worksheet.ts'
import { detectFormat } from './platform-sheets.ts'
import type { Table } from './read-table.ts'
import { isKnownColumn } from './roster-columns.ts'

interface ExportFormat {
  /** Each of these matches a header or a row's label, so that a file that only resembles the export doesn't count. */
  readonly signature: readonly RegExp[]
  /** Matches the headers that the platform writes, apart from those that any roster can have. */
  readonly headers: RegExp
}

const worksheetHeaders = [
  ...['Department', 'Institution', 'Phone', 'Mobile phone', 'City/town', 'Country', 'Status', 'Marker', 'Online text'],
  ...['Allow submissions from', 'Due date', 'Cut-off date', 'Time limit', 'Marking workflow state', 'Last modified .*'],
  ...['Grade', 'Scale', 'Maximum grade', 'Grade can be changed', 'Feedback comments'],
]

/** Unlike `platformSheets`, this includes the exports that can't be imported again. */
const exportFormats: { readonly [name: string]: ExportFormat } = {
  canvas: {
    signature: [/^Section$/, /^Points Possible$/],
    headers:
      /^(?:Section|Integration ID|Root Account|Notes)$| \(\d+\)$|(?:Current|Final|Override) (?:Score|Points|Grade|Status)/,
  },
  moodleWorksheet: {
    signature: [/^Last modified \(grade\)$/],
    headers: new RegExp(`^(?:${worksheetHeaders.join('|')})$`, 'i'),
  },
  moodleGradebook: {
    signature: [/^Last downloaded from this course$/],
    headers: /^(?:Department|Institution|Suspended|Last downloaded .*)$|\(.+\)$/,
  },
  moodleQuiz: {
    signature: [/^Completed$/, /^Grade\/\d/],
    headers: /^(?:Department|Institution|Stat(?:e|us)|Started(?: on)?|Completed|Time taken|Duration)$|\/\d/,
  },
  blackboard: {
    signature: [/^Username$/, /^Last Access$|\[Total Pts: /],
    headers: /^(?:Last Access|Availability|Child Course ID|Grading Notes|Feedback to Learner|\w+ Format)$|\|\d+$/,
  },
  brightspace: {
    signature: [/^End-of-Line Indicator$/],
    headers: /^End-of-Line|^Section| (?:Grade|Numerator|Denominator|Symbol)\b/,
  },
  gradescope: {
    signature: [/Lateness \(H:M:S\)$/],
    headers:
      /^(?:Sections?|section_name|Total Score|Status|Submission ID|\w+ Count)$|(?:Max Points|Submission Time|H:M:S\)|pts\))$/,
  },
  sakai: { signature: [/^Display ID$/], headers: /^(?:Display ID|grade|Late submission)$/ },
  teams: {
    signature: [/^Assignments$/, /^Due Date$/, /^Tag$/],
    headers: /^(?:Assignments|Due Date|Tag|Status|Feedback|(?:Max )?Points|Percent)$/,
  },
  github: { signature: [/^github_id$/], headers: /^(?:github_id|section)$/ },
}

/** The roster fields that no platform exports under these names. */
const ourHeader = /^(?:handed.in|extension|submission|formerly)$/i

/** Returns the indexes of the columns that a platform wrote. There are none if a person made the whole file. */
export function findExportedColumns(table: Table): number[] {
  const { header, rows } = table
  const columns = [...header.keys()]
  const labels = [...header, ...rows.map(({ cells }) => cells[0]!)]
  const hasLabel = (pattern: RegExp): boolean => labels.some((label) => pattern.test(label))
  const format = Object.values(exportFormats).find(({ signature }) => signature.every(hasLabel))
  if (format !== undefined) {
    // Gradescope's export of a course has "Quiz" beside "Quiz - Max Points".
    const isExported = (name: string): boolean =>
      format.headers.test(name) ||
      header.includes(`${name} - Max Points`) ||
      (isKnownColumn(name) && !ourHeader.test(name))
    return columns.filter((column) => isExported(header[column]!))
  }
  // We don't know all of Moodle's translated headers, so there we only notice a column that was added at the end.
  if (isGradebookExport(table)) return columns
  const worksheet = worksheetOf(table)
  const isMoodle = detectFormat(header)?.platform === 'moodle' || !isKnownColumn(header[0]!)
  return worksheet !== undefined && isMoodle ? columns.slice(0, (worksheet.last ?? Infinity) + 1) : []
}

/** Returns a label for each filled column that's neither read nor a platform's. */
export function listUnreadColumns(table: Table, read: readonly number[], rows = table.rows): string[] {
  const accountedFor = [...read, ...findExportedColumns(table)]
  return table.header.flatMap((_, column) => {
    if (accountedFor.includes(column) || rows.every(({ cells }) => cells[column] === '')) return []
    return labelColumn(table, column)
  })
}

export function labelColumn({ header }: Table, column: number): string {
  return header[column] === '' ? `column ${column + 1}` : `"${fullLine(header[column]!)}"`
}
