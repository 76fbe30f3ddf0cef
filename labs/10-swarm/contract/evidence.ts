import type { Message, RunSpec, TracedEvent } from '@peerlab/engine'
import { isTitForTatMessage } from '@peerlab/engine/protocols'
import { fieldsOf, type Evidence, type Property } from '@peerlab/engine/judging'
import { byProvidedTimer, roundMs } from './rounds.ts'

export type SwarmProperty = Property<SwarmEvidence>

/** A piece request, along with the other pieces that the sender could have requested. */
export interface PieceRequest {
  readonly event: TracedEvent
  readonly peer: number
  readonly piece: number
  readonly isOwned: boolean
  /** The number of neighbors that offer the piece. */
  readonly holders: number
  /** The neighbor's latest offer. */
  readonly offer: ReadonlySet<number> | undefined
  /** Another neighbor with an outstanding request for the same piece, if there is one. */
  readonly askedBefore: number | undefined
  /** The availability of each useful piece that this neighbor has. */
  readonly useful: ReadonlyMap<number, number>
}

/** A missed opportunity: a neighbor had unchoked the node and had a useful piece, but got no request. */
export interface MissedRequest {
  readonly event: TracedEvent
  readonly peer: number
  /** The number of requests that the node had outstanding with other neighbors. */
  readonly outstanding: number
  /** The useful pieces that this neighbor had. */
  readonly choices: readonly number[]
}

/** A node's choking decision for one round. */
export interface Round {
  readonly event: TracedEvent
  /** The interested neighbors, each with the number of pieces it sent in the last round. */
  readonly interested: ReadonlyMap<number, number>
  /** The number of pieces that each neighbor sent, in each of the last {@link memoryRounds} rounds or fewer. */
  readonly history: readonly ReadonlyMap<number, number>[]
  /** The pieces of each neighbor that has announced them and hasn't timed out since. */
  readonly offers: ReadonlyMap<number, ReadonlySet<number>>
  readonly pieces: readonly number[]
  readonly unchoked: readonly number[]
  /** False if the round's time is an estimate, unless `interested` has been steady for too long for that to matter. */
  readonly isCertain: boolean
}

export interface SwarmEvidence extends Evidence {
  readonly slots: number
  readonly requests: readonly PieceRequest[]
  readonly idle: readonly MissedRequest[]
  readonly rounds: readonly Round[]
}

/** The seed is the first node after the tracker. */
export const seed = 1

/** A choker has this many rounds to notice that a neighbor has become a better partner. */
export const memoryRounds = 3

/** Returns the spec for a swarm of one seed and eight peers. */
export function run(number: number, parameters: RunSpec['parameters'] = {}): RunSpec {
  const own = { way: 'barter', size: 10, pieces: 24, seedUpload: 64, slots: 3, freeRiders: 0, duration: 90_000 }
  return { scenario: 'choking', seed: number, parameters: { ...own, ...parameters } }
}

/** A node's expected state, reconstructed from its messages. */
interface NodeModel {
  readonly pieces: Set<number>
  readonly offers: Map<number, ReadonlySet<number>>
  readonly open: Set<number>
  readonly asked: Map<number, { readonly piece: number; readonly since: number }>
  given: Map<number, number>
  history: Round['history']
  recentInterest: readonly Round['interested'][]
  places: readonly number[]
}

/** Free riders are excluded by default, because they don't run the student's code. */
export function swarmEvidence(
  evidence: Evidence,
  { includeFreeRiders = false, findRounds = byProvidedTimer } = {},
): SwarmEvidence {
  const { run, trace } = evidence
  const { pieces, slots } = run.parameters as { readonly pieces: number; readonly slots: number }
  const isFreeRider = (node: number): boolean => (run.world.inspect(node) as { isFreeRider: boolean }).isFreeRider
  const gradedNodes = new Set(
    Array.from({ length: run.session.simulation.size }, (_, node) => node).filter(
      (node) => node >= seed && (includeFreeRiders || !isFreeRider(node)),
    ),
  )
  const events = [...trace.events()].filter(({ node }) => gradedNodes.has(node))
  const roles = new Map(findRounds(events, evidence))
  const models = new Map<number, NodeModel>()
  const found = { requests: [] as PieceRequest[], idle: [] as MissedRequest[], rounds: [] as Round[] }
  for (const event of events) {
    const { node, kind } = event
    if (kind === 'start' || kind === 'restart') models.set(node, newModel(node === seed ? pieces : 0))
    const model = models.get(node)
    if (model === undefined || kind === 'crash') continue
    if (kind === 'message') applyMessage(model, event, pieces)
    const role = roles.get(event.number)
    if (role === 'round') dropTimedOutPeers(model, event.time)
    // The node's last real round may have been more than a round ago.
    if (role === 'estimate') dropTimedOutPeers(model, event.time - 1.5 * roundMs)
    // Stop at an exception, because we can't tell what the node would have done next.
    if (event.number === evidence.failure?.event) break
    const sent = evidence.sentBy(event.number)
    if (role !== undefined) updateSlots(model, sent)
    if (role === 'round' || role === 'estimate') found.rounds.push(recordRound(model, event, role === 'estimate'))
    for (const { to, message } of sent) {
      const { type, piece } = message as { readonly type: string; readonly piece?: number }
      if (type !== 'request' || piece === undefined) continue
      found.requests.push(recordRequest(model, event, to, piece))
      model.asked.set(to, { piece, since: event.time })
    }
    for (const peer of model.open) {
      if (model.asked.has(peer)) continue
      const choices = [...usefulOf(model, peer).keys()]
      if (choices.length > 0) found.idle.push({ event, peer, outstanding: model.asked.size, choices })
    }
  }
  return { ...evidence, nodeRoles: ['tracker', 'seed'], slots, ...found }
}

/** Returns the number of the last matching message that an event's node had received by that event. */
export function lastMessage(
  { trace }: Evidence,
  until: TracedEvent,
  wanted: { readonly type: string; readonly piece: number },
): number | undefined {
  const received = [...trace.events()].filter(
    ({ kind, node, number }) => kind === 'message' && node === until.node && number <= until.number,
  )
  return received.findLast(({ subject }) => {
    const { type, piece } = fieldsOf(subject)
    return type === wanted.type && piece === wanted.piece
  })?.number
}

function newModel(pieces: number): NodeModel {
  const own = new Set(Array.from({ length: pieces }, (_, piece) => piece))
  return {
    pieces: own,
    offers: new Map(),
    open: new Set(),
    asked: new Map(),
    given: new Map(),
    history: [],
    recentInterest: [],
    places: [],
  }
}

function applyMessage(model: NodeModel, { peer, subject }: TracedEvent, pieces: number): void {
  const message = subject as Message
  if (!isTitForTatMessage(message, pieces)) return
  if (message.type === 'have') model.offers.set(peer, new Set(message.pieces))
  if (message.type === 'unchoke') model.open.add(peer)
  if (message.type === 'choke') model.open.delete(peer)
  if (message.type === 'choke' || message.type === 'piece') model.asked.delete(peer)
  if (message.type !== 'piece') return
  model.given.set(peer, (model.given.get(peer) ?? 0) + 1)
  model.pieces.add(message.piece)
}

function dropTimedOutPeers(model: NodeModel, now: number): void {
  for (const [peer, { since }] of model.asked) {
    if (now - since < roundMs) continue
    for (const known of [model.asked, model.open, model.offers]) known.delete(peer)
  }
}

function updateSlots(model: NodeModel, sent: ReturnType<Evidence['sentBy']>): void {
  const recipientsOf = (type: string): number[] =>
    sent.flatMap(({ to, message }) => (message.type === type ? [to] : []))
  const choked = new Set(recipientsOf('choke'))
  model.places = [...new Set([...model.places.filter((peer) => !choked.has(peer)), ...recipientsOf('unchoke')])]
}

function recordRound(model: NodeModel, event: TracedEvent, isEstimate: boolean): Round {
  const waiting = [...model.offers].filter(([, offer]) => [...model.pieces].some((piece) => !offer.has(piece)))
  const given = new Map(waiting.map(([peer]) => [peer, model.given.get(peer) ?? 0]))
  model.history = [...model.history, model.given].slice(-memoryRounds)
  model.given = new Map()
  const isSame = (earlier: Round['interested']): boolean =>
    earlier.size === given.size && [...given].every(([peer, count]) => earlier.get(peer) === count)
  const isCertain = !isEstimate || model.recentInterest.filter(isSame).length === memoryRounds
  model.recentInterest = [...model.recentInterest, given].slice(-memoryRounds)
  return {
    event,
    interested: given,
    history: model.history,
    offers: new Map(model.offers),
    pieces: [...model.pieces],
    unchoked: model.places,
    isCertain,
  }
}

function recordRequest(model: NodeModel, event: TracedEvent, peer: number, piece: number): PieceRequest {
  const [askedBefore] = [...model.asked].find(([other, asked]) => other !== peer && asked.piece === piece) ?? []
  return {
    event,
    peer,
    piece,
    isOwned: model.pieces.has(piece),
    holders: [...model.offers.values()].filter((offer) => offer.has(piece)).length,
    offer: model.offers.get(peer),
    askedBefore,
    useful: usefulOf(model, peer),
  }
}

function usefulOf({ pieces, offers, asked }: NodeModel, peer: number): ReadonlyMap<number, number> {
  const inFlight = new Set([...asked.values()].map(({ piece }) => piece))
  const useful = [...(offers.get(peer) ?? [])].filter((piece) => !pieces.has(piece) && !inFlight.has(piece))
  const all = [...offers.values()]
  return new Map(useful.map((piece) => [piece, all.filter((offer) => offer.has(piece)).length]))
}
