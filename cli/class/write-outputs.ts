import { existsSync, realpathSync } from 'node:fs'
import { join } from 'node:path'
import { UsageError } from '../shared/failure.ts'
import { keepLegacyExams } from '../compat/legacy-exams.ts'
import type { ClassTerms } from './grades/class-terms.ts'
import { gradeChanges, newlyGraded, scoresOf } from './history/grade-changes.ts'
import type { StoredClass } from './history/history.ts'
import type { ClassState } from './history/state.ts'
import { storedClassIn, storedReports } from './history/stored-class.ts'
import { OwnedFiles } from './outputs/owned-files.ts'
import { PlatformExport, type ReplaceLabs } from './outputs/platform-export.ts'
import { renderReports, renderSummaryAndExams } from './outputs/render-pages.ts'
import { finalGrades, type FinalGrades } from './term/final-grades.ts'
import { findDrops } from './term/term-reviews.ts'

export interface OutputOptions {
  /** Default: none. */
  readonly replaceLabs?: ReplaceLabs
  /** Extra files, keyed by path. Unlike the regular outputs, a later run doesn't remove them. */
  readonly extraFiles?: ReadonlyMap<string, string>
}

export interface OutputResult extends FinalGrades {
  /** Lines that list the grades that changed, the platform grades that we kept, and the files that were backed up. */
  readonly notes: readonly string[]
}

/** Writes the reports, gradebooks, summary page, and prepared oral exams, and records them in the class's history. */
export function writeOutputs(
  state: ClassState,
  out: string,
  { replaceLabs, extraFiles }: OutputOptions = {},
): OutputResult {
  const stored = storedClassIn(state)
  if (stored === undefined) throw new Error(`the class in ${out} must be graded before its outputs can be written`)
  const { history } = stored
  const previous = new Map(history.students)
  const platform = new PlatformExport(previous, replaceLabs)
  const final = finalGrades(stored, storedReports(state), platform)
  const legacyNotes = keepLegacyExams(out)
  const files = new Map([
    ...renderReports(stored, final),
    ...renderSummaryAndExams(out, stored, final),
    ...platform.files,
  ])

  const directory = new OwnedFiles(out, history.fileHashes)
  for (const [path, content] of [...files, ...(extraFiles ?? [])]) directory.write(path, content)
  for (const path of state.written) if (!files.has(path)) directory.remove(path)
  state.recordOutputs([...files.keys()], {
    ...history,
    fileHashes: directory.hashes,
    students: final.rows.map((row) => {
      const { id } = row.student
      return [id, { ...scoresOf(row), loweredFrom: findDrops(row, previous.get(id)), ...platform.record(id) }]
    }),
  })
  const changes = gradeChanges(previous, final.rows, final.term.isDeclared ? newlyGraded(previous, final.rows) : [])
  return { ...final, notes: [...changes, ...platform.notes, ...legacyNotes, ...directory.notes] }
}

/** Throws if the instructor's roster is at a path that we write to, since every later run needs to read it again. */
export function checkRosterPath(
  roster: string,
  out: string,
  { terms, history }: StoredClass<Pick<ClassTerms, 'sheet'>>,
): void {
  const directory = new OwnedFiles(out, history.fileHashes)
  const names = ['gradebook.csv', ...(terms.sheet === undefined ? [] : [`gradebook-${terms.sheet.platform}.csv`])]
  const clash = names.find((name) => !directory.isOurs(name) && isSameFile(join(out, name), roster))
  if (clash === undefined) return
  throw new UsageError(
    `The roster ${roster} would be overwritten, because Peerlab writes its own ${clash} there.`,
    'Rename the roster, and pass the new name to --roster.',
  )
}

function isSameFile(a: string, b: string): boolean {
  return existsSync(a) && realpathSync.native(a) === realpathSync.native(b)
}
