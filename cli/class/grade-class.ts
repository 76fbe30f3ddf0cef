import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { Lock } from '../shared/batch/lock.ts'
import { BatchProgress } from '../shared/batch/progress.ts'
import { isInShard } from '../shared/batch/shard.ts'
import { exitCodeOf, StopSignals, type Stop } from '../shared/batch/stop-signals.ts'
import type { Context } from '../shared/context.ts'
import { CouldNotRun, exitCodes, WrongUse, questionTo } from '../shared/failure.ts'
import { formatCount, formatNumber } from '../shared/format.ts'
import type { Key } from '../grading/key.ts'
import type { Manifest } from '../grading/lab/manifest.ts'
import type { ClassTerms } from './marks/class-terms.ts'
import { listWork } from './history/carry-over-notes.ts'
import { storedClassIn } from './history/stored-class.ts'
import { judgeAll } from './judge-all.ts'
import { digestOf, HandInJudge, type Judge } from './judge.ts'
import type { ClassPlan } from './read-grading.ts'
import { askOpen } from './questions.ts'
import type { HandIn } from './submissions/hand-in.ts'
import { ClassState, stateFile } from './history/state.ts'
import { checkRosterPath, writeOutputs } from './write-outputs.ts'

interface Part {
  readonly manifest: Manifest
  readonly handIn: HandIn
  readonly digest: string
}

/** How the judging came to its end. */
interface End {
  readonly done: number
  /** What could not be judged, for no fault of the student's. */
  readonly lost: readonly string[]
  readonly stoppedBy: Stop | undefined
}

/** `peerlab class grade`. Another judge is for tests. */
export async function gradeClass(
  context: Context,
  plan: ClassPlan,
  makeJudge: (key: Key | undefined) => Judge = (key) => new HandInJudge(key),
): Promise<void> {
  const names = plan.submissions.filter((_, i) => isInShard(plan.shard, i))
  const asking = { folder: plan.out, anyway: plan.anyway === true, carried: plan.carried }
  checkShard(plan)
  if (plan.asked?.roster !== undefined) checkRosterPath(plan.asked.roster, plan.out, plan.carried)
  for (const line of plan.account) (plan.dryRun ? context.out : context.err).line(line)
  if (plan.doubt !== undefined && plan.anyway !== true) throw plan.doubt
  if (plan.dryRun) return askOpen(context.out, plan.marks, asking)
  announce(context, plan, names.length)
  mkdirSync(plan.out, { recursive: true })
  const stop = new StopSignals()
  const path = join(plan.out, stateFile)
  const lock = Lock.take(path, { work: 'grading', onLost: () => stop.now('lock') })
  if (lock.remark !== undefined) context.err.line(lock.remark)
  let state: ClassState | undefined
  try {
    state = ClassState.open(path, { make: true })
    if (!isDeepStrictEqual(storedClassIn(state), plan.earlier)) {
      throw new CouldNotRun(
        `Another command changed ${plan.out} while this one was reading the submissions.`,
        'Run this command again.',
      )
    }
    const mine = new Set(names)
    const handIns = plan.handIns.filter(({ submission }) => mine.has(submission))
    const ofOtherShards = new Set(plan.handIns.filter(({ submission }) => !mine.has(submission)))
    state.store({
      ...plan.carried,
      terms: termsOf(plan),
      handIns: plan.carried.handIns.filter((each) => !ofOtherShards.has(each)),
    })
    const end = await judgeMissing(context, plan, state, { handIns, makeJudge, stop })
    const isWhole = end.stoppedBy === undefined && plan.shard.count === 1
    const replaceLabs = (): readonly string[] => (plan.replaceGrades ? plan.labs : [])
    const published = isWhole ? writeOutputs(state, plan.out, { replaceLabs }) : undefined
    for (const line of published?.notes ?? []) context.out.line(line)
    report(context, plan, end, handIns.length)
    // Who merges the shards is asked, once.
    if (published !== undefined) askOpen(context.err, published.marks, asking)
  } finally {
    stop.end()
    state?.close()
    lock.release()
  }
}

/** What is kept of a plan for regrading, merging, and the next time. */
function termsOf(plan: ClassPlan): ClassTerms {
  const { labs, roster, due, late, submissions, account, judgedBy } = plan
  const { owners, unsure, sheet, asOf, returns, asked, anyway, otherDeadlines } = plan
  const more = Object.entries({ owners, unsure, sheet, asOf, returns, asked, anyway, otherDeadlines }).filter(
    ([, value]) => value !== undefined,
  )
  const all = { labs, roster, due, late, submissions, account, judgedBy, shard: shardText(plan) }
  return { ...all, ...(Object.fromEntries(more) as Partial<ClassTerms>) }
}

function shardText({ shard: { number, count } }: ClassPlan): string {
  return `${number}/${count}`
}

/** A shard forgets what is not its own, so it must not be given the folder of another one. */
function checkShard(plan: ClassPlan): void {
  const shard = plan.earlier?.terms.shard ?? shardText(plan)
  if (shard !== shardText(plan) && !plan.dryRun) {
    const what = shard === '1/1' ? 'a whole class' : `shard ${shard} of a class`
    throw new WrongUse(`${plan.out} already has ${what}.`, 'Give each shard its own folder with --out.')
  }
  // Shards split the list of submissions by position, so they can't each add their own earlier work to it.
  if (plan.shard.count === 1 || plan.carried.kept.length === 0) return
  throw questionTo(
    `The shard in ${plan.out} holds earlier work that this download would lose: ${listWork(plan.carried.kept)}.`,
    'Grade this download into new shard directories. Merge the old shards and then the new ones into the same --out directory.',
  )
}

interface Work {
  readonly handIns: readonly HandIn[]
  readonly makeJudge: (key: Key | undefined) => Judge
  readonly stop: StopSignals
}

async function judgeMissing(
  context: Context,
  { manifests, key, judgedBy, jobs }: ClassPlan,
  state: ClassState,
  { handIns, makeJudge, stop }: Work,
): Promise<End> {
  const parts = handIns.map((handIn): Part => {
    const manifest = manifests.find(({ id }) => id === handIn.lab)!
    return { manifest, handIn, digest: digestOf(handIn, manifest, judgedBy) }
  })
  const open = parts.filter(({ handIn, digest }) => state.result(handIn.submission, handIn.lab)?.digest !== digest)
  const before = parts.length - open.length
  if (before > 0) {
    context.err.line(
      `${formatNumber(before)} of ${formatCount(parts.length, 'parts')} were judged before and have not changed.`,
    )
  }
  const lost: string[] = []
  let done = before
  const progress = new BatchProgress(context, 'parts', () => ({
    parts: parts.length,
    done,
    before,
    failed: lost.length,
  }))
  try {
    await judgeAll(
      open,
      { makeJudge, key, jobs, signal: stop.signal },
      ({ handIn: { submission, lab }, digest }, answer) => {
        // One submission never harms another: what cannot be judged has no result, and is tried again the next time.
        if (answer instanceof Error) return void lost.push(`${submission}, ${lab}: ${answer.message}`)
        state.setResult(submission, lab, { digest, report: answer })
        done++
      },
    )
  } finally {
    progress.end()
  }
  return { done, lost, stoppedBy: stop.by }
}

function announce({ err }: Context, plan: ClassPlan, mine: number): void {
  const { shard, labs, key } = plan
  const part = shard.count === 1 ? '' : `Shard ${shard.number}/${shard.count} has ${formatCount(mine, 'submissions')}. `
  err.line(`${part}Labs: ${labs.join(', ')}.`)
  if (key === undefined) {
    err.line('Without --key, only the public networks are used, which students know.')
  }
  err.line(`Results go to ${plan.out}, ${formatCount(plan.jobs, 'parts')} at a time.`)
}

function report({ out, err }: Context, plan: ClassPlan, { done, lost, stoppedBy }: End, parts: number): void {
  if (stoppedBy === 'lock') {
    throw new CouldNotRun(
      `Another process has taken over ${plan.out}, because this one did not respond for a long time.`,
      'Results so far are kept. When the other process has finished, start this command again.',
    )
  }
  if (stoppedBy !== undefined) {
    err.line(`Stopped. ${formatNumber(done)} of ${formatCount(parts, 'parts')} are judged.`)
    err.line('To continue, start the same command again: nothing is judged twice.')
    process.exitCode = exitCodeOf(stoppedBy)
    return
  }
  if (plan.shard.count > 1) {
    out.line(`${formatCount(done, 'parts')} judged. When all shards are done: npx peerlab class merge DIR... --out DIR`)
  } else {
    out.line(`${formatCount(done, 'parts')} judged. Open ${join(plan.out, 'index.html')}`)
  }
  if (lost.length === 0) return
  err.line(`${formatCount(lost.length, 'parts')} could not be judged on this machine and got no marks:`)
  for (const line of lost.slice(0, 10)) err.line(`  ${JSON.stringify(line.split('\n', 1)[0])}`)
  err.line('To try them again, start the same command again.')
  process.exitCode = exitCodes.couldNotRun
}
