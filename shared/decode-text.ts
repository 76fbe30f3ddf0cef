export interface DecodedText {
  readonly text: string
  /** The encoding's WHATWG name. Absent for UTF-8. */
  readonly encoding?: string
}

const byteOrderMarks: readonly (readonly [encoding: string, ...bom: number[]])[] = [
  ['utf-8', 0xef, 0xbb, 0xbf],
  ['utf-16le', 0xff, 0xfe],
  ['utf-16be', 0xfe, 0xff],
]

/** The Windows code page for Western Europe and the Americas, and by far the most common legacy encoding. */
const defaultCodePage = 'windows-1252'

/**
 * Decodes a user's file, in Node or in a browser. It detects UTF-16 by its byte order mark or by alternating zero
 * bytes, then tries UTF-8, and finally uses `fallbackEncoding` or {@link defaultCodePage}. Legacy code pages can't be
 * detected from the content, so callers should tell the user which encoding was assumed.
 *
 * A statistical detector isn't safe here. `chardet` reads "Agnès" as "Agnčs" in a short roster, garbles the mixed files
 * that `encodeEdit` writes, and would change the hidden tests of a binary key.
 */
export function decodeText(bytes: Uint8Array, fallbackEncoding?: string): DecodedText {
  const encoding = detectUtf16(bytes)
  if (encoding !== undefined) return { text: new TextDecoder(encoding).decode(bytes), encoding }
  try {
    return { text: new TextDecoder('utf-8', { fatal: true }).decode(bytes) }
  } catch {
    if (fallbackEncoding !== undefined)
      return { text: new TextDecoder(fallbackEncoding).decode(bytes), encoding: fallbackEncoding }
    return { text: decodeMixed(bytes), encoding: defaultCodePage }
  }
}

/** Returns the UTF-16 variant that these bytes start with, or undefined if they aren't UTF-16. */
export function detectUtf16(bytes: Uint8Array): string | undefined {
  const bomEncoding = byteOrderMarks.find(([, ...bom]) => bom.every((byte, i) => bytes[i] === byte))?.[0]
  return bomEncoding === undefined ? detectUtf16WithoutBom(bytes) : bomEncoding === 'utf-8' ? undefined : bomEncoding
}

/** In UTF-16, every Latin letter includes a zero byte, whereas UTF-8 text has none. */
function detectUtf16WithoutBom(bytes: Uint8Array): string | undefined {
  const start = bytes.subarray(0, 64)
  const zeros = [0, 1].map((odd) => start.filter((byte, i) => byte === 0 && i % 2 === odd).length)
  const threshold = start.length / 4
  if (start.length < 4 || Math.min(...zeros) > 0) return undefined
  return zeros[1]! > threshold ? 'utf-16le' : zeros[0]! > threshold ? 'utf-16be' : undefined
}

/** Matches valid UTF-8 sequences separately, because a program may append text in its own code page to a UTF-8 file. */
const nonAsciiBytes = /((?:[\xc2-\xdf][\x80-\xbf]|[\xe0-\xef][\x80-\xbf]{2}|[\xf0-\xf4][\x80-\xbf]{3})+)|[\x80-\xff]/g

function decodeMixed(bytes: Uint8Array): string {
  const utf8Decoder = new TextDecoder()
  const legacyDecoder = new TextDecoder(defaultCodePage)
  return bytesAsCharacters(bytes).replace(nonAsciiBytes, (sequence, isUtf8?: string) => {
    const decoder = isUtf8 === undefined ? legacyDecoder : utf8Decoder
    return decoder.decode(Uint8Array.from(sequence, (character) => character.charCodeAt(0)))
  })
}

/** Converts in chunks, because a function call is limited to some tens of thousands of arguments. */
function bytesAsCharacters(bytes: Uint8Array): string {
  const chunkSize = 8192
  let text = ''
  for (let offset = 0; offset < bytes.length; offset += chunkSize)
    text += String.fromCharCode(...bytes.subarray(offset, offset + chunkSize))
  return text
}
