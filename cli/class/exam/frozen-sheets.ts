import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { writeAtomically } from '../../../shared/write-atomically.ts'
import { UsageError } from '../../shared/failure.ts'
import { studentFileName } from '../outputs/file-names.ts'
import type { Student } from '../roster/student.ts'
import type { ExamLocation, Sheet } from './sheet.ts'

/** Stores an exam's sheets, one file per student. Pages and grades come from these files, and never rerun any code. */
export class FrozenSheets {
  readonly directory: string

  constructor({ out, name }: ExamLocation) {
    this.directory = join(out, 'frozen-sheets', studentFileName(name))
  }

  /** Throws if a file is damaged, because replacing it could change a printed sheet's key. */
  all(): Sheet[] {
    const names = existsSync(this.directory) ? readdirSync(this.directory).sort() : []
    return names.filter((name) => /^[\w-]+\.json$/.test(name)).map((name) => readSheet(join(this.directory, name)))
  }

  /** Returns the sheets by student ID. A student whose ID has changed is recognized by their email address or name. */
  byStudent(students: readonly Student[]): Map<string, Sheet> {
    const unclaimed = new Set(this.all())
    const sheets = new Map<string, Sheet>()
    for (const field of ['id', 'email', 'name'] as const) {
      const waiting = students.filter((student) => !sheets.has(student.id) && student[field] !== '')
      for (const [value, claimants] of Map.groupBy(waiting, (student) => student[field])) {
        const matches = [...unclaimed].filter(({ student }) => student[field] === value)
        if (claimants.length !== 1 || matches.length !== 1) continue
        sheets.set(claimants[0]!.id, matches[0]!)
        unclaimed.delete(matches[0]!)
      }
    }
    return sheets
  }

  find(studentId: string): Sheet | undefined {
    const path = this.#path(studentId)
    return existsSync(path) ? readSheet(path) : undefined
  }

  save(sheet: Sheet): void {
    writeAtomically(this.#path(sheet.student.id), `${JSON.stringify(sheet)}\n`)
  }

  delete(sheet: Sheet): void {
    rmSync(this.#path(sheet.student.id), { force: true })
  }

  #path(studentId: string): string {
    return join(this.directory, `${studentFileName(studentId)}.json`)
  }
}

function readSheet(path: string): Sheet {
  try {
    const sheet = JSON.parse(readFileSync(path, 'utf8')) as Sheet
    if (typeof sheet.student.id !== 'string' || !Array.isArray(sheet.parts)) throw new TypeError('not a sheet')
    return sheet
  } catch (error) {
    throw new UsageError(
      `Couldn't read the exam sheet ${path}.`,
      "Restore it from a backup. If you haven't printed the sheet, you can delete the file to get a new one.",
      error,
    )
  }
}
