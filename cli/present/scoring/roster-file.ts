/** Reads and writes a workshop's roster. The presenter edits it too, so we keep their rows and columns. */
import { existsSync } from 'node:fs'
import { writeAtomically } from '../../../shared/write-atomically.ts'
import { cleanCell } from '../../class/roster/cells.ts'
import { normalizeHeader } from '../../class/roster/column-names.ts'
import { readCsvText } from '../../class/roster/read-csv-text.ts'
import { readTable } from '../../class/roster/read-table.ts'
import { csvRows } from '../../shared/csv-cells.ts'
import { UsageError } from '../../shared/failure.ts'

const headers = { id: 'id', name: 'display_name', claimedId: 'student_id', formerly: 'formerly', seed: 'seed' } as const

type Field = keyof typeof headers

/** A row has a `claimedId` only if the ID that its participant gave is already another row's. */
export type Row = Record<Field, string> & { readonly others: readonly string[] }

export interface RosterFile {
  /** The headers of the presenter's own columns, whose cells are in each row's `others`. */
  readonly otherHeaders: readonly string[]
  readonly rows: readonly Row[]
}

const fields = Object.keys(headers) as Field[]

export const createRow = (): Row => ({ id: '', name: '', claimedId: '', formerly: '', seed: '', others: [] })

/** Returns undefined if the file doesn't exist. */
export function readRosterFile(file: string): RosterFile | undefined {
  if (!existsSync(file)) return undefined
  const hint = `Keep its "${headers.id}" and "${headers.name}" columns, or delete it to start over.`
  const fieldOf = (header: string): Field | undefined =>
    fields.find((field) => normalizeHeader(headers[field]) === normalizeHeader(header))
  const { text } = readCsvText({ file, noun: 'roster', hint })
  const { header = [], rows = [] } = readTable(text, file, (name) => fieldOf(name) !== undefined) ?? {}
  const columns = header.map(fieldOf)
  const missing = (['id', 'name'] as const).find((field) => !columns.includes(field))
  if (missing !== undefined) throw new UsageError(`The roster ${file} has no "${headers[missing]}" column.`, hint)
  const isOther = (_: string, column: number): boolean => columns[column] === undefined
  return {
    otherHeaders: header.filter(isOther),
    rows: rows.map(({ cells }) => {
      const row = { ...createRow(), others: cells.filter(isOther) }
      for (const field of fields) row[field] = cleanCell(cells[columns.indexOf(field)] ?? '')
      return row
    }),
  }
}

export function writeRosterFile(file: string, { otherHeaders, rows }: RosterFile): void {
  const lines = rows.map((row) => [
    // Participants draw their own incident seeds, so the roster assigns none.
    ...fields.map((field) => (field === 'seed' ? row.seed || 'any' : row[field])),
    ...otherHeaders.map((_, column) => ({ kept: row.others[column] ?? '' })),
  ])
  writeAtomically(file, `\ufeff${csvRows([[...Object.values(headers), ...otherHeaders], ...lines])}`)
}
