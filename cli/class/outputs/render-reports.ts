import { findManifest } from '../../grading/lab/manifest.ts'
import { markdown } from '../../shared/text-formats.ts'
import { withExamReviews } from '../exam/release-exams.ts'
import type { ClassSettings } from '../grades/class-settings.ts'
import type { StudentGrade } from '../grades/student-grade.ts'
import type { StoredTerm } from '../term/assignment.ts'
import type { FinalGrades } from '../term/final-grades.ts'
import type { GradedAssignment } from '../term/lab-grades.ts'
import { gradeTermAsOne, type GradedScores } from '../term/scored-grades.ts'
import type { TermResults } from '../term/term-results.ts'
import { renderExamPage } from './exam-page.ts'
import { studentFileName } from './file-names.ts'
import { gradebookCsv } from './gradebook.ts'
import { hasReport, packReports, type Report, type ReturnPaths } from './pack-reports.ts'
import { findLabRoute, findOwnRoute, findReturnRoute } from './return-paths.ts'
import { scoredGradebookCsv } from './scored-gradebook.ts'
import { studentPage } from './student-page.ts'
import { scoredReport, studentJson, studentReport, termReport } from './student-report.ts'
import { termGradebookCsv } from './term-gradebook.ts'

type File = readonly [path: string, content: string | Uint8Array]

/** Renders the reports and gradebooks. A class file's assignments each get a directory. */
export function renderReports(out: string, stored: StoredTerm, final: FinalGrades): File[] {
  const { grades, assignments, scored } = final
  const term = withExamReviews(final.term, stored, out)
  if (!term.hasTermGrade) {
    const render = (grade: StudentGrade): Report => labReport(grade, term)
    return [
      ...reportFiles(grades.all, render, findOwnRoute(grades.all, stored.settings).returns),
      ...grades.all.map((grade) => reportFile(grade, 'json', studentJson(grade))),
      labGradebook(grades.all, stored.settings),
    ]
  }
  return [
    ...termFiles(stored, { ...final, term }),
    ...assignments.flatMap((each) => inDirectory(each.assignment.name, labFiles(each, { ...final, term }))),
    ...scored.flatMap((each) => inDirectory(each.assignment.name, scoredFiles(each, { ...final, term }))),
  ]
}

function termFiles({ settings }: StoredTerm, { grades, term, assignments }: FinalGrades): File[] {
  const render = (_: StudentGrade, i: number): Report => ({
    html: studentPage(grades.all[i]!, term),
    text: (format) => termReport(grades.all[i]!, term, format),
  })
  const totals = gradeTermAsOne(term)
  const route = findReturnRoute(settings.sheet, totals, assignments, 'term')
  return [
    ['gradebook.csv', termGradebookCsv(term)],
    ...reportFiles(totals, render, route.returns),
    ...grades.all.map((grade) => reportFile(grade, 'json', studentJson(grade, term))),
  ]
}

function labFiles(graded: GradedAssignment, { term, assignments }: FinalGrades): File[] {
  const { assignment, grades } = graded
  const render = (grade: StudentGrade): Report => labReport(grade, term, assignment.name)
  return [
    labGradebook(grades.all, assignment.settings),
    ...reportFiles(grades.all.filter(hasReport), render, findLabRoute(graded, assignments).returns),
  ]
}

function scoredFiles({ assignment, grades }: GradedScores, { term, assignments }: FinalGrades): File[] {
  const { name, kind, sheet } = assignment
  const render = (grade: StudentGrade): Report => ({
    html: studentPage(grade, term, name),
    text: (format) => scoredReport(grade, term, name, format),
  })
  return [
    ['gradebook.csv', scoredGradebookCsv(assignment, grades)],
    ...reportFiles(grades.filter(hasReport), render, findReturnRoute(sheet, grades, assignments, name).returns),
    ...(kind === 'exam' ? [['answers.html', renderExamPage(assignment, grades)] as const] : []),
  ]
}

function labGradebook(grades: readonly StudentGrade[], { labs }: Pick<ClassSettings, 'labs'>): File {
  const manifests = labs.map((lab) => findManifest(lab))
  return ['gradebook.csv', gradebookCsv(grades, manifests)]
}

function labReport(grade: StudentGrade, term: TermResults, assignment?: string): Report {
  return { html: studentPage(grade, term, assignment), text: (format) => studentReport(grade, term.timeZone, format) }
}

/** Returns the same reports twice: as files to read, and as an archive for the platform. */
function reportFiles(
  grades: readonly StudentGrade[],
  render: (grade: StudentGrade, index: number) => Report,
  returns: ReturnPaths,
): File[] {
  const reports = new Map(grades.map((grade, i) => [grade, render(grade, i)]))
  const files = [...reports].flatMap(([grade, { html, text }]) => [
    reportFile(grade, 'html', html),
    reportFile(grade, 'md', text(markdown)),
  ])
  return [...files, ['reports.zip', packReports(reports, returns)]]
}

function reportFile({ student }: StudentGrade, extension: string, text: string): File {
  return [`reports/${studentFileName(student.id)}.${extension}`, text]
}

function inDirectory(directory: string, files: readonly File[]): File[] {
  return files.map(([path, content]) => [`${directory}/${path}`, content])
}
