/** Properties of what the node forwards, and how much. */
import { groupBy } from '@peerlab/engine'
import {
  brokenRule,
  commanded,
  each,
  fieldsOf,
  names,
  show,
  type Property,
  type Received,
  type Sent,
  type RuleFacts,
} from '@peerlab/engine/judging'
import { isBlock, isPost, peeringTtlMs, postTtlSlots, wireSize, type Block, type Post } from '@peerlab/engine/protocols'
import { busiestWindow, ofType, seconds, type NodeEvidence } from './evidence.ts'
import { honestPeersAt } from './peers.ts'

const relayTimeoutMs = 3000
const minRebroadcastMs = 20_000
const maxUploadBytes = 150_000

type FlawFinder = (item: unknown, packet: Sent, evidence: NodeEvidence) => Flaw | undefined

interface Flaw extends Pick<RuleFacts, 'comparison'> {
  readonly rule: string
  /** Completes "Node 0 should …". */
  readonly should: string
  readonly found: string
}

export const sendsOnlyValid = sendsNoFlaws(
  (item, packet, evidence) =>
    findForgery(item, packet, evidence) ?? findWrongSlot(item as Block | Post, packet, evidence),
)

/** Revision 1 lets a node forward early and expired items. */
export const sendsOnlyAuthentic = sendsNoFlaws(findForgery)

function sendsNoFlaws(findFlaw: FlawFinder): Property<NodeEvidence> {
  return each('the node sends only valid blocks and posts', firstCopies, (packet, evidence) => {
    const { message, time, to } = packet
    const { inbound, name } = evidence
    for (const item of itemsIn(packet)) {
      const flaw = findFlaw(item, packet, evidence)
      if (flaw === undefined) continue
      const sources = ofType(inbound, 'gossip/rumor', 'sync/blocks').filter(
        (other) => other.time <= time && itemsIn(other).some((copy) => JSON.stringify(copy) === JSON.stringify(item)),
      )
      const source = sources.find((other) => 'id' in message && other.message['id'] === message['id']) ?? sources[0]
      return brokenRule(flaw.rule, {
        should: `Node 0 should ${flaw.should}`,
        but: `its ${message.type} had ${flaw.found}`,
        note: source && `It received that in ${source.message.type} from ${name(source.from)}.`,
        comparison: flaw.comparison,
        nodes: [source?.from ?? to],
        related: [source?.event.number],
        packet: { to, message },
      })
    }
    return undefined
  })
}

/** A node sends the same message to many peers, and validating it once per slot is enough. */
function firstCopies({ outbound, slotAt }: NodeEvidence): Sent[] {
  const packets = ofType(outbound, 'gossip/rumor', 'sync/blocks')
  const copies = groupBy(packets, ({ time, message }) => JSON.stringify([slotAt(time), message]))
  return Array.from(copies.values(), ([first]) => first!)
}

function findForgery(item: unknown, { message }: Sent, { rules }: NodeEvidence): Flaw | undefined {
  if (!isBlock(item) && !isPost(item))
    return {
      rule: 'full-node/item-format',
      should: 'send only blocks and posts with exactly the specified fields',
      found: show(item),
    }
  if (rules.validate(item) === 'reject')
    return {
      rule: 'full-node/verify-signatures',
      should: 'send only what it has validated',
      found: `${describe(item)}, which has an invalid signature`,
    }
  if (message.type === 'gossip/rumor' && message['id'] !== rules.idOf(item))
    return {
      rule: 'full-node/rumor-id',
      should: "send each rumor under its payload's ID",
      found: 'a different id',
      comparison: { name: 'id', expected: show(rules.idOf(item)), actual: show(message['id']) },
    }
  return undefined
}

function findWrongSlot(item: Block | Post, { message, time }: Sent, { slotAt }: NodeEvidence): Flaw | undefined {
  const age = slotAt(time) - item.slot
  // A post may expire while it's queued, or while gossip keeps it to answer requests.
  const isExpired = 'text' in item && age > postTtlSlots + 2 && message['ttl'] !== 1
  if (age >= -1 && !isExpired) return undefined
  return {
    rule: 'full-node/drop-untimely',
    should: "drop whatever rules.validate says to 'ignore'",
    found: `${describe(item)}, which was ${Math.abs(age)} slots ${isExpired ? 'old' : 'early'}`,
  }
}

export const relays = each('valid blocks and posts cross the node', rumorsToRelay, (rumor, evidence) => {
  const { inbound, outbound, name, isHonest } = evidence
  const { id, payload } = rumor.message
  const isRelayed = ofType(outbound, 'gossip/rumor', 'gossip/have').some(
    ({ time, message }) => time <= rumor.time + relayTimeoutMs && [message['id'], message['ids']].flat().includes(id),
  )
  if (isRelayed) return undefined
  const first = ofType(inbound, 'gossip/rumor').find(({ message }) => message['id'] === id)!
  return brokenRule('full-node/relay', {
    should: `Node 0 should relay ${describe(payload as Block | Post)} from ${name(rumor.from)} within ${seconds(relayTimeoutMs)}`,
    but: 'it neither forwarded nor announced it',
    nodes: [rumor.from],
    related: [first.event.number],
    packet: 'gossip/rumor',
    cause: isHonest(first.from)
      ? undefined
      : `At ${seconds(first.time)}, ${name(first.from)} had already sent a rumor with that ID. Do you mark IDs as seen, or charge a quota, before validating?`,
  })
})

export const publishes = each(
  "the node's own posts reach the chain",
  (evidence: NodeEvidence) => commanded(evidence, 'post', { node: 0 }),
  ({ command, time }, evidence) => {
    const { chainAt, script, outbound } = evidence
    const isThisPost = (item: unknown): boolean => fieldsOf(item)['text'] === command['text']
    if (chainAt(script.endsAt).best.some(({ posts }) => posts.some(isThisPost))) return undefined
    const rumors = ofType(outbound, 'gossip/rumor').filter(({ message }) => isThisPost(message['payload']))
    const receivers = [...new Set(rumors.map(({ to }) => to))]
    const [, jamEndsAt = 0] = script.jam ?? []
    const isLostInJam = rumors.length > 0 && rumors.every((rumor) => rumor.time < jamEndsAt)
    const lastPush = rumors.findLast(({ event }) => evidence.trace.event(event.number).kind !== 'message')
    const checkedAt = isLostInJam ? script.endsAt : (rumors.at(-1)?.time ?? time)
    const skipped = honestPeersAt(checkedAt, evidence).filter((peer) => rumors.every(({ to }) => to !== peer))
    const omission =
      skipped.length > 0 ? ` Its honest peers included ${names(skipped)}, and it never sent them the post.` : ''
    const guess =
      skipped.length > 0 ? `Do you gossip with every peer for ${seconds(peeringTtlMs)} after a handshake?` : undefined
    return brokenRule('full-node/publish', {
      should: `Node 0's post from ${seconds(time)} should be on the best chain by ${seconds(script.endsAt)}`,
      but: 'no block there includes it',
      note: `Node 0 sent it to ${names(receivers) || 'no node'}.${omission}`,
      nodes: receivers.slice(-1),
      neglected: skipped[0] === undefined ? undefined : { node: skipped[0], mark: 'never sent the post' },
      cause: isLostInJam
        ? `Node 0 could reach only attackers until ${seconds(jamEndsAt)}, and didn't send the post again after that.`
        : guess,
      packet:
        lastPush !== undefined && honestPeersAt(lastPush.time, evidence).includes(skipped[0]!)
          ? { to: skipped[0], message: 'gossip/rumor', cause: lastPush.event.number }
          : undefined,
    })
  },
)

export const rebroadcasts = each(
  "the node keeps sending its own post while it isn't on the chain",
  (evidence: NodeEvidence) => commanded(evidence, 'post', { node: 0 }),
  ({ command, time }, { outbound }) => {
    const last = outbound.findLast(({ message }) => fieldsOf(message['payload'])['text'] === command['text'])
    // A node that sends only every 10 seconds may have its last turn that long before the end.
    if (last !== undefined && last.time >= time + minRebroadcastMs / 2) return undefined
    return brokenRule('full-node/rebroadcast', {
      should: `Node 0 should keep sending its post from ${seconds(time)} for at least ${seconds(minRebroadcastMs)}`,
      but: last === undefined ? 'it never sent it' : `it stopped at ${seconds(last.time)}`,
      note: 'No block had included the post.',
    })
  },
)

export const enforcesQuota: Property<NodeEvidence> = {
  title: 'the node relays one post per account and slot',
  check({ outbound }) {
    const firstPosts = new Map<string, { readonly text: string; readonly event: number }>()
    for (const { message, event } of ofType(outbound, 'gossip/rumor')) {
      const post = message['payload']
      if (!isPost(post)) continue
      const quota = `account ${post.account} in slot ${post.slot}`
      const first = firstPosts.get(quota) ?? { text: post.text, event: event.number }
      firstPosts.set(quota, first)
      if (first.text === post.text) continue
      return brokenRule('full-node/post-quota', {
        should: `Node 0 should relay at most one post from ${quota}`,
        but: 'it relayed a second',
        note: `It relayed both ${show(first.text)} and ${show(post.text)}.`,
        related: [first.event],
        mark: 'over the quota',
        packet: { message },
        at: event.number,
      })
    }
    return undefined
  },
}

export const limitsUpload: Property<NodeEvidence> = {
  title: 'no address can make the node upload without limit',
  check({ outbound, roles, name }) {
    for (const node of roles.keys()) {
      const packets = outbound.filter(({ to }) => to === node)
      const { total, last } = busiestWindow(packets, ({ message }) => wireSize(message))
      if (last === undefined || total <= maxUploadBytes) continue
      const inWindow = packets.filter(({ time }) => time > last.time - 10_000 && time <= last.time)
      return brokenRule('full-node/upload-limit', {
        should: `Node 0 should send one address at most ${maxUploadBytes / 1000} kB in 10 s`,
        but: `it sent ${Math.ceil(total / 1000)} kB to ${name(node)}`,
        nodes: [node],
        cause: `The largest share was ${heaviestType(inWindow)} messages. Does your limit count their bytes, and keep each address's bucket between sends?`,
        measured: { name: 'kB to one address in 10 s', value: total / 1000, limit: maxUploadBytes / 1000 },
        at: last.event.number,
      })
    }
    return undefined
  },
}

export function blocksIn(packet: Received): Block[] {
  return itemsIn(packet).filter(isBlock)
}

/** Returns the unvalidated blocks or post in a `gossip/rumor` or `sync/blocks`. */
function itemsIn({ message }: Sent | Received): unknown[] {
  return message.type === 'gossip/rumor' ? [message['payload']] : [message['blocks']].flat()
}

/**
 * Selects the rumors that every design has to relay: those that an established, honest peer pushed, except for spam,
 * early or expired items, and blocks that the node had already downloaded.
 */
function rumorsToRelay({ inbound, isHonest, hadTime, rules, slotAt }: NodeEvidence): Received[] {
  const downloads = ofType(inbound, 'sync/blocks')
  const downloadedAt = new Map<unknown, number>(
    downloads
      .reverse()
      .flatMap((reply) => itemsIn(reply).map((block) => [rules.idOf(block as Block), reply.time] as const)),
  )
  const handshakes = ofType(inbound, 'sync/hello', 'sync/status')
  return ofType(inbound, 'gossip/rumor').filter(({ from, time, message: { id, payload, ttl } }) => {
    if (!isHonest(from) || ttl === 1 || !hadTime(time, relayTimeoutMs)) return false
    if ((downloadedAt.get(id) ?? Infinity) <= time) return false
    const age = slotAt(time) - (payload as Block | Post).slot
    if (age < -1 || age >= postTtlSlots) return false
    if (isPost(payload) && !isHonest(payload.account)) return false
    return handshakes.filter((each) => each.from === from && each.time < time && each.time > time - 8000).length >= 2
  })
}

function heaviestType(packets: readonly Sent[]): string {
  const bytes = new Map<string, number>()
  for (const { message } of packets) bytes.set(message.type, (bytes.get(message.type) ?? 0) + wireSize(message))
  return [...bytes].sort(([, a], [, b]) => b - a)[0]![0]
}

function describe(item: Block | Post): string {
  return 'text' in item ? `the post ${show(item.text)}` : `block ${item.height}`
}
