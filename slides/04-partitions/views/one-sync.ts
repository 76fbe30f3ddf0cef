/** A close-up of one anti-entropy exchange between a node from each side. */
import { packetsOf, replyTo, statesOf, type BeatRun, type Sketch } from '@peerlab/ui/player'
import { payees } from './partition.ts'

/** Follows the first exchange that the node `far` starts with the node `near` after `at` ms. */
export function drawSync(
  sketch: Sketch,
  runs: readonly BeatRun[],
  { near, far, at }: { near: number; far: number; at: number },
): void {
  const run = runs.at(-1)!
  const states = statesOf(run)
  const hasOneKey = run.parameter('records') === 'register'
  for (const [node, side, x] of [
    [near, 'near', 180],
    [far, 'far', 980],
  ] as const) {
    const state = states[node]?.id
    sketch.label(x, 24, `A node on the ${side} side`, { font: 'big' })
    sketch.box(x - 180, 56, 360, 460, 'idle')
    sketch.label(x, 90, hasOneKey ? 'keeps one value per coin' : 'keeps every write')
    for (const [origin, tone, y] of [
      ['near', 'second', 130],
      ['far', 'special', 320],
    ] as const) {
      const isHeld = state === origin || state === 'merged'
      const isOwn = origin === side
      if (!isHeld && !isOwn) continue
      const style = isHeld ? ({ font: 'inverse' } as const) : ({ tone: 'bad', font: 'big' } as const)
      const arrived = hasOneKey ? 'counts as the later write' : 'copied just now'
      sketch.box(x - 160, y, 320, 170, isHeld ? tone : 'bad', isHeld ? 1 : 0.16)
      sketch.label(x, y + 66, `coin → ${payees[origin]}`, style)
      sketch.label(x, y + 104, isHeld ? (isOwn ? 'written during the split' : arrived) : 'overwritten', style)
      if (!isHeld) sketch.path(`M${x - 100} ${y + 68}h200`, 'attack')
    }
  }
  const digest = packetsOf(run, { from: far, to: near, type: 'compare' }).find(({ sent }) => sent >= at)
  const range = replyTo(run, digest)
  sketch.message(digest, run.time, [790, 370], 110, '1. “Here’s a hash of my store”', 'good')
  sketch.message(range, run.time, [370, 790], 230, '2. “Mine differs. I have this”', 'second')
  sketch.message(
    replyTo(run, range),
    run.time,
    [790, 370],
    410,
    hasOneKey ? '3. “My write sorts last”' : '3. “And you’re missing this”',
    'special',
  )
}
