import type { ClassGrades } from '../grades/compute-grades.ts'
import type { StudentGrade } from '../grades/student-grade.ts'
import type { ClassHistory, ExportedGrades } from '../history/history.ts'
import {
  allowReplacing,
  describeOverride,
  entryPoints,
  gradeCells,
  leftoverGrades,
  platformChanges,
  recordExport,
  withPlatformGrades,
  type ExportRecord,
  type UploadedGrade,
} from '../history/platform-grades.ts'
import { withOurLetters } from '../history/platform-letters.ts'
import type { ImportSheet } from '../roster/import-sheet.ts'
import { columnTitle, letterGradeName } from '../roster/named-columns.ts'
import { isWorksheet } from '../roster/platform-sheets.ts'
import { normalizeGrade } from '../roster/read-cell.ts'
import type { ScoredOutcome } from '../term/scored-assignment.ts'
import { gradeTermAsOne, type GradedScores } from '../term/scored-grades.ts'
import type { TermResults } from '../term/term-results.ts'
import { fillSheet } from './fill-sheet.ts'
import { describeImport } from './import-notes.ts'
import { planRow, type RowPlan } from './import-row.ts'
import { findDoubt, type PlatformDoubt } from './platform-doubts.ts'

/** Returns the labs in which we may overwrite a student's grade on the platform, even if we didn't write that grade. */
export type ReplaceLabs = (studentId: string) => readonly string[]

interface ImportFile {
  /** The assignment whose directory gets the file. Default: it goes in the results directory. */
  readonly directory?: string | undefined
  /** What the file's grades are for. Default: the notes about it have no heading. */
  readonly title?: string | undefined
  /** Default: `gradebook`. */
  readonly stem?: string
  /** Ends the note about the grades that we keep. Default: how to replace one. */
  readonly advice?: string
  /** The sheet as the platform exported it, if the one to fill in has our interpretation of its entries. */
  readonly original?: ImportSheet
  /** Set if an entry only counts in a cell that we've written to. */
  readonly needsRecord?: true
}

interface ExportOptions {
  /** Default: none. */
  readonly replaceLabs?: ReplaceLabs | undefined
  /** The same export with every edit replaced, in which late days and term grades can differ. */
  readonly unedited?: PlatformExport
  /** The class's IANA time zone. Default: unknown. */
  readonly zone?: string | undefined
}

/** Fills in the platform's gradebooks, and keeps track of the cells that we've written. */
export class PlatformExport {
  /** The files to import, by path. */
  readonly files = new Map<string, string>()
  /** Lines that list the platform's grades that an import will change, and those that we keep. */
  readonly notes: string[] = []
  /** The paths of the files that have no student's row. */
  readonly emptyFiles: string[] = []
  readonly doubts: PlatformDoubt[] = []
  /** The grades behind each file, by its title. */
  readonly grades = new Map<string | undefined, readonly UploadedGrade[]>()
  /** The records as the last run left them. */
  readonly #earlier: ReadonlyMap<string, ExportRecord>
  readonly #records: Map<string, ExportRecord>
  readonly #replaceLabs: ReplaceLabs
  readonly #unedited: PlatformExport
  readonly #zone: string | undefined

  constructor(records: ReadonlyMap<string, ExportRecord>, { replaceLabs, unedited, zone }: ExportOptions = {}) {
    this.#zone = zone
    this.#unedited = unedited ?? this
    this.#earlier = records
    this.#records = new Map(records)
    this.#replaceLabs = replaceLabs ?? (() => [])
  }

  record(studentId: string): ExportRecord {
    const { exported = [], comments = [] } = this.#records.get(studentId) ?? {}
    return { exported, comments }
  }

  /**
   * Writes our lab grades into a sheet. Returns the final grades, in which the instructor's own on the platform win.
   *
   * @param assignment the assignment whose directory gets the file. Default: the file is for the whole class.
   * @param excused the IDs of the students whose cells we leave alone, even if they submitted work
   */
  add(
    sheet: ImportSheet | undefined,
    grades: ClassGrades,
    assignment?: string,
    excused: readonly string[] = [],
  ): ClassGrades {
    if (!takesPoints(sheet)) return grades
    const uploaded = grades.all.map((grade) => (excused.includes(grade.student.id) ? withoutUpload(grade) : grade))
    const records = this.#write(sheet, uploaded, { directory: assignment, title: assignment })
    const unedited = this.#unedited.grades.get(assignment)!
    const all = grades.all.map((grade, i) =>
      withPlatformGrades(sheet, grade, records.get(grade.student.id), unedited[i]),
    )
    // Changing a grade on the platform settles its review, just as `class set` does.
    const reviews = grades.reviews.filter(({ student, lab, grade }) => {
      const { parts } = all.find((each) => each.student.id === student.id)!
      return parts.find((part) => part.lab === lab)?.score === grade?.score
    })
    return { ...grades, all, reviews }
  }

  /** Returns the final grade that {@link add} would, without writing or recording anything. */
  preview(sheet: ImportSheet | undefined, grade: StudentGrade): StudentGrade {
    return takesPoints(sheet) ? withPlatformGrades(sheet, grade, this.#recordFor(sheet, grade)) : grade
  }

  /**
   * Writes an exam's or an imported assignment's grades into its sheet. Returns the instructor's edits of grades that we
   * wrote earlier, by student ID. Other entries don't count, because they may be stale copies from before we had a file.
   */
  addScores({ assignment, grades }: GradedScores): Map<string, ScoredOutcome> {
    const { name, sheet } = assignment
    const edits = new Map<string, ScoredOutcome>()
    if (!takesPoints(sheet)) return edits
    for (const grade of grades) this.#followColumn(sheet, grade)
    const records = this.#write(sheet, grades, { directory: name, title: name, needsRecord: true })
    for (const grade of grades) {
      const { id } = grade.student
      const record = records.get(id)!
      const cell = gradeCells(sheet, grade, record)[0]!
      if (cell.isOverridden && record.exported.length > 0) {
        edits.set(id, {
          score: entryPoints(cell, assignment.max),
          remarks: [...grade.remarks, describeOverride(cell.entry, cell.grade)],
        })
      }
    }
    return edits
  }

  /** Lists the numbers that the platform already has for an assignment that we haven't graded yet. */
  addUngraded(sheet: ImportSheet | undefined, title: string, grades: readonly StudentGrade[]): void {
    if (!takesPoints(sheet)) return
    for (const grade of grades) this.#review(sheet, grade, this.#recordFor(sheet, grade), { title })
  }

  /** Letters get their own file, so that a platform that refuses them still takes the numbers. */
  addTerm(sheet: ImportSheet | undefined, term: TermResults, scales: ClassHistory['letterScales'] = []): void {
    if (!takesPoints(sheet) || term.students.every(({ grade }) => grade === null)) return
    const advice = "They don't change Peerlab's gradebook or reports."
    const totals = gradeTermAsOne(term)
    this.#write(sheet, totals, { title: 'Term grade', advice })
    // A worksheet has only one grade column, so the letter is in its comment.
    if (term.rules.letters.length === 0 || isWorksheet(sheet)) return
    const letters = totals.map((total, i): UploadedGrade => {
      // A student whose term grade is excused on the platform gets no letter.
      const isExcused = gradeCells(sheet, total)[0]!.meaning === 'excusal'
      const grade = { ...total, parts: [{ ...total.parts[0]!, lab: letterGradeName }] }
      return isExcused ? withoutUpload(grade) : { ...grade, letter: term.students[i]!.letter ?? undefined }
    })
    const lettersSheet = withOurLetters(sheet, [...scales, term.rules.letters], this.#records)
    const fix =
      "If you didn't enter one, check the column's letter scheme, clear the cell, and export the roster again."
    const file = { title: 'Letter grade', stem: 'letters', advice: `${advice} ${fix}`, original: sheet }
    this.#write(lettersSheet, letters, file)
  }

  /** Returns what we had exported to the sheet's cells before this run, by student ID. */
  #write(sheet: ImportSheet, grades: readonly UploadedGrade[], options: ImportFile): Map<string, ExportRecord> {
    const { directory, title, needsRecord, stem = 'gradebook', advice = 'To replace one, use "class set".' } = options
    const records = new Map<string, ExportRecord>()
    const rows: RowPlan[] = []
    for (const grade of grades) {
      const { id } = grade.student
      const others = this.record(id).exported.filter((each) => !isAbout(each, grade))
      const record = this.#recordFor(sheet, grade)
      const { exported, comments } = recordExport(sheet, grade, record)
      // Where it doesn't make an entry count, a record without values still remembers the column.
      const own = exported.filter(({ values }) => !needsRecord || values.length > 0 || record.exported.length > 0)
      const row = planRow(sheet, grade, record)
      const { offered } = row
      const updated = offered === undefined ? own : own.map((each) => ({ ...each, offered }))
      this.#records.set(id, { comments, exported: [...others, ...updated] })
      records.set(id, record)
      rows.push(row)
      this.#review(options.original ?? sheet, grade, record, options)
    }
    const file = `${stem}-${sheet.platform}.csv`
    const path = directory === undefined ? file : `${directory}/${file}`
    this.files.set(path, fillSheet(sheet, grades, { records, zone: this.#zone }))
    if (!rows.some(({ isNeeded }) => isNeeded)) this.emptyFiles.push(path)
    this.grades.set(title, grades)
    const unedited = this.#unedited.grades.get(title) ?? grades
    const changes = [
      ...platformChanges(sheet, grades, records, { file, advice, unedited }),
      ...leftoverGrades(sheet, grades, records),
      ...describeImport(sheet, rows, this.#zone),
    ]
    if (title !== undefined && changes.length > 0) this.notes.push(`${title}:`)
    this.notes.push(...changes)
    return records
  }

  #review(sheet: ImportSheet, grade: UploadedGrade, record: ExportRecord, { title, needsRecord }: ImportFile): void {
    for (const cell of gradeCells(sheet, grade, record)) {
      const kind = findDoubt(sheet, grade, cell, !needsRecord || record.exported.length > 0)
      const column = `${title ?? cell.target.labs.join(', ')}, in "${cell.target.column.name}"`
      const isMissing = cell.grade === undefined && grade.parts.every(({ score }) => score !== null)
      if (kind !== undefined) this.doubts.push({ kind, column, isMissing, student: grade.student, entry: cell.entry })
    }
  }

  /**
   * If an assignment moves to another column, it may replace what we wrote there for another one. Any other entries that
   * were already there aren't edits of its grades.
   */
  #followColumn(sheet: ImportSheet, grade: StudentGrade): void {
    const { id } = grade.student
    const { isOverridden, target, entry, meaning } = gradeCells(sheet, grade, this.#recordFor(sheet, grade))[0]!
    const isInColumn = ({ column }: ExportedGrades): boolean => columnTitle(column) === columnTitle(target.column.name)
    const earlier = isWorksheet(sheet) ? undefined : this.#earlier.get(id)
    const inherited = (earlier?.exported ?? []).filter(
      (each) =>
        isInColumn(each) &&
        !isAbout(each, grade) &&
        (meaning === 'empty' || each.values.includes(normalizeGrade(entry))),
    )
    const isStale = (each: ExportedGrades): boolean =>
      inherited.includes(each) || (isOverridden && isAbout(each, grade) && !isInColumn(each))
    const { exported, comments } = this.record(id)
    const own = inherited.map((each) => ({ ...each, labs: target.labs }))
    this.#records.set(id, { comments, exported: [...exported.filter((each) => !isStale(each)), ...own] })
  }

  #recordFor(sheet: ImportSheet, grade: UploadedGrade): ExportRecord {
    const { id } = grade.student
    const { exported, comments } = this.record(id)
    const own = exported.filter((each) => isAbout(each, grade))
    return allowReplacing(sheet, grade, this.#replaceLabs(id), { comments, exported: own })
  }
}

function withoutUpload(grade: StudentGrade): StudentGrade {
  return { ...grade, parts: grade.parts.map((part) => ({ ...part, score: null, isGraded: false })) }
}

function takesPoints(sheet: ImportSheet | undefined): sheet is ImportSheet {
  return sheet?.targets !== undefined && sheet.usesScale !== true
}

/** Every Moodle worksheet calls its column "Grade", so only the labs tell two assignments' cells apart. */
function isAbout({ labs }: ExportedGrades, { parts }: StudentGrade): boolean {
  return parts.some(({ lab }) => labs.includes(lab))
}
