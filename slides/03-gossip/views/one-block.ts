/** A close-up of one block on its way to a distant miner, which is about to find a block of its own. */
import type { Tone } from '@peerlab/engine'
import { packetsOf, point, type BeatRun, type Sketch } from '@peerlab/ui/player'
import type { FoundBlocks } from '@peerlab/engine/scenarios'

/** Follows the first block after `at` ms, for `spanMs`, with one timeline per run. */
export function drawBlock(
  sketch: Sketch,
  runs: readonly BeatRun[],
  { at, spanMs }: { at: number; spanMs: number },
): void {
  const x = (time: number): number => 190 + (960 * (time - at)) / spanMs
  for (const [row, run] of runs.entries()) {
    const top = 270 * row + 70
    const bottom = 270 * row + 196
    const [first, next] = (run.recording.data.history as FoundBlocks).filter(({ time }) => time >= at)
    if (!first || !next) continue
    const arrival = deliveryTime(run, first.time, next.time)
    const drawSquare = (time: number, y: number, name: string, tone: Tone): void => {
      sketch.box(x(time) - 24, y - 24, 48, 48, tone, 1)
      sketch.label(x(time), y, name, { font: 'inverse' })
    }
    sketch.label(0, top - 48, `${String(run.parameter('blockSize'))} kB blocks`, { font: 'big', anchor: 'start' })
    sketch.label(1150, top - 24, 'time →', { tone: 'idle', anchor: 'end' })
    for (const [{ isRemote }, y] of [
      [first, top],
      [next, bottom],
    ] as const) {
      sketch.label(0, y, isRemote ? 'distant miner' : 'nearby miner', { anchor: 'start' })
      sketch.box(x(at), y - 1, 960, 2, 'idle', 0.6)
    }
    if (run.time < first.time || arrival === undefined) continue
    drawSquare(first.time, top, 'A', 'good')
    const trip = [point(x(first.time) + 24, top), point(x(arrival), bottom - 40)] as const
    sketch.packet({ sent: first.time, arrival, isLost: false }, run.time, trip, 'good', 0)
    sketch.box(x(first.time), bottom - 20, x(Math.min(arrival, run.time)) - x(first.time), 40, 'bad', 0.16)
    sketch.label(x(first.time), bottom + 42, 'hasn’t seen A', { tone: 'bad', anchor: 'start' })
    if (run.time >= arrival) {
      sketch.path(`M${x(arrival)} ${bottom - 40}v60`, 'way')
      sketch.label(x(arrival) + 12, bottom - 56, `A arrives after ${((arrival - first.time) / 1000).toFixed(1)} s`, {
        tone: 'good',
        anchor: 'start',
      })
    }
    if (run.time < next.time) continue
    const tone = next.fate === 'lost' ? 'bad' : 'second'
    const relation = arrival < next.time ? 'mines B on top of A' : 'mines B as a rival to A'
    drawSquare(next.time, bottom, 'B', tone)
    sketch.label(x(next.time), bottom + 44, `${relation}: ${tone === 'bad' ? 'B goes stale' : 'B counts'}`, {
      tone,
      font: 'big',
    })
  }
}

/** Returns when the block that was mined at `minedAt` reached the node that mines at `nextMinedAt`. */
function deliveryTime(run: BeatRun, minedAt: number, nextMinedAt: number): number | undefined {
  const { time, node, peer, text } = run.recording.data.log
  const [sender, receiver] = [minedAt, nextMinedAt].map((at) => node[time.indexOf(at)])
  const announcement = text.find((each, i) => time[i]! > minedAt && peer[i] === sender && each.startsWith('inv'))
  const id = announcement?.split(' ').at(-1)
  const request = text.findIndex((each, i) => peer[i] === receiver && each.startsWith(`getdata ${id}`))
  return packetsOf(run, { type: 'block', sent: time[request] ?? NaN })[0]?.arrival
}
