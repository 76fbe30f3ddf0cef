import { textFile, type PackageFiles } from '../platforms/package-files.ts'
import { createZip } from '../platforms/write-package.ts'
import type { ClassTerms } from '../grades/class-terms.ts'
import type { StudentGrade } from '../grades/student-grade.ts'
import { formatOf } from '../roster/platform-sheets.ts'
import { studentFileName } from './file-names.ts'

/**
 * Builds the feedback archive. Each report goes under the path that the student's submission had in the download,
 * because that's how Moodle, Canvas, and Brightspace decide who receives a file. Students with no graded work get no
 * report.
 *
 * @param render Returns a student's report in each format, keyed by file extension.
 */
export function packReports(
  grades: readonly StudentGrade[],
  render: (grade: StudentGrade) => Readonly<Record<string, string>>,
  { sheet, returns }: Pick<ClassTerms, 'sheet' | 'returns'>,
): Uint8Array {
  const byName = new Map(returns)
  const graded = grades.filter(({ score, parts }) => score !== null && parts.some(({ isGraded }) => isGraded))
  const pathPrefixOf = ({ student, submission }: StudentGrade): string =>
    (sheet && formatOf(sheet).feedbackDir?.(student)) ??
    byName.get(submission ?? '') ??
    `${studentFileName(student.id)}/`
  const byPrefix = Map.groupBy(graded, pathPrefixOf)
  const files: PackageFiles = new Map()
  for (const [prefix, recipients] of byPrefix) {
    for (const grade of recipients) {
      const name = recipients.length === 1 ? 'report' : studentFileName(grade.student.id)
      for (const [extension, text] of Object.entries(render(grade)))
        files.set(`${prefix}${name}.${extension}`, textFile(text))
    }
  }
  return createZip(files)
}
