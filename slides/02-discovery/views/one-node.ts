/** A close-up of one node: whom it asks for addresses, what it stores, and what happens when it dials them. */
import type { Tone } from '@peerlab/engine'
import { packetsOf, point, replyTo, statesOf, type BeatRun, type Packet, type Sketch } from '@peerlab/ui/player'

const bookLeft = 440
const bookRight = 720
const top = 60

interface Props {
  node: number
  /** The peer that it asks. Defaults to the first bootnode. */
  source?: number
  /** The number of addresses to make room for. */
  rows?: number
}

export function drawNode(sketch: Sketch, runs: readonly BeatRun[], { node, source = 0, rows = 9 }: Props): void {
  const run = runs.at(-1)!
  const { time } = run
  const states = statesOf(run)
  const isAttacker = (peer: number): boolean => states[peer]?.id === 'liar'
  const nameOf = (peer: number): string =>
    peer === 0 ? 'bootnode' : `${isAttacker(peer) ? 'attacker' : 'node'} ${peer}`
  // The bootnode's address is built in, so the node has it before it has stored any.
  const knownAt = (at: number): number[] => [0, ...(run.recording.known?.at(node, at) ?? [])]
  const dials = packetsOf(run, { from: node, type: 'hello' }).filter(({ sent }) => sent < time)
  const sourceTone = states[source]?.tone ?? 'dead'

  sketch.node(point(64, 270), sourceTone, 38)
  sketch.label(64, 342, nameOf(source), { font: 'bold' })
  if (sourceTone === 'dead') sketch.label(64, 372, 'crashed', { tone: 'bad' })
  const outward = [bookLeft - 10, 130] as const
  for (const [i, dial] of dials
    .filter(({ to, isLost }) => to === source && isLost)
    .slice(0, 4)
    .entries())
    sketch.message(dial, time, outward, 150 + 85 * i, `dial ${i + 1}: no answer`, 'bad')

  const [request] = packetsOf(run, { from: node, to: source, type: 'get-peers' })
  const reply = replyTo(run, request)
  const learned = reply ? knownAt(reply.arrival).filter((peer) => !knownAt(reply.sent).includes(peer)) : []
  const gift = learned.length > 0 && learned.every(isAttacker) ? 'more attackers' : 'new addresses'
  sketch.message(request, time, outward, 230, '1. “Who else is there?”', 'good')
  sketch.message(reply, time, [130, bookLeft - 10], 310, `2. It names ${learned.length}`, sourceTone)
  if (reply && time > reply.sent) sketch.label(280, 338, gift, { tone: sourceTone })

  // An address stays in the picture after the node has dropped it, so that the failed dial does too.
  const moments = [...dials.map(({ sent }) => sent), time]
  const book = [...new Set(moments.flatMap(knownAt))]
  const pitch = 460 / rows
  sketch.label(580, 22, 'A new node’s address book', { font: 'big' })
  sketch.box(bookLeft, top - 8, bookRight - bookLeft, 476, 'idle')
  if (book.length === 1) sketch.label(580, 270, 'no other address', { tone: 'idle' })
  for (const [row, peer] of book.slice(0, rows).entries()) {
    const y = top + (row + 0.5) * pitch
    const tone = peer === 0 ? 'special' : isAttacker(peer) ? 'bad' : 'good'
    sketch.box(bookLeft + 10, y - pitch / 2 + 3, bookRight - bookLeft - 20, pitch - 6, tone, tone === 'bad' ? 1 : 0.18)
    sketch.label(580, y, nameOf(peer), tone === 'bad' ? { font: 'inverse' } : {})
    if (isAttacker(source) && learned.includes(peer))
      sketch.label(bookRight + 14, y, '← stored like any other address', { tone: 'bad', anchor: 'start' })
    const attempt = dials.findLastIndex(({ to }) => to === peer)
    if (peer !== 0 && attempt >= 0) drawDial(sketch, run, dials[attempt]!, attempt, y, tone)
  }
}

function drawDial(sketch: Sketch, run: BeatRun, dial: Packet, attempt: number, y: number, tone: Tone): void {
  sketch.label(bookRight + 14, y, `dial ${attempt}`, { anchor: 'start' })
  sketch.packet(dial, run.time, [point(bookRight + 64, y), point(940, y)], 'good')
  const reply = replyTo(run, dial)
  const timeout = dial.sent + Number(run.parameter('dialTimeout'))
  if (reply?.type === 'welcome' && run.time >= reply.arrival) {
    sketch.node(point(940, y), tone, 16)
    sketch.label(970, y, 'connected', { tone, anchor: 'start' })
  } else if (dial.isLost) {
    sketch.label(890, y, run.time < timeout ? 'waiting…' : 'dead, so try another', { tone: 'bad', anchor: 'start' })
  }
}
