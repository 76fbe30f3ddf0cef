/** The finale's results, and their wording on the slide and in the session's report. */
import type { Defense, Outcome } from '../wire/standing.ts'

export { adviceFor, defenses, recoveryLimitSeconds, setbacks, type Defense, type Outcome } from '../wire/standing.ts'

export interface Contestant {
  readonly address: number
  readonly name: string
  readonly isBot: boolean
}

/** An outcome is undefined if the node hasn't been through that fault. */
export interface Recovery extends Contestant {
  readonly partition?: Outcome | undefined
  readonly attack?: Outcome | undefined
  /** Undefined if the node's packets fit no pattern. */
  readonly defense?: Defense | undefined
  /** The round that the node has completed, while that attack lasts. */
  readonly round?: number | undefined
}

/** Leaves out the bots, unless there's nobody else, as in a rehearsal. Rows are alphabetical, so that nobody is ranked. */
export function listed<Row extends Contestant>(rows: readonly Row[]): Row[] {
  const isRehearsal = rows.every(({ isBot }) => isBot)
  return rows
    .filter(({ isBot }) => isRehearsal || !isBot)
    .sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }))
}

export function describeOutcome(outcome: Outcome | undefined): string {
  if (outcome === undefined) return 'not tested'
  if (typeof outcome === 'number') return `${outcome} s`
  return { 'not-yet': 'not yet', behind: 'was behind', left: 'offline', 'cut-short': 'cut short' }[outcome]
}

/** Summarizes {@link listed} rows, as in "16 of 20 found their way back". */
export function countRecovered(rows: readonly Recovery[]): string {
  const attacked = rows.filter(({ attack }) => attack !== undefined)
  if (attacked.length === 0) return 'No node has been through the attack yet'
  const back = attacked.filter(({ attack }) => typeof attack === 'number')
  return `${back.length} of ${attacked.length} found their way back`
}
