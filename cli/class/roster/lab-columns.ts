import type { ImportSheet, GradeColumn } from './import-sheet.ts'
import { labelOf, letterGradeName } from './named-columns.ts'
import { formatOf } from './platform-sheets.ts'

/** A column in the platform's gradebook, and the labs whose combined grade goes in it. */
export interface GradeTarget {
  readonly column: GradeColumn
  readonly labs: readonly string[]
  /** Whether importing the sheet will create this column. */
  readonly isNew: boolean
}

/**
 * Groups the labs by their column in `sheet.targets`, and puts the remaining ones in a new column. Any other grade's name
 * can stand in for a lab. Returns nothing until the sheet's columns have been chosen.
 */
export function gradeTargets(sheet: ImportSheet, labs: readonly string[]): readonly GradeTarget[] {
  const cached = targetCache.get(sheet)
  const targets = cached?.labs === labs.join() ? cached.targets : findTargets(sheet, labs)
  targetCache.set(sheet, { labs: labs.join(), targets })
  return targets
}

/** Cached, because the target columns are the same for every student and naming a new one lists all the labs. */
const targetCache = new WeakMap<ImportSheet, { readonly labs: string; readonly targets: readonly GradeTarget[] }>()

function findTargets(sheet: ImportSheet, labs: readonly string[]): GradeTarget[] {
  if (sheet.targets === undefined) return []
  const headers = new Map(sheet.targets)
  const byColumn = Map.groupBy(labs, (lab) => sheet.marks.find(({ name }) => name === headers.get(lab)))
  const rest = byColumn.get(undefined) ?? []
  const targets = [...byColumn].flatMap(([column, columnLabs]) =>
    column === undefined ? [] : [{ column, labs: columnLabs, isNew: false }],
  )
  if (rest.length === 0) return targets
  const topics = rest.map(labelOf)
  const name = formatOf(sheet).newColumnName?.(topics, rest.includes(letterGradeName)) ?? `Peerlab ${topics.join(', ')}`
  return [...targets, { column: { name, max: 0 }, labs: rest, isNew: true }]
}
