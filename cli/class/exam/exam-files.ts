import { csvRows } from '../../shared/csv-cells.ts'
import type { Student } from '../roster/student.ts'
import { examPaths, studentPagePath, type ExamPaths } from './exam-paths.ts'
import { FrozenSheets } from './frozen-sheets.ts'
import { renderKey } from './pages/key-page.ts'
import { printablePage } from './pages/printable-page.ts'
import { renderSheet } from './pages/sheet-page.ts'
import { questionsPerSheet, type ExamLocation, type Sheet } from './sheet.ts'

/** Renders an exam's sheets, keys, and answers template, keyed by path. It's empty until there are sheets. */
export function renderExam(exam: ExamLocation, students: readonly Student[]): Map<string, string> {
  const sheets = printableSheets(exam, students)
  const paths = examPaths(exam.name)
  const files = renderExamPages(exam.name, sheets, paths)
  if (sheets.length > 0) files.set(paths.template, answersTemplate(sheets))
  return files
}

/** Returns the sheets that have questions, in the order of the roster and under the students' current names. */
export function printableSheets(exam: ExamLocation, students: readonly Student[]): Sheet[] {
  const frozen = new FrozenSheets(exam).byStudent(students)
  return students.flatMap((student) => {
    const sheet = frozen.get(student.id)
    return sheet === undefined || sheet.parts.length === 0 ? [] : [{ ...sheet, student }]
  })
}

export function renderExamPages(title: string, sheets: readonly Sheet[], paths: ExamPaths): Map<string, string> {
  const files = new Map<string, string>()
  if (sheets.length === 0) return files
  const outputs = [
    { path: paths.sheets, pageTitle: title, render: renderSheet },
    { path: paths.keys, pageTitle: `Key to ${title}`, render: renderKey },
  ]
  for (const { path, pageTitle, render } of outputs) {
    const sections = new Map(sheets.map((sheet) => [sheet.student.id, render(title, sheet)]))
    files.set(path, printablePage(pageTitle, [...sections.values()]))
    for (const [id, section] of sections) files.set(studentPagePath(path, id), printablePage(pageTitle, [section]))
  }
  return files
}

function answersTemplate(sheets: readonly Sheet[]): string {
  const columns = [...Array.from({ length: questionsPerSheet }, (_, i) => `q${i + 1}`), 'why']
  const rows = sheets.map(({ student, code }) => [student.id, student.name, code, ...columns.map(() => '')])
  // Excel needs the byte order mark to read the names as UTF-8.
  return `\ufeff${csvRows([['id', 'name', 'sheet', ...columns], ...rows])}`
}
