import { markdown, plainText, type TextFormat } from '../../shared/text-formats.ts'
import { textFile, type PackageFiles } from '../platforms/package-files.ts'
import { createZip } from '../platforms/write-package.ts'
import type { StudentGrade } from '../grades/student-grade.ts'
import { isCanvasName } from '../submissions/platform-names.ts'
import { studentFileName } from './file-names.ts'

/** The start of each student's paths in a feedback archive, by their ID. */
export type ReturnPaths = readonly (readonly [student: string, prefix: string])[]

export interface Report {
  readonly html: string
  readonly text: (format: TextFormat) => string
}

/** One assignment's reports. */
export interface ReportSet {
  readonly reports: ReadonlyMap<StudentGrade, Report>
  readonly returns: ReturnPaths
  /** Starts the name of a report that has no such path, if the archive has another assignment's too. */
  readonly label?: string
}

/**
 * Builds the feedback archive. Moodle, Canvas, and Brightspace decide who receives a file by its path, and a student
 * who has no such path gets a directory named after their ID. Students with no graded work get no report.
 */
export function packReports(sets: readonly ReportSet[]): Uint8Array {
  const files: PackageFiles = new Map()
  for (const { reports, returns, label = '' } of sets) {
    const prefixes = new Map(returns)
    const byPrefix = Map.groupBy(
      [...reports.keys()].filter(hasReport),
      ({ student: { id } }) => prefixes.get(id) ?? `${studentFileName(id)}/${label}`,
    )
    for (const [prefix, recipients] of byPrefix) {
      for (const grade of recipients) {
        const stem = prefix + (recipients.length === 1 ? 'report' : studentFileName(grade.student.id))
        const { html, text } = reports.get(grade)!
        // Canvas renames each file after the submission, as in gossip.ts, so nothing would render its markup.
        const formats = isCanvasName(`${stem}.txt`) ? { txt: text(plainText) } : { html, md: text(markdown) }
        for (const [extension, content] of Object.entries(formats)) files.set(`${stem}.${extension}`, textFile(content))
      }
    }
  }
  return createZip(files)
}

export function hasReport({ score, parts }: StudentGrade): boolean {
  return score !== null && parts.some(({ isGraded }) => isGraded)
}
