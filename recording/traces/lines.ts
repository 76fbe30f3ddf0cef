import { utf16Of } from '../../shared/decode-text.ts'

const encoder = new TextEncoder()
const [lineFeed, carriageReturn] = [0x0a, 0x0d]

/** Cuts a text that comes in pieces into lines of UTF-8. */
export class Lines {
  readonly #take: (line: Uint8Array) => void
  /** Of files in UTF-16. */
  #decoder: InstanceType<typeof TextDecoder> | undefined
  #isFirst = true
  /** The beginning of a line that goes on in the next piece. */
  #begun: Uint8Array[] = []

  /** @param take gets each line, which only holds until it returns */
  constructor(take: (line: Uint8Array) => void) {
    this.#take = take
  }

  write(piece: Uint8Array): void {
    const utf16 = this.#isFirst ? utf16Of(piece) : undefined
    if (utf16 !== undefined) this.#decoder = new TextDecoder(utf16)
    this.#isFirst = false
    const text = this.#decoder === undefined ? piece : encoder.encode(this.#decoder.decode(piece, { stream: true }))
    let from = 0
    for (let end = text.indexOf(lineFeed); end >= 0; end = text.indexOf(lineFeed, from)) {
      this.#finish(text.subarray(from, text[end - 1] === carriageReturn ? end - 1 : end))
      from = end + 1
    }
    if (from < text.length) this.#begun.push(new Uint8Array(text.subarray(from)))
  }

  end(): void {
    if (this.#begun.length > 0) this.#finish(new Uint8Array())
  }

  #finish(rest: Uint8Array): void {
    if (this.#begun.length === 0) return this.#take(rest)
    const parts = [...this.#begun, rest]
    this.#begun = []
    const line = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0))
    let at = 0
    for (const part of parts) {
      line.set(part, at)
      at += part.length
    }
    this.#take(line)
  }
}
