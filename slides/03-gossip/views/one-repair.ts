/** A close-up of one peer whose pushed copies are lost, and which fetches the message after an announcement. */
import type { Tone } from '@peerlab/engine'
import { between, formatCount, polyline } from '@peerlab/ui/figures'
import { packetsOf, point, replyTo, statesOf, type BeatRun, type Sketch } from '@peerlab/ui/player'
import { hasRumor } from './spread.ts'

const protocols = {
  gossip: {
    content: 'rumor',
    have: 'have',
    pushers: 'Eager push',
    announcer: 'Lazy push',
    offer: '“I have this ID”',
    request: '“Send it to me”',
  },
  gossipsub: {
    content: 'publish',
    have: 'ihave',
    pushers: 'Its mesh peers',
    announcer: 'A peer outside its mesh',
    offer: 'IHAVE: only the ID',
    request: 'IWANT',
  },
}

export function drawRepair(sketch: Sketch, runs: readonly BeatRun[], { peer }: { peer: number }): void {
  const run = runs.at(-1)!
  const { time, recording } = run
  const names = protocols[run.spec.scenario as keyof typeof protocols]
  const states = statesOf(run)
  const toneOf = (node: number): Tone => (hasRumor(states[node]?.tone) ? 'good' : 'idle')
  const center = point(560, 280)
  const lost = packetsOf(run, { to: peer, type: names.content, isLost: true })
  // The recording lists only working mesh links, so the whole mesh is the list from just before they fail.
  const mesh = recording.connected?.at(peer, Number(run.parameter('warmUp')) - 1)
  const pushers = [...(mesh ?? lost.map(({ from }) => from))]

  sketch.box(0, 0, 470, 530, 'good', 0.07)
  sketch.label(235, 26, names.pushers, { tone: 'good', font: 'big' })
  let broken = 0
  for (const [i, pusher] of pushers.entries()) {
    const place = point(50, 70 + (420 * (i + 0.5)) / pushers.length)
    const isBroken = recording.connected?.at(peer, time).includes(pusher) === false
    const push = lost.find(({ from, sent }) => from === pusher && sent < time)
    broken += Number(isBroken)
    if (!push) sketch.path(polyline([place, between(place, center, isBroken ? 0.5 : 0.6)]), 'axis')
    else sketch.packet(push, time, [place, center], 'good')
    sketch.path(polyline([between(place, center, 0.6), center]), 'axis')
    sketch.node(place, toneOf(pusher), 22)
  }
  const dropped = lost.filter(({ arrival }) => arrival <= time).length
  const losses = `${formatCount(dropped, 'packet')} lost`
  if (broken + dropped > 0)
    sketch.label(235, 504, mesh ? `${formatCount(broken, 'link')} broken, ${losses}` : losses, {
      tone: 'bad',
      font: 'big',
    })

  const hasIt = toneOf(peer) === 'good'
  sketch.node(center, hasIt ? 'second' : 'idle', 44)
  sketch.label(center.x, 204, 'one peer', { font: 'bold' })
  sketch.label(center.x, 356, hasIt ? 'has it' : 'lacks it', { tone: hasIt ? 'second' : 'idle', font: 'big' })

  const [offer] = packetsOf(run, { to: peer, type: names.have, isLost: false })
  if (offer === undefined) return
  const request = replyTo(run, offer)
  sketch.box(650, 0, 510, 530, 'second', 0.07)
  sketch.label(905, 26, names.announcer, { tone: 'second', font: 'big' })
  sketch.node(point(1105, center.y), toneOf(offer.from), 32)
  sketch.message(offer, time, [1060, 660], 200, `1. ${names.offer}`, 'second')
  sketch.message(request, time, [660, 1060], 280, `2. ${names.request}`, 'special')
  sketch.message(replyTo(run, request), time, [1060, 660], 360, '3. the full message', 'good')
}
