/** Text as it was saved, and how. */
export interface Decoded {
  readonly text: string
  /** Where it was not UTF-8: what it was read as, in the words of the Encoding Standard. */
  readonly encoding?: string
}

const marks: readonly (readonly [encoding: string, ...mark: number[]])[] = [
  ['utf-8', 0xef, 0xbb, 0xbf],
  ['utf-16le', 0xff, 0xfe],
  ['utf-16be', 0xfe, 0xff],
]

/** What Windows writes in western Europe and America, and the commonest by far. */
const codePage = 'windows-1252'

/**
 * Reads text that people have saved, in Node and in browsers: by its byte order mark, as UTF-16 where every other byte is
 * 0, as UTF-8, and what is none of these as `said`, or as {@link codePage}. Nothing in a file tells one code page from
 * another, so whoever shows the text should say which one it was.
 */
export function decodeText(bytes: Uint8Array, said?: string): Decoded {
  const encoding = utf16Of(bytes)
  if (encoding !== undefined) return { text: new TextDecoder(encoding).decode(bytes), encoding }
  try {
    return { text: new TextDecoder('utf-8', { fatal: true }).decode(bytes) }
  } catch {
    if (said !== undefined) return { text: new TextDecoder(said).decode(bytes), encoding: said }
    return { text: decodeMixed(bytes), encoding: codePage }
  }
}

/** The kind of UTF-16 in which a text is that begins with these bytes. Undefined where it is something else. */
export function utf16Of(bytes: Uint8Array): string | undefined {
  const marked = marks.find(([, ...mark]) => mark.every((byte, i) => bytes[i] === byte))?.[0]
  return marked === undefined ? utf16Without(bytes) : marked === 'utf-8' ? undefined : marked
}

/** Latin letters in UTF-16 have a 0 beside them; text in UTF-8 has none. */
function utf16Without(bytes: Uint8Array): string | undefined {
  const start = bytes.subarray(0, 64)
  const zeros = [0, 1].map((odd) => start.filter((byte, i) => byte === 0 && i % 2 === odd).length)
  const many = start.length / 4
  if (start.length < 4 || Math.min(...zeros) > 0) return undefined
  return zeros[1]! > many ? 'utf-16le' : zeros[0]! > many ? 'utf-16be' : undefined
}

/** What is UTF-8 stays it: a program that adds a name in its own code page leaves the others as they were. */
const utf8Letters = /((?:[\xc2-\xdf][\x80-\xbf]|[\xe0-\xef][\x80-\xbf]{2}|[\xf0-\xf4][\x80-\xbf]{3})+)|[\x80-\xff]/g

function decodeMixed(bytes: Uint8Array): string {
  const [own, other] = [new TextDecoder(), new TextDecoder(codePage)]
  return bytesAsCharacters(bytes).replace(utf8Letters, (letters, isUtf8?: string) =>
    (isUtf8 === undefined ? other : own).decode(Uint8Array.from(letters, (letter) => letter.charCodeAt(0))),
  )
}

/** In parts: a function takes some ten thousand arguments. */
function bytesAsCharacters(bytes: Uint8Array): string {
  const part = 8192
  let text = ''
  for (let at = 0; at < bytes.length; at += part) text += String.fromCharCode(...bytes.subarray(at, at + part))
  return text
}
