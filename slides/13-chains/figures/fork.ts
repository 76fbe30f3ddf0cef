/** The layout of the fork that the chapter's figures share, in the units of their `viewBox`. */

export type Branch = 'yours' | 'public'

export interface ForkBlock {
  readonly x: number
  readonly branch: Branch
  /** An index into the same list, or -1 for the block at which the branches meet. */
  readonly parent: number
  /** `next` is a block that miners are still working on. */
  readonly state: 'accepted' | 'pending' | 'stale' | 'next'
  readonly lines?: readonly string[]
}

export const branches = ['yours', 'public'] as const
export const branchY = { yours: 66, public: 250 }
export const middleY = 158
export const branchTone = { yours: 'bad', public: 'good' } as const
export const payee = { yours: 'Carol', public: 'Bob' }

/** Returns the two conflicting payments, as a block on each branch. */
export function rivalBlocks(x: number, isAccepted: (branch: Branch) => boolean): ForkBlock[] {
  return branches.map((branch) => ({
    x,
    branch,
    parent: -1,
    state: isAccepted(branch) ? 'accepted' : 'pending',
    lines: ['pay', payee[branch]],
  }))
}
