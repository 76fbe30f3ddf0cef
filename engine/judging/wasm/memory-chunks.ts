/** Compares and copies memories in chunks of 4 KiB, the size of a page in most operating systems. */

const chunkBytes = 4096

/** Half-open byte ranges, in ascending order. */
export type Ranges = readonly (readonly [start: number, end: number])[]

/** Some of a memory's chunks. They share one buffer, because allocating a buffer takes longer than copying a chunk. */
export interface Chunks {
  readonly offsets: readonly number[]
  readonly bytes: Uint8Array
}

function wordsOf(memory: Uint8Array): Int32Array {
  return new Int32Array(memory.buffer, memory.byteOffset, memory.length / 4)
}

// A run with more nodes than instances spends most of its time in the next two loops, so they're unrolled.

/** Whether the chunk that starts at this byte offset contains only zeros. */
function isZero(a: Int32Array, offset: number): boolean {
  for (let i = offset >> 2, end = i + (chunkBytes >> 2); i < end; i += 4)
    if ((a[i]! | a[i + 1]! | a[i + 2]! | a[i + 3]!) !== 0) return false
  return true
}

/** Whether the chunk that starts at this byte offset is the same in both memories. */
function isSame(a: Int32Array, b: Int32Array, offset: number): boolean {
  for (let i = offset >> 2, end = i + (chunkBytes >> 2); i < end; i += 4)
    if (a[i] !== b[i] || a[i + 1] !== b[i + 1] || a[i + 2] !== b[i + 2] || a[i + 3] !== b[i + 3]) return false
  return true
}

/**
 * Returns a copy of the chunks of `memory` that differ from `base`, which counts as zero beyond its end.
 *
 * @param zeroRanges The parts of `base` that are known to be zero.
 */
export function changedChunks(memory: Uint8Array, base: Uint8Array, zeroRanges: Ranges): Chunks {
  const words = wordsOf(memory)
  const baseWords = wordsOf(base)
  const offsets: number[] = []
  let offset = 0
  for (const [start, end] of [...zeroRanges, [base.length, memory.length] as const]) {
    for (; offset < start; offset += chunkBytes) if (!isSame(words, baseWords, offset)) offsets.push(offset)
    for (; offset < end; offset += chunkBytes) if (!isZero(words, offset)) offsets.push(offset)
  }
  const bytes = new Uint8Array(offsets.length * chunkBytes)
  offsets.forEach((at, i) => bytes.set(chunkAt(memory, at), i * chunkBytes))
  return { offsets, bytes }
}

export function writeChunks({ offsets, bytes }: Chunks, target: Uint8Array): void {
  offsets.forEach((at, i) => target.set(chunkAt(bytes, i * chunkBytes), at))
}

/** The result is empty if the offset is beyond the end of the memory. */
export function chunkAt(memory: Uint8Array, offset: number): Uint8Array {
  return memory.subarray(offset, offset + chunkBytes)
}

/** Returns the runs of chunks that contain only zeros. */
export function zeroRangesOf(memory: Uint8Array): Ranges {
  const words = wordsOf(memory)
  const ranges: [number, number][] = []
  for (let offset = 0; offset < memory.length; offset += chunkBytes) {
    if (!isZero(words, offset)) continue
    const last = ranges.at(-1)
    if (last?.[1] === offset) last[1] += chunkBytes
    else ranges.push([offset, offset + chunkBytes])
  }
  return ranges
}

/**
 * Copies `source` to the start of `target`, but only writes zeros where the target doesn't have them. About half of a
 * new node's memory is zeros, and a page that's never written takes up no physical memory.
 *
 * @param zeroRanges The parts of `source` that are known to be zero.
 */
export function copySparse(source: Uint8Array, target: Uint8Array, zeroRanges: Ranges): void {
  const words = wordsOf(target)
  let copied = 0
  for (const [start, end] of zeroRanges) {
    target.set(source.subarray(copied, start), copied)
    for (let offset = start; offset < end; offset += chunkBytes)
      if (!isZero(words, offset)) target.fill(0, offset, offset + chunkBytes)
    copied = end
  }
  target.set(source.subarray(copied), copied)
}
