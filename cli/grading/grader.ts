import { createHash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { CouldNotRun } from '../shared/failure.ts'
import type { LabScript } from '../../course/labs/bundle.ts'
import { LabProblem } from '../../course/labs/lab-file.ts'
import type { Manifest } from './lab/manifest.ts'
import packageJson from '../package.json' with { type: 'json' }
import { Bundler } from './bundle-apart.ts'
import type { Reference } from './judge-worker.ts'
import { Judging, missingFile, type Submission } from './judging.ts'
import type { Key } from './key.ts'
import { Lane, type Outcome, type Patience } from './lane.ts'
import { knownReference } from './known-reference.ts'
import { lossOf } from './loss.ts'
import { withMissingSemicolon } from './missing-semicolon.ts'
import { graderPrograms, type GraderPrograms } from './programs/programs.ts'
import { makeReport, type LabReport, type TaskVerdict } from './report.ts'
import { protections } from './sandbox/protections.ts'
import type { SandboxOptions } from './sandbox/sandbox.ts'

export type { Submission } from './judging.ts'

export interface GraderOptions extends SandboxOptions {
  /** Judges in hidden networks as well, drawn from this key. */
  readonly key?: Key
  /** How many tasks of a submission are judged at the same time; no mark depends on it. Default: 2, with one processor 1. */
  readonly lanes?: number
}

/**
 * Honest code may be slow: each answer prolongs the time for all tasks by so much, in ms. No solution needs more answers
 * than so many.
 */
const perAnswer = { time: 50, most: 60_000 }

/** The clock ended it, and another machine may be faster: there is no mark. What was tried twice is not tried again. */
class OutOfTime extends CouldNotRun {}

const gradeAgain = 'Grade again when the machine is less busy.'

/**
 * Judges submissions, one after the other: their files run in sandboxes, the contract in threads, and the report is
 * written here, whatever those do.
 */
export class Grader {
  readonly #key: Key | undefined
  readonly #lanes: readonly Lane[]
  readonly #bundler = new Bundler()

  constructor({ key, lanes = Math.min(2, availableParallelism()), ...options }: GraderOptions = {}) {
    this.#key = key
    this.#lanes = Array.from({ length: lanes }, () => new Lane(options))
  }

  /**
   * Comes back with a whole report after all processes that ran the submission are gone. Rejects where the grader itself breaks
   * down, or its clock ends the code, twice: that is never a mark.
   */
  async grade(manifest: Manifest, submission: Submission): Promise<LabReport> {
    try {
      return await this.#gradeOnce(manifest, submission)
    } catch (error) {
      if (error instanceof OutOfTime) throw error
      await this.close()
      return await this.#gradeOnce(manifest, submission)
    }
  }

  /** Starts now what the next submission needs, so that its first verdict comes at once. */
  async getReady(): Promise<void> {
    const programs = await graderPrograms()
    this.#bundler.getReady(programs)
    for (const lane of this.#lanes) lane.getReady(programs)
  }

  /** What the reference measures. */
  async reference({ id, tasks }: Manifest): Promise<Reference> {
    const measure = async (): Promise<Reference> =>
      await this.#lanes[0]!.measure(
        await graderPrograms(),
        id,
        tasks.map((task) => task.id),
      )
    return await knownReference(id, measure)
  }

  /** Must be called in the end: its threads and processes would stay. */
  async close(): Promise<void> {
    this.#bundler.close()
    await Promise.all(this.#lanes.map((lane) => lane.close()))
  }

  async #gradeOnce(manifest: Manifest, submission: Submission): Promise<LabReport> {
    const judging = new Judging<Lane>(manifest, submission)
    const problem = await this.#judgeFiles(judging)
    const verdicts = problem === undefined ? judging.verdicts : judging.tasks.map((task) => ({ task, ...problem }))
    return makeReport(manifest, verdicts, {
      output: judging.output,
      ...(submission.questions === true ? { questions: judging.questions } : {}),
      isolation: protections().isolation,
      terms: {
        grader: packageJson.version,
        ...(this.#key === undefined
          ? { seeds: 'public' as const }
          : { seeds: 'public and hidden' as const, key: this.#key.id }),
      },
      gradedAt: new Date().toISOString(),
      seconds: (performance.now() - judging.began) / 1000,
    })
  }

  /** Comes back with what keeps all tasks from being judged, if there is such a thing. */
  async #judgeFiles(judging: Judging<Lane>): Promise<Problem | undefined> {
    const { folder, manifest, tasks, submission } = judging
    const file = manifest.files[0]!
    if (!existsSync(join(folder, file))) return { status: 'missing', message: missingFile(folder, file) }
    const programs = await graderPrograms()
    const lanes = this.#lanes.slice(0, Math.max(1, tasks.length))
    // Threads and sandboxes start while the files are bundled.
    for (const lane of lanes) lane.getReady(programs)
    try {
      const script = await this.#bundler.bundle(folder, file, submission.signal)
      return script === undefined ? undefined : await this.#judgeScript({ judging, programs, script }, lanes)
    } catch (error) {
      if (error instanceof LabProblem) return { status: 'crashed', message: error.message }
      throw error
    } finally {
      await Promise.all(lanes.map((lane) => lane.leave()))
    }
  }

  async #judgeScript(work: Work, lanes: readonly Lane[]): Promise<Problem | undefined> {
    const { judging } = work
    const stop = (): void => lanes.forEach((lane) => lane.kill())
    judging.signal.addEventListener('abort', stop)
    try {
      // Where one cannot load the code, the others have nothing to do.
      const problem = await this.#load(lanes[0]!, work)
      if (problem !== undefined) return problem
      await Promise.all(lanes.map((lane) => this.#judgeTasks(lane, work)))
      if (judging.error !== undefined) throw judging.error as Error
      if (judging.submission.questions === true) await this.#question(lanes[0]!, work)
      return undefined
    } finally {
      judging.signal.removeEventListener('abort', stop)
    }
  }

  /** Judges one task after the other, until none is left. Where the grader breaks down, the other lanes end too. */
  async #judgeTasks(lane: Lane, work: Work): Promise<void> {
    const { judging } = work
    try {
      for (let task = judging.next(lane); task !== undefined; task = judging.next(lane)) {
        const verdict = await this.#judgeTask(lane, work, task)
        if (verdict !== undefined) judging.add(verdict)
      }
    } catch (error) {
      judging.fail(error)
    }
  }

  /** Undefined when nobody wants the verdict any more. */
  async #judgeTask(lane: Lane, work: Work, task: string): Promise<TaskVerdict | undefined> {
    const { judging } = work
    while (judging.isWanted(task)) {
      const problem = lane.isLoaded ? undefined : await this.#load(lane, work)
      if (problem !== undefined) return { task, ...problem }
      const outcome = await lane.ask({ kind: 'judge', task }, patienceOf(judging), judging.listen(task))
      judging.answers += outcome.answers
      if (outcome.answer.kind === 'verdict') return explained(outcome.answer.verdict, judging.folder)
      const loss = await this.#lossIn(lane, work, outcome, task)
      if (loss === undefined) continue
      judging.lose(task)
      return { task, ...loss }
    }
    return undefined
  }

  /** Asks about a run; there are no questions where the code does not get through it. */
  async #question(lane: Lane, work: Work): Promise<void> {
    const { judging, script } = work
    while (!judging.signal.aborted) {
      if (!lane.isLoaded && (await this.#load(lane, work)) !== undefined) return
      const outcome = await lane.ask({ kind: 'question', seed: seedOf(script.code) }, patienceOf(judging))
      if (outcome.answer.kind === 'questions') return void (judging.questions = outcome.answer.questions)
      if ((await this.#lossIn(lane, work, outcome, 'questions')) !== undefined) return
    }
  }

  /** Comes back with why the code cannot be loaded, if it cannot. */
  async #load(lane: Lane, work: Work): Promise<Problem | undefined> {
    const { judging, programs, script } = work
    while (!judging.signal.aborted) {
      const outcome = await lane.load(programs, script, this.#orderFor(judging), patienceOf(judging), judging.listen())
      const { answer } = outcome
      if (answer.kind === 'loaded') return undefined
      if (answer.kind === 'unloadable') return { status: 'crashed', message: answer.message }
      const loss = await this.#lossIn(lane, work, outcome, 'load')
      if (loss !== undefined) return loss
    }
    return undefined
  }

  #orderFor({ manifest }: Judging<Lane>): { readonly lab: string; readonly key: Uint8Array | undefined } {
    return { lab: manifest.id, key: this.#key?.bytes }
  }

  /**
   * Why the sandbox is gone; undefined where that may be chance, and it is to be tried once more. Throws where the clock
   * ended it: then there is no mark.
   *
   * @param what the task at hand, or what else was asked
   */
  async #lossIn(lane: Lane, work: Work, { answer, late }: Outcome, what: string): Promise<Problem | undefined> {
    const { judging } = work
    const ending = await lane.leave()
    if (answer.kind !== 'lost' || ending === undefined) throw new Error(`the judge answered ${answer.kind} to ${what}`)
    if (!judging.isWanted(what)) return undefined
    if (late === 'both') {
      const minutes = Math.round((performance.now() - judging.began) / 60_000)
      throw new OutOfTime(`it took more than ${minutes} minutes: the machine was too busy, or is too slow`, gradeAgain)
    }
    const { isClear, ...loss } = lossOf(late, answer, ending, timeoutOf(judging.submission))
    if (isClear) return loss
    if (await this.#mayBeGraderFault(lane, work, what)) return undefined
    // Whoever watches while the code is written has no mark to lose, and wants to see the task.
    if (late !== undefined && judging.submission.endsWithLoss !== true) throw new OutOfTime(loss.message, gradeAgain)
    return loss
  }

  /**
   * Nothing says why the sandbox went. Once may be chance; throws where an empty file fares no better, because then the
   * fault is ours.
   */
  async #mayBeGraderFault(lane: Lane, { judging, programs }: Work, what: string): Promise<boolean> {
    if (judging.doubtful.has(what)) return false
    judging.doubtful.add(what)
    const { answer, late } = await lane.load(programs, emptyLab, this.#orderFor(judging), patienceOf(judging))
    const ending = await lane.leave()
    if (answer.kind === 'loaded' || judging.signal.aborted) return true
    if (answer.kind !== 'lost') throw new Error(`the judge answered ${answer.kind} to an empty file`)
    throw new Error(lossOf(late, answer, ending!, timeoutOf(judging.submission)).message)
  }
}

/** What keeps all tasks from being judged. */
type Problem = Pick<TaskVerdict, 'status' | 'message'>

interface Work {
  readonly judging: Judging<Lane>
  readonly programs: GraderPrograms
  readonly script: LabScript
}

/** A file that no sandbox can break down over. */
const emptyLab: LabScript = { code: 'var lab = {}', map: { version: 3, sources: [], names: [], mappings: '' } as never }

function timeoutOf({ timeout = 10_000 }: Submission): number {
  return timeout
}

function patienceOf({ began, answers, submission }: Judging<Lane>): Patience {
  const { totalTimeout = 300_000 } = submission
  return {
    answer: timeoutOf(submission),
    end: (more) => began + totalTimeout + perAnswer.time * Math.min(answers + more, perAnswer.most),
  }
}

function explained(verdict: TaskVerdict, folder: string): TaskVerdict {
  const { message } = verdict
  return message === undefined ? verdict : { ...verdict, message: withMissingSemicolon(message, folder) }
}

/** Who copies a file gets its questions too, and nobody else does. */
function seedOf(code: string): number {
  return 1000 + (createHash('sha256').update(code).digest().readUInt32BE() % 999_000)
}
