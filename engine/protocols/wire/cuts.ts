import type { Random } from '../../core/random.ts'

/** Splits bytes before each offset in `cuts`, which must be ascending. Offsets outside the bytes are ignored. */
export function cutBytes(bytes: Uint8Array, cuts: readonly number[]): Uint8Array[] {
  const starts = [0, ...cuts.filter((cut) => cut > 0 && cut < bytes.length)]
  return starts.map((start, i) => bytes.slice(start, starts[i + 1]))
}

/** Returns every offset at which `length` bytes can be cut. */
export function allCuts(length: number): number[] {
  return Array.from({ length: length - 1 }, (_, i) => i + 1)
}

/** Chooses up to `count` cuts, in ascending order. */
export function drawCuts(random: Random, length: number, count: number): number[] {
  return random.sample(allCuts(length), count).sort((a, b) => a - b)
}
