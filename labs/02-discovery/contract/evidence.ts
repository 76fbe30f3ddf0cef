import type { Address, Message, TracedEvent, TracedReport } from '@peerlab/engine'
import { isDiscoveryMessage, type DiscoveryOptions } from '@peerlab/engine/protocols'
import { drawArrivals, drawRoles, type Role, type RoleValues } from '@peerlab/engine/scenarios'
import {
  checkEvent,
  fieldsOf,
  type Evidence,
  type Expectation,
  type Property,
  type SentPacket,
  type Violation,
} from '@peerlab/engine/judging'

/** A connection, as inferred from the packets. */
export interface TrackedConnection {
  readonly isOutgoing: boolean
  readonly since: number
  /** Number of the event that opened the connection. */
  readonly event: number
}

interface TrackedDial {
  readonly time: number
  readonly event: number
  /** Until this time, the node has to wait for the answer. */
  readonly deadline: number
}

/** The state of one node instance, reconstructed from its packets and its `disconnected` reports. */
export interface NodeState {
  readonly started: number
  /** The latest unanswered dial to each peer. */
  readonly pendingDials: Map<number, TrackedDial>
  readonly connections: Map<number, TrackedConnection>
  /** Number of unanswered get-peers requests sent to each peer. */
  readonly openRequests: Map<number, number>
  /** Time of the latest get-peers request from each peer. */
  readonly lastRequestFrom: Map<number, number>
  /** Time of the latest packet from each peer. */
  readonly lastPacketFrom: Map<number, number>
  /**
   * Every peer that has sent this node a packet, even before a restart, because the node may have saved the peer's
   * address.
   */
  readonly verifiedPeers: Set<number>
  /** Peers that any design would share: they aren't bootnodes, and sent something other than hello, welcome, or bye. */
  readonly confirmedPeers: Set<number>
  /**
   * Maps each legitimately learned peer to the nodes that it was learned from. A node may learn of peers from solicited
   * address lists and from packets' sender addresses.
   */
  readonly addressSources: Map<number, Set<number>>
  /** Every peer that sent a packet or appeared in a list, whether solicited or not. */
  readonly mentionedPeers: Set<number>
  /** Time of the first unanswered ping to each peer. */
  readonly pinged: Map<number, number>
}

/**
 * One event at a node that runs the submitted code. The node's state already includes any addresses in the message, but
 * the node's connections are still those from before the event.
 */
export interface NodeEvent {
  readonly event: TracedEvent
  readonly node: number
  readonly nodeState: NodeState
  /** Undefined if the event isn't a well-formed message. */
  readonly message: { readonly type: string; readonly peers?: readonly Address[] } | undefined
  readonly sent: readonly SentPacket[]
  readonly reports: readonly TracedReport[]
  /** True if the message is a `welcome` that opens a connection. */
  readonly completesDial: boolean
}

export interface DiscoveryEvidence extends Evidence {
  readonly roles: readonly Role[]
  readonly options: Required<DiscoveryOptions>
  /** Returns the node at an address, or -1 if the address is unassigned. */
  nodeAt(address: unknown): number
  isUnderTest(node: number): boolean
  /** Returns true if the node is honest, isn't slow, and is online at the end of the run. */
  isCounted(node: number): boolean
  /** Visits the events at the nodes under test in order, and returns the first violation. */
  walk(visit: (nodeEvent: NodeEvent) => Expectation): Violation | undefined
  /** The final state of each node that started. */
  readonly states: ReadonlyMap<number, NodeState>
}

export type DiscoveryProperty = Property<DiscoveryEvidence>

export function discoveryEvidence(evidence: Evidence): DiscoveryEvidence {
  const { run } = evidence
  const { simulation } = run.session
  const roles = drawRoles(run.parameters as RoleValues, run.seed)
  const options = run.parameters as Required<DiscoveryOptions>
  const nodeAt = (address: unknown): number =>
    typeof address === 'number' ? simulation.addresses.nodeOf(address as Address) : -1
  const isUnderTest = (node: number): boolean => ['honest', 'slow', 'gone'].includes(roles[node] ?? '')
  const arrivals = drawArrivals(roles, run.parameters as RoleValues, run.seed)
  const context: Context = { options, nodeAt, roles }
  const steps = stepsOf(evidence, context, isUnderTest, arrivals)
  const states = new Map<number, NodeState>()
  walk(context, steps, states, () => undefined)
  return {
    ...evidence,
    roles,
    options,
    nodeAt,
    isUnderTest,
    isCounted: (node) => roles[node] === 'honest' && simulation.isUp(node) && states.has(node),
    walk: (visit) =>
      walk(context, steps, new Map(), (nodeEvent) => checkEvent(evidence, nodeEvent.event.number, visit(nodeEvent))),
    states,
  }
}

type Context = Pick<DiscoveryEvidence, 'options' | 'nodeAt' | 'roles'>

/** The part of a NodeEvent that's the same for every property, so we compute it only once. */
interface Step extends Omit<NodeEvent, 'nodeState' | 'completesDial'> {
  /** True if the submitted code starts or restarts in this event. */
  readonly isStart: boolean
  /** The message's sender and the nodes listed in the message. */
  readonly named: readonly number[]
}

/** @param arrivals the time at which the submitted code starts at each node, in milliseconds */
function stepsOf(
  evidence: Evidence,
  { options, nodeAt }: Context,
  isUnderTest: (node: number) => boolean,
  arrivals: readonly number[],
): Step[] {
  const steps: Step[] = []
  const started = new Set<number>()
  for (const event of evidence.trace.events()) {
    const { node, kind, number, peer } = event
    if (!isUnderTest(node)) continue
    // A node that joins late starts its code from the scenario's arrival timer.
    const isStart =
      kind === 'start' ? arrivals[node] === 0 : kind === 'restart' || (kind === 'timer' && !started.has(node))
    if (isStart) started.add(node)
    if (!started.has(node) || kind === 'crash') continue
    const given = event.subject as Message
    const isMessage = kind === 'message' && isDiscoveryMessage(given, options.maxShared)
    const message = isMessage ? (given as NodeEvent['message']) : undefined
    const named = message === undefined ? [] : [peer, ...(message.peers ?? []).map(nodeAt)]
    steps.push({
      event,
      node,
      message,
      sent: evidence.sentBy(number),
      reports: evidence.reportedBy(number),
      isStart,
      named,
    })
  }
  return steps
}

function walk(
  context: Context,
  steps: readonly Step[],
  states: Map<number, NodeState>,
  visit: (nodeEvent: NodeEvent) => Violation | undefined,
): Violation | undefined {
  for (const step of steps) {
    const { event, node, message, sent, reports, isStart, named } = step
    if (isStart) states.set(node, newNodeState(event.time, states.get(node)))
    const nodeState = states.get(node)!
    const completesDial = opensByWelcome(context, step, nodeState)
    const nodeEvent = { event, node, nodeState, message, sent, reports, completesDial }
    recordAddresses(context, nodeEvent, named)
    const violation = visit(nodeEvent)
    if (violation !== undefined) return violation
    recordConnections(context, nodeEvent)
  }
  return undefined
}

/** A restarted node may load any address that it verified in any earlier incarnation. */
function newNodeState(started: number, before: NodeState | undefined): NodeState {
  const verifiedPeers = new Set(before?.verifiedPeers)
  const addressSources = new Map([...verifiedPeers].map((peer) => [peer, new Set([-1])]))
  return {
    started,
    pendingDials: new Map(),
    connections: new Map(),
    openRequests: new Map(),
    lastRequestFrom: new Map(),
    lastPacketFrom: new Map(),
    verifiedPeers,
    confirmedPeers: new Set(),
    addressSources,
    mentionedPeers: new Set([...addressSources.keys(), ...(before?.mentionedPeers ?? [])]),
    pinged: new Map(),
  }
}

/** Records the addresses in a message before the properties run, since the handler may use them immediately. */
function recordAddresses({ roles }: Context, { event, nodeState, message }: NodeEvent, named: Step['named']): void {
  if (message === undefined) return
  const { peer, time } = event
  nodeState.lastPacketFrom.set(peer, time)
  nodeState.verifiedPeers.add(peer)
  for (const each of named) nodeState.mentionedPeers.add(each)
  for (const each of isSolicited(nodeState, message, peer) ? named : [peer]) {
    if (nodeState.addressSources.get(each)?.add(peer) === undefined) nodeState.addressSources.set(each, new Set([peer]))
  }
  if (roles[peer] !== 'bootnode' && !['hello', 'welcome', 'bye'].includes(message.type))
    nodeState.confirmedPeers.add(peer)
}

/** Updates the node's dials and connections from the message it received and the packets and reports it produced. */
function recordConnections(context: Context, nodeEvent: NodeEvent): void {
  const { event, nodeState, message, sent, reports, completesDial } = nodeEvent
  const { time, number, peer } = event
  // Allow for floating-point error, because a node may give up at exactly the timeout.
  const deadline = time + context.options.dialTimeout - 0.001
  if (message !== undefined) {
    nodeState.pinged.delete(peer)
    if (message.type === 'bye') nodeState.connections.delete(peer)
    // The tasks don't say whether a bye ends a dial, so a node may either give up or keep waiting.
    const dial = nodeState.pendingDials.get(peer)
    if (message.type === 'bye' && dial !== undefined) nodeState.pendingDials.set(peer, { ...dial, deadline: time })
    if (message.type === 'get-peers') nodeState.lastRequestFrom.set(peer, time)
    if (message.type === 'full') nodeState.pendingDials.delete(peer)
    if (message.type === 'peers')
      nodeState.openRequests.set(peer, Math.max(0, (nodeState.openRequests.get(peer) ?? 0) - 1))
  }
  if (completesDial) {
    nodeState.connections.set(peer, { isOutgoing: true, since: time, event: number })
    nodeState.pendingDials.delete(peer)
  }
  for (const { to, message: packet } of sent) {
    if (packet.type === 'hello') nodeState.pendingDials.set(to, { time, event: number, deadline })
    if (packet.type === 'get-peers') nodeState.openRequests.set(to, (nodeState.openRequests.get(to) ?? 0) + 1)
    if (packet.type === 'ping' && !nodeState.pinged.has(to)) nodeState.pinged.set(to, time)
    if (packet.type === 'bye') nodeState.connections.delete(to)
    if (packet.type === 'welcome' && message?.type === 'hello' && to === peer) {
      const connectedReport = reports.find((report) => isConnectedReport(report, peer, context.nodeAt))?.detail
      const before = nodeState.connections.get(to)
      if (before !== undefined && connectedReport === undefined) continue
      const claim = fieldsOf(connectedReport).isOutgoing
      const isOutgoing = mayBePending(context.options, nodeState, to, time) && claim !== false
      nodeState.connections.set(to, { isOutgoing, since: before?.since ?? time, event: number })
      if (isOutgoing) nodeState.pendingDials.delete(to)
    }
  }
  for (const { event: name, detail } of reports) {
    const { peer: gone } = fieldsOf(detail)
    if (name === 'disconnected') nodeState.connections.delete(context.nodeAt(gone))
  }
}

/** Returns true if an address list was solicited: `peers` in reply to get-peers, or `full` in reply to hello. */
export function isSolicited(
  { openRequests, pendingDials }: NodeState,
  { type }: { readonly type: string },
  peer: number,
): boolean {
  return (type === 'peers' && (openRequests.get(peer) ?? 0) > 0) || (type === 'full' && pendingDials.has(peer))
}

/** Returns true if a dial may still be pending. Nodes check timeouts once per round, so we allow one extra round. */
export function mayBePending(
  { dialTimeout, period }: Required<DiscoveryOptions>,
  { pendingDials }: NodeState,
  peer: number,
  time: number,
): boolean {
  const call = pendingDials.get(peer)
  return call !== undefined && time - call.time <= dialTimeout + period
}

/** Past a dial's deadline, a node may either accept or reject the `welcome` for a while, so we rely on its report. */
function opensByWelcome(
  { options, nodeAt }: Context,
  { event, message, reports }: Step,
  nodeState: NodeState,
): boolean {
  const call = nodeState.pendingDials.get(event.peer)
  if (message?.type !== 'welcome' || call === undefined) return false
  // In a simultaneous dial, the `hello` has already opened the connection, and the `welcome` can only change the
  // connection's direction.
  if (event.time < call.deadline && !nodeState.connections.has(event.peer)) return true
  const connectedReport = reports.find((report) => isConnectedReport(report, event.peer, nodeAt))
  return (
    mayBePending(options, nodeState, event.peer, event.time) &&
    connectedReport !== undefined &&
    !isRepeated(nodeState, event.peer, connectedReport)
  )
}

export function isConnectedReport(
  { event, detail }: TracedReport,
  peer: number,
  nodeAt: (address: unknown) => number,
): boolean {
  return event === 'connected' && nodeAt(fieldsOf(detail).peer) === peer
}

/** Returns true if the report merely repeats the connection's known direction. */
function isRepeated({ connections }: NodeState, peer: number, { detail }: TracedReport): boolean {
  return connections.get(peer)?.isOutgoing === fieldsOf(detail).isOutgoing
}
