/** Grades a workshop as an ordinary class, whose roster and download we keep up to date in its results directory. */
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { describePerson } from '../../../stage/protocol/submissions.ts'
import { lockResults } from '../../class/edit-class.ts'
import { gradeClass } from '../../class/grade-class.ts'
import type { GradingRequest } from '../../class/grade-options.ts'
import { describeUnmatched, findOwnership } from '../../class/grades/ownership.ts'
import { readStoredClass } from '../../class/history/state.ts'
import { scoresFile } from '../../class/outputs/score-table.ts'
import { planGrading, type GradingPlan } from '../../class/plan-grading.ts'
import { displayName } from '../../class/roster/student.ts'
import { uploadName, type LabSubmission } from '../../class/submissions/lab-submission.ts'
import { activeAssignments } from '../../class/term/assignment.ts'
import { readManifestsFor } from '../../grading/lab/manifest.ts'
import { revisionsOf } from '../../grading/lab/revisions.ts'
import type { Context } from '../../shared/context.ts'
import { ExecutionError, exitCodes } from '../../shared/failure.ts'
import { fullLine } from '../../../shared/safe-text.ts'
import { sessionsDir } from '../room/saved-room.ts'
import { plannedLabs, type Workshop } from '../room/workshops.ts'
import { cachedGrader } from './cached-grader.ts'
import { findLookalikes, findSharedIds, listParticipants, type Participant } from './participants.ts'
import { readRosterFile, writeRosterFile, type Row } from './roster-file.ts'
import { listOutdated, listUploads, writeDownload } from './submissions-download.ts'
import { updateRoster, type UpdatedRoster } from './update-roster.ts'
import { saveResults, type WorkshopResults } from './workshop-results.ts'

interface Paths {
  readonly out: string
  readonly roster: string
  readonly submissions: string
}

/** Resolves to false if it was interrupted. */
export async function gradeWorkshop(
  context: Context,
  workshops: readonly Workshop[],
  results: WorkshopResults,
  key: string | undefined,
): Promise<boolean> {
  const out = results.directory
  const paths = { out, roster: join(out, 'roster.csv'), submissions: join(out, 'submissions') }
  const participants = listParticipants(workshops)
  requireSubmissions(results, participants)
  const labs = chooseLabs(workshops, participants)
  const roster = writeInputs(context, paths, participants, results)
  const revisions = Object.entries(revisionsOf()).map(([lab, revision]) => `${lab}=${revision}`)
  const request: GradingRequest = {
    ...paths,
    ...labs,
    ...(key !== undefined && { key }),
    // A class would stay at the revisions of its first run, but the receipts don't.
    ...(revisions.length > 0 && { revision: revisions.join() }),
    timeZone: Intl.DateTimeFormat().resolvedOptions().timeZone,
    // Otherwise, one version that's only commented-out code would withhold its owner's grade.
    anyway: true,
  }
  const plan = await planGrading(request, Date.now(), { createGrader: cachedGrader })
  if (!(await gradeClass(context, plan, cachedGrader))) return false

  const notes = [
    `The table is also in ${join(out, scoresFile)}`,
    ...(labs.extraLabs === labs.labs ? ["There's no total, because you didn't present a plan with graded labs."] : []),
    ...describeRoster(roster, participants, paths),
    ...results.superseded.map((directory) => `These results replace ${directory}, and have none of your edits there.`),
  ]
  for (const line of notes) context.out.line(fullLine(line))
  const questions = [
    ...findSharedIds(roster.rows).map((rows) => askAboutId(rows, paths)),
    ...askAboutFiles(plan, paths),
  ]
  for (const [first, ...rest] of questions)
    for (const line of ['', fullLine(first!), ...rest.map((each) => `  ${fullLine(each)}`)]) context.err.line(line)
  if (questions.length > 0) process.exitCode ??= exitCodes.checksFailed
  return true
}

/** The results may have the only copy of that work, and updating them would delete it. */
function requireSubmissions({ directory, placements }: WorkshopResults, participants: readonly Participant[]): void {
  const lost = Object.keys(placements).find((key) => !participants.some((each) => each.key === key))
  if (lost === undefined) return
  throw new ExecutionError(
    fullLine(`${directory} has work from ${describePerson(placements[lost]!)}, which is no longer in ${sessionsDir}.`),
    'Restore the files there, or report on what is left in another directory, with --out.',
  )
}

function chooseLabs(
  workshops: readonly Workshop[],
  participants: readonly Participant[],
): { labs: string; extraLabs: string } {
  const submitted = new Set(participants.flatMap(({ versions }) => versions.map(({ lab }) => lab)))
  const planned = workshops.flatMap(plannedLabs)
  const manifests = readManifestsFor([...new Set([...planned, ...submitted])])
  const missing = [...submitted].find((lab) => !manifests.some(({ id }) => id === lab))
  if (missing !== undefined) {
    throw new ExecutionError(
      `Participants submitted the lab "${missing}", but this directory no longer has it.`,
      'Restore the lab or its module under that name, and run this command again.',
    )
  }
  const labs = manifests.filter(({ id, graded }) => graded || submitted.has(id)).map(({ id }) => id)
  return { labs: labs.join(), extraLabs: labs.filter((lab) => !planned.includes(lab)).join() || 'none' }
}

function writeInputs(
  context: Context,
  paths: Paths,
  participants: readonly Participant[],
  results: WorkshopResults,
): UpdatedRoster {
  // Everything in here is private.
  mkdirSync(paths.submissions, { recursive: true, mode: 0o700 })
  using locked = lockResults(context, paths.out, readStoredClass(paths.out), 'while this one was starting')
  const stored = locked.state.read()
  const saved = readRosterFile(paths.roster)
  const { placements = {}, appliedRenames = [] } = saved === undefined ? {} : results
  const gradedByHand = stored?.manualGrades.map(({ student }) => student) ?? []
  const roster = updateRoster(saved?.rows ?? [], participants, { placements, appliedRenames, gradedByHand })
  const uploads = listUploads(roster)
  // A class counts every upload that it has ever read, so it has to forget those that now have another name or owner.
  const outdated = new Set(listOutdated(paths.submissions, uploads))
  if (stored !== undefined && outdated.size > 0) {
    const isCurrent = (work: LabSubmission): boolean => !outdated.has(uploadName(work))
    const { uploads: all, labSubmissions } = stored
    locked.state.store({ ...stored, uploads: all.filter(isCurrent), labSubmissions: labSubmissions.filter(isCurrent) })
  }
  writeRosterFile(paths.roster, { otherHeaders: saved?.otherHeaders ?? [], rows: roster.rows })
  saveResults(results, { placements: roster.placements, appliedRenames: roster.appliedRenames })
  writeDownload(paths.submissions, uploads, roster.rows)
  return roster
}

function describeRoster({ rowOf }: UpdatedRoster, participants: readonly Participant[], paths: Paths): string[] {
  const removed = new Set(participants.filter((each) => !rowOf.has(each)).map(describePerson))
  return [
    ...(removed.size > 0 ? [`Not grading ${[...removed].join(', ')}, whom you removed from ${paths.roster}`] : []),
    ...findLookalikes(rowOf).map(
      (rows) =>
        `These may be one person: ${rows.map(displayName).join(', ')}. ` +
        `If so, put one's id in the other's "formerly" cell in ${paths.roster}, and run this again.`,
    ),
  ]
}

function askAboutId([first, ...others]: readonly Row[], { roster }: Paths): string[] {
  const names = [first!, ...others].map(displayName).join(' and ')
  return [
    `Are ${names} one person? They gave the same ID, ${first!.claimedId || first!.id}, so far with a row each.`,
    `Answer in ${roster}, and run this again.`,
    `If they are, put ${others[0]!.id} in the "formerly" cell of ${first!.id}.`,
    `If they aren't, correct the ID that's wrong. That of ${others[0]!.id} is under "student_id", which you can also clear.`,
  ]
}

/** With `anyway`, the class itself would only make a note of these. */
function askAboutFiles({ term }: GradingPlan, { roster, submissions }: Paths): string[][] {
  return activeAssignments(term)
    .flatMap(({ settings }) => findOwnership(settings).unmatched)
    .map((each) => [
      `Whose work is this? ${describeUnmatched(each)}.`,
      `Give that person a row in ${roster}, name their file or directory in ${submissions} after its id, and run this again.`,
    ])
}
