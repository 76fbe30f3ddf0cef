import { slotMs } from '../../../../protocols/full-node/index.ts'
import type { Audit } from './audit.ts'
import { defaultStartSlot } from './ledger.ts'
import {
  every,
  publishPost,
  relayAndPublish,
  relayBlock,
  type Move,
  type PeerScript,
  type ScriptedPeer,
} from './scripted-peer.ts'

const endsAt = 62_000
/** The first leech's account. */
const spammer = 5
const spamSlot = defaultStartSlot + 3

/** Alternates between two slots, and keeps returning to them for as long as their posts are valid. */
function relaySpam(peer: ScriptedPeer): void {
  for (const slot of [spamSlot, spamSlot + 1])
    peer.gossip(peer.ledger.post(spammer, slot, `Spam ${peer.slot} via node ${peer.account}`))
}

const requestBlocks: Move = (peer) => peer.send({ type: 'sync/get-blocks', locator: [] })

function requestRumors(peer: ScriptedPeer): void {
  const ids = Array.from({ length: 12 }, (_, depth) => peer.chain.idAt(peer.ledger.height - depth))
  peer.send({ type: 'gossip/want', ids })
}

function requestStatuses(peer: ScriptedPeer): void {
  for (let i = 0; i < 20; i++) peer.send({ type: 'sync/get-status' })
}

function reconnect(peer: ScriptedPeer): void {
  peer.send({ type: 'peers/bye' })
  peer.send({ type: 'sync/hello', ...peer.status })
}

function leech(summary: string, startsAt: number, ...moves: Move[]): PeerScript {
  return { role: 'leech', summary, steps: moves.flatMap((move) => every(250, [startsAt, startsAt + 11_000], move)) }
}

const patientLeech = leech(
  'delivers each block first, and later requests both blocks and rumors',
  45_000,
  requestBlocks,
  requestRumors,
)

export const floodAudit: Audit = {
  endsAt,
  startHeight: 16,
  postsAt: [10_100, 11_100],
  peers: [
    {
      role: 'validator',
      summary: "is honest, but also relays a spammer's posts",
      steps: [...every(slotMs, [2300, endsAt], relayAndPublish), [6000, relaySpam]],
    },
    {
      role: 'relay',
      summary: "is honest, but keeps relaying a spammer's other posts for the same two slots",
      steps: [...every(9000, [6500, endsAt], relaySpam), ...every(8000, [8000, endsAt], publishPost)],
    },
    { ...patientLeech, isDialed: true, steps: [...every(slotMs, [2000, endsAt], relayBlock), ...patientLeech.steps!] },
    leech('keeps reconnecting between its requests', 14_000, requestBlocks, reconnect),
    leech('sends 80 sync/get-status per second', 30_000, requestStatuses),
    { ...leech('requests blocks without a handshake', 14_000, requestBlocks), omits: ['peers/hello', 'sync/hello'] },
  ],
}
