/** Follows the packets about an item that a node is waiting for, and finds the event after which nothing happened. */
import type { Message } from '../../core/data.ts'
import { groupBy } from '../../core/group-by.ts'
import type { Millis } from '../../core/time.ts'
import type { TracedEvent } from '../../core/trace.ts'
import { distancesFrom } from '../../measures/graph.ts'
import { unwrap } from '../../measures/why.ts'
import { isArrivalOf, isSame } from '../diagram/select-rows.ts'
import type { Evidence, SentPacket } from '../evidence.ts'
import type { AnyFields } from '../queries.ts'
import { isAbout } from './item.ts'

/** One node's wait for a message. */
export interface Wait {
  readonly node: number
  readonly type: string | undefined
  /** The message's other fields. */
  readonly item: AnyFields
  readonly from: number | undefined
  readonly since: Millis
}

/** A node got the awaited message, or another one about the item, and nothing came of it. */
export interface Received {
  readonly kind: 'received'
  readonly event: TracedEvent
}

/** `packet` led to `last`, which was lost, or went to a built-in peer that didn't answer. They may be the same. */
export interface Unanswered {
  readonly kind: 'unanswered'
  readonly event: TracedEvent
  readonly packet: SentPacket
  readonly last: SentPacket
}

/** A peer could have sent `to` something in `event`, and didn't. `request` is the message that it left unanswered. */
export interface Withheld {
  readonly kind: 'withheld'
  readonly event: TracedEvent
  readonly to: number
  readonly request?: TracedEvent
}

export type TrailEnd = Received | Unanswered | Withheld

/** Code that retries in a tight loop makes thousands of attempts, and the last few tell the same story. */
const maxAttempts = 8

export class Trail {
  /** The packets about the item, oldest first. */
  readonly packets: readonly SentPacket[]
  readonly #evidence: Evidence
  readonly #wait: Wait
  readonly #events: readonly TracedEvent[]
  readonly #packetsByCause: ReadonlyMap<number, readonly SentPacket[]>
  readonly #eventsByCause: ReadonlyMap<number, readonly TracedEvent[]>

  constructor(evidence: Evidence, wait: Wait) {
    this.#evidence = evidence
    this.#wait = wait
    this.#events = [...evidence.trace.events()].filter(({ time }) => time >= wait.since)
    this.#eventsByCause = groupBy(this.#events, ({ cause }) => cause)
    const packets = evidence.sent.filter(
      ({ time, cause, message }) => time >= wait.since && cause > 0 && isAbout(message, wait.item),
    )
    this.#packetsByCause = groupBy(packets, ({ cause }) => cause)
    this.packets = packets.filter((packet) => !this.#isOpposite(packet))
  }

  /** Returns undefined if no node ever had the item. */
  findEnd(): TrailEnd | undefined {
    const visited = new Set<number>()
    let end = this.#findNearestEnd()
    // The node at the end may be waiting too, as a coordinator does for its last vote.
    while (end !== undefined && end.kind !== 'unanswered' && !visited.has(end.event.node)) {
      visited.add(end.event.node)
      end = this.#findMissingReply(end) ?? end
    }
    return end
  }

  #findNearestEnd(): TrailEnd | undefined {
    const { node, from } = this.#wait
    const isPeer = (peer: number): boolean => from === undefined || peer === from
    const inbound = this.packets.filter((packet) => packet.to === node && isPeer(packet.from))
    const arrivals = inbound.flatMap((packet) => this.#arrivalOf(packet) ?? [])
    const copies = arrivals.filter(({ subject }) => this.#isAwaited(subject))
    // Duplicates are rightly ignored, so it's a sender's first copy that counts.
    const copy = copies.find(({ peer }) => peer === copies.at(-1)!.peer)
    if (copy !== undefined) return { kind: 'received', event: copy }

    const outbound = this.packets.filter((packet) => packet.from === node && isPeer(packet.to))
    const request = outbound.at(-1)
    const push = inbound.findLast((packet) => this.#isAwaited(packet.message) && !this.#isReply(packet))
    if (push !== undefined && push.time >= (request?.time ?? 0)) return this.#unanswered(push)
    if (request !== undefined) return this.#followAll(outbound.filter(({ cause }) => cause === request.cause))
    const input = arrivals.at(-1) ?? this.#inputsAt(node).findLast(({ kind }) => kind === 'command')
    if (input !== undefined) return { kind: 'received', event: input }
    return inbound.length > 0 ? this.#unanswered(inbound.at(-1)!) : this.#findHolder()
  }

  /** If the end is one of the replies to a node's broadcast, follows a request that has none. */
  #findMissingReply(end: Received | Withheld): TrailEnd | undefined {
    const { node, kind, peer, subject, number } = end.event
    if (kind !== 'message' || (end.kind === 'withheld' && end.request !== end.event)) return undefined
    const sent = this.packets.filter(({ from }) => from === node)
    const isRequest = ({ to, cause, message }: SentPacket): boolean =>
      to === peer && cause < number && typeOf(message) !== typeOf(subject) && this.#outputsOf(cause).length > 1
    const prompt = sent.findLast(isRequest)
    // A node that serves its peers one by one isn't waiting for all of them.
    const servesPeers = sent.some((packet) => this.#isAwaited(packet.message) && this.#isReply(packet))
    if (prompt === undefined || (end.kind === 'withheld' && servesPeers)) return undefined
    const replies = this.#inputsAt(node).filter(
      (input) => input.number > prompt.cause && typeOf(input.subject) === typeOf(subject),
    )
    const open = this.#outputsOf(prompt.cause)
      .filter(({ to }) => replies.every((reply) => reply.peer !== to))
      .map(({ to, message }) => sent.findLast((retry) => retry.to === to && isSame(retry.message, message))!)
    return open.length > 0 ? this.#followAll(open) : { ...end, event: replies.at(-1)! }
  }

  /** Of several requests, one that came to nothing says more than one that was answered. */
  #followAll(requests: readonly SentPacket[]): TrailEnd {
    const ends = requests.map((request) => this.#followRetries(request))
    const latest = ends.reduce((a, b) => (b.event.number > a.event.number ? b : a))
    return ends.find(({ kind }) => kind === 'withheld') ?? ends.find(({ kind }) => kind === 'unanswered') ?? latest
  }

  /** If a peer keeps ignoring a request, it doesn't matter what became of the last attempt. */
  #followRetries(request: SentPacket): TrailEnd {
    const { from, to, message } = request
    const ends = this.packets
      .filter((attempt) => attempt.from === from && attempt.to === to && isSame(attempt.message, message))
      .slice(-maxAttempts)
      .map((attempt) => this.#follow(attempt, attempt))
    const ignored = ends.filter(({ kind }) => kind === 'withheld')
    return (ignored.length > 1 ? ignored : ends).at(-1)!
  }

  #follow(request: SentPacket, packet: SentPacket): TrailEnd {
    const arrival = this.#arrivalOf(packet)
    if (arrival === undefined) return this.#unanswered(request, packet)
    if (arrival.node === request.from) return { kind: 'received', event: arrival }
    const outputs = this.#outputsOf(arrival.number)
    const next = outputs.find(({ to }) => to === request.from) ?? (outputs.length === 1 ? outputs[0] : undefined)
    if (next !== undefined) return this.#follow(request, next)
    // A built-in peer may be silent on purpose, and then it's up to the requester to try again.
    if (!this.#runsLabCode(arrival.node)) return this.#unanswered(request, packet)
    const broadcast = this.#initiativesOf(arrival.node).find(
      ({ cause, message }) => cause >= arrival.number && this.#isAwaited(message),
    )
    const event = broadcast === undefined ? arrival : this.#senderOf(broadcast)
    return { kind: 'withheld', event, to: request.from, request: arrival }
  }

  /** Nothing was sent to the waiting node, so this looks at the nearest peer that had the item. */
  #findHolder(): TrailEnd | undefined {
    const { node, from } = this.#wait
    const { topology, size } = this.#evidence.run.session.simulation
    const distances = distancesFrom(topology, node)
    const peers = from === undefined ? Array.from({ length: size }, (_, peer) => peer) : [from]
    const [event] = peers
      .filter((peer) => peer !== node && this.#runsLabCode(peer))
      .flatMap((peer) => this.#findBestChance(peer) ?? [])
      .sort((a, b) => distances[a.node]! - distances[b.node]! || b.number - a.number)
    if (event === undefined) return undefined
    const nextHops = Array.from(topology.neighbors(event.node)).filter((to) => distances[to]! < distances[event.node]!)
    const to = nextHops.find((hop) => from === undefined && this.#inputsAt(hop).length === 0) ?? node
    const lost = this.packets.findLast((packet) => packet.from === event.node && packet.to === to)
    return lost === undefined ? { kind: 'withheld', event, to } : this.#unanswered(lost)
  }

  /** Returns the event in which a peer got the item or told others. Without an identity, only its last input counts. */
  #findBestChance(peer: number): TracedEvent | undefined {
    const inputs = this.#inputsAt(peer)
    if (Object.keys(this.#wait.item).length === 0) return inputs.at(-1)
    const initiatives = this.#initiativesOf(peer)
    const packet = initiatives.find(({ message }) => this.#isAwaited(message)) ?? initiatives[0]
    return inputs.find(({ subject }) => this.#isAwaited(subject)) ?? (packet && this.#senderOf(packet)) ?? inputs.at(-1)
  }

  /** Two peers may each send the other the awaited message, and then the other direction's exchange is unrelated. */
  #isOpposite(packet: SentPacket): boolean {
    const { node, from } = this.#wait
    if (this.#isAwaited(packet.message)) return packet.from === node && packet.to === from
    const { kind, peer, subject } = this.#senderOf(packet)
    return kind === 'message' && peer === node && packet.from === from && this.#isAwaited(subject)
  }

  #unanswered(packet: SentPacket, last = packet): Unanswered {
    return { kind: 'unanswered', event: this.#senderOf(packet), packet, last }
  }

  #isAwaited(message: unknown): boolean {
    return typeOf(message) === this.#wait.type
  }

  #isReply(packet: SentPacket): boolean {
    const { kind, peer, number } = this.#senderOf(packet)
    return kind === 'message' && this.#outputsOf(number).every(({ to }) => to === peer)
  }

  #runsLabCode(node: number): boolean {
    return this.#evidence.labNodes?.has(node) !== false
  }

  /** Returns the packets that a node sent without being asked by their receiver. */
  #initiativesOf(node: number): SentPacket[] {
    return this.packets.filter((packet) => packet.from === node && !this.#isReply(packet))
  }

  /** Returns the messages and commands about the item that a node handled. */
  #inputsAt(node: number): TracedEvent[] {
    return this.#events.filter(
      ({ node: handler, kind, subject }) =>
        handler === node && (kind === 'message' || kind === 'command') && isAbout(subject, this.#wait.item),
    )
  }

  #outputsOf(event: number): readonly SentPacket[] {
    return this.#packetsByCause.get(event) ?? []
  }

  #senderOf({ cause }: SentPacket): TracedEvent {
    return this.#evidence.trace.event(cause)
  }

  #arrivalOf(packet: SentPacket): TracedEvent | undefined {
    return this.#eventsByCause.get(packet.cause)?.find((event) => isArrivalOf(packet, event))
  }
}

function typeOf(message: unknown): string {
  return unwrap(message as Message).type
}
