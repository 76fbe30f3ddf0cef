// In a browser, this entry point uses the built-in decoders, so pages don't download any tables.
import { getBOMEncoding, legacyHookDecode, TextDecoder } from '@exodus/bytes/encoding-browser.js'
import { FileRefused } from './file-refused.ts'

export interface DecodedText {
  readonly text: string
  /** The encoding's label, such as `utf-8`. */
  readonly encoding: string
}

/**
 * Decodes a user's file. A byte order mark wins, valid UTF-8 is UTF-8, and anything else is in `codePage`. We don't
 * detect the code page, because statistical detectors misread short rosters.
 *
 * @param name what an error message calls the file
 * @throws FileRefused if the file is UTF-16 without a mark, which would otherwise pass for UTF-8
 */
export function decodeText(bytes: Uint8Array, name: string, codePage = 'windows-1252'): DecodedText {
  if (isUnmarkedUtf16(bytes)) throw new FileRefused(`${name} is UTF-16 without a byte order mark.`, 'Save it as UTF-8.')
  const encoding = getBOMEncoding(bytes) ?? (isUtf8(bytes) ? 'utf-8' : codePage)
  return { text: legacyHookDecode(bytes, encoding), encoding }
}

/** In UTF-16, each ASCII character comes with a zero byte. */
export function isUnmarkedUtf16(start: Uint8Array): boolean {
  return getBOMEncoding(start) === null && /(?:[\t\n\r -~]\0){3}/.test(String.fromCharCode(...start.subarray(0, 256)))
}

/** Browsers don't have the `isUtf8` of `node:buffer`. */
export function isUtf8(bytes: Uint8Array): boolean {
  try {
    new TextDecoder('utf-8', { fatal: true }).decode(bytes)
    return true
  } catch {
    return false
  }
}
