import { getBOMEncoding } from '@exodus/bytes/encoding-browser.js'

const encoder = new TextEncoder()
const lineFeed = 0x0a
const carriageReturn = 0x0d

/** Splits a stream of chunks into UTF-8 lines. */
export class LineSplitter {
  readonly #onLine: (line: Uint8Array) => void
  /** Only set for UTF-16 input. */
  #decoder: InstanceType<typeof TextDecoder> | undefined
  #isFirstChunk = true
  /** The chunks of a line that hasn't ended yet. */
  #partialLine: Uint8Array[] = []

  /** @param onLine receives each line's bytes, which are only valid during the call */
  constructor(onLine: (line: Uint8Array) => void) {
    this.#onLine = onLine
  }

  write(chunk: Uint8Array): void {
    const encoding = this.#isFirstChunk ? getBOMEncoding(chunk) : null
    if (encoding?.startsWith('utf-16')) this.#decoder = new TextDecoder(encoding)
    this.#isFirstChunk = false
    const text = this.#decoder === undefined ? chunk : encoder.encode(this.#decoder.decode(chunk, { stream: true }))
    let from = 0
    for (let end = text.indexOf(lineFeed); end >= 0; end = text.indexOf(lineFeed, from)) {
      this.#emitLine(text.subarray(from, text[end - 1] === carriageReturn ? end - 1 : end))
      from = end + 1
    }
    if (from < text.length) this.#partialLine.push(new Uint8Array(text.subarray(from)))
  }

  end(): void {
    if (this.#partialLine.length > 0) this.#emitLine(new Uint8Array())
  }

  #emitLine(rest: Uint8Array): void {
    if (this.#partialLine.length === 0) return this.#onLine(rest)
    const parts = [...this.#partialLine, rest]
    this.#partialLine = []
    const line = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0))
    let at = 0
    for (const part of parts) {
      line.set(part, at)
      at += part.length
    }
    this.#onLine(line)
  }
}
