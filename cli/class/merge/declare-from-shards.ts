import { challengeIdOf } from '../../../course/labs/challenges.ts'
import { revisionsOf, type Revisions } from '../../grading/lab/revisions.ts'
import { UsageError } from '../../shared/failure.ts'
import { rejectDeclaredClass } from '../flags/declare-from-flags.ts'
import { routeDownload } from '../flags/route-download.ts'
import type { ClassSettings } from '../grades/class-settings.ts'
import { followAssignments } from '../history/follow-assignments.ts'
import { identifyStudents } from '../history/identify-students.ts'
import { withStoredOwners } from '../history/stored-owners.ts'
import { withPastOf } from '../roster/identity.ts'
import { spellingFor } from '../spell-option.ts'
import { listVersions } from '../submissions/versions.ts'
import { labAssignments, scoredAssignments, type StoredTerm } from '../term/assignment.ts'
import type { Declaration, DeclaredLabs } from '../term/declaration.ts'
import type { CombinedShards } from './read-shards.ts'

/**
 * Declares the class that the shards have graded. They don't have the merged results' history, so it's only here that we
 * can tell what has been renamed.
 */
export function declareFromShards(shards: CombinedShards, earlier: StoredTerm | undefined, out: string): Declaration {
  const roster = shards.settings.roster && identifyStudents(earlier, shards.settings.roster)
  const byId = new Map(roster?.map((student) => [student.id, student]))
  const followed = followAssignments(earlier, scoredAssignments(shards), {
    out,
    students: roster ?? [],
    readScores: ({ scores }) => scores ?? undefined,
  })
  const stored = earlier?.labSubmissions ?? []
  const versions = listVersions(shards.work).map(({ isArchived: _isArchived, ...work }) => work)
  const assignments = shards.assignments.map((assignment): Declaration['assignments'][number] => {
    if (assignment.kind !== 'labs') {
      const own = followed.assignments.find(({ name }) => name === assignment.name)!
      // Shards don't grade exams, because the sheets are in the merged results.
      return own.kind === 'exam' || own.mightBe !== undefined ? own : { ...own, scores: assignment.scores }
    }
    const isOwn = ({ lab }: { readonly lab: string }): boolean => assignment.labs.includes(lab)
    const labs = stored.some(isOwn) && !assignment.isOmitted ? assignment.labs : assignment.settings.labs
    const rows = assignment.settings.roster?.map((row) => withPastOf(byId.get(row.id)!, row)) ?? null
    const work = withStoredOwners(versions.filter(isOwn), earlier, rows ?? [])
    const downloads = work.length === 0 ? [] : [work]
    return { ...assignment, settings: { ...assignment.settings, labs, roster: rows }, downloads }
  })
  const revisions = mergeRevisions(earlier?.settings ?? shards.settings, shards.settings)
  return {
    ...followed,
    settings: { ...shards.settings, roster, shard: '1/1', revisions },
    assignments: shards.settings.classFile === undefined ? route(assignments, shards.settings, earlier) : assignments,
  }
}

/** Shards that were graded with flags hold one download, which joins the earlier assignments as it would unsharded. */
function route(
  assignments: Declaration['assignments'],
  { labs, savedOptions }: ClassSettings,
  earlier: StoredTerm | undefined,
): Declaration['assignments'] {
  rejectDeclaredClass(earlier)
  if (assignments.length > 1) {
    const declaredLabs = assignments.flatMap((each) => each.labs)
    return [...assignments, ...omitOthers(earlier, declaredLabs)]
  }
  const { settings, downloads } = assignments[0] as DeclaredLabs
  // Without --labs, each shard lists only the labs that it found in the download.
  const earlierLabs = savedOptions?.labs === undefined ? (earlier?.settings.labs ?? []) : []
  const allLabs = [...new Set([...earlierLabs, ...labs])].sort()
  return routeDownload(earlier, { settings: { ...settings, labs: allLabs }, labSubmissions: downloads.flat() })
    .assignments
}

/** Keeps the deadlines of the stored labs that the shards don't have. */
function omitOthers(earlier: StoredTerm | undefined, declaredLabs: readonly string[]): DeclaredLabs[] {
  return labAssignments(earlier)
    .map((each) => ({ ...each, labs: each.labs.filter((lab) => !declaredLabs.includes(lab)) }))
    .filter(({ labs }) => labs.length > 0)
    .map((each) => ({ ...each, settings: { ...each.settings, labs: [] }, isOmitted: true, downloads: [] }))
}

/** New shard directories don't know the class's revisions, and must not ask its students for more than it did. */
function mergeRevisions(earlier: ClassSettings, shards: ClassSettings): Revisions {
  const revisions = { ...revisionsOf(earlier) }
  for (const [lab, revision] of Object.entries(revisionsOf(shards))) {
    const isGradedIn = ({ labs }: ClassSettings): boolean => labs.some((id) => lab === id || lab === challengeIdOf(id))
    if (!isGradedIn(shards)) continue
    if (isGradedIn(earlier) && revision > revisions[lab]!)
      throw new UsageError(
        `This class was given revision ${revisions[lab]} of ${lab}, but the shards were graded with revision ${revision}.`,
        `Grade the shards again with ${spellingFor(shards)('revision', { [lab]: revisions[lab]! })}, or merge into a new directory.`,
      )
    revisions[lab] = revision
  }
  return revisions
}
