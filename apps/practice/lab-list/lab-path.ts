/** Arranges the labs as a path through the core modules, followed by the electives. */
import { warmUpLab } from '../../../course/labs/challenges.ts'
import type { Manifest } from '../../../course/labs/manifest.ts'
import type { LabProgress } from '../../../stage/labs/lab-progress.ts'
import { passesCore } from '../steps/steps.ts'

/** A lab, with the student's progress in it. */
export interface LabRow extends Pick<Manifest, 'id' | 'title' | 'module' | 'tasks' | 'graded' | 'challengeOf'> {
  readonly summary: string
  readonly progress: LabProgress
  /** The IDs of the passing tasks. */
  readonly passed: readonly string[]
  /** When the student last edited the lab in this browser, in ms since the epoch. */
  readonly editedAt: number | undefined
}

export interface Stop extends LabRow {
  readonly isStarted: boolean
  /** True if all core tasks pass. */
  readonly isDone: boolean
  /** The lab's challenge, and the ungraded labs that follow it in its module. */
  readonly branches: readonly LabRow[]
}

export interface LabPath {
  readonly core: readonly Stop[]
  readonly electives: readonly Stop[]
  /** The lab in progress, or else the next one. Undefined once every lab is done. */
  readonly current: Stop | undefined
}

/** @param rows in course order */
export function arrangeLabs(rows: readonly LabRow[]): LabPath {
  const stops = rows
    .filter((row) => findParent(row, rows) === undefined)
    .map((row) => ({
      ...row,
      isStarted: row.passed.length > 0 || row.editedAt !== undefined,
      isDone: passesCore(row, row.passed),
      branches: rows.filter((each) => findParent(each, rows) === row),
    }))
  return { core: stops.filter(isCore), electives: stops.filter((stop) => !isCore(stop)), current: findCurrent(stops) }
}

/** Modules 1 to 8 build on each other. */
const isCore = ({ module }: LabRow): boolean => /^0[1-8]-/.test(module)

function findParent(row: LabRow, rows: readonly LabRow[]): LabRow | undefined {
  if (row.graded || row.id === warmUpLab) return undefined
  const graded = rows.filter((each) => each.graded)
  if (row.challengeOf !== undefined) return graded.find(({ id }) => id === row.challengeOf)
  return isCore(row) ? graded.findLast(({ module }) => module === row.module) : undefined
}

function findCurrent(stops: readonly Stop[]): Stop | undefined {
  const unfinished = stops.filter(({ isDone }) => !isDone)
  const [inProgress] = unfinished
    .filter(({ isStarted }) => isStarted)
    .sort((a, b) => (b.editedAt ?? 0) - (a.editedAt ?? 0))
  const afterLastDone = stops[stops.findLastIndex((stop) => stop.isDone && isCore(stop)) + 1]
  return inProgress ?? unfinished.find((stop) => stop === afterLastDone) ?? unfinished[0]
}
