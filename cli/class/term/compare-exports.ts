/** An import only fills in one export, so we keep what the class's other exports have for the same grades. */
import { ask, type Message } from '../messages/message.ts'
import { findSame, headersOf, type GradeColumn, type ImportSheet, type RivalEntries } from '../roster/import-sheet.ts'
import { letterGradeName } from '../roster/named-columns.ts'
import { isWorksheet } from '../roster/platform-sheets.ts'
import { readCell } from '../roster/read-cell.ts'
import type { Student } from '../roster/student.ts'
import type { Choice, ColumnChooser } from './column-chooser.ts'

/** The exports that no import fills in. */
export interface OtherExports {
  /** Set if the class's roster is an export of a platform's whole gradebook. */
  readonly ofClass?: ImportSheet | undefined
  /** Those that an assignment lists before its last one, by its name. */
  readonly earlier?: ReadonlyMap<string, readonly ImportSheet[]>
}

export interface Comparison {
  readonly rivals: readonly RivalEntries[]
  readonly messages: readonly Message[]
}

export function compareExports(
  { owner, grade, header }: Choice,
  { ofClass, earlier }: OtherExports,
  chooser: ColumnChooser,
  students: readonly Student[],
): Comparison {
  const { sheet, assignment } = owner
  // Canvas exports our letters as numbers, which would look like edits.
  if (grade === letterGradeName) return { rivals: [], messages: [] }
  const findColumn = (other: ImportSheet): GradeColumn | undefined => {
    if (isWorksheet(other)) return other.marks[0]
    const [same] = header === undefined ? [] : findSame(headersOf(other), header)
    const name = same ?? chooser.choose({ ...owner, sheet: other }, grade).header
    return other.marks.find((each) => each.name === name)
  }
  const others = [
    ...(earlier?.get(assignment?.name ?? '') ?? []),
    ...(ofClass && sheet.file !== undefined ? [ofClass] : []),
  ]
  const rivals = others.flatMap((other) => {
    const column = findColumn(other)
    if (column === undefined) return []
    const entries = (other.entries ?? []).flatMap(([id]) => {
      const { entry, value } = readCell(other, column, id)
      return value === '' ? [] : [[id, entry, value] as const]
    })
    return { file: other.download?.path ?? "the class's roster", grade, isEarlier: other !== ofClass, entries }
  })
  const own = sheet.marks.find(({ name }) => name === header)
  const { max = 0 } = (others.includes(ofClass!) && findColumn(ofClass!)) || {}
  if (!own?.max || max === 0 || max === own.max) return { rivals, messages: [] }
  const topic = {
    kind: 'column points',
    text: `"${own.name}" is worth ${own.max} points in ${sheet.file}, but ${max} in the class's roster.`,
    fix: 'Export the outdated one again, and grade.',
    keep: `If it's worth ${own.max}`,
    ignores: 'manual grades',
  } as const
  const about = { subject: assignment?.name, grades: [grade], facts: [own.max, max] }
  return { rivals, messages: students.map((student) => ask(topic, { ...about, student })) }
}
