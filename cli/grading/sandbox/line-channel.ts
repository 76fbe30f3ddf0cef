import { readSync, writeSync } from 'node:fs'
import { SubjectGone } from '@peerlab/engine/judging'

/** Large enough for a handler's maximum of 10,000 effects. */
export const maxLineBytes = 16 << 20

const newline = 10

/** A request-response channel that exchanges lines of text over two blocking file descriptors. */
export class LineChannel {
  readonly #input: number
  readonly #output: number
  readonly #chunk = Buffer.allocUnsafe(1 << 16)

  constructor({ input, output }: { readonly input: number; readonly output: number }) {
    this.#input = input
    this.#output = output
  }

  /** Blocks until the next line arrives. Returns undefined if the other side has closed the pipe. */
  read(): string | undefined {
    const chunk = this.#chunk
    const parts: Buffer[] = []
    for (let length = 0; ;) {
      const count = this.#readChunk()
      if (count === 0) return undefined
      length += count
      // A newline at index `count` or later is stale data from an earlier read.
      const end = chunk.indexOf(newline)
      if (end >= 0 && end < count - 1) throw new SubjectGone('it sent an unsolicited response')
      if (length > maxLineBytes) throw new SubjectGone(`it sent more than ${maxLineBytes} bytes at once`)
      if (end !== count - 1) {
        parts.push(Buffer.from(chunk.subarray(0, count)))
        continue
      }
      if (parts.length === 0) return chunk.toString('utf8', 0, end)
      return Buffer.concat([...parts, chunk.subarray(0, end)]).toString()
    }
  }

  /** Returns false if the other side has closed the pipe. */
  write(line: string): boolean {
    const text = `${line}\n`
    try {
      // A single call almost always writes everything, which avoids allocating a Buffer.
      let written = writeSync(this.#output, text)
      if (written === Buffer.byteLength(text)) return true
      for (const bytes = Buffer.from(text); written < bytes.length;) written += writeSync(this.#output, bytes, written)
      return true
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'EPIPE') return false
      throw error
    }
  }

  #readChunk(): number {
    try {
      return readSync(this.#input, this.#chunk)
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'EOF') return 0
      throw error
    }
  }
}
