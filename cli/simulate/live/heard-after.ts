import type { Spread } from '@peerlab/engine/measures'
import type { LiveResult } from './live-run.ts'

/** When nodes had the last rumor, in ms after it was published, the earliest first; nothing where there are no rumors. */
export interface HeardAfter {
  readonly measured: readonly number[]
  readonly simulated: readonly number[]
}

export function heardAfter({ record, simulated }: LiveResult): HeardAfter {
  return { measured: sincePublication(record.spread), simulated: sincePublication(simulated.spread) }
}

function sincePublication({ latest }: Spread): number[] {
  const heard = (latest?.times ?? new Float64Array(0)).filter((time) => !Number.isNaN(time)).sort()
  return Array.from(heard, (time) => Math.round(10 * (time - heard[0]!)) / 10)
}
