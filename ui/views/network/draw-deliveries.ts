import { countUpTo, fates, type RecordingData } from '../../../recording/recording.ts'
import type { Scene } from './scene.ts'

/** In a larger network, the highlighted links would be too dense to follow. */
const maxNodes = 200

/** A link fades from its fresh to its settled look over this fraction of the run. */
const fadeShare = 0.15

const sendersByRecording = new WeakMap<RecordingData, Int32Array>()

/** For each state change, returns the sender of the packet that arrived at that node at that moment, or -1. */
function sendersOf(data: RecordingData): Int32Array {
  const cached = sendersByRecording.get(data)
  if (cached !== undefined) return cached
  const { packets, changes } = data
  const changeAt = new Map(Array.from(changes.node, (node, i) => [`${node} ${changes.time[i]}`, i]))
  const senders = new Int32Array(changes.node.length).fill(-1)
  for (const [row, to] of packets.to.entries()) {
    const change = packets.fate[row] === fates.delivered ? changeAt.get(`${to} ${packets.arrival[row]}`) : undefined
    if (change !== undefined && senders[change] === -1) senders[change] = packets.from[row]!
  }
  sendersByRecording.set(data, senders)
  return senders
}

/**
 * Highlights the link that delivered each node's current state, in that state's color. For gossip, these links form the
 * tree along which the rumor spread. Recent deliveries are the strongest.
 */
export function drawDeliveries(context: CanvasRenderingContext2D, scene: Scene): void {
  const { recording, scenario, time, places, scale, palette } = scene
  const { size, links, changes, end } = recording.data
  if (size > maxNodes || links.length === 0) return
  const senders = sendersOf(recording.data)
  const seen = new Set<number>()
  for (let i = countUpTo(changes.time, time) - 1; i >= 0 && seen.size < size; i--) {
    const node = changes.node[i]!
    const sender = senders[i]!
    if (seen.has(node)) continue
    seen.add(node)
    const tone = scenario.states[changes.state[i]!]?.tone ?? 'good'
    if (sender < 0 || tone === 'idle' || tone === 'dead') continue
    const freshness = Math.max(0, 1 - (time - changes.time[i]!) / (fadeShare * end || 1))
    context.strokeStyle = palette.tones[tone]
    context.globalAlpha = 0.28 + 0.5 * freshness
    context.lineWidth = (1.4 + 1.2 * freshness) * scale
    context.beginPath()
    context.moveTo(places.x[sender]! * scale, places.y[sender]! * scale)
    context.lineTo(places.x[node]! * scale, places.y[node]! * scale)
    context.stroke()
  }
  context.globalAlpha = 1
}
