/** A close-up of a rumor's first hops, with one column of peers per hop. */
import { groupBy, findScenario } from '@peerlab/engine'
import { grid, mark, packGrid, polyline } from '@peerlab/ui/figures'
import { point, statesOf, type BeatRun, type Sketch } from '@peerlab/ui/player'
import { spreadOf } from './spread.ts'

/** More peers than this don't fit on one line, so they become a block of dots. */
const maxInLine = 30

/** With `showsTtl`, it follows the rumor's TTL instead of counting peers. */
export function drawHops(
  sketch: Sketch,
  runs: readonly BeatRun[],
  { hops, showsTtl }: { hops: number; showsTtl?: boolean },
): void {
  const run = runs.at(-1)!
  const { publisher, parents } = spreadOf(run.recording.data, findScenario(run.spec.scenario).states, 0)
  if (publisher === undefined) return
  const states = statesOf(run)
  const children = groupBy([...parents.keys()], (peer) => parents[peer])
  const step = 1160 / (hops + (showsTtl ? 2.4 : 1))
  const places = new Map([[publisher, point(step / 2, 250)]])
  sketch.node(places.get(publisher)!, 'special')
  sketch.label(step / 2 - 26, 200, 'publisher', { tone: 'special' })

  let peers = [publisher]
  for (let hop = 1; hop <= hops; hop++) {
    peers = peers.flatMap((peer) => children.get(peer) ?? [])
    const x = (hop + 0.5) * step
    const isLine = peers.length <= maxInLine
    const columns = isLine ? 1 : Math.ceil(peers.length / maxInLine)
    const pitch = 420 / Math.ceil(peers.length / columns)
    const points = grid(peers.length, columns, point(x - 7 * (columns - 1), 40 + pitch / 2), 14, pitch)
    for (const [i, peer] of peers.entries()) places.set(peer, points[i]!)
    const reached = peers.filter((peer) => states[peer]!.tone === 'good')
    sketch.box(x - 0.46 * step, 36, 0.92 * step, 428, 'idle', 0.07)
    sketch.label(x, 16, `hop ${hop}`)
    if (reached.length === 0) continue
    const deliveries = reached.map((peer) => polyline([places.get(parents[peer]!)!, places.get(peer)!]))
    if (columns <= 3) sketch.path(deliveries.join(''), isLine ? 'way' : 'link')
    const dots = reached
      .map((peer) => places.get(peer)!)
      .map((at) => mark('good', at.x, at.y, isLine ? Math.min(14, 0.4 * pitch) : 5.5))
    sketch.path(dots.join(''), 'fill-good')
    const ttl = Number(run.parameter('ttl')) + 1 - hop
    const text = showsTtl ? `gets TTL ${ttl}` : `+${reached.length}`
    sketch.label(x, 484, text, { tone: ttl > 1 ? 'good' : 'bad', font: showsTtl ? 'big' : 'huge' })
    sketch.label(x, 516, showsTtl ? (ttl > 1 ? `forwards TTL ${ttl - 1}` : 'doesn’t forward') : 'peers', {
      tone: 'idle',
    })
  }
  if (!showsTtl) return
  const unreached = states.filter(({ tone }) => tone === 'idle').length
  sketch.path(`M${(hops + 1) * step} 40V460`, 'attack')
  sketch.label(1015, 16, `${unreached} peers still waiting`)
  for (const place of packGrid(unreached, point(1015, 250), 240, 400).points) sketch.node(place, 'idle', 12)
}
