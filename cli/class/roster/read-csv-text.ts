import { readFileSync } from 'node:fs'
import { decodeText, type DecodedText } from '../../../shared/decode-text.ts'
import { UsageError } from '../../shared/failure.ts'

export interface CsvSource {
  readonly file: string
  /** What error messages call the file, such as `roster`. */
  readonly noun: string
  /** Describes the expected format. */
  readonly hint: string
}

const maxBytes = 20 * 1024 * 1024

/** Reads a file in any common encoding. Throws if it's unreadable, larger than 20 MB, or a spreadsheet workbook. */
export function readCsvText({ file, noun, hint }: CsvSource, fallbackEncoding?: string): DecodedText {
  let bytes: Uint8Array
  try {
    bytes = readFileSync(file)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT')
      throw new UsageError(`Couldn't find the ${noun} ${file}.`, `Save it there, or correct the path. ${hint}`, error)
    const reason = error instanceof Error ? error.message : String(error)
    throw new UsageError(`Couldn't read the ${noun} ${file}: ${reason}`, hint, error)
  }
  if (bytes.length > maxBytes) throw new UsageError(`The ${noun} ${file} is larger than 20 MB.`, hint)
  if (isWorkbook(bytes)) {
    throw new UsageError(
      `The ${noun} must be a CSV file, but ${file} is a spreadsheet workbook.`,
      'Open it in your spreadsheet app and save it as "CSV UTF-8".',
    )
  }
  return decodeText(bytes, fallbackEncoding)
}

/** Detects workbooks by their magic bytes: ZIP for current formats, and OLE for legacy ones. */
function isWorkbook(bytes: Uint8Array): boolean {
  const magic = Buffer.from(bytes.subarray(0, 4)).toString('latin1')
  return magic === 'PK\x03\x04' || magic === '\xd0\xcf\x11\xe0'
}
