/** A close-up of how one attacker spreads its own address, by dialing every node that it learns of. */
import { packetsOf, point, statesOf, type BeatRun, type Sketch } from '@peerlab/ui/player'

/** `source` is the attacker to follow. */
export function drawAttackerDials(sketch: Sketch, runs: readonly BeatRun[], { source }: { source: number }): void {
  const run = runs.at(-1)!
  const states = statesOf(run)
  const honest = states.flatMap(({ id }, node) => (node === 0 || id === 'liar' ? [] : node))
  const poisoned = honest.filter((node) => run.recording.known?.at(node, run.time).includes(source))
  const attacker = point(580, 100)

  sketch.label(580, 22, `Attacker ${source} dials every node that it learns of`, { font: 'big' })
  sketch.node(attacker, 'bad', 34)
  for (const [column, node] of honest.entries()) {
    const place = point((1160 * (column + 0.5)) / honest.length, 380)
    const [dial] = packetsOf(run, { from: source, to: node, type: 'hello' })
    if (dial) sketch.packet(dial, run.time, [attacker, point(place.x, 360)], 'bad', 0, 0.7)
    sketch.node(place, states[node]!.id === 'absent' ? 'idle' : 'good', 13)
    sketch.box(place.x - 17, 404, 34, 56, 'idle')
    if (poisoned.includes(node)) sketch.node(point(place.x, 432), 'bad', 11)
  }
  sketch.label(580, 496, `${poisoned.length} of ${honest.length} address books list it`, { tone: 'bad', font: 'big' })
}
