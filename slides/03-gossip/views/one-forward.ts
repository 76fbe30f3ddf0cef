/** A close-up of one peer that forwards the rumor: the neighbors that it picks, and what becomes of each copy. */
import type { Tone } from '@peerlab/engine'
import { between, polyline } from '@peerlab/ui/figures'
import { packetsOf, point, statesOf, type BeatRun, type Packet, type Sketch } from '@peerlab/ui/player'

export function drawForward(sketch: Sketch, runs: readonly BeatRun[], { peer }: { peer: number }): void {
  for (const [panel, run] of runs.entries()) {
    const left = 590 * panel
    const sender = point(left + 50, 290)
    const copies = packetsOf(run, { from: peer, type: 'rumor' })
    // Other peers are forwarding too. Freezing the neighbors' states leaves only this peer's effect.
    const before = statesOf(run, copies[0]?.sent)
    const { links } = run.recording.data
    const neighbors = links.filter((_, i) => links[i % 2 === 0 ? i + 1 : i - 1] === peer)
    sketch.label(left + 10, 20, `${panel === 0 ? 'One' : 'The same'} peer picks ${copies.length} neighbors`, {
      font: 'big',
      anchor: 'start',
    })
    sketch.node(sender, 'good', 26)
    for (const [i, neighbor] of neighbors.entries()) {
      const place = point(left + 270, 54 + (472 * (i + 0.5)) / neighbors.length)
      const copy = copies.find(({ to }) => to === neighbor)
      const { tone } = before[neighbor]!
      const hasArrived = copy !== undefined && copy.arrival <= run.time
      const [text, outcome] = outcomeOf(copy)
      sketch.node(place, tone === 'special' || (hasArrived && !copy.isLost) ? 'good' : tone)
      if (copy && run.time > copy.sent) sketch.packet(copy, run.time, [sender, place], outcome)
      else sketch.path(polyline([sender, between(sender, place, 0.93)]), 'link')
      if (hasArrived || (!copy && run.time > (copies[0]?.sent ?? Infinity)))
        sketch.label(place.x + 32, place.y, text, { tone: outcome, anchor: 'start' })
    }
  }
}

function outcomeOf(copy: Packet | undefined): [string, Tone] {
  if (copy === undefined) return ['not picked', 'idle']
  if (copy.isLost) return ['crashed: copy lost', 'bad']
  return copy.isMarked ? ['had it: a duplicate', 'bad'] : ['new: will forward it', 'good']
}
