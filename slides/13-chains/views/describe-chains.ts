/** Descriptions for screen readers, which the views and the chapter’s figures share. */
import { formatCount } from '@peerlab/ui/figures'

export const describeRace = (height: number, lead: number | undefined): string =>
  lead === undefined
    ? `The public chain has ${height} blocks, and no blocks are withheld.`
    : `The public chain has ${height} blocks, and a private branch is ${formatCount(Math.abs(lead), 'block')} ${lead < 0 ? 'behind' : 'ahead'}.`

export const describeStake = (share: number, isLeaking: boolean): string =>
  `${(100 * share).toFixed(1)}% of the stake is voting, and the chain ${isLeaking ? 'isn’t finalizing' : 'is finalizing'}.`
