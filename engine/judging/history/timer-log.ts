import type { Millis } from '../../core/time.ts'
import type { Effect, NodeEvent } from '../subject/subject.ts'

/** One call to `host.setTimer`. */
export interface TimerRecord {
  readonly node: number
  readonly name: string
  readonly delay: Millis
  readonly dueTime: Millis
  /** The number of the event whose handler made the call. */
  readonly setIn: number
  /** When the pending timer that this call replaced was due. */
  readonly replacedDueTime: Millis | undefined
  /** The event in which the timer fired, or was canceled, replaced, or lost. It's Infinity while the timer is pending. */
  endedIn: number
}

/** The request layer names each timeout after the request's random ID. */
export function isRequestTimer(name: string): boolean {
  return /^request\/\d{8,}$/.test(name)
}

/** The timers of the request and relay layers don't schedule the student's next action. */
export function isLibraryTimer({ name }: TimerRecord): boolean {
  return isRequestTimer(name) || name.startsWith('relay/')
}

/** Follows the timers of the code under test. A trace has only those that fired. */
export class TimerLog {
  /** Oldest first. */
  readonly records: TimerRecord[] = []
  readonly #pending = new Map<number, Map<string, TimerRecord>>()

  onHandled(event: number, node: number, input: NodeEvent, effects: readonly Effect[]): void {
    const pending = this.#pending.get(node) ?? new Map<string, TimerRecord>()
    this.#pending.set(node, pending)
    const end = (name: string): void => {
      const timer = pending.get(name)
      if (timer !== undefined) timer.endedIn = event
      pending.delete(name)
    }
    if (input.kind === 'start') for (const name of pending.keys()) end(name)
    if (input.kind === 'timer') end(input.name)
    for (const effect of effects) {
      if (effect.do === 'cancel-timer') end(effect.name)
      if (effect.do !== 'set-timer') continue
      const { name, delay } = effect
      const replacedDueTime = pending.get(name)?.dueTime
      const timer = { node, name, delay, dueTime: input.now + delay, setIn: event, replacedDueTime, endedIn: Infinity }
      end(name)
      pending.set(name, timer)
      this.records.push(timer)
    }
  }
}
