/** A close-up of one object's replicas, with one timeline per run and a bar for each peer that holds one. */
import { point, type BeatRun, type Sketch } from '@peerlab/ui/player'

interface Replica {
  readonly node: number
  readonly lane: number
  readonly from: number
  /** When the peer left, or Infinity. */
  to: number
  /** The replica that this one was copied from. */
  readonly source: Replica | undefined
}

/** Shows the first `until` ms. `titles` has one entry per beat. */
export function drawObject(
  sketch: Sketch,
  runs: readonly BeatRun[],
  { object, until, titles }: { object: number; until: number; titles: string[] },
): void {
  const x = (time: number): number => 116 + (1030 * time) / until
  for (const [row, run] of runs.slice(0, titles.length).entries()) {
    const top = 272 * row
    const y = (lane: number): number => top + 96 + 54 * lane
    const replicas = replicasOf(run, object)
    const lanes = Number(run.parameter('copies'))
    const intervalMs = Number(run.parameter('repairInterval')) || Infinity
    sketch.label(0, top + 18, titles[row]!, { font: 'big', anchor: 'start' })
    sketch.label(1150, top + 18, `one object, ${Math.round(run.time / 1000)} s`, { tone: 'idle', anchor: 'end' })
    sketch.label(0, top + 56, 'repairs', { tone: 'second', anchor: 'start' })
    for (let lane = 0; lane < lanes; lane++) sketch.label(0, y(lane), `replica ${lane + 1}`, { anchor: 'start' })
    for (let at = intervalMs; at < until; at += intervalMs) {
      sketch.node(point(x(at), top + 56), 'second', 8)
      sketch.box(x(at) - 1, top + 56, 2, 168, 'second', 0.35)
    }
    for (const { lane, from, to, source } of replicas) {
      const end = Math.min(to, run.time)
      const width = x(end) - x(from)
      const hasLasted = end - from > 0.95 * until
      sketch.box(x(from), y(lane) - 16, width, 32, 'good', hasLasted ? 1 : 0.3)
      if (hasLasted) sketch.label(x(end) - 12, y(lane), 'one long-lived peer', { font: 'inverse', anchor: 'end' })
      if (to === end) sketch.node(point(x(to), y(lane)), 'dead', 14)
      if (source && from >= intervalMs)
        sketch.packet(
          { sent: 0, arrival: from, isLost: false },
          run.time,
          [point(x(from), y(source.lane)), point(x(from), y(lane))],
          'second',
          0,
        )
    }
    const departure = replicas.find(({ lane, to }) => lane === lanes - 1 && to < Infinity)
    if (departure) sketch.label(x(departure.to), y(departure.lane) + 34, 'its peer leaves', { tone: 'idle' })
    const lostAt = Math.max(...replicas.map(({ to }) => to))
    if (!Number.isFinite(lostAt)) continue
    sketch.box(x(lostAt) + 16, y(0) - 16, x(until) - x(lostAt) - 16, 140, 'bad', 1)
    sketch.label(x((lostAt + until) / 2), y(1) - 16, 'Lost: all left between repairs,', { font: 'inverse' })
    sketch.label(x((lostAt + until) / 2), y(1) + 16, 'so there’s nothing to copy', { font: 'inverse' })
  }
}

/** Returns every replica that the object has had so far. A new one takes the first free lane. */
export function replicasOf({ recording, time }: BeatRun, object: number): Replica[] {
  const { log } = recording.data
  const storing = new RegExp(`^(put|store) o${object}\\b`)
  const replicas: Replica[] = []
  const live = new Map<number, Replica>()
  for (let i = 0; log.time[i]! <= time; i++) {
    const node = log.node[i]!
    const held = live.get(node)
    if (held && log.kind[i] === 'crash') {
      held.to = log.time[i]!
      live.delete(node)
    } else if (!held && storing.test(log.text[i]!)) {
      const taken = new Set(Array.from(live.values(), ({ lane }) => lane))
      let lane = 0
      while (taken.has(lane)) lane++
      const replica = { node, lane, from: log.time[i]!, to: Infinity, source: live.get(log.peer[i]!) }
      replicas.push(replica)
      live.set(node, replica)
    }
  }
  return replicas
}
