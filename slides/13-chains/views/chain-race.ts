/** Derives the state of the competing chains in `double-spend` and `selfish-mining` at a given time. */

import type { MinedBlock, RaceHistory } from '@peerlab/engine/scenarios'

export interface RaceBlock extends MinedBlock {
  readonly place: number
  /** `held`: in the longest public chain. `secret`: withheld by the attacker. `lost`: stale. */
  readonly fate: 'held' | 'secret' | 'lost'
}

export interface Race {
  readonly blocks: readonly RaceBlock[]
  /** The height of the longest public chain. */
  readonly height: number
  /** The attacker's lead in blocks (negative if it's behind), or undefined if it isn't withholding any. */
  readonly lead: number | undefined
}

/** Returns the blocks that existed at `time`. The main chain is the longest public one, and the earliest wins a tie. */
export function raceAt({ attacker, blocks, purchases }: RaceHistory, time: number): Race {
  const existing = blocks.flatMap((block, place) => (block.found <= time ? [{ ...block, place }] : []))
  const isPublic = ({ published }: MinedBlock): boolean => published !== null && published <= time
  let best: (typeof existing)[number] | undefined
  for (const block of existing) {
    const ahead = block.height - (best?.height ?? 0)
    if (isPublic(block) && (ahead > 0 || (ahead === 0 && block.published! < best!.published!))) best = block
  }
  const height = best?.height ?? 0
  const end = existing.findLast((block) => block.node === attacker)
  // A double spender abandons its private branch when the purchase ends. A selfish miner does so as soon as the branch
  // falls behind.
  const isAbandoned =
    end === undefined ||
    isPublic(end) ||
    (purchases === undefined
      ? end.height < height
      : purchases.some(({ ended }) => ended !== null && ended >= end.found && ended <= time))
  const mainChain = chainOf(best?.place ?? -1, blocks)
  const privateChain = chainOf(isAbandoned ? -1 : end.place, blocks)
  return {
    height,
    lead: isAbandoned ? undefined : end.height - height,
    blocks: existing.map((block) => {
      const fate = mainChain.has(block.place)
        ? 'held'
        : privateChain.has(block.place) && !isPublic(block)
          ? 'secret'
          : 'lost'
      return { ...block, fate }
    }),
  }
}

function chainOf(end: number, blocks: readonly MinedBlock[]): ReadonlySet<number> {
  const chain = new Set<number>()
  for (let place = end; place >= 0; place = blocks[place]!.parent) chain.add(place)
  return chain
}

/** Finds the block that includes the latest payment, and the one that made the merchant deliver, by their `place`. */
export function paymentAt(
  history: RaceHistory,
  time: number,
): { readonly included: number; readonly delivered: number | undefined; readonly confirmations: number } | undefined {
  const purchase = history.purchases?.findLast(({ ordered }) => ordered <= time)
  if (purchase === undefined) return undefined
  const { blocks, height } = raceAt(history, time)
  const honest = blocks.filter(({ node, found }) => node !== history.attacker && found > purchase.ordered)
  const [included] = honest
  if (included === undefined) return undefined
  const deliveredAt = purchase.delivered ?? Infinity
  return {
    included: included.place,
    delivered: deliveredAt <= time ? honest.findLast(({ found }) => found <= deliveredAt)?.place : undefined,
    confirmations: included.fate === 'held' ? height - included.height + 1 : 0,
  }
}
