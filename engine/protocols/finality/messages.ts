import {
  listOf,
  messages,
  record,
  reply,
  request,
  text,
  whole,
  type MessageOf,
  type Shape,
} from '../../layers/message-schema.ts'

/** A validator's vote for an epoch's checkpoint. Ethereum calls this an attestation. */
export interface CheckpointVote {
  /** The validator's index in the registry. */
  readonly validator: number
  readonly epoch: number
  /** The ID of the latest block at or before the epoch's first slot. */
  readonly root: string
}

/** A beacon chain block. Each slot has at most one block. */
export interface BeaconBlock {
  readonly id: string
  readonly parent: string
  readonly slot: number
  readonly votes: readonly CheckpointVote[]
}

// Both limits are higher than any simulation reaches.
const maxVotes = 10_000
const maxBlocks = 1_000_000

const blockId = text(64)
const vote: Shape<CheckpointVote> = record({ validator: whole(), epoch: whole(), root: blockId })
const block: Shape<BeaconBlock> = record({
  id: blockId,
  parent: blockId,
  slot: whole(),
  votes: listOf(vote, 0, maxVotes),
})

export const beacon = messages({
  block: { block },
  vote: { vote },
  /** Requests a peer's entire chain after that peer sends a block with an unknown parent. */
  'get-chain': request,
})
export const chains = messages({ chain: { ...reply, blocks: listOf(block, 0, maxBlocks) } })

export type FinalityMessage = MessageOf<typeof beacon.kinds> | MessageOf<typeof chains.kinds>
