import { legacyHookDecode } from '@exodus/bytes/encoding-browser.js'
import { decodeText, isUtf8, type DecodedText } from '../../../shared/decode-text.ts'

const nonAsciiBytes = /((?:[\xc2-\xdf][\x80-\xbf]|[\xe0-\xef][\x80-\xbf]{2}|[\xf0-\xf4][\x80-\xbf]{3})+)|[\x80-\xff]/g

/**
 * Like {@link decodeText}, but also reads a lab file that the practice editor saved with its edited lines in UTF-8 and
 * the rest in a code page. In any one encoding, a name that's on both kinds of line would no longer match itself.
 */
export function decodeLabFile(bytes: Uint8Array, name: string): DecodedText {
  const decoded = decodeText(bytes, name)
  if (decoded.encoding.startsWith('utf-16') || isUtf8(bytes)) return decoded
  const byteString = Array.from(bytes, (byte) => String.fromCharCode(byte)).join('')
  const text = byteString.replace(nonAsciiBytes, (match, utf8: string | undefined, at: number) =>
    legacyHookDecode(bytes.subarray(at, at + match.length), utf8 === undefined ? 'windows-1252' : 'utf-8'),
  )
  return { text, encoding: 'windows-1252' }
}
