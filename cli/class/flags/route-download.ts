/** The flags describe one download but no assignments, so this works out the assignments that they stand for. */
import { existsSync } from 'node:fs'
import { labCodeHasher } from '../grades/lab-code.ts'
import { ownerFinder, studentFinder } from '../history/follow-students.ts'
import type { ReadDownload } from '../read-download.ts'
import { classWideSheet, withAssignmentRow } from '../roster/assignment-roster.ts'
import type { Student } from '../roster/student.ts'
import { contentHash, isGradable, uploadName, type LabSubmission } from '../submissions/lab-submission.ts'
import { haveSameTime, mayBeSameUpload } from '../submissions/upload.ts'
import { labAssignments, nameAfterLabs, type LabAssignment, type StoredTerm } from '../term/assignment.ts'
import type { DeclaredLabs } from '../term/declaration.ts'

export type Download = Pick<ReadDownload, 'settings' | 'labSubmissions'>

export interface Routing {
  readonly assignments: readonly DeclaredLabs[]
  /** The one that gets the download's deadline, late penalty, extensions, and groups. */
  readonly current: DeclaredLabs
  /** The labs that have their first work in this download. */
  readonly newLabs: readonly string[]
}

export function routeDownload(earlier: StoredTerm | undefined, read: Download): Routing {
  const storedWork = earlier?.labSubmissions ?? []
  const download = { ...read, labSubmissions: read.labSubmissions.map((work) => withRecordedTime(work, storedWork)) }
  const storedLabs = labsWithWork(storedWork)
  const newLabs = labsWithWork(download.labSubmissions).filter((lab) => !storedLabs.includes(lab))
  const stored = labAssignments(earlier)
    .map((assignment) => ({ ...assignment, labs: assignment.labs.filter((lab) => !newLabs.includes(lab)) }))
    .filter(({ labs }) => labs.length > 0)
  const target = findTarget(stored, download, newLabs)
  const unassigned = download.settings.labs.filter((lab) => !stored.some(({ labs }) => labs.includes(lab)))
  const reread = findRereadDownloads(storedWork, download)
  const current: DeclaredLabs = {
    ...declare([...(target?.labs ?? []), ...unassigned].sort(), download, target),
    isFromEarlierDownload: (work) => !reread.has(work.download),
  }
  const assignments = stored.map((assignment): DeclaredLabs => {
    if (assignment === target) return current
    const declared = declare(assignment.labs, resubmissions(storedWork, assignment, download), assignment)
    return { ...declared, isFromEarlierDownload: () => true, isResubmission: true }
  })
  return { assignments: target === undefined ? [...assignments, current] : assignments, current, newLabs }
}

/** Returns the paths that the download had in earlier runs: its own, and a vanished one with the same submissions. */
function findRereadDownloads(stored: readonly LabSubmission[], download: Download): Set<string | undefined> {
  const names = new Set(download.labSubmissions.map(uploadName))
  const renamed = [...Map.groupBy(stored, (work) => work.download)]
    .filter(([path = '', work]) => !existsSync(path) && work.every((each) => names.has(uploadName(each))))
    .map(([path]) => path)
  return new Set([...download.labSubmissions.map((work) => work.download), ...renamed])
}

function labsWithWork(work: readonly LabSubmission[]): string[] {
  return [...new Set(work.filter(({ missing }) => missing === undefined).map(({ lab }) => lab))]
}

/**
 * Prefers the assignment with the same deadline. Otherwise, a new lab starts a new assignment, and a download without
 * one changes the deadline of its assignment that was due last.
 */
function findTarget(
  stored: readonly LabAssignment[],
  { settings, labSubmissions }: Download,
  newLabs: readonly string[],
): LabAssignment | undefined {
  const hasSameDeadline = (assignment: LabAssignment): boolean => assignment.settings.due === settings.due
  const hasUnassignedLab = settings.labs.some((lab) => !stored.some(({ labs }) => labs.includes(lab)))
  if (newLabs.length > 0 || hasUnassignedLab) return stored.find(hasSameDeadline)
  const including = (wanted: readonly string[]): LabAssignment[] =>
    stored
      .filter(({ labs }) => labs.some((lab) => wanted.includes(lab)))
      .sort((a, b) => (b.settings.due ?? 0) - (a.settings.due ?? 0))
  const candidates = [...including(labsWithWork(labSubmissions)), ...including(settings.labs)]
  return candidates.find(hasSameDeadline) ?? candidates[0]
}

function declare(labs: readonly string[], download: Download, stored: LabAssignment | undefined): DeclaredLabs {
  const settings = { ...download.settings, labs: download.settings.labs.filter((lab) => labs.includes(lab)) }
  const findStudent = studentFinder(settings.roster ?? [])
  return {
    kind: 'labs',
    name: nameAfterLabs(labs),
    labs,
    settings,
    isOmitted: settings.labs.length === 0,
    missingRows: listRows(stored).filter((row) => findStudent(row) === undefined),
    downloads: [download.labSubmissions.filter(({ lab }) => labs.includes(lab))],
  }
}

function listRows(assignment: LabAssignment | undefined): Student[] {
  const rows = [...(assignment?.missingRows ?? []), ...(assignment?.settings.roster ?? [])]
  return rows.filter(({ mightBe }) => mightBe === undefined)
}

/**
 * Reduces a download to its new code for another assignment, under that assignment's own rules. Leaving out the rest
 * ensures that this week's groups, unreadable files, and unmatched names can't disturb last week's grades.
 */
function resubmissions(
  storedWork: readonly LabSubmission[],
  assignment: LabAssignment,
  { settings, labSubmissions }: Download,
): Download {
  const findStudent = studentFinder(settings.roster ?? [])
  const findOwners = ownerFinder(settings.roster ?? [])
  const rows = new Map(listRows(assignment).map((row) => [findStudent(row), row]))
  const stored = storedWork.filter(({ lab, state }) => assignment.labs.includes(lab) && state !== 'untimed')
  const isResubmission = (work: LabSubmission): boolean => {
    const owners = findOwners(work)
    const isUnmatched = settings.roster !== null && owners.length === 0
    const namesakes = stored.filter((each) => uploadName(each) === work.submission)
    const isReassigned = namesakes.flatMap(findOwners).some((owner) => !owners.includes(owner))
    if (!isGradable(work) || isReassigned || isUnmatched) return false
    const own = [...namesakes, ...stored.filter((each) => findOwners(each).some((owner) => owners.includes(owner)))]
    return !own.some((each) => each.lab === work.lab && hasSameCode(each, work))
  }
  const withEarlierRow = (student: Student): Student => ({
    ...withAssignmentRow(student, rows.get(student)),
    ...(student.seeds && { seeds: student.seeds }),
  })
  const rules = assignment.settings
  const sheet = classWideSheet(settings.sheet) ?? rules.sheet
  return {
    labSubmissions: labSubmissions.filter((work) => assignment.labs.includes(work.lab) && isResubmission(work)),
    settings: {
      labs: settings.labs,
      due: rules.due,
      late: rules.late,
      roster: settings.roster?.map(withEarlierRow) ?? null,
      anyway: rules.anyway === true || settings.anyway === true,
      ...(sheet && { sheet }),
    },
  }
}

function hasSameCode(stored: LabSubmission, { challenge, ...work }: LabSubmission): boolean {
  const hash = labCodeHasher()
  if (hash(stored) !== hash(work)) return false
  return challenge === undefined || contentHash(stored.challenge ?? { files: [] }) === contentHash(challenge)
}

/** If an old download is graded again with a newer roster, that roster's time belongs to one of the later uploads. */
function withRecordedTime(work: LabSubmission, stored: readonly LabSubmission[]): LabSubmission {
  const own = stored.filter((each) => uploadName(each) === work.submission)
  const record = own.find((each) => each.download === work.download && mayBeSameUpload(each, work))
  const isTaken = own.some((each) => each.download !== work.download && haveSameTime(each, work))
  return isTaken && record !== undefined ? { ...work, firstSubmitted: record.firstSubmitted } : work
}
