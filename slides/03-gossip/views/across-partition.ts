/** A close-up of the announcements that try to cross a partition, with one timeline per run. */
import { groupBy } from '@peerlab/engine'
import { packetsOf, point, type BeatRun, type Sketch } from '@peerlab/ui/player'

/** Shows the first `until` ms, and one announcement per round. The rumor starts in the lower half of the nodes. */
export function drawCrossing(sketch: Sketch, runs: readonly BeatRun[], { until }: { until: number }): void {
  const x = (time: number): number => 190 + (960 * time) / until
  for (const [row, run] of runs.entries()) {
    const top = 270 * row + 70
    const bottom = 270 * row + 220
    const half = run.recording.data.size / 2
    const heal = run.spec.actions?.find(({ input }) => input.action === 'heal')?.time ?? until
    const offers = packetsOf(run, { type: 'have' }).filter(({ from, to }) => from < half && to >= half)
    const period = Number(run.parameter('period'))
    const title = `Each peer announces the rumor for ${String(run.parameter('repairRounds'))} rounds`
    sketch.label(0, top - 46, title, { font: 'big', anchor: 'start' })
    sketch.label(1150, top - 24, 'time →', { tone: 'idle', anchor: 'end' })
    sketch.label(0, top, 'half that has it', { tone: 'good', anchor: 'start' })
    sketch.label(0, bottom, 'other half', { anchor: 'start' })
    sketch.path(`M${x(0)} ${top}H${x(until)}`, 'way')
    sketch.path(`M${x(0)} ${bottom}H${x(until)}`, 'axis')
    sketch.box(x(0), top + 68, x(heal) - x(0), 60, 'bad', 0.16)
    sketch.label(x(heal / 2), top + 106, `partition, until ${heal / 1000} s`, { tone: 'bad' })
    for (const [round, [offer]] of groupBy(offers, ({ sent }) => Math.floor(sent / period))) {
      const at = x((round + 0.5) * period)
      sketch.packet(offer!, run.time, [point(at, top), point(at, bottom)], 'second', 0)
    }
    const last = offers.at(-1)?.arrival ?? 0
    if (run.time < heal) continue
    if (last < heal) {
      sketch.label(x(last) + 40, top + 34, 'announcements have stopped', { tone: 'idle', anchor: 'start' })
      sketch.label(1150, bottom + 22, 'never hears of it', { tone: 'bad', anchor: 'end' })
    } else if (run.metric('coverage') > 0.5)
      sketch.label(1150, bottom + 22, 'hears of it, and fetches it', { tone: 'second', anchor: 'end' })
  }
}
