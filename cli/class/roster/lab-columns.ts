import { readManifests, type Manifest } from '../../grading/lab/manifest.ts'
import { plainName } from './column-names.ts'
import type { ImportSheet, MarkColumn } from './import-sheet.ts'

/** A column of a platform's sheet, and the labs whose marks it takes together. */
export interface Target {
  readonly column: MarkColumn
  readonly labs: readonly string[]
  /** The platform makes it when the sheet is imported. */
  readonly isNew: boolean
}

/**
 * Where the marks of the labs go: each to the column that names it. Where none does, all go together to the only column
 * there is, unless that names a different lab or has marks of something else; and otherwise to a new one.
 */
export function targetsOf(sheet: ImportSheet, labs: readonly string[]): readonly Target[] {
  const cached = targetCache.get(sheet)
  const targets = cached?.labs === labs.join() ? cached.targets : findTargets(sheet, labs)
  targetCache.set(sheet, { labs: labs.join(), targets })
  return targets
}

/** Every student has the same targets, and finding them reads all lab manifests. */
const targetCache = new WeakMap<ImportSheet, { readonly labs: string; readonly targets: readonly Target[] }>()

function findTargets(sheet: ImportSheet, labs: readonly string[]): Target[] {
  const { platform, marks, chosen = [] } = sheet
  const known = readManifests()
  const named = new Map(marks.map((column) => [column, labsIn(column.name, known)] as const))
  const columnOf = (lab: string): MarkColumn | undefined => {
    const own = chosen.find(([id]) => id === lab)?.[1]
    if (own !== undefined) return marks.find(({ name }) => name === own)
    const naming = marks.filter((column) => named.get(column)!.includes(lab))
    const [only, ...others] = naming.length > 1 ? naming.filter(({ name }) => /\blab/i.test(name)) : naming
    return others.length === 0 ? only : undefined
  }
  const byColumn = Map.groupBy(labs, columnOf)
  const rest = byColumn.get(undefined) ?? []
  const targets = [...byColumn].flatMap(([column, own]) =>
    column === undefined ? [] : [{ column, labs: own, isNew: false }],
  )
  if (rest.length === 0) return targets
  const [only, ...others] = marks
  const isFree = platform === 'moodle' || (only?.isUsed !== true && named.get(only!)?.length === 0)
  if (targets.length === 0 && only !== undefined && others.length === 0 && isFree) {
    return [{ column: only, labs: rest, isNew: false }]
  }
  const topics = rest.map(topicOf)
  // Brightspace doesn't allow a comma in the name of a grade item.
  const name =
    platform === 'brightspace' ? `Peerlab ${topics.join(' and ')} Points Grade` : `Peerlab ${topics.join(', ')}`
  const column = { name, max: 0 }
  return [...targets, { column, labs: rest, isNew: true }]
}

/** What a student's cell in a column had when the sheet was read. */
export function entryIn(sheet: ImportSheet, { column, isNew }: Target, student: string): string {
  const own = isNew ? undefined : sheet.entries?.find(([id]) => id === student)?.[1]
  return own?.[sheet.marks.indexOf(column)] ?? ''
}

/** What somebody has entered for a student, and the labs that it is for. */
export interface Entered {
  readonly entry: string
  readonly labs: readonly string[]
}

/** By the ids of students: what the sheet had in the columns for these labs. */
export function enteredIn(sheet: ImportSheet, labs: readonly string[]): ReadonlyMap<string, readonly Entered[]> {
  const targets = targetsOf(sheet, labs)
  const all = (sheet.entries ?? []).map(([id]) => {
    const own = targets.map((target) => ({ entry: entryIn(sheet, target, id), labs: target.labs }))
    return [id, own.filter(({ entry }) => entry !== '')] as const
  })
  return new Map(all)
}

/** `06a-multiaddr` is about multiaddr. */
function topicOf(id: string): string {
  return id.replace(/^\w+-/, '')
}

/** The labs that a column names: by what they are about, by the beginning of their title, or as "Lab 6a". */
function labsIn(column: string, known: readonly Manifest[]): string[] {
  const name = plainName(column.replace(/\s*(?:\(\d+\)|\[Total Pts.*|Points Grade.*)$/i, ''))
  const byTopic = known.filter(({ id, title }) =>
    [topicOf(id), title.split(':', 1)[0]!].some((topic) => ` ${name} `.includes(` ${plainName(topic)} `)),
  )
  if (byTopic.length > 0) return byTopic.map(({ id }) => id)
  const [, number, letter = ''] = /\blab(?:or|oratory|o|oratorio)? 0*(\d+) ?([a-z]?)\b/.exec(name) ?? []
  const ids = known.map(({ id }) => id)
  return number === undefined ? [] : ids.filter((id) => new RegExp(`^0*${number}${letter || '[a-z]?'}-`).test(id))
}
