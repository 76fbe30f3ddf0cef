import { join, sep } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { keepUnfrozenExams } from '../migrations/unfrozen-exams.ts'
import { formatNames } from '../shared/format-names.ts'
import type { ClassSettings } from './grades/class-settings.ts'
import type { RetimedLab } from './history/edit-times.ts'
import { gradeChanges, newlyGraded, scoresOf } from './history/grade-changes.ts'
import type { StudentHistory } from './history/history.ts'
import type { ClassState } from './history/state.ts'
import { OwnedFiles } from './outputs/owned-files.ts'
import { PlatformExport, type ReplaceLabs } from './outputs/platform-export.ts'
import { renderSummaryAndExams } from './outputs/render-pages.ts'
import { renderReports } from './outputs/render-reports.ts'
import { letterGradeName, termGradeName } from './roster/named-columns.ts'
import { scoredAssignments, type StoredTerm } from './term/assignment.ts'
import { withStoredColumns } from './term/choose-columns.ts'
import { exportGrades, finalGrades, type FinalGrades } from './term/final-grades.ts'
import { reportFinder } from './term/lab-grades.ts'
import { findDecreases } from './term/term-reviews.ts'

export interface OutputOptions {
  /** Default: none. */
  readonly replaceLabs?: ReplaceLabs
  /** Extra files, keyed by path. Unlike the regular outputs, a later run doesn't remove them. */
  readonly extraFiles?: ReadonlyMap<string, string>
  /** If one of these grades goes down, only this run lists it for review, because the instructor asked for that. */
  readonly retimed?: readonly RetimedLab[]
  /** The same goes for a grade that a withdrawal lowers, if the student stays listed as a resubmission. */
  readonly isWithdrawal?: boolean
}

export interface OutputResult extends FinalGrades {
  /** Lines that list the grades that changed, the platform grades that we kept, and the files that were backed up. */
  readonly notes: readonly string[]
  readonly isUnchanged: boolean
  /** Whether there are gradebooks to import into the platform. */
  readonly hasImportFiles: boolean
}

/** Writes the reports, gradebooks, summary page, and prepared oral exams, and records them in the class's history. */
export function writeOutputs(
  state: ClassState,
  out: string,
  { replaceLabs, extraFiles, retimed = [], isWithdrawal = false }: OutputOptions = {},
): OutputResult {
  const saved = state.read()
  if (saved === undefined) throw new Error(`the class in ${out} must be graded before its outputs can be written`)
  const { term: stored, question } = withStoredColumns(saved)
  const { history } = stored
  const previous = new Map(history.students)
  const report = reportFinder(stored, state)
  const unedited = new PlatformExport(previous, { replaceLabs: () => listUploaded(stored) })
  exportGrades(stored, report, unedited)
  const platform = new PlatformExport(previous, { replaceLabs, unedited, zone: stored.settings.timeZone })
  const final = finalGrades(stored, report, platform)
  const examNotes = keepUnfrozenExams(out)
  const directory = new OwnedFiles(out, history.fileHashes)
  const files = new Map([...renderReports(out, stored, final), ...platform.files])
  const inputs = [...files.keys()].filter((path) => directory.isForeign(path) && mayBeInput(path, stored.settings))
  for (const path of inputs) files.delete(path)
  const linked = [...files.keys()].filter((path) => !platform.emptyFiles.includes(path))
  for (const [path, page] of renderSummaryAndExams(out, stored, final, linked)) files.set(path, page)

  // Removing comes first, because "Talk" and "talk" are the same directory on some file systems.
  for (const path of history.written) if (!files.has(path)) directory.remove(path)
  for (const [path, content] of [...files, ...(extraFiles ?? [])]) directory.write(path, content)
  const { letters } = final.term.rules
  const otherScales = history.letterScales?.filter((scale) => !isDeepStrictEqual(scale, letters)) ?? []
  const letterScales = letters.length === 0 ? otherScales : [...otherScales, letters]
  const requested = isWithdrawal ? findChangedResubmissions(final, previous) : retimed
  const students = final.rows.map((row) => {
    const { id } = row.student
    const before = previous.get(id)
    const intended = requested.filter(({ student }) => student === id).map(({ lab }) => lab)
    const reviewed = { ...findDecreases(row, before, intended), timeReviews: final.timeReviews?.get(id) }
    return [id, { ...before, ...scoresOf(row), ...reviewed, ...platform.record(id) }] as const
  })
  const outputs = { written: [...files.keys()], fileHashes: directory.hashes }
  state.storeRecords({ ...stored, history: { ...history, ...outputs, letterScales, students } })
  const firstGraded = final.term.hasTermGrade ? newlyGraded(previous, final.rows, stored.settings.labs) : []
  const changes = gradeChanges(previous, final.rows, firstGraded)
  const columnNotes = question
    ? [question.message, 'Until you grade again and answer that, those columns are ignored.']
    : []
  const inputNotes = inputs.map(
    (path) => `Didn't write ${path}, because your own file is there. Move it, update the class file, and grade again.`,
  )
  const { emptyFiles } = platform
  const emptyNotes = emptyFiles.length === 0 ? [] : [`Nothing to import in ${formatNames(emptyFiles, Infinity)}.`]
  const platformNotes = [...columnNotes, ...platform.notes, ...emptyNotes]
  const notes = [...changes, ...platformNotes, ...examNotes, ...inputNotes, ...directory.notes]
  const isUnchanged = isDeepStrictEqual(directory.hashes, history.fileHashes)
  return { ...final, notes, isUnchanged, hasImportFiles: platform.files.size > 0 }
}

function findChangedResubmissions(
  { grades }: FinalGrades,
  previous: ReadonlyMap<string, StudentHistory>,
): RetimedLab[] {
  return grades.reviews
    .filter(({ resubmissionExplains }) => resubmissionExplains !== undefined)
    .filter(({ student, lab, grade }) => grade?.score !== previous.get(student.id)?.labScores[lab])
    .map(({ student, lab }) => ({ student: student.id, lab }))
}

/** Returns the names of all the grades that go to the platform. */
export function listUploaded(term: StoredTerm): string[] {
  return [...term.settings.labs, ...scoredAssignments(term).map(({ name }) => name), termGradeName, letterGradeName]
}

/**
 * Every run reads the class file's inputs again, so we can't move one to the backups. We compare only the end of the
 * path, because the class's directory may have moved. The paths are optional in class state 3.
 */
function mayBeInput(path: string, { inputs }: ClassSettings): boolean {
  return path.endsWith('.csv') && (inputs?.some((input) => input.endsWith(join(sep, path))) ?? true)
}
