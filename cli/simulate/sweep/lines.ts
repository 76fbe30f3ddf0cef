import { createReadStream } from 'node:fs'
import { utf16Of } from '../../../shared/decode-text.ts'

/** No line of a sweep comes near it; a file of another kind may have no line breaks at all. */
const maxLineBytes = 1 << 20

/** How a file ends. */
export interface Tail {
  /** The length of all whole lines, in bytes of UTF-8. */
  readonly start: number
  /** What stands behind the last line break, without white space at its ends. */
  readonly text: string
  /** Its number. */
  readonly line: number
  /** Its length in bytes of UTF-8, with white space. */
  readonly length: number
  /** As PowerShell 5 writes files. */
  readonly isUtf16: boolean
}

export class LineTooLong extends Error {
  override readonly name = 'LineTooLong'
}

/**
 * Reads a file of any size line by line, numbered from 1, each without white space at its ends. Empty lines are left out.
 * Throws what the system says, and for an endless line.
 */
export async function eachLine(
  path: string,
  onLine: (text: string, number: number) => void,
  signal?: AbortSignal,
): Promise<Tail> {
  let number = 0
  let start = 0
  let rest: Buffer = Buffer.alloc(0)
  let isUtf16 = false
  let toUtf8 = (chunk: Buffer): Buffer => chunk
  for await (const chunk of createReadStream(path, { highWaterMark: 1 << 18 }) as AsyncIterable<Buffer>) {
    signal?.throwIfAborted()
    if (start + rest.length === 0) {
      const utf16 = utf16Of(chunk)
      isUtf16 = utf16 !== undefined
      const decoder = new TextDecoder(utf16)
      if (isUtf16) toUtf8 = (part) => Buffer.from(decoder.decode(part, { stream: true }))
    }
    const bytes = Buffer.concat([rest, toUtf8(chunk)])
    let from = 0
    for (let end = bytes.indexOf(10); end >= 0; end = bytes.indexOf(10, from)) {
      const text = bytes.toString('utf8', from, end).trim()
      number++
      if (text !== '') onLine(text, number)
      from = end + 1
    }
    start += from
    rest = bytes.subarray(from)
    if (rest.length > maxLineBytes) throw new LineTooLong(`line ${number + 1} has over ${maxLineBytes} bytes`)
  }
  return {
    start,
    text: rest.toString('utf8').trim(),
    line: number + 1,
    length: rest.length,
    isUtf16,
  }
}
