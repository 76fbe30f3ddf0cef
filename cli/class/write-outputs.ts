import { existsSync, realpathSync } from 'node:fs'
import { join } from 'node:path'
import { UsageError } from '../shared/failure.ts'
import type { ClassTerms } from './grades/class-terms.ts'
import { gradeChanges, scoresOf } from './history/grade-changes.ts'
import type { StoredClass } from './history/history.ts'
import { countedLabSubmissions, storedClassIn, storedGrades } from './history/stored-class.ts'
import type { ClassGrades } from './grades/compute-grades.ts'
import { parseLabList } from './plan-grading.ts'
import { fillSheet } from './outputs/fill-sheet.ts'
import {
  allowReplacing,
  platformChanges,
  recordExport,
  withPlatformGrades,
  type ExportRecord,
} from './history/platform-grades.ts'
import { labSimilarity } from './similarity/lab-similarity.ts'
import type { ClassState } from './history/state.ts'
import { oralExamPaths, studentPagePath } from './exam/exam-paths.ts'
import { keepLegacyExams, renderOralExams } from './exam/oral-exams.ts'
import { renderClassPage } from './outputs/class-page.ts'
import { studentFileName } from './outputs/file-names.ts'
import { gradebookCsv } from './outputs/gradebook.ts'
import { failureGroups, itemStatistics, type SubmissionReports } from './outputs/item-analysis.ts'
import { OwnedFiles } from './outputs/owned-files.ts'
import { packReports } from './outputs/pack-reports.ts'
import { studentJson, studentReport } from './outputs/student-report.ts'

export interface OutputOptions {
  /**
   * Returns the labs in which we may overwrite a student's grade on the platform, even if we didn't write that grade.
   * Default: none.
   */
  readonly replaceLabs?: (studentId: string) => readonly string[]
  /** Extra files, keyed by path. Unlike the regular outputs, a later run doesn't remove them. */
  readonly extraFiles?: ReadonlyMap<string, string>
}

export interface OutputResult {
  readonly grades: ClassGrades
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
  const { terms, history } = stored
  const sheet = terms.sheet?.usesScale === true ? undefined : terms.sheet
  const grades = storedGrades(state, stored)
  const previous = new Map(history.students)
  const exports = new Map<string, ExportRecord>(previous)
  if (sheet !== undefined && replaceLabs !== undefined) {
    for (const grade of grades.all) {
      const { id } = grade.student
      exports.set(id, allowReplacing(sheet, grade, replaceLabs(id), exports.get(id)))
    }
  }
  // The platform's import file is built from our own grades. Every other output shows the final grades.
  const final = grades.all.map((grade) =>
    sheet === undefined ? grade : withPlatformGrades(sheet, grade, exports.get(grade.student.id)),
  )
  // Changing a grade on the platform settles its review, just as `class set` does.
  const reviews = grades.reviews.filter(({ student, lab, grade }) => {
    const { parts } = final.find((each) => each.student === student)!
    return parts.find((part) => part.lab === lab)?.score === grade?.score
  })
  const published = { ...grades, all: final, reviews }
  const legacyNotes = keepLegacyExams(out)
  const files = new Map([...renderReports(stored, final), ...renderSummaryAndExams(out, stored, published)])
  if (sheet !== undefined) files.set(`gradebook-${sheet.platform}.csv`, fillSheet(sheet, grades.all, exports))

  const directory = new OwnedFiles(out, history.fileHashes)
  for (const [path, content] of [...files, ...(extraFiles ?? [])]) directory.write(path, content)
  for (const path of state.written) if (!files.has(path)) directory.remove(path)
  state.recordOutputs([...files.keys()], {
    ...history,
    fileHashes: directory.hashes,
    students: grades.all.map((grade, i) => {
      const { id } = grade.student
      return [id, { ...scoresOf(final[i]!), ...recordExport(sheet, grade, exports.get(id)) }]
    }),
  })
  const onPlatform = sheet === undefined ? [] : platformChanges(sheet, grades.all, exports)
  return {
    grades: published,
    notes: [...gradeChanges(previous, final), ...onPlatform, ...legacyNotes, ...directory.notes],
  }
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

/** Renders the prepared oral exams and the summary page, which links to them. Both are keyed by path. */
export function renderSummaryAndExams(out: string, stored: StoredClass, grades: ClassGrades): Map<string, string> {
  const { terms } = stored
  const labSubmissions = countedLabSubmissions(stored)
  const manifests = parseLabList(terms.labs.join(','))
  const rows = grades.counted.flatMap((submission): SubmissionReports[] => {
    const { labs } = grades.all.find((grade) => grade.submission === submission)!
    const reports = labs.flatMap((lab) => lab ?? [])
    return reports.length === terms.labs.length ? [{ submission, reports }] : []
  })
  const similarities = manifests.map((manifest, i) => {
    const counted = new Set(grades.all.flatMap(({ sources }) => sources[i] ?? []))
    return labSimilarity(
      manifest,
      labSubmissions.filter(({ lab, submission }) => lab === manifest.id && counted.has(submission)),
    )
  })
  const files = renderOralExams(
    out,
    grades.all.map(({ student }) => student),
  )
  const examined = grades.all
    .map(({ student }) => student.id)
    .filter((id) => files.has(studentPagePath(oralExamPaths.sheets, id)))
  const page = { grades, rows, items: itemStatistics(rows), failures: failureGroups(rows), similarities, terms }
  files.set('index.html', renderClassPage({ ...page, examined }))
  return files
}

function renderReports({ terms }: StoredClass, grades: ClassGrades['all']): Map<string, string | Uint8Array> {
  const files = new Map<string, string | Uint8Array>()
  const reportsById = new Map<string, string>()
  for (const grade of grades) {
    const name = studentFileName(grade.student.id)
    const text = studentReport(grade)
    reportsById.set(grade.student.id, text)
    files.set(`reports/${name}.md`, text)
    files.set(`reports/${name}.json`, studentJson(grade))
  }
  files.set('reports.zip', packReports(grades, reportsById, terms))
  files.set('gradebook.csv', gradebookCsv(grades, parseLabList(terms.labs.join(','))))
  return files
}
