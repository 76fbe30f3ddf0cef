/**
 * An audit whose forgers have no script. Each `forge` action brings in one of them, which behaves until the next slot,
 * and then sends a real item with some fields of another. It needs no keys for that.
 */
import type { Data } from '../../../../core/data.ts'
import { maxMillis } from '../../../../core/time.ts'
import { describe } from '../../../../core/validation.ts'
import { nodeParameter } from '../../../../framework/node-actions.ts'
import { isBlock, isPost, slotMs, type Block, type Post } from '../../../../protocols/full-node/index.ts'
import type { Audit } from './audit.ts'
import { honestAccount } from './ledger.ts'
import { every, relayAndPublish, relayBlock, type Move, type PeerScript, type ScriptedPeer } from './scripted-peer.ts'

const startHeight = 6
const endsAt = 56_000
/** A node may ban the sender of a forgery, so each one needs a new attacker. */
const attackerCount = 36

const item = { type: 'choice', options: ['block', 'post', 'own-post', 'post-in-block'], default: 'block' } as const
const age = { type: 'integer', min: -1, max: 1000, unit: 'slots' } as const

export const forgeParameters = {
  node: nodeParameter('attacker', { default: 5 }),
  base: { ...item, label: 'item to alter' },
  baseAge: { ...age, default: 0, label: 'its age' },
  donor: { ...item, label: 'item to copy from' },
  donorAge: { ...age, default: 1, label: 'its age' },
  fields: { type: 'data', default: ['signature'], label: 'fields to copy' },
  route: { type: 'choice', options: ['push', 'repair', 'reply'], default: 'push', label: 'delivery' },
  before: { type: 'integer', min: 0, max: 8, default: 0, label: 'real blocks before it in a reply', unit: 'blocks' },
  after: { type: 'integer', min: 0, max: 7, default: 0, label: 'real blocks after it in a reply', unit: 'blocks' },
} as const

/** The arguments of the `forge` action. */
export type Forgery = {
  readonly node: number
  /** A `post` is from an honest account, and an `own-post` is from the attacker's. */
  readonly base: 'block' | 'post' | 'own-post' | 'post-in-block'
  /** In slots. Age 0 is the item that's about to appear, and -1 is the one after it. */
  readonly baseAge: number
  readonly donor: Forgery['base']
  readonly donorAge: number
  /** What to copy from the donor to the base. `id` stands for the rumor's ID. */
  readonly fields: readonly string[]
  /** A rumor, a rumor with a ttl of 1, or a `sync/blocks`. */
  readonly route: 'push' | 'repair' | 'reply'
  /** How many real blocks surround the forgery in a reply. Default: 0. */
  readonly before?: number
  readonly after?: number
}

const fieldNames: readonly unknown[] = ['id', 'parent', 'height', 'slot', 'posts', 'account', 'text', 'signature']

export function checkForgedFields(fields: unknown): void {
  if (Array.isArray(fields) && fields.every((field) => fieldNames.includes(field))) return
  throw new RangeError(`fields is ${describe(fields)}; it must be a list of any of ${fieldNames.join(', ')}`)
}

function attack(peer: ScriptedPeer, forgery: Forgery): void {
  peer.omits = []
  peer.advanceTo(peer.ledger.height)
  peer.send({ type: 'peers/hello' })
  peer.send({ type: 'sync/hello', ...peer.status })
  peer.after(150, relayAndPublish)
  if (forgery.route === 'reply') peer.after(400, announceNextBlock)
  peer.after(1100, () => strike(peer, forgery))
  peer.after(1900, leave)
}

/** Invites a request, and leaves it open for the forgery to answer. */
function announceNextBlock(peer: ScriptedPeer): void {
  peer.ignores = ['sync/get-blocks']
  peer.advanceTo(peer.ledger.height + 1)
  peer.send({ type: 'sync/hello', ...peer.status })
}

function leave(peer: ScriptedPeer): void {
  peer.send({ type: 'peers/bye' })
  peer.omits = ['peers/', 'sync/']
}

function strike(peer: ScriptedPeer, forgery: Forgery): void {
  const { base, baseAge, fields, route, before = 0, after = 0 } = forgery
  const { chain } = peer
  const block = blockAged(peer, baseAge)
  const original = itemAged(peer, base, baseAge)
  const donor = itemAged(peer, forgery.donor, forgery.donorAge)
  const altered = recombine(original, donor, fields)
  const payload = base === 'post-in-block' ? { ...block, posts: [altered] } : altered
  if (route === 'reply') {
    const earlier = chain.between(Math.max(1, block.height - before), block.height - 1)
    const later = chain.between(block.height + 1, block.height + after)
    return peer.send({ type: 'sync/blocks', blocks: [...earlier, payload, ...later] })
  }
  // A malformed item has no ID of its own.
  const named = isBlock(payload) || isPost(payload) ? payload : original
  // A valid item with a ttl of 1 would excuse the node from relaying the honest copy.
  const isRepair = route === 'repair' && peer.ledger.rules.validate(payload) === 'reject'
  peer.gossip(fields.includes('id') ? donor : named, { payload, ...(isRepair && { ttl: 1 }) })
}

/** Between a block and a post, this can also add or remove a field. */
function recombine(base: Block | Post, donor: Block | Post, fields: readonly string[]): Data {
  const result: Record<string, Data> = { ...base }
  const donated: Record<string, Data> = { ...donor }
  for (const field of fields) {
    if (field in donated) result[field] = donated[field]!
    else delete result[field]
  }
  return result
}

function itemAged(peer: ScriptedPeer, kind: Forgery['base'], slots: number): Block | Post {
  const block = blockAged(peer, slots)
  if (kind === 'block') return block
  if (kind === 'post-in-block') return block.posts[0]!
  return peer.ledger.post(kind === 'post' ? honestAccount : peer.account, block.slot)
}

function blockAged({ ledger, chain }: ScriptedPeer, slots: number): Block {
  const height = Math.max(1, ledger.height - slots)
  return chain.between(height, height)[0]!
}

function requestBlocksAfter(height: number): Move {
  return (peer) => peer.send({ type: 'sync/get-blocks', locator: [peer.chain.idAt(height)] })
}

const attacker: PeerScript = {
  role: 'turncoat',
  summary: 'sends a valid block and post before its forgery',
  joinsAt: maxMillis,
  actions: { forge: attack },
}

export const forgeryAudit: Audit = {
  endsAt,
  startHeight,
  downtime: [48_000, 50_000],
  // Node 0 has seen a block's post as a rumor, even if that block arrives a slot early.
  postsIn: (slot, ledger) => [ledger.post(honestAccount, slot - 2)],
  peers: [
    {
      role: 'validator',
      summary: 'sends each real block and post just after the forgeries',
      steps: every(slotMs, [1700, endsAt], relayAndPublish),
    },
    {
      role: 'relay',
      summary: 'is honest, and requests every rumor that you announce, and your whole chain',
      wantsRumors: true,
      // The probe asks only for new blocks, so it wouldn't notice that a forgery has replaced an old one.
      steps: [
        ...every(slotMs, [1800, endsAt], relayBlock),
        [44_000, requestBlocksAfter(0)],
        [46_000, requestBlocksAfter(16)],
        [52_500, requestBlocksAfter(0)],
        [54_500, requestBlocksAfter(16)],
      ],
    },
    ...Array.from({ length: attackerCount }, () => attacker),
    {
      role: 'turncoat',
      summary: 'serves a valid block at first, and then stops answering requests',
      leavesAt: 6000,
      steps: [[0, (peer) => peer.advanceTo(startHeight)]],
      serve: (blocks, reply) => (reply === 0 ? blocks.slice(0, 1) : undefined),
    },
  ],
}
