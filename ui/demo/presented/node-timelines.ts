import type { Scenario } from '@peerlab/engine'
import { toneName } from '../../../recording/tones.ts'
import type { NodeEvent } from '../../../stage/protocol/messages.ts'
import type { Recording } from '../../../recording/recording.ts'

const maxEvents = 60
const maxReceivers = 6

interface Draft extends NodeEvent {
  from?: number
  to: number[]
}

/**
 * Builds a timeline of state changes for each of the given nodes, to display on participants' phones.
 *
 * @param latestActionMs if a node changes state very often, we keep only the changes from about this time on
 */
export function buildNodeTimelines(
  { data }: Recording,
  { states }: Scenario,
  nodes: Iterable<number>,
  latestActionMs = 0,
): { readonly [node: number]: readonly NodeEvent[] } {
  const createEvent = (time: number, state: number): Draft => {
    const { label, tone } = states[state]!
    return { time, label, tone: toneName(tone), to: [] }
  }
  const timelines = new Map(Array.from(nodes, (node) => [node, [createEvent(0, 0)]]))
  const { changes, packets } = data
  for (const [i, node] of changes.node.entries()) {
    const events = timelines.get(node)
    if (events === undefined) continue
    if (events.length >= maxEvents) {
      if (events[1]!.time > latestActionMs) continue
      events.shift()
    }
    const next = createEvent(changes.time[i]!, changes.state[i]!)
    // Of several simultaneous changes, keep only the last.
    if (events.at(-1)!.time === next.time) events.pop()
    events.push(next)
  }
  for (const [i, from] of packets.from.entries()) {
    const to = packets.to[i]!
    const changed = timelines.get(to)?.find(({ time }) => time === packets.arrival[i] && time > 0)
    if (changed !== undefined) changed.from ??= from
    const receivers = timelines.get(from)?.findLast(({ time }) => time <= packets.sent[i]!)?.to
    if (receivers !== undefined && receivers.length < maxReceivers && !receivers.includes(to)) receivers.push(to)
  }
  return Object.fromEntries(timelines)
}
