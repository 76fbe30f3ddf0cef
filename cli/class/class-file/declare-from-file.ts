import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { readKey } from '../../grading/key.ts'
import { findManifest, readManifests } from '../../grading/lab/manifest.ts'
import { atRevision } from '../../grading/lab/revisions.ts'
import { parseShard } from '../../shared/batch/shard.ts'
import { CliError } from '../../shared/failure.ts'
import { formatNames } from '../../shared/format-names.ts'
import { readDownload, type ReadDownload } from '../read-download.ts'
import type { Roster } from '../roster/roster.ts'
import type { Student } from '../roster/student.ts'
import { labAssignments, type AssignmentBase, type ScoredAssignment } from '../term/assignment.ts'
import type { Declaration, DeclaredDownload, RunInputs } from '../term/declaration.ts'
import { emptyDownload, type AssignmentUpdate, type LabUpdate } from '../term/update-term.ts'
import { requireStudents } from './find-students.ts'
import { importGrades } from './import-grades.ts'
import type { ClassFile, Entry, ExamEntry, ImportedEntry, LabsEntry } from './read-class-file.ts'
import { ClassRosters } from './read-rosters.ts'
import { findUnlistedFiles } from './unlisted-files.ts'
import { locateError, withLine, type FileReference } from './values.ts'

/** Declares a class from its class file, and reads every download and every file of grades that exists so far. */
export function declareFromFile(file: ClassFile, run: RunInputs): Promise<Declaration> {
  return new DeclarationReader(file, run).read()
}

class DeclarationReader {
  readonly #file: ClassFile
  readonly #run: RunInputs
  readonly #rosters: ClassRosters
  readonly #downloads: DeclaredDownload[] = []
  readonly #answers = new Map<string, string>()
  readonly #remarks: string[] = []

  constructor(file: ClassFile, run: RunInputs) {
    this.#file = file
    this.#run = run
    this.#rosters = new ClassRosters(file)
  }

  async read(): Promise<Declaration> {
    const { path, zone, key: keyFile } = this.#file
    const key = keyFile && withLine(keyFile.source, () => readKey(keyFile.path))
    const assignments: AssignmentUpdate[] = []
    for (const entry of this.#file.assignments) {
      assignments.push(entry.kind === 'labs' ? await this.#readLabs(entry) : this.#readScores(entry))
    }
    return {
      settings: { roster: this.#rosters.students, due: null, late: null, timeZone: zone, classFile: resolve(path) },
      key,
      assignments,
      downloads: this.#downloads,
      answers: this.#answers,
      remarks: [...this.#remarks, ...describeOrphanedGrades(this.#file, this.#run)],
    }
  }

  async #readLabs(entry: LabsEntry): Promise<LabUpdate> {
    const existing = entry.submissions.filter(({ path }) => existsSync(path))
    const rosters = this.#rosters.forDownloads(entry, existing)
    const roster = rosters.at(-1) ?? this.#rosters.forAssignment(entry)
    const common = { ...describeEntry(entry, roster.students), kind: entry.kind }
    const downloads: ReadDownload[] = []
    for (const [i, reference] of existing.entries())
      downloads.push(await this.#readDownload(entry, reference, rosters[i]!))

    const { earlier } = this.#run
    const hasStoredWork = earlier?.labSubmissions.some(({ lab }) => entry.labs.includes(lab)) === true
    for (const reference of entry.submissions.filter((each) => !existing.includes(each))) {
      if (hasStoredWork && downloads.length === 0)
        throw missingFileError(reference, 'Correct the path, or remove it to use the work that Peerlab has stored.')
      this.#noteMissing(entry, reference)
    }
    if (downloads.length > 0) return { ...common, downloads }
    if (!hasStoredWork && entry.submissions.length === 0)
      this.#remarks.push(`${entry.name}: It has no "submissions" yet.`)
    const stored = labAssignments(earlier).find(({ labs }) => labs.some((lab) => entry.labs.includes(lab)))
    const sheet = roster.sheet ?? stored?.terms.sheet
    const download = emptyDownload({
      labs: hasStoredWork ? entry.labs : [],
      roster: roster.students,
      due: entry.due,
      late: entry.late,
      anyway: entry.anyway || this.#run.anyway,
      ...(sheet && { sheet }),
    })
    return { ...common, downloads: [download] }
  }

  async #readDownload(entry: LabsEntry, { path, source }: FileReference, roster: Roster): Promise<ReadDownload> {
    const { revisions, compare, anyway } = this.#run
    const locate = (error: CliError): CliError => locateError(source, error)
    try {
      const download = await readDownload(path, {
        manifests: entry.labs.map((lab) => atRevision(findManifest(lab), revisions)),
        labsSpecified: true,
        roster,
        due: entry.due,
        late: entry.late,
        zone: this.#file.zone,
        order: this.#file.order,
        anyway: entry.anyway || anyway,
        // A shard doesn't know which submissions are its own until it has read every download.
        compare: compare && { ...compare, shard: parseShard(undefined) },
      })
      this.#downloads.push({ assignment: entry.name, download, locate })
      return download
    } catch (error) {
      throw error instanceof CliError ? locate(error) : error
    }
  }

  #readScores(entry: ExamEntry | ImportedEntry): ScoredAssignment {
    const { name, kind } = entry
    const { students } = this.#rosters
    const reference = kind === 'exam' ? entry.answers : entry.grades
    const stored = this.#run.earlier?.assignments.find((each) => each.name === name)
    const storedScores = stored?.kind === kind ? stored.scores : null
    const assignment = {
      ...describeEntry(entry, students),
      kind,
      max: kind === 'exam' ? 100 : entry.outOf,
      scores: null,
    }
    if (reference === undefined) return assignment
    if (!existsSync(reference.path)) {
      if (storedScores !== null) throw missingFileError(reference, 'Restore the file, or correct the path.')
      this.#noteMissing(entry, reference)
      return assignment
    }
    if (kind === 'imported') return { ...assignment, scores: importGrades(entry, students, this.#file.encoding) }
    // An exam is graded after the labs, because its sheets may not have been made yet.
    this.#answers.set(name, reference.path)
    return { ...assignment, scores: storedScores }
  }

  #noteMissing({ name }: Entry, reference: FileReference): void {
    const unlisted = findUnlistedFiles(this.#file, reference)
    const hint = unlisted.length === 0 ? '' : ` Its directory has ${formatNames(unlisted)}, which no assignment lists.`
    this.#remarks.push(`${name}: Waiting for ${reference.source.text()}, which doesn't exist yet.${hint}`)
  }
}

function describeEntry({ name, labs, weight = 1, excused }: Entry, students: readonly Student[]): AssignmentBase {
  const found = excused.flatMap((value) => {
    const text = value.text()
    return withLine(value, () => requireStudents(text, students))
  })
  return { name, labs, weight, excused: found.map(({ id }) => id) }
}

/** Manual grades for an exam or an imported assignment are stored under its name, so renaming it leaves them behind. */
function describeOrphanedGrades({ assignments }: ClassFile, { earlier }: RunInputs): string[] {
  const known = [...assignments.map(({ name }) => name), ...readManifests().map(({ id }) => id)]
  const orphaned = earlier?.manualGrades.filter(({ lab }) => !known.includes(lab)) ?? []
  return [...Map.groupBy(orphaned, ({ lab }) => lab)].map(([name, grades]) => {
    const students = formatNames(grades.map(({ student, points }) => `${student} (${points})`))
    return `The class file no longer has "${name}", so its manual grades don't count: ${students}.`
  })
}

function missingFileError({ source }: FileReference, fix: string): CliError {
  return source.error(`${source.text()} doesn't exist, but Peerlab has graded this assignment before.`, fix)
}
