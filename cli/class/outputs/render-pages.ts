import { findManifest } from '../../grading/lab/manifest.ts'
import type { ClassTerms } from '../grades/class-terms.ts'
import type { StudentGrade } from '../grades/student-grade.ts'
import { renderExam } from '../exam/exam-files.ts'
import { oralExamPaths, studentPagePath, examPaths } from '../exam/exam-paths.ts'
import { renderOralExams } from '../exam/oral-exams.ts'
import { labSimilarity } from '../similarity/lab-similarity.ts'
import type { StoredTerm } from '../term/assignment.ts'
import type { FinalGrades } from '../term/final-grades.ts'
import { countedLabSubmissions } from '../term/lab-grades.ts'
import { renderClassPage } from './class-page.ts'
import { studentFileName } from './file-names.ts'
import { gradebookCsv } from './gradebook.ts'
import { countedReports, failureGroups, itemStatistics } from './item-analysis.ts'
import { packReports } from './pack-reports.ts'
import { studentJson, studentReport } from './student-report.ts'
import { termGradebookCsv } from './term-gradebook.ts'
import { studentPage } from './student-page.ts'

/** Renders the prepared oral exams and the summary page, which links to them. Both are keyed by path. */
export function renderSummaryAndExams(
  out: string,
  stored: StoredTerm,
  { grades, term }: FinalGrades,
): Map<string, string> {
  const { terms } = stored
  const labSubmissions = countedLabSubmissions(stored)
  const manifests = terms.labs.map((lab) => findManifest(lab))
  const rows = countedReports(grades.all, terms.labs)
  const similarities = manifests.map((manifest, i) => {
    const counted = new Set(grades.all.flatMap(({ sources }) => sources[i] ?? []))
    return labSimilarity(
      manifest,
      labSubmissions.filter(({ lab, submission }) => lab === manifest.id && counted.has(submission)),
    )
  })
  const students = grades.all.map(({ student }) => student)
  const exams = stored.assignments.filter(({ kind }) => kind === 'exam')
  const files = new Map([
    ...renderOralExams(out, students),
    ...exams.flatMap(({ name }) => [...renderExam({ out, name }, students)]),
  ])
  const examined = students.map(({ id }) => id).filter((id) => files.has(studentPagePath(oralExamPaths.sheets, id)))
  const preparedExams = exams.map(({ name }) => name).filter((name) => files.has(examPaths(name).sheets))
  const page = { grades, rows, items: itemStatistics(rows), failures: failureGroups(rows), similarities, terms }
  files.set('index.html', renderClassPage({ ...page, term, examined, preparedExams }))
  return files
}

/** Renders the reports and gradebooks, keyed by path. A class file's lab assignments each get a directory. */
export function renderReports(
  { terms }: StoredTerm,
  { grades, term, assignments }: FinalGrades,
): Map<string, string | Uint8Array> {
  const files = new Map<string, string | Uint8Array>()
  for (const grade of grades.all) {
    const name = studentFileName(grade.student.id)
    files.set(`reports/${name}.html`, studentPage(grade, term))
    files.set(`reports/${name}.md`, studentReport(grade, term.timeZone))
    files.set(`reports/${name}.json`, studentJson(grade))
  }
  const addUploads = (
    all: readonly StudentGrade[],
    own: Pick<ClassTerms, 'labs' | 'sheet' | 'returns'>,
    assignment?: string,
  ): void => {
    const prefix = assignment === undefined ? '' : `${assignment}/`
    const render = (grade: StudentGrade): Record<string, string> => ({
      html: studentPage(grade, term, assignment),
      md: studentReport(grade, term.timeZone),
    })
    const manifests = own.labs.map((lab) => findManifest(lab))
    files.set(`${prefix}reports.zip`, packReports(all, render, own))
    files.set(`${prefix}gradebook.csv`, gradebookCsv(all, manifests))
  }
  if (term.isDeclared) {
    files.set('gradebook.csv', termGradebookCsv(term))
    for (const each of assignments) addUploads(each.grades.all, each.assignment.terms, each.assignment.name)
  } else {
    addUploads(grades.all, terms)
  }
  return files
}
