import { posix } from 'node:path'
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
import { hasReport, packReports, type Report } from './pack-reports.ts'
import { listArchives } from './return-paths.ts'
import { scoredGradebookCsv } from './scored-gradebook.ts'
import { studentPage } from './student-page.ts'
import { scoredReport, studentJson, studentReport, termReport } from './student-report.ts'
import { termGradebookCsv } from './term-gradebook.ts'

type File = readonly [path: string, content: string | Uint8Array]

/** The files of an assignment, or of the whole class. */
interface Directory {
  readonly reports: ReadonlyMap<StudentGrade, Report>
  readonly others: readonly File[]
}

/** Renders the gradebooks, and each report twice: as a file to read, and in an archive for the platform. */
export function renderReports(out: string, stored: StoredTerm, final: FinalGrades): File[] {
  const term = withExamReviews(final.term, stored, out)
  const { all } = final.grades
  const directories = new Map<string | undefined, Directory>(
    term.hasTermGrade
      ? [
          [undefined, termFiles(all, term)],
          ...final.assignments.map((each) => [each.assignment.name, labFiles(each, term)] as const),
          ...final.scored.map((each) => [each.assignment.name, scoredFiles(each, term)] as const),
        ]
      : [[undefined, classFiles(all, term, stored.settings)]],
  )
  const files = [...directories].flatMap(([directory, { reports, others }]) => {
    const pages = [...reports].flatMap(([grade, { html, text }]) => [
      reportFile(grade, 'html', html),
      reportFile(grade, 'md', text(markdown)),
    ])
    return [...others, ...pages].map(([path, content]): File => [posix.join(directory ?? '', path), content])
  })
  const archives = listArchives(stored, final).map(({ path, directory, route, guests }): File => {
    const own = { reports: directories.get(directory)!.reports, returns: route.returns }
    const others = Array.from(guests, ([name, { returns }]) => ({
      reports: directories.get(name)!.reports,
      returns,
      label: `${name}-`,
    }))
    return [path, packReports([own, ...others])]
  })
  return [...files, ...archives]
}

function classFiles(grades: readonly StudentGrade[], term: TermResults, settings: ClassSettings): Directory {
  return {
    reports: new Map(grades.map((grade) => [grade, labReport(grade, term)])),
    others: [...grades.map((grade) => reportFile(grade, 'json', studentJson(grade))), labGradebook(grades, settings)],
  }
}

function termFiles(grades: readonly StudentGrade[], term: TermResults): Directory {
  const render = (grade: StudentGrade): Report => ({
    html: studentPage(grade, term),
    text: (format) => termReport(grade, term, format),
  })
  return {
    reports: new Map(gradeTermAsOne(term).map((total, i) => [total, render(grades[i]!)])),
    others: [
      ['gradebook.csv', termGradebookCsv(term)],
      ...grades.map((grade) => reportFile(grade, 'json', studentJson(grade, term))),
    ],
  }
}

function labFiles({ assignment, grades }: GradedAssignment, term: TermResults): Directory {
  return {
    reports: new Map(grades.all.filter(hasReport).map((grade) => [grade, labReport(grade, term, assignment.name)])),
    others: [labGradebook(grades.all, assignment.settings)],
  }
}

function scoredFiles({ assignment, grades }: GradedScores, term: TermResults): Directory {
  const { name, kind } = assignment
  const render = (grade: StudentGrade): Report => ({
    html: studentPage(grade, term, name),
    text: (format) => scoredReport(grade, term, name, format),
  })
  return {
    reports: new Map(grades.filter(hasReport).map((grade) => [grade, render(grade)])),
    others: [
      ['gradebook.csv', scoredGradebookCsv(assignment, grades)],
      ...(kind === 'exam' ? [['answers.html', renderExamPage(assignment, grades)] as const] : []),
    ],
  }
}

function labGradebook(grades: readonly StudentGrade[], { labs }: Pick<ClassSettings, 'labs'>): File {
  const manifests = labs.map((lab) => findManifest(lab))
  return ['gradebook.csv', gradebookCsv(grades, manifests)]
}

function labReport(grade: StudentGrade, term: TermResults, assignment?: string): Report {
  return { html: studentPage(grade, term, assignment), text: (format) => studentReport(grade, term.timeZone, format) }
}

function reportFile({ student }: StudentGrade, extension: string, text: string): File {
  return [`reports/${studentFileName(student.id)}.${extension}`, text]
}
