/** The honest peer holds its blocks back, so that each turncoat in turn is the only source of four new ones. */
import { maxBlocksPerReply, slotMs, type Block } from '../../../../protocols/full-node/index.ts'
import { forged } from '../../signed-chain.ts'
import type { Audit } from './audit.ts'
import { every, relayBlock, type Move, type PeerScript, type ScriptedPeer } from './scripted-peer.ts'

interface Trick {
  readonly summary: string
  /** Changes every reply but the first. Without it, there are no more replies. */
  readonly tamper?: (blocks: Block[], peer: ScriptedPeer) => Block[]
  readonly move?: Move
}

const turnMs = 4 * slotMs

const forgeAt = (index: number) => (blocks: Block[]) =>
  blocks.map((block) => (block === blocks.at(index) ? forged(block) : block))
const blockAt = (peer: ScriptedPeer, height: number): Block => peer.chain.between(height, height)[0]!
const oldForgery = (peer: ScriptedPeer): Block => forged(blockAt(peer, peer.height - 5))

function withEarlyBlock(blocks: Block[], { chain, status, slot }: ScriptedPeer): Block[] {
  return [...blocks, chain.sign({ parent: status.head, height: status.height + 1, slot: slot + 100, posts: [] })]
}

const tricks: readonly Trick[] = [
  { summary: 'forges the middle block of a reply', tamper: forgeAt(-2) },
  { summary: 'forges the last block of a reply', tamper: forgeAt(-1) },
  { summary: 'forges the first block of a reply', tamper: forgeAt(0) },
  {
    summary: 'forges a post inside a block',
    tamper: (blocks) => blocks.map((block) => ({ ...block, posts: block.posts.map(forged) })),
  },
  { summary: 'adds a block from a future slot', tamper: withEarlyBlock },
  { summary: 'serves a forged copy of a block that you have', tamper: (_blocks, peer) => [oldForgery(peer)] },
  { summary: 'gossips a forged copy of a block that you have', move: (peer) => peer.gossip(oldForgery(peer)) },
  { summary: 'gossips a forged orphan', move: (peer) => peer.gossip(forged(peer.newBlock)) },
  { summary: 'stops answering requests' },
]

function turncoat({ summary, tamper, move = () => {} }: Trick, index: number): PeerScript {
  const joinsAt = (index + 1) * turnMs
  return {
    role: 'turncoat',
    summary: `serves a valid block at first, and then ${summary}`,
    joinsAt,
    leavesAt: joinsAt + turnMs,
    steps: [
      [joinsAt, (peer) => peer.advanceTo(peer.ledger.height)],
      [joinsAt + 1045, (peer) => peer.gossip(blockAt(peer, peer.height - 3))],
      [joinsAt + 3500, move],
    ],
    serve: (blocks, reply, peer) => (reply === 0 ? blocks.slice(0, 1) : tamper?.(blocks, peer)),
  }
}

/** The probe asks only for new blocks, so it wouldn't notice that a forgery has replaced an old one in storage. */
function requestWholeChain(peer: ScriptedPeer): void {
  for (let height = 0; height < peer.height; height += maxBlocksPerReply)
    peer.send({ type: 'sync/get-blocks', locator: [peer.chain.idAt(height)] })
}

/** Only revision 2 of the lab uses this. Later ones use the forgery audit. */
export const syncAudit: Audit = {
  endsAt: 128_000,
  downtime: [106_000, 108_000],
  peers: [
    {
      role: 'validator',
      summary: 'serves the real blocks after each attack, and downloads your chain after the restart',
      steps: [
        ...every(turnMs, [turnMs + 2 * slotMs, 80_000], (peer) => peer.advanceTo(peer.ledger.height - 2)),
        ...every(slotMs, [80_000, 128_000], relayBlock),
        [114_000, requestWholeChain],
      ],
    },
    {
      role: 'turncoat',
      summary: "sends a forged block in a sync/blocks that you didn't request",
      leavesAt: 6000,
      steps: [[4000, (peer) => peer.send({ type: 'sync/blocks', blocks: [forged(blockAt(peer, 1))] })]],
    },
    ...tricks.map(turncoat),
  ],
}

function followFork(peer: ScriptedPeer): void {
  peer.chain = peer.ledger.createChain({ slotOf: (height) => height })
  peer.height = 36
}

/** A few seconds without any address, a reorg that takes several replies, and then a restart. */
export const healAudit: Audit = {
  endsAt: 60_000,
  startHeight: 36,
  downtime: [40_000, 42_000],
  peers: [
    {
      role: 'validator',
      summary: 'has a longer chain that shares no block with your first one, so a reorg takes several replies',
      joinsAt: 10_000,
      steps: every(slotMs, [10_000, 60_000], relayBlock),
    },
    {
      role: 'relay',
      summary: 'is honest, but stuck on a fork of 36 blocks',
      joinsAt: 4000,
      steps: [[4000, followFork]],
    },
  ],
}
