import { existsSync } from 'node:fs'
import type { DecodedText } from '../../../shared/decode-text.ts'
import { fileKinds, structureLimits } from '../../../shared/file-limits.ts'
import { UsageError } from '../../shared/failure.ts'
import { decodeInput, readInput } from '../../shared/read-input.ts'

export interface CsvSource {
  readonly file: string
  /** What error messages call the file, such as `roster`. */
  readonly noun: string
  /** Describes the expected format. */
  readonly hint: string
}

/** Reads a file as {@link decodeInput} does. Throws if it's unreadable, too large, or a spreadsheet workbook. */
export function readCsvText({ file, noun, hint }: CsvSource, codePage?: string): DecodedText {
  if (!existsSync(file))
    throw new UsageError(`Couldn't find the ${noun} ${file}.`, `Save it there, or correct the path. ${hint}`)
  const bytes = readInput(file, { ...fileKinds.table, noun }, hint)
  if (isWorkbook(bytes)) {
    throw new UsageError(
      `The ${noun} must be a CSV file, but ${file} is a spreadsheet workbook.`,
      'Open it in your spreadsheet app and save it as "CSV UTF-8".',
    )
  }
  const decoded = decodeInput(bytes, file, codePage)
  if (hasTooManyLines(decoded.text))
    throw new UsageError(
      `The ${noun} ${file} has more than ${structureLimits.lines.toLocaleString('en-US')} lines.`,
      `Check that it's the right file. ${hint}`,
    )
  return decoded
}

/** Skips empty rows, because a spreadsheet can export a million of them. */
function hasTooManyLines(text: string): boolean {
  const filledLine = /[^\s,;"][^\r\n]*/g
  let count = 0
  while (count <= structureLimits.lines && filledLine.test(text)) count++
  return count > structureLimits.lines
}

/** Detects workbooks by their magic bytes: ZIP for current formats, and OLE for legacy ones. */
function isWorkbook(bytes: Uint8Array): boolean {
  const magic = Buffer.from(bytes.subarray(0, 4)).toString('latin1')
  return magic === 'PK\x03\x04' || magic === '\xd0\xcf\x11\xe0'
}
