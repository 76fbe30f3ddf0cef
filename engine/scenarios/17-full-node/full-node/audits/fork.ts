/**
 * An audit in which each validator has built its own branch, as after a three-way partition. The first one's branch keeps
 * growing, so it wins in the end. A `fork` action makes one of the others reveal a branch.
 */
import { nodeParameter } from '../../../../framework/node-actions.ts'
import { slotMs } from '../../../../protocols/full-node/index.ts'
import type { Audit } from './audit.ts'
import { honestAccount } from './ledger.ts'
import { every, relayBlock, type PeerScript, type ScriptedPeer } from './scripted-peer.ts'

const startHeight = 20
const endsAt = 66_000
const validators = 3
/** Longer than the jitter, so that no block arrives before its parent. */
const blockIntervalMs = 50

export const forkParameters = {
  node: nodeParameter('sender', { default: 4 }),
  first: { type: 'integer', min: 1, max: 60, default: 1, label: 'height of its first block', unit: 'blocks' },
  length: { type: 'integer', min: 1, max: 60, default: 10, label: 'length', unit: 'blocks' },
  gossips: { type: 'boolean', default: true, label: 'gossip each block' },
} as const

/** The arguments of the `fork` action. */
export type Fork = {
  readonly node: number
  /** The height of the first block that differs from the main chain's. */
  readonly first: number
  readonly length: number
  /** Whether the node gossips each block before it announces the branch. */
  readonly gossips: boolean
}

function reveal(peer: ScriptedPeer, { first, length, gossips }: Fork): void {
  const turn = peer.account - honestAccount
  const branch = peer.ledger.createChain({ slotOf: (height) => validators * height + (height < first ? 0 : turn) })
  const last = first + length - 1
  const rumors = gossips ? branch.between(first, last) : []
  for (const [i, block] of rumors.entries()) peer.after(i * blockIntervalMs, () => peer.gossip(block))
  peer.after(rumors.length * blockIntervalMs, () => {
    peer.chain = branch
    peer.height = last
    peer.send({ type: 'sync/hello', ...peer.status })
  })
}

const rival: PeerScript = { role: 'relay', summary: 'is honest, but on a fork', actions: { fork: reveal } }

export const forkAudit: Audit = {
  endsAt,
  startHeight,
  // Late enough that no block of the longest possible branch is early.
  startSlot: 400,
  slotAt: (height) => validators * height,
  postsIn: () => [],
  peers: [
    { role: 'validator', summary: 'has the chain that wins in the end', steps: every(slotMs, [0, endsAt], relayBlock) },
    rival,
    rival,
  ],
}
