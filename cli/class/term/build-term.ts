import type { ClassSettings } from '../grades/class-settings.ts'
import { indexSubmissions } from '../grades/ownership.ts'
import { moveRecords, ownerFinder, type StudentMoves } from '../history/follow-students.ts'
import { emptyHistory } from '../history/history.ts'
import { withOurColumns } from '../history/platform-grades.ts'
import { recallWork } from '../history/recall-work.ts'
import type { Student } from '../roster/student.ts'
import { codeKey, toOwner, workKey, type LabSubmission } from '../submissions/lab-submission.ts'
import { matchNames } from '../submissions/match-students.ts'
import { arrangeVersions, listVersions, reasonToKeep, type KeepReason } from '../submissions/versions.ts'
import { labAssignments, type LabAssignment, type StoredTerm } from './assignment.ts'
import type { Declaration, DeclaredLabs } from './declaration.ts'

export interface BuiltTerm extends StoredTerm, StudentMoves {
  readonly kept: readonly KeptWork[]
}

/** Work that counts, although the latest download doesn't have it. */
export interface KeptWork {
  readonly submission: string
  readonly lab: string
  readonly reason: KeepReason
}

/** Builds the term from its declaration. Of the stored class, it uses only the work and the students' records. */
export function buildTerm(declaration: Declaration): BuiltTerm {
  const { earlier } = declaration
  const { history = emptyHistory, labSubmissions: stored = [] } = earlier ?? {}
  const parts = declaration.assignments.map((assignment) =>
    assignment.kind === 'labs' ? buildLabs(assignment, earlier) : { assignment, work: [], kept: [] },
  )
  const assignments = parts.map(({ assignment }) => assignment)
  const declaredLabs = labAssignments({ assignments }).flatMap(({ labs }) => labs)
  const listed = listSubmissions({ assignments })
  const { sheet, hasTermGrade } = declaration.settings
  const labsSheet = sheet && !hasTermGrade && { sheet: withOurColumns(sheet, listed.labs, history) }
  const settings = { ...declaration.settings, ...listed, ...labsSheet }
  const { students, formerStudents, ...moved } = moveRecords(earlier, settings)
  return {
    ...moved,
    settings,
    assignments,
    labSubmissions: [...parts.flatMap(({ work }) => work), ...stored.filter(({ lab }) => !declaredLabs.includes(lab))],
    history: { ...history, students, formerStudents },
    kept: parts.flatMap(({ kept }) => kept),
  }
}

/** Lists the labs and submissions that count in any assignment. */
export function listSubmissions(
  term: Pick<StoredTerm, 'assignments'>,
): Pick<ClassSettings, 'labs' | 'submissions' | 'owners' | 'returns'> {
  const all = labAssignments(term).map(({ settings }) => settings)
  return {
    labs: all.flatMap(({ labs }) => labs).sort(),
    submissions: [...new Set(all.flatMap(({ submissions }) => submissions))],
    returns: [...new Map(all.flatMap(({ returns = [] }) => returns))],
    ...(all.some(({ owners }) => owners) && { owners: [...new Map(all.flatMap(({ owners = [] }) => owners))] }),
  }
}

/** Finds stored work by lab rather than by assignment, so that assignments can be renamed, split, and joined. */
function buildLabs(
  { downloads, isFromEarlierDownload, isUnlisted, isResubmission, ...assignment }: DeclaredLabs,
  earlier: StoredTerm | undefined,
): { assignment: LabAssignment; work: LabSubmission[]; kept: KeptWork[] } {
  const { labs, roster, sheet } = assignment.settings
  const stored = listVersions(earlier?.labSubmissions.filter(({ lab }) => assignment.labs.includes(lab)) ?? [])
  const recalled = recallWork(downloads.flat(), { stored, isFromEarlierDownload, isUnlisted, roster: roster ?? [] })
  const versions = withOwners(recalled, downloads.at(-1) ?? [], roster ?? [])
  const listed = versions.filter(({ isArchived }) => !isArchived)
  // The shards divide the submissions by position, so the order must not depend on what each of them has stored.
  const index = indexSubmissions([...listed, ...versions], assignment.settings)
  const work = arrangeVersions(versions)
  const counted = work.filter(({ submission, lab }) => labs.includes(lab) && index.submissions.includes(submission))
  const ownSheet = sheet && { sheet: withOurColumns(sheet, labs, earlier?.history ?? emptyHistory) }
  return {
    assignment: { ...assignment, settings: { ...assignment.settings, ...index, ...ownSheet } },
    work,
    kept: downloads.length === 0 || isResubmission ? [] : findKeptWork(counted, listed),
  }
}

/** Gives all versions of a submission the newest one's owners. The roster can also name one that isn't in its download. */
function withOwners(
  versions: readonly LabSubmission[],
  lastDownload: readonly LabSubmission[],
  roster: readonly Student[],
): LabSubmission[] {
  const findOwners = ownerFinder(roster)
  const newest = new Map(versions.map((work) => [work.submission, work]))
  const downloaded = new Set(lastDownload.map(({ submission }) => submission))
  const others = [...newest.keys()].filter((name) => !downloaded.has(name))
  const byName = matchNames(others, roster)
  return versions.map((work) => {
    const { submission: name, owners = [], candidates = [], returnTo } = newest.get(work.submission)!
    const isOpen = owners.length === 0 || byName.files.has(name)
    const named = isOpen ? roster.filter(({ id }) => byName.owners.get(name)?.includes(id)) : []
    const rows = named.length > 0 ? named : findOwners({ owners })
    const current = rows.length > 0 ? rows.map(toOwner) : owners
    return { ...work, owners: current, candidates: byName.unsure.get(name) ?? candidates, returnTo }
  })
}

/** Work that one of the downloads has isn't worth a note, unless a later upload of it is unreadable. */
function findKeptWork(counted: readonly LabSubmission[], listed: readonly LabSubmission[]): KeptWork[] {
  const latest = new Map(listed.map((work) => [workKey(work), work]))
  const byOwner = Map.groupBy(listed, ({ owners, submission }) => owners?.[0]?.id ?? submission)
  return counted.flatMap((work): KeptWork[] => {
    const { submission, lab, missing, owners, isArchived } = work
    const later = latest.get(workKey(work))
    const reason = later && reasonToKeep(work, later)
    if (reason === 'unclear') return [{ submission, lab, reason }]
    const own = byOwner.get(owners?.[0]?.id ?? submission)?.filter((each) => each.lab === lab) ?? []
    if (!isArchived || missing !== undefined || own.some((each) => codeKey(each) === codeKey(work))) return []
    const isUnreadable = own.some((each) => each.missing === 'unclear')
    return [{ submission, lab, reason: reason ?? (isUnreadable ? 'unusable' : 'absent') }]
  })
}
