/** Reads what the views draw from a recorded slot. */
import type { SlotHistory } from '@peerlab/engine/scenarios'
import { percentile } from '@peerlab/engine/measures'
import type { BeatRun } from '@peerlab/ui/player'

type Copies = SlotHistory['copies']

export const historyOf = (run: BeatRun): SlotHistory => run.recording.data.history as SlotHistory

/** Returns when each validator had executed the block and received its columns, in order, or `Infinity` for never. */
export function readyTimes(run: BeatRun): number[] {
  const { validators, hasBlobs } = historyOf(run)
  const execution = run.parameter('execution') as number
  return validators
    .map(({ block, columns }) => Math.max((block ?? Infinity) + execution, hasBlobs ? (columns ?? Infinity) : 0))
    .sort((a, b) => a - b)
}

/** Returns the copies that were sent to each home staker, in order of arrival. */
export function copiesByHome({ validators, copies }: SlotHistory): Copies[] {
  const byNode = validators.map((): Copies[number][] => [])
  for (const copy of copies.toSorted((a, b) => (a.arrived ?? Infinity) - (b.arrived ?? Infinity)))
    byNode[copy.to]!.push(copy)
  return byNode.filter((list, node) => validators[node]!.isHome && list.length > 0)
}

/** Of the home stakers with the median number of copies, picks the one whose first copy is closest to the median time. */
export function typicalCopies(history: SlotHistory): Copies {
  const homes = copiesByHome(history)
  const firstArrival = ([first]: Copies): number => first!.arrived ?? Infinity
  const sizes = homes.map(({ length }) => length)
  const count = percentile(sizes, 50)
  const time = percentile(homes.map(firstArrival), 50)!
  const distance = (copies: Copies): number => Math.abs(firstArrival(copies) - time)
  return homes.filter(({ length }) => length === count).sort((a, b) => distance(a) - distance(b))[0] ?? []
}
