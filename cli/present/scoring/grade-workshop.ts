/** Grades a workshop as an ordinary class, whose roster and download we keep up to date in its results directory. */
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { fullLine } from '../../../shared/safe-text.ts'
import { backgroundSlots } from '../../../stage/labs/job-queue.ts'
import { describePerson } from '../../../stage/protocol/submissions.ts'
import { lockResults } from '../../class/edit-class.ts'
import { gradeClass } from '../../class/grade-class.ts'
import type { GradingRequest } from '../../class/grade-options.ts'
import { describeUnmatched, findOwnership } from '../../class/grades/ownership.ts'
import { listRecords } from '../../class/history/follow-students.ts'
import { readStoredClass } from '../../class/history/state.ts'
import { ask, note, type Message } from '../../class/messages/message.ts'
import { scoresFile } from '../../class/outputs/score-table.ts'
import { planGrading, type GradingPlan } from '../../class/plan-grading.ts'
import { formerRows } from '../../class/roster/identity.ts'
import { displayName } from '../../class/roster/student.ts'
import { uploadName, type LabSubmission } from '../../class/submissions/lab-submission.ts'
import { activeAssignments } from '../../class/term/assignment.ts'
import { readManifestsFor } from '../../grading/lab/manifest.ts'
import { revisionsOf } from '../../grading/lab/revisions.ts'
import type { Context } from '../../shared/context.ts'
import { ExecutionError, inputRequiredError } from '../../shared/failure.ts'
import { sessionsDir } from '../room/saved-room.ts'
import { plannedLabs, type Workshop } from '../room/workshops.ts'
import { cachedGrader } from './cached-grader.ts'
import { findLookalikes, findSharedIds, listParticipants, type Participant } from './participants.ts'
import { readRosterFile } from './roster-file.ts'
import { planDownload, writeDownload, type Download } from './submissions-download.ts'
import { updateRoster, type UpdatedRoster } from './update-roster.ts'
import { rosterIn, saveRoster, submissionsIn, type WorkshopResults } from './workshop-results.ts'

/** Resolves to false if it was interrupted. */
export async function gradeWorkshop(
  context: Context,
  workshops: readonly Workshop[],
  results: WorkshopResults,
  key: string | undefined,
): Promise<boolean> {
  const out = results.directory
  const participants = listParticipants(workshops)
  requireSubmissions(results, participants)
  const labs = chooseLabs(workshops, participants)
  const messages = writeInputs(context, participants, results)
  const revisions = Object.entries(revisionsOf()).map(([lab, revision]) => `${lab}=${revision}`)
  const request: GradingRequest = {
    out,
    roster: rosterIn(out),
    submissions: submissionsIn(out),
    ...labs,
    ...(key !== undefined && { key }),
    // A class would stay at the revisions of its first run, but the receipts don't.
    ...(revisions.length > 0 && { revision: revisions.join() }),
    timeZone: Intl.DateTimeFormat().resolvedOptions().timeZone,
    // Otherwise, one version that's only commented-out code would withhold its owner's grade.
    anyway: true,
    // The session may still be running.
    jobs: String(backgroundSlots),
  }
  const plan = await planGrading(request, Date.now(), { createGrader: cachedGrader })
  requireOwners(plan)
  const settings = { ...plan.term.settings, messages: [...(plan.term.settings.messages ?? []), ...messages] }
  if (!(await gradeClass(context, { ...plan, term: { ...plan.term, settings } }, cachedGrader))) return false
  context.out.line(`\nThe table is also in ${join(out, scoresFile)}`)
  if (labs.extraLabs === labs.labs)
    context.out.line("There's no total, because you didn't present a plan with graded labs.")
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

/** Returns the notes and questions about them. */
function writeInputs(context: Context, participants: readonly Participant[], results: WorkshopResults): Message[] {
  const { directory } = results
  // Everything in here is private.
  mkdirSync(submissionsIn(directory), { recursive: true, mode: 0o700 })
  using locked = lockResults(context, directory, readStoredClass(directory), 'while this one was starting')
  const stored = locked.state.read()
  const saved = readRosterFile(rosterIn(directory))
  const students = stored === undefined ? [] : listRecords(stored).map(({ student }) => student)
  const roster = updateRoster(saved?.rows ?? [], participants, {
    ...(saved === undefined ? { placements: {}, appliedRenames: [] } : results),
    gradedIds: [...students, ...students.flatMap(formerRows)].map(({ id }) => id),
    gradedByHand: stored?.manualGrades.map(({ student }) => student) ?? [],
  })
  const download = planDownload(submissionsIn(directory), roster.rowOf)
  // A class counts every upload that it has ever read, so it has to forget those that now have another name or owner.
  if (stored !== undefined && download.outdated.size > 0) {
    const isCurrent = (work: LabSubmission): boolean => !download.outdated.has(uploadName(work))
    const { uploads, labSubmissions } = stored
    locked.state.store({
      ...stored,
      uploads: uploads.filter(isCurrent),
      labSubmissions: labSubmissions.filter(isCurrent),
    })
  }
  saveRoster(results, { ...roster, otherHeaders: saved?.otherHeaders ?? [] })
  writeDownload(download, roster.rows)
  return [...noteOmissions(roster, participants, download), ...askAboutRows(roster)]
}

function noteOmissions(
  { rowOf }: UpdatedRoster,
  participants: readonly Participant[],
  { uploads }: Download,
): Message[] {
  return [
    ...participants
      .filter((each) => !rowOf.has(each))
      .map((each) => note('Not grading those whom you removed from roster.csv:', { details: [describePerson(each)] })),
    ...uploads
      .filter(({ isDeleted }) => isDeleted)
      .map(({ name }) => note('Not grading the versions whose files you deleted:', { details: [name] })),
  ]
}

function askAboutRows({ rows, rowOf }: UpdatedRoster): Message[] {
  const merge = `put one row's id in the other's "formerly" cell in roster.csv`
  const sharedId = {
    kind: 'shared ID',
    text: 'These participants gave the same ID, but different names, so each has their own row and score. Are they one person?',
    fix: `If they are, ${merge}. If not, correct the wrong ID there, under "id" or "student_id". Then run the report again.`,
  }
  const lookalikes = `These rows have one name or computer, and no IDs to tell them apart. If they're one person, ${merge}:`
  return [
    ...findSharedIds(rows).map((same) => {
      const details = [`${same[0]!.claimedId || same[0]!.id}: ${same.map(displayName).join(' and ')}`]
      return ask(sharedId, { details, facts: details })
    }),
    ...findLookalikes(rowOf).map((similar) => note(lookalikes, { details: [similar.map(displayName).join(' and ')] })),
  ]
}

/** With `anyway`, the class itself would leave out a late file that matches nobody. */
function requireOwners({ term, out }: GradingPlan): void {
  const unmatched = activeAssignments(term).flatMap(({ settings }) => findOwnership(settings).unmatched)
  if (unmatched.length === 0) return
  throw inputRequiredError(
    `Whose work is this, in ${submissionsIn(out)}? ${unmatched.map(describeUnmatched).join('; ')}.`,
    `Give each person a row in ${rosterIn(out)}, put their files in a directory that's named after its id, and run this again.`,
  )
}
