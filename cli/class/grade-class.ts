import { CompilerUnavailable } from '../grading/lab-program.ts'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { BatchProgress } from '../shared/batch/progress.ts'
import { isInShard } from '../shared/batch/shard.ts'
import { exitCodeOf, type StopSignals, type StopReason } from '../shared/batch/stop-signals.ts'
import type { Context } from '../shared/context.ts'
import { ExecutionError, exitCodes, UsageError, inputRequiredError } from '../shared/failure.ts'
import { formatCount, formatNumber } from '../shared/format.ts'
import type { Key } from '../grading/key.ts'
import { createSeedLookup } from './assigned-seeds.ts'
import { lockResults } from './edit-class.ts'
import { listWork } from './history/history-notes.ts'
import { runAll } from './grade-all.ts'
import { SandboxedGrader, type SubmissionGrader } from './submission-grader.ts'
import { prepareClassExams } from './exam/prepare-class-exams.ts'
import type { GradingPlan } from './plan-grading.ts'
import { printOpenQuestions, printQuestions } from './questions.ts'
import { uploadName, type LabSubmission } from './submissions/lab-submission.ts'
import type { ClassState } from './history/state.ts'
import { wordingFor } from './spell-option.ts'
import { labAssignments } from './term/assignment.ts'
import { describeResults, describeSchedule } from './term/describe-term.ts'
import { listDoubts } from './term/doubts.ts'
import { holdExams } from './term/hold-exams.ts'
import { combineGrades } from './term/lab-grades.ts'
import { listUploaded, writeOutputs } from './write-outputs.ts'

interface GradingOutcome {
  readonly done: number
  /** How many of those an earlier run had already graded. */
  readonly skipped: number
  /** Describes the lab submissions that couldn't be graded because of a problem on this machine. */
  readonly failures: readonly string[]
  readonly stoppedBy: StopReason | undefined
}

/** Implements `peerlab class grade`. Tests pass `createGrader` to substitute a fake grader. */
export async function gradeClass(
  context: Context,
  plan: GradingPlan,
  createGrader: (key: Key | undefined) => SubmissionGrader = (key) => new SandboxedGrader(key),
): Promise<void> {
  try {
    await runPlan(context, plan, createGrader)
  } finally {
    // Even a run that fails or is interrupted leaves a new database, so no later run can give this warning.
    for (const line of plan.describeLoss?.() ?? []) (plan.dryRun ? context.out : context.err).line(line)
  }
}

async function runPlan(context: Context, plan: GradingPlan, createGrader: PendingWork['createGrader']): Promise<void> {
  const { term } = plan
  const { settings } = term
  const names = new Set(settings.submissions.filter((_, i) => isInShard(plan.shard, i)))
  checkShard(plan)
  for (const line of summaryToPrint(plan)) (plan.dryRun ? context.out : context.err).line(line)
  if (plan.dryRun) for (const line of describeSchedule(term)) context.out.line(line)
  if (plan.warning !== undefined) throw plan.warning
  // A dry run has no points, so there's nothing to review yet.
  if (plan.dryRun) {
    const grades = { ...combineGrades(term, plan.provisional), doubts: listDoubts(term, []) }
    return printOpenQuestions(context.out, grades, term, plan.out)
  }
  printPlan(context, plan, names.size)
  const activity = 'while this one was reading the submissions'
  const { state, stop, close } = lockResults(context, plan.out, plan.earlier, activity)
  try {
    const otherShards = new Set(settings.submissions.filter((name) => !names.has(name)))
    const isOwn = (work: LabSubmission): boolean =>
      !otherShards.has(uploadName(work)) || !settings.labs.includes(work.lab)
    const labSubmissions = plan.labSubmissions.filter(isOwn)
    state.store({ ...term, uploads: term.uploads.filter(isOwn), labSubmissions: term.labSubmissions.filter(isOwn) })
    const graded = await gradePending(context, plan, state, { labSubmissions, createGrader, stop })
    const isWholeClass = stop.reason === undefined && plan.shard.count === 1
    const examNotes = isWholeClass ? await holdExams(context, plan, state, stop.signal) : []
    const outcome = { ...graded, stoppedBy: stop.reason }
    const isComplete = isWholeClass && outcome.stoppedBy === undefined
    const replaceLabs = (): readonly string[] => (plan.replaceGrades ? listUploaded(term) : [])
    const published = isComplete ? writeOutputs(state, plan.out, { replaceLabs, retimed: plan.retimed }) : undefined
    for (const line of published?.notes ?? []) context.out.line(line)
    const results = published?.term.hasTermGrade ? describeResults(published.term, settings.asOf) : []
    // A run that fails has to say why, even if the last one did.
    const isRepeat = settings.hasTermGrade && published?.isUnchanged && !process.exitCode
    for (const line of [...results, ...(isRepeat ? ['No grades have changed.'] : examNotes)]) context.out.line(line)
    report(context, plan, outcome, labSubmissions.length)
    if (plan.oralExams && outcome.stoppedBy === undefined) {
      await prepareClassExams(context, plan, state, { stop, final: published })
    }
    // A shard defers its questions about ambiguous submissions to `class merge`, so that the instructor is only asked
    // once.
    if (published !== undefined) printQuestions(context.err, published.grades, term, plan.out)
  } finally {
    close()
  }
}

/** A term's summary grows with every assignment, so for the same work we only repeat the remarks. */
function summaryToPrint(plan: GradingPlan): readonly string[] {
  const { summary, remarks, earlier, term, labSubmissions, dryRun, warning } = plan
  if (dryRun || warning || !term.settings.hasTermGrade || summary.length === remarks.length) return summary
  const known = new Set(earlier?.labSubmissions.map(({ digest }) => digest))
  const hasNewWork = labSubmissions.some(({ digest }) => !known.has(digest))
  if (hasNewWork || !isDeepStrictEqual(summary, earlier?.settings.summary)) return summary
  return ['The notes on your files are the same as in the last run. To see them all, add --dry-run.', ...remarks]
}

/** A shard discards other shards' work, so it must not write to another shard's directory. */
function checkShard(plan: GradingPlan): void {
  const shard = plan.earlier?.settings.shard ?? plan.term.settings.shard
  if (shard !== plan.term.settings.shard && !plan.dryRun) {
    const contents = shard === '1/1' ? 'an unsharded class' : `shard ${shard}`
    throw new UsageError(
      `${plan.out} already contains results for ${contents}.`,
      'Use a separate --out directory for each shard.',
    )
  }
  // Shards divide the submissions by list position, so adding each shard's stored work would make their lists
  // inconsistent.
  const downloaded = labAssignments(plan.term).flatMap(({ labs, hasDownload }) => (hasDownload ? labs : []))
  const kept = plan.term.kept.filter(({ lab }) => downloaded.includes(lab))
  if (plan.shard.count === 1 || kept.length === 0) return
  throw inputRequiredError(
    `The shard in ${plan.out} holds earlier work that this download would lose: ${listWork(kept)}.`,
    'Grade this download into new shard directories. Merge the old shards and then the new ones into the same --out directory.',
  )
}

interface PendingWork {
  readonly labSubmissions: readonly LabSubmission[]
  readonly createGrader: (key: Key | undefined) => SubmissionGrader
  readonly stop: StopSignals
}

async function gradePending(
  context: Context,
  plan: GradingPlan,
  state: ClassState,
  { labSubmissions, createGrader, stop }: PendingWork,
): Promise<Omit<GradingOutcome, 'stoppedBy'>> {
  const { manifests, key, jobs, term } = plan
  const seedsOf = createSeedLookup(term)
  const ungraded = labSubmissions.filter(({ digest }) => state.result(digest) === undefined)
  // Students with the same code share one result.
  const pending = [...Map.groupBy(ungraded, (work) => work.digest ?? work).values()].map((copies) => {
    const labSubmission = copies[0]!
    const manifest = manifests.find(({ id }) => id === labSubmission.lab)!
    return { manifest, labSubmission, assignedSeeds: seedsOf(manifest, labSubmission), copies }
  })
  const before = labSubmissions.length - ungraded.length
  if (before > 0) {
    context.err.line(
      `Skipping ${formatNumber(before)} of ${formatCount(labSubmissions.length, 'lab submissions')} (already graded and unchanged).`,
    )
  }
  const failures: string[] = []
  let done = before
  const progress = new BatchProgress(context, 'lab submissions', () => ({
    parts: labSubmissions.length,
    done,
    before,
    failed: failures.length,
  }))
  await runAll(
    pending,
    { createGrader: () => createGrader(key), jobs, signal: stop.signal, progress },
    (grader, job, signal) => grader.grade({ ...job, signal }),
    ({ labSubmission: { digest }, copies }, result) => {
      if (result instanceof Error) {
        // A grader failure mustn't affect other submissions. We store no result, so the next run retries this one.
        const fix = result instanceof CompilerUnavailable ? ` ${result.fix}` : ''
        failures.push(...copies.map(({ submission, lab }) => `${submission}, ${lab}: ${result.message}${fix}`))
      } else {
        state.storeResult(digest!, result)
        done += copies.length
      }
    },
  )
  return { done, skipped: before, failures }
}

function printPlan({ err }: Context, plan: GradingPlan, inShard: number): void {
  const { shard, key } = plan
  const { labs, roster } = plan.term.settings
  const shardNote =
    shard.count === 1 ? '' : `Shard ${shard.number}/${shard.count} has ${formatCount(inShard, 'submissions')}. `
  err.line(`${shardNote}Labs: ${labs.join(', ') || 'none yet'}.`)
  if (key === undefined) {
    const option = wordingFor(plan.term.settings).key
    err.line(`Running only the public tests, which students can see. Add ${option} to include hidden tests.`)
  }
  for (const { id, assignsSeed } of plan.manifests) {
    if (assignsSeed === true && roster === null && labs.includes(id))
      err.line(`Accepting any seed in ${id}. Add --roster to require each student's assigned seed.`)
  }
  // A run that's killed never reaches the full warning.
  if (plan.describeLoss !== undefined) err.line("Starting over, because the class's database is missing or empty.")
  err.line(`Writing results to ${plan.out} (${formatCount(plan.jobs, 'parallel jobs')}).`)
}

function report(
  { out, err }: Context,
  plan: GradingPlan,
  { done, skipped, failures, stoppedBy }: GradingOutcome,
  parts: number,
): void {
  if (stoppedBy === 'lock') {
    throw new ExecutionError(
      `Another process took over ${plan.out} because this one stopped responding.`,
      'Your progress is saved. Wait for the other process to finish, and then run this command again.',
    )
  }
  if (stoppedBy !== undefined) {
    err.line(`Interrupted with ${formatNumber(done)} of ${formatCount(parts, 'lab submissions')} graded.`)
    err.line('Your progress is saved. Run the same command again to resume.')
    process.exitCode = exitCodeOf(stoppedBy)
    return
  }
  const summary =
    skipped > 0 && skipped === parts
      ? 'Nothing new to grade.'
      : `Graded ${formatCount(done - skipped, 'lab submissions')}.`
  if (plan.shard.count > 1) {
    out.line(`${summary} When every shard has finished, run: npx peerlab class merge <dirs...> --out <dir>`)
  } else {
    out.line(`${summary} To see the results, open ${join(plan.out, 'index.html')}`)
  }
  if (failures.length === 0) return
  err.line(`${formatCount(failures.length, 'lab submissions')} couldn't be graded on this machine:`)
  for (const line of failures.slice(0, 10)) err.line(`  ${JSON.stringify(line.split('\n', 1)[0])}`)
  err.line('To retry, run the same command again.')
  process.exitCode = exitCodes.couldNotRun
}
