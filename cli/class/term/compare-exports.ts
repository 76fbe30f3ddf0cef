import { safeLine } from '../../../shared/safe-text.ts'
import { inputRequiredError, type CliError } from '../../shared/failure.ts'
import { formatNames } from '../../shared/format-names.ts'
import { findSame, headersOf, type ImportSheet } from '../roster/import-sheet.ts'
import { letterGradeName } from '../roster/named-columns.ts'
import { normalizeGrade, readCell, roundsTo } from '../roster/read-cell.ts'
import { displayName, listStudents } from '../roster/student.ts'
import type { StoredTerm } from './assignment.ts'
import type { Choice, ColumnChooser } from './column-chooser.ts'

/**
 * Asks if the class's export has an instructor's entry that an assignment's own export lacks. We can't tell which export
 * is newer, and the import would overwrite the entry. A column whose points differ only gets a remark.
 *
 * @param earlier the class as the last run stored it
 */
export function compareExports(
  choices: readonly Choice[],
  classExport: ImportSheet,
  chooser: ColumnChooser,
  { settings, history }: StoredTerm,
  earlier: StoredTerm | undefined,
): { question?: CliError; remarks: string[] } {
  const remarks = new Set<string>()
  const records = new Map(history.students)
  const problems = choices.flatMap(({ owner, grade, header }) => {
    const { file, marks } = owner.sheet
    // Canvas exports our letters as numbers, which would look like edits.
    if (file === undefined || grade === letterGradeName) return []
    const [same] = header === undefined ? [] : findSame(headersOf(classExport), header)
    const classHeader = same ?? chooser.choose({ ...owner, sheet: classExport }, grade).header
    const classColumn = classExport.marks.find(({ name }) => name === classHeader)
    if (classColumn === undefined) return []
    const ownColumn = marks.find(({ name }) => name === header)
    const column = `"${safeLine(classColumn.name, 200)}"`
    if (ownColumn?.max && classColumn.max && ownColumn.max !== classColumn.max) {
      const points = `${ownColumn.max} points for ${column}, although the class's roster has ${classColumn.max}`
      remarks.add(`${safeLine(file, 200)}: Using its ${points}. Update the outdated one.`)
    }
    const accepted = findComparedExport(earlier, grade, header)
    const acceptedColumn = accepted?.marks.find(({ name }) => name === classHeader)
    const hidden = listStudents(settings).flatMap((student) => {
      const exported = records.get(student.id)?.exported.filter(({ labs }) => labs.includes(grade)) ?? []
      const ours = exported.flatMap(({ values }) => values)
      const { entry, meaning } = readCell(classExport, classColumn, student.id, ours)
      // A whole number could just as well be the instructor rounding up.
      const isRounded = /[.,]/.test(entry) && ours.some((value) => roundsTo(value, entry))
      if (meaning === 'empty' || meaning === 'ours' || isRounded || student.mightBe !== undefined) return []
      if (meaning === 'excusal' && owner.assignment?.excused?.includes(student.id)) return []
      const ownEntry = ownColumn === undefined ? '' : readCell(owner.sheet, ownColumn, student.id).entry
      // We forget that an entry is ours once the assignment's export has a later one.
      const wasAccepted = accepted && acceptedColumn && readCell(accepted, acceptedColumn, student.id).entry === entry
      if (wasAccepted && ownEntry !== '') return []
      return normalizeGrade(entry) === normalizeGrade(ownEntry) ? [] : `${displayName(student)} has "${entry}"`
    })
    if (hidden.length === 0) return []
    return `The class's roster has entries in ${column} that ${safeLine(file, 200)} doesn't: ${formatNames(hidden)}.`
  })
  if (problems.length === 0) return { remarks: [...remarks] }
  const question = inputRequiredError(
    [...new Set(problems)].join('\n'),
    "If they're outdated, export the class's roster again. To count them, copy them into the other file, or delete all of its grade columns.",
  )
  return { question, remarks: [...remarks] }
}

/** Returns the class's export in an earlier run, if that run compared it with this column of an assignment's. */
function findComparedExport(term: StoredTerm | undefined, grade: string, header?: string): ImportSheet | undefined {
  const sheets = term?.assignments.map((each) => (each.kind === 'labs' ? each.settings.sheet : each.sheet))
  const own = sheets?.find((sheet) => sheet?.targets?.some(([name, column]) => name === grade && column === header))
  return own?.file === undefined ? undefined : term?.settings.sheet
}
