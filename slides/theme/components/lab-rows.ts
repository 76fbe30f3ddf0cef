/** Fits a module's labs into the course overview. */
import type { LabProgress } from '../../../stage/labs/lab-progress.ts'

const maxRows = 2

/** Gives each lab its own row. If there are too many, they share one row and are labeled by number, such as `16a`. */
export function labRows(labs: readonly string[]): { readonly id: string; readonly label: string }[][] {
  if (labs.length > 0 && labs.length <= maxRows) return labs.map((id) => [{ id, label: id }])
  return [labs.map((id) => ({ id, label: /^\d+[a-z](?=-)/.exec(id)?.[0] ?? id }))]
}

/** Adds up the labs that have been started, or returns undefined if there are none. */
export function totalProgress(labs: readonly (LabProgress | undefined)[]): LabProgress | undefined {
  const started = labs.filter((lab) => lab !== undefined)
  if (started.length <= 1) return started[0]
  const sum = (field: Exclude<keyof LabProgress, 'outdated'>): number =>
    started.reduce((total, lab) => total + (lab[field] ?? 0), 0)
  const isGraded = started.every(({ points }) => points !== undefined)
  return {
    passed: sum('passed'),
    tasks: sum('tasks'),
    outdated: started.find(({ outdated }) => outdated)?.outdated,
    ...(isGraded && { points: sum('points'), maxPoints: sum('maxPoints') }),
  }
}
