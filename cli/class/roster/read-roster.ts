import { readFileSync } from 'node:fs'
import { WrongUse } from '../../shared/failure.ts'
import { decodeText } from '../../../shared/decode-text.ts'
import { parseRoster, rosterExample, type Roster, type RosterOptions } from './roster.ts'

const mostBytes = 20 * 1024 * 1024

/** Reads a roster. Throws, with the line, for what would give somebody the wrong mark. */
export function readRoster(file: string, options: RosterOptions = {}): Roster {
  let bytes: Uint8Array
  try {
    bytes = readFileSync(file)
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error)
    throw new WrongUse(`The roster ${file} cannot be read: ${why}`, rosterExample, error)
  }
  if (bytes.length > mostBytes) throw new WrongUse(`The roster ${file} is larger than 20 MB.`, rosterExample)
  checkKind(bytes, file)
  const { text, encoding } = decodeText(bytes, options.encoding)
  const roster = parseRoster(text, file, options)
  if (encoding === undefined || encoding.startsWith('utf-16') || options.encoding !== undefined) return roster
  const sample = roster.students.find(({ name }) => /[^\0-\x7f]/.test(name))?.name
  const shown = sample === undefined ? '' : `, which makes a name "${sample}"`
  const remark = `The roster is not in UTF-8. It was read as ${encoding}${shown}; --encoding says another one.`
  return { ...roster, remarks: [remark, ...roster.remarks] }
}

/** A workbook is a ZIP archive, or in its old form an OLE file. */
function checkKind(bytes: Uint8Array, file: string): void {
  const start = Buffer.from(bytes.subarray(0, 4)).toString('latin1')
  if (start !== 'PK\x03\x04' && start !== '\xd0\xcf\x11\xe0') return
  throw new WrongUse(
    `The roster ${file} is a workbook, and no CSV file.`,
    'Open it in your spreadsheet and save the sheet as "CSV UTF-8".',
  )
}
