import { textFile, type PackageFiles } from '../platforms/package-files.ts'
import { createZip } from '../platforms/write-package.ts'
import type { StudentGrade } from '../grades/student-grade.ts'
import { isCanvasName } from '../submissions/platform-names.ts'
import { studentFileName } from './file-names.ts'

/** The start of each student's paths in a feedback archive, by their ID. */
export type ReturnPaths = readonly (readonly [student: string, prefix: string])[]

/**
 * Builds the feedback archive. Moodle, Canvas, and Brightspace decide who receives a file by its path, and a student
 * who has no such path gets a directory named after their ID. Students with no graded work get no report.
 *
 * @param render Returns a student's report in each format, keyed by file extension.
 */
export function packReports(
  grades: readonly StudentGrade[],
  render: (grade: StudentGrade) => Readonly<Record<string, string>>,
  returns: ReturnPaths,
): Uint8Array {
  const prefixes = new Map(returns)
  const byPrefix = Map.groupBy(
    grades.filter(hasReport),
    ({ student: { id } }) => prefixes.get(id) ?? `${studentFileName(id)}/`,
  )
  const files: PackageFiles = new Map()
  for (const [prefix, recipients] of byPrefix) {
    for (const grade of recipients) {
      const name = recipients.length === 1 ? 'report' : studentFileName(grade.student.id)
      for (const [extension, text] of Object.entries(render(grade))) {
        const path = `${prefix}${name}.${extension}`
        // Canvas renames each file after the submission, as in gossip.ts, and only Markdown is readable under that name.
        if (extension === 'md' || !isCanvasName(path)) files.set(path, textFile(text))
      }
    }
  }
  return createZip(files)
}

export function hasReport({ score, parts }: StudentGrade): boolean {
  return score !== null && parts.some(({ isGraded }) => isGraded)
}
