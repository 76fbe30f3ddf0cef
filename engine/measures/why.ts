import type { Command, Message } from '../core/data.ts'
import type { Millis } from '../core/time.ts'
import type { Topology } from '../core/topology.ts'
import type { Trace, TracedDrop, TracedEvent, TracedReport } from '../core/trace.ts'

/** One step of an explanation. */
export interface Step {
  readonly time: Millis
  readonly node: number
  readonly text: string
}

/** Explains why a node did or didn't receive a message. */
export interface Explanation {
  /** A one-sentence summary. */
  readonly answer: string
  /** The events that led to the outcome, earliest first. */
  readonly steps: readonly Step[]
}

/** Identifies a packet that an observer saw being sent. */
export interface SentPacket {
  /** The index of the event during which the packet was sent. */
  readonly cause: number
  readonly from: number
  readonly to: number
}

/** Describes the causal chain that ends at the given event. `nodeNames` names the first few nodes, by index. */
export function stepsTo(trace: Trace, event: number, nodeNames?: readonly string[]): Step[] {
  return event === 0 || !trace.has(event)
    ? []
    : trace
        .chain(event)
        .filter(({ kind }) => kind !== 'control')
        .map((each) => toStep(each, nodeNames))
}

/** Describes one event without its causes. Returns undefined if the trace doesn't have it. */
export function stepAt(trace: Trace, event: number, nodeNames?: readonly string[]): Step | undefined {
  return event === 0 || !trace.has(event) ? undefined : toStep(trace.event(event), nodeNames)
}

/**
 * Describes up to `count` steps at or before `time` and up to `count` later steps, including reports and packet drops.
 *
 * @param node Keeps only this node's steps, along with the packets that it sent and those that it should have received.
 * The steps at `time` then count as later ones, so that a handler's output can't crowd out its input.
 */
export function stepsAround(trace: Trace, time: Millis, count = 6, node?: number): Step[] {
  const involves = (...nodes: number[]): boolean => node === undefined || nodes.includes(node)
  // A link's time is rounded to the microsecond.
  const lastEarlier = node === undefined ? time : time - 0.001
  const near = <T extends { readonly time: Millis }>(all: readonly T[]): T[] => {
    const next = all.findIndex((each) => each.time > lastEarlier)
    const middle = next < 0 ? all.length : next
    return all.slice(Math.max(0, middle - count), middle + count)
  }
  const events = [...trace.events()].filter((event) => event.kind !== 'control' && involves(event.node))
  const sends = node === undefined ? [] : sendSteps(trace, node)
  const drops = trace.drops.filter(({ from, to }) => involves(from, to))
  const reports = trace.reports.filter((report) => involves(report.node))
  // Format only the steps near `time`, because a run can have a million events.
  const steps = [
    ...near(events).map((event) => ({ cause: event.number, ...toStep(event) })),
    ...near(sends),
    ...near(drops).map((drop) => ({ cause: drop.cause, ...dropStep(drop) })),
    ...near(reports).map((report) => ({ cause: report.cause, ...reportStep(report) })),
  ].sort((a, b) => a.time - b.time || a.cause - b.cause)
  return near(steps).map(({ time, node, text }) => ({ time, node, text }))
}

/**
 * Uses a trace to explain why a node did or didn't receive a message: either the delivery path, or the packet drop or
 * forwarding choice that prevented delivery. The answer includes a caveat if the trace was truncated.
 */
export function explainRumor(trace: Trace, topology: Topology, node: number, id: string): Explanation {
  return withTraceCaveat(trace, explainRumorBy(trace, topology, node, id))
}

function explainRumorBy(trace: Trace, topology: Topology, node: number, id: string): Explanation {
  const receipts = firstReceipts(trace, id)
  const receipt = receipts.get(node)
  if (receipt !== undefined) {
    const how = receipt.kind === 'command' ? 'it was published there' : `node ${receipt.peer} sent it`
    return {
      answer: `node ${node} has had ${id} since ${formatMs(receipt.time)}: ${how}`,
      steps: stepsTo(trace, receipt.number),
    }
  }
  if (receipts.size === 0) return { answer: `no node has ${id}: it was never published`, steps: [] }
  return explainDrop(trace, node, id) ?? explainNeverSent(trace, topology, node, id, receipts)
}

/** Uses a trace to explain why a packet was sent and what had happened to it by the end of the trace. */
export function explainPacket(trace: Trace, packet: SentPacket): Explanation {
  return withTraceCaveat(trace, explainPacketBy(trace, packet))
}

function explainPacketBy(trace: Trace, { cause, from, to }: SentPacket): Explanation {
  const sent = stepsTo(trace, cause)
  const drop = trace.drops.find((each) => each.cause === cause && each.from === from && each.to === to)
  if (drop !== undefined) {
    const answer = `node ${from} sent ${inWords(unwrap(drop.message))} to node ${to}, and it was lost: ${drop.reason}`
    return { answer, steps: [...sent, dropStep(drop)] }
  }
  for (const event of trace.events()) {
    if (event.kind !== 'message' || event.cause !== cause || event.peer !== from || event.node !== to) continue
    const answer = `node ${to} got ${inWords(unwrap(event.subject as Message))} from node ${from} at ${formatMs(event.time)}`
    return { answer, steps: stepsTo(trace, event.number) }
  }
  return { answer: `the packet from node ${from} to node ${to} is still in flight`, steps: sent }
}

function withTraceCaveat({ remark }: Trace, { answer, steps }: Explanation): Explanation {
  return { answer: remark === undefined ? answer : `${answer} (may be incomplete: ${remark})`, steps }
}

/** Handles the case where the message was sent to the node, but every copy was dropped. */
function explainDrop(trace: Trace, node: number, id: string): Explanation | undefined {
  const lost = trace.drops.filter((drop) => drop.to === node && carries(drop.message, id))
  const last = lost.at(-1)
  if (last === undefined) return undefined
  const packetsText =
    lost.length === 1 ? 'the only packet that carried it was' : `all ${lost.length} packets that carried it were`
  const steps = [...stepsTo(trace, last.cause), dropStep(last)]
  return { answer: `node ${node} never received ${id}: ${packetsText} dropped (${reasons(lost)})`, steps }
}

/** Handles the case where no copy was sent to the node: its neighbors chose other peers or don't have the message. */
function explainNeverSent(
  trace: Trace,
  topology: Topology,
  node: number,
  id: string,
  receipts: Map<number, TracedEvent>,
): Explanation {
  const informed = Array.from({ length: topology.size }, (_, peer) => peer).filter(
    (peer) => receipts.has(peer) && topology.neighbors(peer).includes(node),
  )
  if (informed.length === 0) {
    return { answer: `node ${node} never received ${id}: none of its neighbors has it`, steps: [] }
  }
  const steps = informed.slice(0, 5).flatMap((peer): Step[] => {
    const recipients = recipientsOf(trace, peer, id)
    const text =
      recipients.length === 0 ? "didn't forward it" : `forwarded it to ${formatList(recipients)}, but not to ${node}`
    return [toStep(receipts.get(peer)!), { time: receipts.get(peer)!.time, node: peer, text }]
  })
  const neighborsText =
    informed.length === 1 ? `its neighbor ${informed[0]} has it but` : `${informed.length} of its neighbors have it but`
  return { answer: `node ${node} never received ${id}: ${neighborsText} never sent it to node ${node}`, steps }
}

/** Maps each node to the event in which it first received or published the message. */
function firstReceipts(trace: Trace, id: string): Map<number, TracedEvent> {
  const first = new Map<number, TracedEvent>()
  for (const event of trace.events()) {
    const hasMessage = event.kind === 'message' ? carries(event.subject as Message, id) : isPublish(event, id)
    if (hasMessage && !first.has(event.node)) first.set(event.node, event)
  }
  return first
}

function recipientsOf(trace: Trace, node: number, id: string): number[] {
  const recipients = new Set<number>()
  for (const { kind, peer, node: to, subject } of trace.events()) {
    if (kind === 'message' && peer === node && carries(subject as Message, id)) recipients.add(to)
  }
  for (const { from, to, message } of trace.drops) if (from === node && carries(message, id)) recipients.add(to)
  return [...recipients]
}

function carries(message: Message, id: string): boolean {
  return message.type === 'rumor' && (message as { readonly id?: unknown }).id === id
}

function isPublish({ kind, subject }: TracedEvent, id: string): boolean {
  return (
    kind === 'command' && (subject as Command).type === 'publish' && (subject as { readonly id?: unknown }).id === id
  )
}

function toStep({ time, node, kind, peer, subject }: TracedEvent, nodeNames?: readonly string[]): Step {
  switch (kind) {
    case 'message':
      return { time, node, text: `got ${inWords(unwrap(subject as Message))} from ${labelNode(peer, nodeNames)}` }
    case 'command':
      return { time, node, text: `was told to ${inWords(subject as Command)}` }
    case 'timer':
      return { time, node, text: `timer "${subject as string}"` }
    case 'start':
      return { time, node, text: 'started' }
    case 'restart':
      return { time, node, text: 'restarted' }
    case 'crash':
      return { time, node, text: 'crashed' }
    case 'control':
      return { time, node, text: String((subject as { readonly label?: string }).label ?? subject) }
  }
}

/** A trace records only a packet's arrival, but that refers to the event that sent it. */
function sendSteps(trace: Trace, node: number): (Step & { readonly cause: number })[] {
  return [...trace.events()]
    .filter(({ kind, peer, cause }) => kind === 'message' && peer === node && trace.has(cause))
    .map(({ node: to, subject, cause }) => {
      const text = `sent ${inWords(unwrap(subject as Message))} to node ${to}`
      return { time: trace.event(cause).time, node, text, cause }
    })
    .sort((a, b) => a.cause - b.cause)
}

function dropStep({ time, from, to, message, reason }: TracedDrop): Step {
  return { time, node: from, text: `sent ${inWords(unwrap(message))} to node ${to}, and it was lost: ${reason}` }
}

function reportStep({ time, node, event, detail }: TracedReport): Step {
  const fields = typeof detail === 'object' && detail !== null && !Array.isArray(detail) ? detail : {}
  return { time, node, text: `reported ${inWords({ ...(fields as object), type: event })}` }
}

/** Returns a label such as `node 1 (Alice)`. It keeps the number, which the debugger and the console output use. */
export function labelNode(node: number, nodeNames: readonly string[] = []): string {
  return node in nodeNames ? `node ${node} (${nodeNames[node]})` : `node ${node}`
}

/** Returns the message inside an envelope, such as a relay's `circuit-data`, or else the message itself. */
export function unwrap(message: Message): Message {
  const inner = (message as { readonly message?: Partial<Message> | null }).message
  return typeof inner?.type === 'string' ? (inner as Message) : message
}

/** Formats a message as a short summary of its type and its small fields. */
export function inWords(message: Message | Command): string {
  const { type } = message
  let summary = type
  for (const name of Object.keys(message)) {
    const value = (message as Message & { readonly [name: string]: unknown })[name]
    // Skip binary fields, which are unreadable and can be thousands of bytes long.
    if (name === 'type' || name === 'payload' || value instanceof Uint8Array) continue
    let text: string
    // For an array of objects, the count is more useful than the contents.
    if (Array.isArray(value) && typeof value[0] === 'object') text = `${value.length} ${name}`
    else if (name === 'id' || name === type) text = formatItem(value)
    else text = `${name} ${Array.isArray(value) ? formatList(value) : JSON.stringify(value)}`
    if (text.length <= 40) summary += ` ${text}`
  }
  return summary
}

function reasons(drops: readonly TracedDrop[]): string {
  return [...new Set(drops.map(({ reason }) => reason))].join(', ')
}

function formatList(items: readonly unknown[]): string {
  if (items.length === 0) return '[]'
  const shown = items
    .slice(0, items.length <= 5 ? 5 : 4)
    .map(formatItem)
    .join(', ')
  return items.length <= 5 ? shown : `${shown} and ${items.length - 4} more`
}

/** Omits a string's quotes unless it would then look like another type. */
function formatItem(value: unknown): string {
  return typeof value === 'string' && !/^(?:-?[\d.]*|true|false|null)$/.test(value)
    ? value
    : String(JSON.stringify(value))
}

function formatMs(time: Millis): string {
  return `${Number(time.toFixed(1))} ms`
}
