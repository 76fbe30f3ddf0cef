import { readManifests } from '../../grading/lab/manifest.ts'
import { errorAt, quote } from '../../shared/yaml-file.ts'
import { classWideSheet, overlayRoster } from '../roster/assignment-roster.ts'
import { readRoster } from '../roster/read-roster.ts'
import type { Roster, RosterOptions } from '../roster/roster.ts'
import { studentDeadline, displayName, type Student } from '../roster/student.ts'
import { requireStudents } from './find-students.ts'
import type { ClassFile, LabsEntry } from './read-class-file.ts'
import { readExtension, withLine, type Entries, type FileReference } from './values.ts'

/** Reads the rosters that a class file refers to. */
export class ClassRosters {
  readonly #file: ClassFile
  /** The class's roster, without anything that can only be true of one assignment. */
  readonly #shared: Roster
  /** Whether the class's roster has submission times or deadlines. */
  readonly #hasDates: boolean

  constructor(file: ClassFile) {
    this.#file = file
    const roster = this.#read(file.roster, { columns: file.columns })
    const students = roster.students.map(({ handedIn: _handedIn, status: _status, extension, ...student }) =>
      extension !== undefined && 'by' in extension ? { ...student, extension } : student,
    )
    this.#hasDates = roster.students.some(
      ({ handedIn, extension = {} }) => handedIn !== undefined || 'until' in extension,
    )
    this.#shared = { ...roster, students, sheet: classWideSheet(roster.sheet) }
  }

  get students(): readonly Student[] {
    return this.#shared.students
  }

  /** Returns the class's roster with an assignment's groups and extensions. */
  forAssignment(entry: LabsEntry): Roster {
    return this.#withEntry(this.#shared, entry)
  }

  /**
   * Returns the roster for each of these downloads of an assignment. Each one builds on the one before, so that a
   * roster of only the students who resubmitted doesn't drop anybody's group or extension.
   */
  forDownloads(entry: LabsEntry, downloads: readonly FileReference[]): Roster[] {
    const rosters: Roster[] = []
    for (const download of downloads) {
      const reference = findRosterFile(entry, download)
      if (reference === undefined) this.#checkClassDates(entry)
      const base = rosters.at(-1) ?? this.#shared
      rosters.push(reference === undefined ? base : overlayRoster(base, this.#readOwn(reference, entry), entry.due))
    }
    return rosters.map((roster) => this.#withEntry(roster, entry))
  }

  #read({ path, source }: FileReference, options: RosterOptions): Roster {
    const { zone, order, encoding } = this.#file
    const labs = readManifests().map(({ id }) => id)
    return withLine(source, () => readRoster(path, { ...options, zone, order, encoding, labs }))
  }

  #readOwn(reference: FileReference, { columns, due }: LabsEntry): Roster {
    const file = this.#file
    const inherited = reference.path === file.roster.path ? file.columns : undefined
    const roster = this.#read(reference, { columns: columns ?? inherited, due })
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
      `Save them in a file for this assignment, and add it here, as in roster: ${name}.csv. Otherwise, remove those columns.`,
    )
  }

  #withEntry(roster: Roster, entry: LabsEntry): Roster {
    const students = entry.groups === undefined ? roster.students : withGroups(roster.students, entry.groups)
    return { ...roster, students: withExtensions(students, entry, this.#file) }
  }
}

/** An assignment lists either one roster for each download, or one for all of them. */
function findRosterFile({ rosters, submissions }: LabsEntry, download: FileReference): FileReference | undefined {
  return rosters[submissions.indexOf(download)] ?? rosters[0]
}

function withGroups(students: readonly Student[], groups: Entries): Student[] {
  const assigned = new Map<Student, string>()
  for (const [group, members] of groups) {
    for (const member of members.list()) {
      const name = member.text()
      for (const student of withLine(member, () => requireStudents(name, students))) {
        if (assigned.has(student))
          throw member.error(
            `${quote(displayName(student))} is already in group ${assigned.get(student)}.`,
            'List each student once.',
          )
        assigned.set(student, group)
      }
    }
  }
  return students.map((student) => ({ ...student, group: assigned.get(student) ?? '' }))
}

/** A student with several extensions gets the one that ends last. */
function withExtensions(students: readonly Student[], { extensions, due }: LabsEntry, file: ClassFile): Student[] {
  const rows = new Map(students.map((student) => [student.id, student]))
  for (const [name, value] of extensions) {
    const extension = readExtension(value, file)
    if ('until' in extension && extension.until < due!) {
      throw value.error(
        `The extension ${quote(value.text())} ends before this assignment's deadline.`,
        'Use a later date or a duration such as 2 days, or remove it.',
      )
    }
    for (const { id } of withLine(value, () => requireStudents(name, students))) {
      const row = rows.get(id)!
      if (studentDeadline({ extension }, due)! > studentDeadline(row, due)!) rows.set(id, { ...row, extension })
    }
  }
  return [...rows.values()]
}
