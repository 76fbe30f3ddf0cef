import { errorAt, quote } from '../../shared/yaml-file.ts'
import { holdHandovers, identifyStudents } from '../history/identify-students.ts'
import { classWideSheet, matchRows, overlayRoster, withClassColumns } from '../roster/assignment-roster.ts'
import type { ImportSheet } from '../roster/import-sheet.ts'
import { columnKey, letterGradeName, termGradeName } from '../roster/named-columns.ts'
import { isWorksheet } from '../roster/platform-sheets.ts'
import { readRoster } from '../roster/read-roster.ts'
import { columnPairs } from '../roster/roster-columns.ts'
import { adviseOnUnreadColumns, type Roster, type RosterOptions } from '../roster/roster.ts'
import { studentDeadline, displayName, type Student } from '../roster/student.ts'
import { gradesOf, type DisputedExtension, type StoredTerm } from '../term/assignment.ts'
import type { FileNotes } from './file-notes.ts'
import { requireStudents } from './find-students.ts'
import type { ClassFile, Entry, LabsEntry } from './class-file.ts'
import {
  askAboutClassDates,
  askAboutExcusals,
  askAboutJoinedGroups,
  describeUnknownRows,
  noteLostGroups,
  noteOverruledColumns,
} from './roster-messages.ts'
import { readExtension, withLine, type Entries, type FileReference } from './values.ts'
import { asKey } from '../spell-option.ts'

/** Reads the rosters that a class file refers to. */
export class ClassRosters {
  /** The students of earlier rosters, latest first. */
  readonly remembered: readonly Student[]
  readonly #file: ClassFile
  readonly #notes: FileNotes
  /** The class's roster, without anything that can only be true of one assignment. */
  #shared: Roster
  /** Whether the class's roster has submission times or deadlines. */
  readonly #hasDates: boolean

  constructor(file: ClassFile, earlier: StoredTerm | undefined, notes: FileNotes) {
    this.#file = file
    this.#notes = notes
    const former = earlier?.history.formerStudents.map(({ student }) => student).reverse() ?? []
    this.remembered = [...(earlier?.settings.roster ?? []), ...former]
    const roster = this.#read(file.roster, { columns: file.columns })
    const identified = identifyStudents(earlier, roster.students, file.assignments.some(listsStudents))
    const students = identified.map(({ handedIn: _at, timeCell: _cell, status: _status, extension, ...student }) =>
      extension !== undefined && 'by' in extension ? { ...student, extension } : student,
    )
    const entries = file.assignments.filter((entry) => entry.kind === 'labs')
    if (entries.every(({ rosters }) => rosters.every(({ path }) => path !== file.roster.path)))
      notes.add(file.roster, askAboutClassDates(roster, entries))
    notes.add(file.roster, askAboutExcusals(roster, students, file.assignments.flatMap(gradesOf), 'roster'))
    this.#hasDates = roster.students.some(
      ({ handedIn, extension = {} }) => handedIn !== undefined || 'until' in extension,
    )
    this.#shared = { ...roster, students, sheet: classWideSheet(roster.sheet) }
  }

  get students(): readonly Student[] {
    return this.#shared.students
  }

  get sheet(): ImportSheet | undefined {
    return this.#shared.sheet
  }

  /** Applies {@link holdHandovers} to the class's students. */
  holdHandovers(earlier: StoredTerm | undefined, findChanges: Parameters<typeof holdHandovers>[2]): void {
    this.#shared = { ...this.#shared, students: holdHandovers(earlier, this.students, findChanges) }
  }

  /**
   * Returns the roster for each of these downloads of an assignment. Each one builds on the one before, so that a
   * roster of only the students who resubmitted doesn't drop anybody's group or extension. Without a download, it returns
   * the class's roster with the assignment's groups and extensions.
   */
  forDownloads(entry: LabsEntry, downloads: readonly FileReference[]): Roster[] {
    const rosters: Roster[] = []
    for (const download of downloads) {
      const reference = findRosterFile(entry, download)
      if (reference === undefined) this.#checkClassDates(entry)
      const base = rosters.at(-1) ?? this.#shared
      rosters.push(reference === undefined ? base : this.#applyOwn(base, reference, entry))
    }
    return (rosters.length > 0 ? rosters : [this.#shared]).map((roster) => this.#withEntry(roster, entry))
  }

  #applyOwn(base: Roster, reference: FileReference, entry: LabsEntry): Roster {
    const own = this.#readOwn(reference, entry)
    const roster = this.#overlay(base, own, reference, entry)
    if (entry.groups === undefined && own.hasGroups) {
      const listed = new Set(Array.from(matchRows(base.students, own.students).keys(), ({ id }) => id))
      const joined = base === this.#shared ? [] : askAboutJoinedGroups(base, roster, listed, entry.labs)
      this.#notes.add(reference, [...noteLostGroups(base, roster), ...joined])
    }
    if (reference.path === this.#file.roster.path) return roster
    // Of the class's times and deadlines, only extra days apply here.
    const inherited = this.#shared.timeProblems.filter(({ suspected }) => suspected === 'days')
    return { ...roster, timeProblems: [...inherited, ...roster.timeProblems] }
  }

  /** Records the messages, and applies the top `columns` to the sheet that receives the grades in `labs`. */
  #overlay(
    base: Roster,
    own: Roster,
    reference: FileReference,
    { labs, due }: Pick<LabsEntry, 'labs' | 'due'>,
  ): Roster {
    const roster = overlayRoster(base, own, { due, zone: this.#file.zone })
    this.#notes.add(reference, describeUnknownRows(own, base.students, this.remembered, labs))
    if (reference.path !== this.#file.roster.path)
      this.#notes.add(reference, askAboutExcusals(own, base.students, labs))
    const { sheet: classSheet, gradeColumns } = this.#shared
    if (!own.sheet || isWorksheet(own.sheet) || !classSheet) return roster
    const columns = gradeColumns.filter(([grade]) => labs.includes(grade))
    const sheet = withClassColumns({ ...roster.sheet!, file: reference.source.text() }, classSheet, columns)
    this.#notes.add(reference, noteOverruledColumns(own, sheet))
    return { ...roster, sheet }
  }

  /** Compares the deadlines that each of these downloads' rosters would give by itself. */
  findDisputedExtensions(entry: LabsEntry, downloads: readonly FileReference[]): DisputedExtension[] {
    if (entry.rosters.length < 2) return []
    const claims = downloads.flatMap((download) => {
      const reference = findRosterFile(entry, download)!
      const own = this.#readOwn(reference, entry)
      const rows = own.hasDeadlines ? matchRows(this.students, own.students) : []
      return Array.from(rows, ([{ id }, row]) => ({
        id,
        file: reference.source.text(),
        deadline: this.#deadlineOf(row, entry),
      }))
    })
    // The class file and the class's roster can grant an extension too, whatever these rosters say.
    const groups = new Map(
      this.forDownloads(entry, downloads)
        .at(-1)!
        .students.map(({ id, group }) => [id, group]),
    )
    const grouped = this.students.map((student) => ({ ...student, group: groups.get(student.id)! }))
    return this.#withExtensions(grouped, entry).flatMap((student) => {
      const own = claims.filter(({ id }) => id === student.id).sort((a, b) => a.deadline - b.deadline)
      if (own.length < 2) return []
      const deadline = Math.max(own[0]!.deadline, this.#deadlineOf(student, entry))
      const latest = own.at(-1)!
      return deadline < latest.deadline
        ? { student: student.id, grantedIn: latest.file, missingFrom: own[0]!.file, deadline }
        : []
    })
  }

  #deadlineOf(student: Student, { due }: LabsEntry): number {
    return studentDeadline(student, due, this.#file.zone) ?? 0
  }

  /**
   * Returns the platform's sheet for an exam, imported grades, or the term grade.
   *
   * @param reference its own roster, such as Moodle's worksheet. Default: the class's.
   */
  forUpload(
    reference: FileReference | undefined,
    grades: readonly string[],
    isOptional = false,
  ): ImportSheet | undefined {
    if (reference === undefined) return this.sheet
    const { path, source } = reference
    const own = this.#read(reference, { columns: path === this.#file.roster.path ? this.#file.columns : undefined })
    if (own.sheet === undefined) {
      if (isOptional) return undefined
      throw source.error(
        `${source.text()} isn't a file that a platform can import grades from.`,
        "Use Moodle's grading worksheet, or a grade export from Canvas, Brightspace, or Blackboard.",
      )
    }
    const { sheet } = this.#overlay(this.#shared, own, reference, { labs: grades, due: null })
    return classWideSheet(sheet) ?? sheet
  }

  /** Records the roster's notes, and returns it without them. */
  #read(reference: FileReference, options: RosterOptions): Roster {
    const { path, source } = reference
    const { zone, order, encoding } = this.#file
    const otherGrades = listOtherGrades(this.#file)
    const roster = withLine(source, () =>
      readRoster(path, { ...options, zone, order, encoding, otherGrades, spell: asKey, label: source.text() }),
    )
    const use = { unread: roster.unreadColumns, advice: adviseOnUnreadColumns(roster, asKey) }
    this.#notes.add(reference, roster.messages, use)
    return { ...roster, messages: [] }
  }

  #readOwn(reference: FileReference, { columns, due }: LabsEntry): Roster {
    const file = this.#file
    const inherited = reference.path === file.roster.path ? file.columns : undefined
    const roster = this.#read(reference, { columns: mergeColumns(inherited, columns), due })
    const downloads = file.assignments
      .filter((entry) => entry.kind === 'labs')
      .flatMap((entry) => entry.submissions.filter((each) => findRosterFile(entry, each)?.path === reference.path))
    const isShared = new Set(downloads.map(({ path }) => path)).size > 1
    if (!isShared || roster.students.every(({ handedIn }) => handedIn === undefined)) return roster
    throw reference.source.error(
      `${reference.source.text()} has one submission time per student, but it's the roster for several downloads.`,
      'Give each download its own, as in submissions: [first.zip, second.zip], roster: [first.csv, second.csv]',
    )
  }

  #checkClassDates({ name, line, due }: LabsEntry): void {
    if (!this.#hasDates || due === null) return
    throw errorAt(
      this.#file.path,
      line,
      `The class's roster has submission times or deadlines, but nothing says that they're for ${quote(name)}.`,
      `Save them in a file for this assignment, and add it here, as in roster: ${name}.csv. Otherwise, rename those columns.`,
    )
  }

  #withEntry(roster: Roster, entry: LabsEntry): Roster {
    const students =
      entry.groups === undefined ? roster.students : withGroups(roster.students, entry.groups, this.remembered)
    return { ...roster, students: this.#withExtensions(students, entry) }
  }

  /** A student with several extensions gets the one that ends last. */
  #withExtensions(students: readonly Student[], { extensions, due }: LabsEntry): Student[] {
    const file = this.#file
    const rows = new Map(students.map((student) => [student.id, student]))
    for (const [name, value] of extensions) {
      const extension = readExtension(value, file)
      if ('until' in extension && extension.until < due!) {
        throw value.error(
          `The extension ${quote(value.text())} ends before this assignment's deadline.`,
          'Use a later date or a duration such as 2 days, or remove it.',
        )
      }
      for (const { id } of withLine(value, () => requireStudents(name, students, this.remembered))) {
        const row = rows.get(id)!
        if (studentDeadline({ extension }, due, file.zone)! > studentDeadline(row, due, file.zone)!)
          rows.set(id, { ...row, extension })
      }
    }
    return [...rows.values()]
  }
}

/** Returns the grades that aren't labs', by their key in `columns`. */
function listOtherGrades({ assignments }: ClassFile): Map<string, string> {
  const labs = assignments.flatMap((entry) => (entry.kind === 'labs' ? entry.labs : []))
  const names = assignments.flatMap(({ kind, name }) => (kind === 'labs' ? [] : name))
  // The assignments come first, so that one named "Term grade" or "letter" keeps its column and its key.
  const grades = new Map(names.map((name) => [columnKey(name, labs), name])).set('grade', termGradeName)
  return grades.has('letter') ? grades : grades.set('letter', letterGradeName)
}

/** The assignment's header for a field replaces the class's. */
function mergeColumns(...all: (string | undefined)[]): string {
  const pairs = new Map(all.flatMap((text = '') => columnPairs(text)).map(({ key, name }) => [key, name]))
  return Array.from(pairs, (pair) => pair.join('=')).join()
}

function listsStudents(entry: Entry): boolean {
  if (entry.kind !== 'labs') return true
  return [entry.excused, entry.extensions, entry.groups ?? [], entry.rosters].some(({ length }) => length > 0)
}

/** An assignment lists either one roster for each download, or one for all of them. */
function findRosterFile({ rosters, submissions }: LabsEntry, download: FileReference): FileReference | undefined {
  return rosters[submissions.indexOf(download)] ?? rosters[0]
}

function withGroups(students: readonly Student[], groups: Entries, remembered: readonly Student[]): Student[] {
  const assigned = new Map<Student, string>()
  for (const [group, members] of groups) {
    for (const member of members.list()) {
      const name = member.text()
      for (const student of withLine(member, () => requireStudents(name, students, remembered))) {
        const isUnclear = student.mightBe !== undefined
        // After a rename, two names can lead to one student until the instructor has updated the list.
        const isRenamed = isUnclear || student.earlierRows !== undefined
        if (assigned.has(student) && !(isRenamed && assigned.get(student) === group))
          throw member.error(
            `${quote(displayName(student))} is already in group ${assigned.get(student)}.`,
            isUnclear
              ? 'If the student was renamed, put their old ID in a "formerly" column in the roster.'
              : 'List each student once.',
          )
        assigned.set(student, group)
      }
    }
  }
  return students.map((student) => ({ ...student, group: assigned.get(student) ?? '', soloMark: undefined }))
}
