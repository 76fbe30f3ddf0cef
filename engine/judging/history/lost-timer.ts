/** Finds out why the timer that was set along with a packet never fired. */
import type { Replay } from '../debug/replay-failure.ts'
import { findEffect, type Fault } from '../diagram/find-fault.ts'
import type { HandlerCall, NodeHistory } from './node-history.ts'

export interface LostTimer {
  readonly name: string
  /** The handler call that ended the timer. */
  readonly call: HandlerCall
  /** If false, the call set another timer with the same name. */
  readonly isCanceled: boolean
  readonly stack: string | undefined
}

export async function findLostTimer(
  fault: Fault,
  replay: Replay,
  history: NodeHistory,
): Promise<LostTimer | undefined> {
  const { number } = fault.event
  const { effects = [] } = replay.handlers.get(number) ?? {}
  const sends = effects.filter((effect) => effect.do === 'send')
  const set = replay.timers.filter(({ setIn }) => setIn === number)
  // A handler that sends several packets sets either one timer for each, or one for all.
  const position =
    set.length === sends.length ? sends.findIndex((send) => send === findEffect(fault, replay.evidence, effects)) : 0
  const timer = set.length === sends.length || set.length === 1 ? set[position] : undefined
  const call = history.calls.find(({ event }) => event === timer?.endedIn)
  if (timer === undefined || call === undefined) return undefined
  const { name } = timer
  if (call.event > number && call.input.kind === 'timer' && call.input.name === name) return undefined
  const ending = (await history.traceEffects(call)).findLast((effect) => 'name' in effect && effect.name === name)
  return ending && { name, call, isCanceled: ending.do === 'cancel-timer', stack: ending.stack }
}
