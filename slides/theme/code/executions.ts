import { fates, type RecordingData } from '../../../recording/recording.ts'

/** Identifies a line of code by its effect, so that a recording shows when it ran. */
export interface LineRule {
  /** Text that appears in this line of the excerpt and in no other. */
  readonly line: string
  /** The type of message that the node was handling. Defaults to any event. */
  readonly receives?: string
  /**
   * The type of message sent whenever the line runs. Omit it for an early return, which matches a received message
   * that wasn't marked (as a duplicate, for example) and caused no packets.
   */
  readonly sends?: string
  /** The node that runs this code. Defaults to all nodes. */
  readonly node?: number
}

/** An event whose handler ran at least one of the lines. */
export interface Execution {
  /** Simulated time, in ms. */
  readonly time: number
  readonly node: number
  /** The type of the message that the node received, if the event was a message. */
  readonly received: string | undefined
  /** The lines that ran, and the number of packets that each one sent. */
  readonly lines: readonly { readonly rule: LineRule; readonly sent: number }[]
}

/** Returns the logged events that ran any of the lines, in chronological order. */
export function findExecutions({ log, packets, messageTypes }: RecordingData, rules: readonly LineRule[]): Execution[] {
  const typesByCause = new Map<number, string[]>()
  const markedArrivals = new Set<string>()
  for (const [row, cause] of packets.cause.entries()) {
    if (!typesByCause.has(cause)) typesByCause.set(cause, [])
    typesByCause.get(cause)!.push(messageTypes[packets.type[row]!]!)
    if (packets.fate[row] === fates.marked)
      markedArrivals.add(`${packets.from[row]} ${packets.to[row]} ${packets.arrival[row]}`)
  }
  return log.kind.flatMap((kind, i) => {
    const time = log.time[i]!
    const node = log.node[i]!
    const received = kind === 'message' ? log.text[i]!.split(' ', 1)[0] : undefined
    const types = typesByCause.get(log.number[i]!) ?? []
    const hasReturned =
      kind === 'message' && types.length === 0 && !markedArrivals.has(`${log.peer[i]} ${node} ${time}`)
    const lines = rules
      .filter((rule) => (rule.node ?? node) === node && (rule.receives ?? received) === received)
      .map((rule) => ({ rule, sent: types.filter((type) => type === rule.sends).length }))
      .filter(({ rule, sent }) => (rule.sends === undefined ? hasReturned : sent > 0))
    return lines.length === 0 ? [] : [{ time, node, received, lines }]
  })
}

/** For example, "Node 3 received query and sent 1 × hit, 2 × query". */
export function describeExecution({ node, received, lines }: Execution): string {
  const sent = lines.flatMap(({ rule, sent }) => (sent === 0 ? [] : [`${sent} × ${rule.sends}`]))
  const effect = sent.length === 0 ? 'returned' : `sent ${sent.join(', ')}`
  return received === undefined ? `Node ${node} ${effect}` : `Node ${node} received ${received} and ${effect}`
}
