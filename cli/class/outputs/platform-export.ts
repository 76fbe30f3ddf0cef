import type { ClassGrades } from '../grades/compute-grades.ts'
import type { StudentGrade } from '../grades/student-grade.ts'
import type { ExportedGrades } from '../history/history.ts'
import {
  allowReplacing,
  platformChanges,
  recordExport,
  withPlatformGrades,
  type ExportRecord,
} from '../history/platform-grades.ts'
import type { ImportSheet } from '../roster/import-sheet.ts'
import { fillSheet } from './fill-sheet.ts'

/** Returns the labs in which we may overwrite a student's grade on the platform, even if we didn't write that grade. */
export type ReplaceLabs = (studentId: string) => readonly string[]

/** Fills in the platform's gradebooks, and keeps track of the cells that we've written. */
export class PlatformExport {
  /** The files to import, by path. */
  readonly files = new Map<string, string>()
  /** Lines that list the platform's grades that an import will change, and those that we keep. */
  readonly notes: string[] = []
  readonly #records: Map<string, ExportRecord>
  readonly #replaceLabs: ReplaceLabs

  constructor(records: ReadonlyMap<string, ExportRecord>, replaceLabs: ReplaceLabs = () => []) {
    this.#records = new Map(records)
    this.#replaceLabs = replaceLabs
  }

  record(studentId: string): ExportRecord {
    const { exported = [], comments = [] } = this.#records.get(studentId) ?? {}
    return { exported, comments }
  }

  /**
   * Writes our grades into a sheet. Returns the final grades, in which the instructor's own on the platform win.
   *
   * @param assignment the assignment whose directory gets the file. Default: the file is for the whole class.
   */
  add(sheet: ImportSheet | undefined, grades: ClassGrades, assignment?: string): ClassGrades {
    if (sheet === undefined || sheet.usesScale === true) return grades
    const records = new Map<string, ExportRecord>()
    const all: StudentGrade[] = []
    for (const grade of grades.all) {
      const { id } = grade.student
      const { exported, comments } = this.record(id)
      // Every Moodle worksheet calls its column "Grade", so only the labs tell two assignments' cells apart.
      const isOwn = ({ labs }: ExportedGrades): boolean =>
        assignment === undefined || grade.parts.some(({ lab }) => labs.includes(lab))
      const record = allowReplacing(sheet, grade, this.#replaceLabs(id), { comments, exported: exported.filter(isOwn) })
      const updated = recordExport(sheet, grade, record)
      this.#records.set(id, { ...updated, exported: [...exported.filter((each) => !isOwn(each)), ...updated.exported] })
      records.set(id, record)
      all.push(withPlatformGrades(sheet, grade, record))
    }
    const name = `gradebook-${sheet.platform}.csv`
    this.files.set(assignment === undefined ? name : `${assignment}/${name}`, fillSheet(sheet, grades.all, records))
    const changes = platformChanges(sheet, grades.all, records)
    if (assignment !== undefined && changes.length > 0) this.notes.push(`${assignment}:`)
    this.notes.push(...changes)
    // Changing a grade on the platform settles its review, just as `class set` does.
    const reviews = grades.reviews.filter(({ student, lab, grade }) => {
      const { parts } = all.find((each) => each.student.id === student.id)!
      return parts.find((part) => part.lab === lab)?.score === grade?.score
    })
    return { ...grades, all, reviews }
  }
}
