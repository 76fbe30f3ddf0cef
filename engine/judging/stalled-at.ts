import type { Evidence } from './evidence.ts'
import type { ViolationFacts } from './violation.ts'

/**
 * Points a violation at the last timer of a node that stopped making progress, or at its last event if no timer fired.
 * The state at that point shows what the node was still waiting for, and whether it set the timer again.
 */
export function stalledAt({ trace, run }: Evidence, node: number): Pick<ViolationFacts, 'at' | 'mark' | 'method'> {
  const events = [...trace.events()].filter((event) => event.node === node && event.kind !== 'control')
  const timer = events.findLast(({ kind }) => kind === 'timer')
  if (timer === undefined) return { at: events.at(-1)?.number, mark: 'no timer ever fired', method: null }
  const previous = events.findLast(({ subject, number }) => subject === timer.subject && number < timer.number)
  const period = timer.time - (previous ?? timer).time
  const isStillFiring = run.session.simulation.now - timer.time <= 2 * period
  return { at: timer.number, mark: isStillFiring ? 'still no progress' : 'its last timer', method: null }
}
