/** Pictures of push and pull gossip in synchronous rounds. */
import { groupBy } from '@peerlab/engine'
import { formatCount, mark, ring } from '@peerlab/ui/figures'
import { packetsOf, point, statesOf, type BeatRun, type Packet, type Sketch } from '@peerlab/ui/player'
import { hasRumor } from './spread.ts'

const styleNames: { readonly [style: string]: string } = { rumor: 'Push', pull: 'Pull', 'push-pull': 'Push-pull' }

const roundOf = (run: BeatRun, time: number): number => Math.floor(time / Number(run.parameter('period')))
const isRequest = ({ type }: Packet): boolean => type === 'pull' || type === 'call'

/** Returns the copies that have informed a peer so far. A copy is pulled if it answers that peer's own request. */
function firstCopies(run: BeatRun): (Packet & { isPulled: boolean })[] {
  const requests = new Set(
    packetsOf(run)
      .filter(isRequest)
      .map(({ from, to, arrival }) => [from, to, arrival].join()),
  )
  const copies = packetsOf(run, { type: 'rumor', isLost: false })
  // A run ends with its last delivery, so that round's remaining duplicates are never marked as such.
  return Array.from(groupBy(copies, ({ to }) => to).values(), ([first]) => first!)
    .filter(({ to, arrival }) => to !== copies[0]!.from && arrival <= run.time)
    .map((copy) => ({ ...copy, isPulled: requests.has([copy.to, copy.from, copy.sent].join()) }))
}

/** A close-up of who contacts whom in one round. `rounds` has the round of each beat. */
export function drawRound(sketch: Sketch, runs: readonly BeatRun[], { rounds }: { rounds: number[] }): void {
  for (const [panel, run] of runs.slice(0, rounds.length).entries()) {
    const round = rounds[panel]!
    const x = (1160 * (panel + 0.5)) / rounds.length
    const style = String(run.parameter('style'))
    const had = statesOf(run, round * Number(run.parameter('period'))).map(({ tone }) => hasRumor(tone))
    const places = ring(had.length, point(x, 262), 158)
    const isInRound = ({ sent }: Packet): boolean => roundOf(run, sent) === round
    const gains = firstCopies(run).filter(isInRound)
    const contacts = packetsOf(run).filter((packet) => isInRound(packet) && (style === 'rumor' || isRequest(packet)))
    const pushes = style === 'pull' ? [] : contacts.filter(({ from }) => had[from])
    const pulls = contacts.filter(({ from }) => !had[from])

    sketch.label(x, 20, `${styleNames[style]}, round ${round}`, { font: 'big' })
    sketch.label(x, 54, `${had.filter(Boolean).length} of ${had.length} had the rumor`, { tone: 'good' })
    for (const contact of [...pushes, ...pulls]) {
      const tone = had[contact.from] === had[contact.to] ? 'idle' : had[contact.from] ? 'good' : 'second'
      sketch.packet(
        contact,
        run.time,
        [places[contact.from]!, places[contact.to]!],
        tone,
        20,
        tone === 'idle' ? 0.8 : 2,
      )
    }
    for (const [peer, place] of places.entries()) {
      const gain = gains.find(({ to }) => to === peer)
      sketch.node(place, had[peer] ? 'good' : 'idle', 15)
      if (gain) sketch.path(mark('good', place.x, place.y, 24), gain.isPulled ? 'names' : 'way')
    }
    if (contacts.some(({ arrival }) => arrival > run.time)) continue

    const hits = (all: Packet[]): string =>
      `${all.filter(({ from, to }) => had[from] !== had[to]).length} of ${all.length}`
    const tallies = [
      { tone: 'good', all: pushes, noun: 'pushes', target: 'hit a peer that lacks it' },
      { tone: 'second', all: pulls, noun: 'pulls', target: 'hit a peer that has it' },
    ] as const
    for (const [i, { tone, all, noun, target }] of tallies.entries()) {
      if (style === 'push-pull') sketch.label(x, 474 + 36 * i, `${hits(all)} ${noun} ${target}`, { tone })
      else if (all.length > 0) {
        sketch.label(x, 474, `${hits(all)} ${noun}`, { tone, font: 'huge' })
        sketch.label(x, 512, target, { tone })
      }
    }
  }
}

/** Draws a row of bars for each run, with one bar per round. `splitsHalves` times the two halves of the network. */
export function drawRounds(
  sketch: Sketch,
  runs: readonly BeatRun[],
  { rows, splitsHalves }: { rows: number; splitsHalves?: boolean },
): void {
  const left = 270
  const pitch = 496 / Math.max(rows, runs.length)
  const height = pitch - (splitsHalves ? 76 : 22)
  const roundCount = Math.max(14, ...runs.map((run) => roundOf(run, run.time)))
  // The longest row's total goes to the right of its bars, and needs room for any two digits, as in "88 rounds".
  const totalWidth = splitsHalves ? 0 : 240
  const step = (1155 - left - totalWidth) / roundCount
  sketch.label(left - 10, 514, 'round', { tone: 'idle', anchor: 'end' })
  for (let round = 1; round <= roundCount; round += Math.ceil(36 / step))
    sketch.label(left + (round - 0.5) * step, 514, String(round), { tone: 'idle' })

  for (const [row, run] of runs.entries()) {
    const bottom = (row + 1) * pitch - 4
    const top = bottom - height
    const { size } = run.recording.data
    const copies = firstCopies(run)
    const pulledCount = copies.filter(({ isPulled }) => isPulled).length
    const last = roundOf(run, copies.at(-1)?.arrival ?? 0)
    sketch.label(0, top + 16, run.label ?? '', { font: 'big', anchor: 'start' })
    sketch.path(`M${left - 8} ${top}h6V${bottom}h-6`, 'axis')
    sketch.label(left - 12, top + 10, '100%', { tone: 'idle', anchor: 'end' })
    sketch.label(left - 12, bottom - 10, 'informed: 0%', { tone: 'idle', anchor: 'end' })
    if (pulledCount > 0) sketch.label(0, top + 50, `${pulledCount} peers by pull`, { tone: 'second', anchor: 'start' })
    if (copies.length > pulledCount)
      sketch.label(0, top + (pulledCount > 0 ? 80 : 50), `${copies.length - pulledCount} peers by push`, {
        tone: 'good',
        anchor: 'start',
      })
    for (let round = 1; round <= last; round++) {
      const x = left + (round - 1) * step + 3
      const soFar = copies.filter(({ arrival }) => roundOf(run, arrival) <= round)
      const total = (height * soFar.length) / (size - 1)
      const pulled = (height * soFar.filter(({ isPulled }) => isPulled).length) / (size - 1)
      sketch.box(x, top, step - 6, height, 'idle')
      sketch.path(`M${x} ${bottom}v${pulled - total}h${step - 6}V${bottom}z`, 'fill-good')
      sketch.path(`M${x} ${bottom - total}v${pulled}h${step - 6}v${-pulled}z`, 'fill-second')
    }

    const isDone = copies.length === size - 1
    const bracket = (from: number, to: number, name: string): void => {
      const text = formatCount(to - from, 'round')
      sketch.path(`M${left + from * step + 3} ${top - 6}v-10H${left + to * step - 3}v10`, 'axis')
      sketch.label(
        left + ((from + to) / 2) * step,
        top - 38,
        to - from >= 4 && step > 60 ? `${name}: ${text}` : String(to - from),
        { font: 'big' },
      )
    }
    const half = roundOf(run, run.metric('time50'))
    if (splitsHalves) {
      sketch.path(`M${left - 8} ${top + height / 2}H${left + last * step}`, 'formula')
      sketch.label(left - 12, top + height / 2, '50%', { tone: 'idle', anchor: 'end' })
    }
    if (splitsHalves && half > 0) bracket(0, half, 'to 50% or more')
    if (splitsHalves && isDone && last > half) bracket(half, last, 'the rest')
    if (!splitsHalves && isDone)
      sketch.label(left + last * step + 12, top + height / 2, formatCount(last, 'round'), {
        font: 'huge',
        anchor: 'start',
      })
  }
}
