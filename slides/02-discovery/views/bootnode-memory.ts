/** A close-up of the first bootnode's list before a crash, during it, and after the restart. */
import { formatCount, grid } from '@peerlab/ui/figures'
import { packetsOf, point, statesOf, type BeatRun, type Sketch } from '@peerlab/ui/player'

export function drawMemory(sketch: Sketch, runs: readonly BeatRun[]): void {
  const run = runs.at(-1)!
  const timeOf = (action: string): number =>
    run.spec.actions?.find(({ input }) => input.action === action)?.time ?? Infinity
  const crash = timeOf('crash')
  const restart = timeOf('restart')
  const welcomes = packetsOf(run, { from: 0, type: 'welcome' })
  const listedIn = (from: number, until: number): number[] => [
    ...new Set(welcomes.filter(({ sent }) => sent >= from && sent <= Math.min(until, run.time)).map(({ to }) => to)),
  ]
  const atCrash = statesOf(run, crash)
  const isOld = (node: number): boolean => atCrash[node]?.id === 'connected'
  const phases = [
    { title: 'The bootnode is up', from: 0, until: crash },
    { title: 'It crashes', from: crash, until: restart },
    { title: 'It restarts', from: restart, until: Infinity },
  ]
  for (const [i, { title, from, until }] of phases.entries()) {
    if (run.time < from) return
    const x = 185 + 395 * i
    const listed = listedIn(from, until).sort((a, b) => a - b)
    sketch.label(x, 20, title, { font: 'big' })
    sketch.node(point(x, 84), from === crash ? 'dead' : 'special', 26)
    sketch.box(x - 180, 130, 360, 300, from === crash ? 'idle' : 'special')
    sketch.label(x, 156, 'its list, in memory only')
    for (const [slot, place] of grid(listed.length, 5, point(x - 136, 212), 68, 58).entries()) {
      sketch.node(place, isOld(listed[slot]!) ? 'good' : 'second', 24)
      sketch.label(place.x, place.y, String(listed[slot]), { font: 'inverse' })
    }
    if (from === crash) {
      sketch.label(x, 290, 'erased', { tone: 'bad', font: 'huge' })
      continue
    }
    const oldCount = listed.filter(isOld).length
    if (from === restart && oldCount === 0) {
      sketch.label(580, 460, 'old nodes have enough peers,', { tone: 'good' })
      sketch.label(580, 492, 'so they don’t dial it again', { tone: 'good' })
    }
    sketch.label(x, 456, `hands out ${formatCount(oldCount, 'old node')}`, { tone: 'good', font: 'big' })
    sketch.label(x, 494, `and ${formatCount(listed.length - oldCount, 'newcomer')}`, { tone: 'second', font: 'big' })
  }
}
