import { keyIdOf, type ClassSettings } from '../grades/class-settings.ts'
import { indexSubmissions } from '../grades/ownership.ts'
import { moveRecords, type StudentMoves } from '../history/follow-students.ts'
import { emptyHistory } from '../history/history.ts'
import { updateUploads } from '../history/update-uploads.ts'
import { codeKey, uploadName, type LabSubmission } from '../submissions/lab-submission.ts'
import { arrangeVersions } from '../submissions/versions.ts'
import { labAssignments, type LabAssignment, type StoredTerm } from './assignment.ts'
import type { Declaration, DeclaredLabs } from './declaration.ts'

export interface BuiltTerm extends StoredTerm, StudentMoves {
  readonly kept: readonly KeptWork[]
}

/** Work that counts, although the latest download doesn't have it. */
export interface KeptWork {
  readonly submission: string
  readonly lab: string
  /** Whether the download has no file for it, or other code. */
  readonly reason: 'absent' | 'replaced'
}

/** Builds the term from its declaration. Of the stored class, it uses only the work and the students' records. */
export function buildTerm(declaration: Declaration): BuiltTerm {
  const { earlier } = declaration
  const { history = emptyHistory, labSubmissions = [], uploads = [] } = earlier ?? {}
  const parts = declaration.assignments.map((assignment) =>
    assignment.kind === 'labs' ? buildLabs(assignment, declaration) : { assignment, uploads: [], work: [], kept: [] },
  )
  const assignments = parts.map(({ assignment }) => assignment)
  const declaredLabs = labAssignments({ assignments }).flatMap(({ labs }) => labs)
  const isUndeclared = ({ lab }: LabSubmission): boolean => !declaredLabs.includes(lab)
  const settings = { ...declaration.settings, ...listSubmissions({ assignments }) }
  const { students, formerStudents, ...moved } = moveRecords(earlier, settings)
  const formerKey = history.formerKey ?? keyIdOf(earlier?.settings ?? settings)
  return {
    ...moved,
    settings,
    assignments,
    uploads: [...parts.flatMap((part) => part.uploads), ...uploads.filter(isUndeclared)],
    labSubmissions: [...parts.flatMap(({ work }) => work), ...labSubmissions.filter(isUndeclared)],
    history: {
      ...history,
      students,
      formerStudents,
      formerKey: formerKey === keyIdOf(settings) ? undefined : formerKey,
    },
    kept: parts.flatMap(({ kept }) => kept),
  }
}

/** Rebuilds the lab assignments from the uploads in the last run's files, with the times that those files gave them. */
export function withoutHistory(term: StoredTerm): StoredTerm {
  const listed = term.uploads
    .filter(({ isArchived }) => !isArchived)
    .map((upload) => ({ ...upload, firstSubmitted: upload.shownTime ?? upload.firstSubmitted }))
    .sort((a, b) => (a.downloadIndex ?? 0) - (b.downloadIndex ?? 0))
  const assignments = term.assignments.map((each) =>
    each.kind === 'labs' ? { ...each, downloads: [listed.filter(({ lab }) => each.labs.includes(lab))] } : each,
  )
  const fresh = buildTerm({ earlier: undefined, settings: term.settings, assignments, messages: [] })
  return { ...fresh, manualGrades: term.manualGrades, history: term.history }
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
  declared: DeclaredLabs,
  { earlier, settings, editTimes }: Declaration,
): { assignment: LabAssignment; uploads: readonly LabSubmission[]; work: LabSubmission[]; kept: KeptWork[] } {
  const { downloads, isFromEarlierDownload: _earlier, isUnlisted: _unlisted, isResubmission, ...assignment } = declared
  const { labs } = assignment.settings
  const isOwn = ({ lab }: LabSubmission): boolean => assignment.labs.includes(lab)
  const run = { ...settings, lastRunAt: earlier?.settings.asOf, editTimes }
  const { uploads, counted: versions } = updateUploads(earlier?.uploads.filter(isOwn) ?? [], declared, run)
  const listed = versions.filter(({ isArchived }) => !isArchived)
  // The shards divide the submissions by position, so the order must not depend on what each of them has stored.
  const index = indexSubmissions([...downloads.flat(), ...versions], assignment.settings)
  const work = withLastDigests(arrangeVersions(versions), earlier?.labSubmissions.filter(isOwn) ?? [])
  const counted = work.filter(({ submission, lab }) => labs.includes(lab) && index.submissions.includes(submission))
  const hasDownload = downloads.length > 0 && !isResubmission
  return {
    assignment: { ...assignment, hasDownload, settings: { ...assignment.settings, ...index } },
    uploads,
    work,
    kept: isResubmission ? [] : findKeptWork(counted, listed),
  }
}

/** A merge grades nothing, so the work that its shards don't have keeps its results. */
function withLastDigests(work: readonly LabSubmission[], graded: readonly LabSubmission[]): LabSubmission[] {
  const keyOf = (each: LabSubmission): string => `${codeKey(each)} ${uploadName(each)}`
  const digests = new Map(graded.map((each) => [keyOf(each), each.digest]))
  return work.map((each) => (each.isArchived ? { ...each, digest: digests.get(keyOf(each)) } : each))
}

/** Work that one of the downloads has isn't worth a note. */
function findKeptWork(counted: readonly LabSubmission[], listed: readonly LabSubmission[]): KeptWork[] {
  const byOwner = Map.groupBy(listed, ({ owners, submission }) => owners?.[0]?.id ?? submission)
  return counted.flatMap((work): KeptWork[] => {
    const { submission, lab, missing, owners, isArchived } = work
    const own = byOwner.get(owners?.[0]?.id ?? submission)?.filter((each) => each.lab === lab) ?? []
    if (!isArchived || missing !== undefined || own.some((each) => codeKey(each) === codeKey(work))) return []
    const hasFile = own.some((each) => each.missing !== 'absent')
    return [{ submission: uploadName(work), lab, reason: hasFile ? 'replaced' : 'absent' }]
  })
}
