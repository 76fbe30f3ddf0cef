import { exitCodes } from '../failure.ts'

const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const
/** What ended a work before its time: a signal, or another process that has taken its lock. */
export type Stop = (typeof signals)[number] | 'lock'

/** Ctrl-C, a scheduler whose time is up, a terminal that is closed. */
export class StopSignals {
  readonly #controller = new AbortController()
  readonly #handlers = signals.map((name) => [name, () => this.now(name)] as const)
  by: Stop | undefined = undefined

  constructor() {
    for (const [name, handler] of this.#handlers) process.on(name, handler)
  }

  get signal(): AbortSignal {
    return this.#controller.signal
  }

  now(by: Stop): void {
    this.by ??= by
    this.#controller.abort()
  }

  end(): void {
    for (const [name, handler] of this.#handlers) process.removeListener(name, handler)
  }
}

/** Has signals end this process by an exit, which ends sandboxes and takes their folders away. */
export function exitOnSignals(names: readonly (typeof signals)[number][] = signals): void {
  for (const name of names) onSignal(name, () => process.exit(exitCodeOf(name)))
}

const listeners = new Map<NodeJS.Signals, () => void>()

/**
 * Handles a signal until the process exits. This replaces the listener from an earlier call, so that running several
 * commands in one process doesn't pile them up.
 */
export function onSignal(name: NodeJS.Signals, listener: () => void): void {
  const previous = listeners.get(name)
  process.on(name, listener)
  if (previous !== undefined) process.off(name, previous)
  listeners.set(name, listener)
}

/** As shells and schedulers have it: 128 and the number of the signal. */
export function exitCodeOf(stop: Stop | undefined): number {
  return { SIGHUP: 129, SIGINT: 130, SIGTERM: 143, lock: exitCodes.couldNotRun }[stop ?? 'lock']
}
