import { concatBytes } from '@noble/hashes/utils.js'

/** Consumes a file in chunks of any size. The caller may reuse a chunk's memory once `write` returns. */
export interface ByteSink {
  write(chunk: Uint8Array): void
  end(): void
}

/** Enough bytes to recognize every compression format, trace format, and text encoding that we read. */
const headLength = 64

/** Buffers the start of a file, then forwards the whole file to the sink that `choose` picks based on those bytes. */
export function sniff(choose: (head: Uint8Array) => ByteSink): ByteSink {
  let head: Uint8Array = new Uint8Array()
  let sink: ByteSink | undefined
  const start = (): ByteSink => {
    sink = choose(head)
    sink.write(head)
    return sink
  }
  return {
    write(chunk) {
      if (sink !== undefined) return sink.write(chunk)
      head = concatBytes(head, chunk)
      if (head.length >= headLength) start()
    },
    end: () => (sink ?? start()).end(),
  }
}
