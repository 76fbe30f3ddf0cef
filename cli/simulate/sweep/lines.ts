import { createReadStream } from 'node:fs'
import { decodeText } from '../../../shared/decode-text.ts'

/** Far longer than any sweep record. This protects us from reading a file with no newlines into memory. */
const maxLineBytes = 1 << 20

/** Describes whatever follows a file's last newline. */
export interface FileTail {
  /** The total length of all complete lines, in UTF-8 bytes. */
  readonly start: number
  /** The trailing text, trimmed. */
  readonly text: string
  /** The trailing text's line number. */
  readonly line: number
  /** The trailing text's untrimmed length, in UTF-8 bytes. */
  readonly length: number
  /** PowerShell 5 writes files as UTF-16. */
  readonly isUtf16: boolean
}

export class LineTooLong extends Error {
  override readonly name = 'LineTooLong'
}

/**
 * Streams a file, calling `onLine` with each trimmed, non-empty line and its 1-based number. Throws on a file system
 * error, or {@link LineTooLong} if a line exceeds the limit.
 */
export async function forEachLine(
  path: string,
  onLine: (text: string, number: number) => void,
  signal?: AbortSignal,
): Promise<FileTail> {
  let number = 0
  let start = 0
  let pending: Buffer = Buffer.alloc(0)
  let isUtf16 = false
  let toUtf8 = (chunk: Buffer): Buffer => chunk
  for await (const chunk of readChunks(path)) {
    signal?.throwIfAborted()
    if (start + pending.length === 0) {
      const decoder = new TextDecoder(decodeText(chunk, path, 'utf-8').encoding)
      isUtf16 = decoder.encoding !== 'utf-8'
      if (isUtf16) toUtf8 = (part) => Buffer.from(decoder.decode(part, { stream: true }))
    }
    const bytes = Buffer.concat([pending, toUtf8(chunk)])
    let from = 0
    for (let end = bytes.indexOf(10); end >= 0; end = bytes.indexOf(10, from)) {
      const text = bytes.toString('utf8', from, end).trim()
      number++
      if (text !== '') onLine(text, number)
      from = end + 1
    }
    start += from
    pending = bytes.subarray(from)
    if (pending.length > maxLineBytes) throw new LineTooLong(`line ${number + 1} is longer than ${maxLineBytes} bytes`)
  }
  return {
    start,
    text: pending.toString('utf8').trim(),
    line: number + 1,
    length: pending.length,
    isUtf16,
  }
}

/** Waits for the file to close even if the reader stops early, because Windows can't replace a file that's open. */
async function* readChunks(path: string): AsyncGenerator<Buffer> {
  const stream = createReadStream(path, { highWaterMark: 1 << 18 })
  const closed = new Promise<void>((resolve) => stream.once('close', resolve))
  try {
    yield* stream
  } finally {
    await closed
  }
}
