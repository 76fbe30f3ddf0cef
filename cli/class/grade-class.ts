import { CompilerUnavailable } from '../grading/lab-program.ts'
import { join } from 'node:path'
import { BatchProgress } from '../shared/batch/progress.ts'
import { isInShard } from '../shared/batch/shard.ts'
import { exitCodeOf, type StopReason } from '../shared/batch/stop-signals.ts'
import type { Context } from '../shared/context.ts'
import { ExecutionError, exitCodes, UsageError, inputRequiredError } from '../shared/failure.ts'
import { formatCount, formatNumber } from '../shared/format.ts'
import { isFinal, type LabReport } from '../grading/report.ts'
import { createSeedLookup } from './assigned-seeds.ts'
import { lockResults, type LockedClass } from './edit-class.ts'
import { listWork } from './history/history-notes.ts'
import { runAll } from './grade-all.ts'
import { sandboxed, type CreateGrader } from './submission-grader.ts'
import { prepareClassExams } from './exam/prepare-class-exams.ts'
import type { GradingPlan } from './plan-grading.ts'
import { ungradedTopic } from './grades/lab-messages.ts'
import { describeMessages } from './messages/describe.ts'
import { printNotes, printQuestions } from './messages/print.ts'
import { hasPlatform } from './outputs/upload-list.ts'
import { uploadName, type LabSubmission } from './submissions/lab-submission.ts'
import { readSnapshot, stateFile } from './history/state.ts'
import { labAssignments, listUploaded } from './term/assignment.ts'
import { describeSchedule } from './term/describe-term.ts'
import { finalGrades } from './term/final-grades.ts'
import { holdExams } from './term/hold-exams.ts'
import { reportFinder } from './term/lab-grades.ts'
import { printOutcome, writeOutputs } from './write-outputs.ts'

interface GradingOutcome {
  readonly done: number
  /** How many of those an earlier run had already graded. */
  readonly skipped: number
  /** Describes the lab submissions that couldn't be graded because of a problem on this machine. */
  readonly failures: readonly string[]
}

/** Implements `peerlab class grade`. Resolves to whether it wrote the class's results. */
export async function gradeClass(context: Context, plan: GradingPlan, createGrader = sandboxed): Promise<boolean> {
  const { term, earlier } = plan
  const { settings } = term
  const names = new Set(settings.submissions.filter((_, i) => isInShard(plan.shard, i)))
  checkShard(plan)
  if (plan.dryRun) {
    printDryRun(context, plan)
    return false
  }
  // These come first, because grading can take a while, and they may explain an error.
  const aboutFiles = describeMessages(settings.messages ?? [], plan.out)
  printNotes(context.err, aboutFiles, earlier?.history.seenNotes)
  if (plan.error !== undefined) throw plan.error
  if (plan.shard.count > 1) context.err.line(`Shard ${settings.shard} has ${formatCount(names.size, 'submissions')}.`)
  using locked = lockResults(context, plan.out, earlier, 'while this one was reading the submissions')
  const { state, stop } = locked
  const otherShards = new Set(settings.submissions.filter((name) => !names.has(name)))
  const isOwn = (work: LabSubmission): boolean =>
    !otherShards.has(uploadName(work)) || !settings.labs.includes(work.lab)
  state.store({ ...term, uploads: term.uploads.filter(isOwn), labSubmissions: term.labSubmissions.filter(isOwn) })
  const ownPlan = { ...plan, labSubmissions: plan.labSubmissions.filter(isOwn) }
  const outcome = await gradePending(context, ownPlan, locked, createGrader)
  const isWholeClass = stop.reason === undefined && plan.shard.count === 1
  const examined = isWholeClass ? await holdExams(context, { ...plan, term: state.read()! }, locked) : term
  const isComplete = isWholeClass && stop.reason === undefined
  const replaceLabs = (): readonly string[] => (plan.replaceGrades ? listUploaded(term) : [])
  const published = isComplete ? writeOutputs(state, plan.out, { term: examined, replaceLabs }) : undefined
  report(context, ownPlan, outcome, stop.reason)
  if (plan.oralExams && stop.reason === undefined) await prepareClassExams(context, plan, locked, published)
  // A shard leaves its questions to `class merge`, so that the instructor is only asked once.
  if (published === undefined) return false
  const seenNotes = [...published.seenNotes, ...aboutFiles.map(({ key }) => key)]
  if (printOutcome(context, { ...published, seenNotes }, plan.out, { showsScores: true }))
    process.exitCode ??= exitCodes.checksFailed
  return true
}

/** Shows every note and question that the stored results allow, without grading anything. */
function printDryRun({ out }: Context, plan: GradingPlan): void {
  const { term, earlier, error } = plan
  const { results = new Map<string, LabReport>() } = (earlier && readSnapshot(join(plan.out, stateFile), {})) ?? {}
  const report = reportFinder(term, { result: (digest = '') => results.get(digest) })
  const replaceLabs = (): readonly string[] => (plan.replaceGrades ? listUploaded(term) : [])
  const all = error === undefined ? finalGrades(term, report, replaceLabs).messages : (term.settings.messages ?? [])
  const known = all.filter(({ question }) => question?.kind !== ungradedTopic.kind)
  const entries = describeMessages(known, plan.out)
  printNotes(out, entries)
  for (const line of describeSchedule(term)) out.line(line)
  if (error !== undefined) throw error
  const options = { hasPlatform: hasPlatform(term), isDryRun: true }
  if (printQuestions(out, entries, options)) process.exitCode ??= exitCodes.checksFailed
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

async function gradePending(
  context: Context,
  { manifests, key, jobs, term, labSubmissions }: GradingPlan,
  { state, stop }: LockedClass<unknown>,
  createGrader: CreateGrader,
): Promise<GradingOutcome> {
  const seedsOf = createSeedLookup(term)
  const ungraded = labSubmissions.filter(({ digest }) => !isFinal(state.result(digest)))
  // Students with the same code share one result.
  const pending = [...Map.groupBy(ungraded, (work) => work.digest ?? work).values()].map((copies) => {
    const labSubmission = copies[0]!
    const manifest = manifests.find(({ id }) => id === labSubmission.lab)!
    return { manifest, labSubmission, assignedSeeds: seedsOf(manifest, labSubmission), copies }
  })
  const before = countWork(labSubmissions) - countWork(ungraded)
  const failures: string[] = []
  let done = before
  const progress = new BatchProgress(context, 'lab submissions', () => ({
    parts: countWork(labSubmissions),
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
        done += countWork(copies)
      }
    },
  )
  return { done, skipped: before, failures }
}

/** A submission has an entry for every lab, including those that it has no code for. */
function countWork(labSubmissions: readonly LabSubmission[]): number {
  return labSubmissions.filter(({ missing, challenge }) => missing === undefined || challenge !== undefined).length
}

function report({ out, err }: Context, plan: GradingPlan, outcome: GradingOutcome, stoppedBy?: StopReason): void {
  const { done, skipped, failures } = outcome
  const parts = countWork(plan.labSubmissions)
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
  const unchanged = skipped === 0 ? '' : `, and skipped ${formatNumber(skipped)} unchanged`
  const summary =
    skipped > 0 && skipped === parts
      ? 'Nothing new to grade.'
      : `Graded ${formatCount(done - skipped, 'lab submissions')}${unchanged}.`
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
