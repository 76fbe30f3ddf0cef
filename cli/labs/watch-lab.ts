import { exitOnSignals, onSignal } from '../shared/batch/stop-signals.ts'
import type { Context } from '../shared/context.ts'
import { exitCodes } from '../shared/failure.ts'
import { Grader } from '../grading/grader.ts'
import type { Reference } from '../grading/judge-worker.ts'
import { makeReport, type LabReport, type TaskVerdict } from '../grading/report.ts'
import { askedLab } from './asked-lab.ts'
import { checkTypes } from './check-types.ts'
import { foldersOf } from '../grading/lab/lab-folders.ts'
import { readManifests, type Manifest } from '../grading/lab/manifest.ts'
import { fileToEdit } from './next-step.ts'
import { ProgressFile } from './progress.ts'
import { roomOf, tellRoom, type RoomOptions } from './room.ts'
import { keepStarters } from '../grading/lab/starter.ts'
import { finishedLines } from './watch/finished.ts'
import { controlC, onKeys } from './watch/keys.ts'
import { onSave } from './watch/on-save.ts'
import { currentTask, drawScreen } from './watch-screen.ts'

/** A handler of a lab takes far less than a millisecond: what takes this long does not end. */
const watchTimeout = 4000

/** So long after the verdicts types are waited for, in ms. */
const typesPatience = 3000

const clear = '\u001b[2J\u001b[3J\u001b[H'

/**
 * `peerlab lab watch`: judges the lab, shows one failing task and what to do next, and does so again on each save. With
 * `once`, as `peerlab lab check`, it ends after the first time; the exit code then says whether all passed.
 */
export async function watchLab(
  context: Context,
  lab: string | undefined,
  once: boolean,
  options: RoomOptions = {},
): Promise<void> {
  exitOnSignals(once ? undefined : ['SIGTERM', 'SIGHUP'])
  roomOf(options)
  const progress = new ProgressFile()
  const manifest = askedLab(lab, progress)
  keepStarters(manifest)
  const watching = new LabWatch(context, manifest, progress, once)
  try {
    if (!once) return await watching.untilEnded()
    const { tasks } = await watching.judge(new AbortController().signal)
    process.exitCode = tasks.every(({ status }) => status === 'passed') ? exitCodes.done : exitCodes.checksFailed
  } finally {
    await watching.close()
  }
}

class LabWatch {
  readonly #context: Context
  readonly #manifest: Manifest
  readonly #progress: ProgressFile
  readonly #once: boolean
  readonly #grader = new Grader()
  /** The last thing that was judged, or what is known of it so far. */
  #report: Pick<LabReport, 'tasks' | 'output' | 'measured'> | undefined
  #verdicts: TaskVerdict[] = []
  #problem: string | undefined
  #complaints: readonly string[] = []
  #isJudging = false
  #reference: Reference | undefined
  /** One judging after the other: the one that was given up ends first. */
  #last: Promise<unknown> = Promise.resolve()

  constructor(context: Context, manifest: Manifest, progress: ProgressFile, once: boolean) {
    this.#context = context
    this.#manifest = manifest
    this.#progress = progress
    this.#once = once
  }

  /** Ends on Ctrl+C or q. A save while a run is judged gives that run up. */
  async untilEnded(): Promise<void> {
    await new Promise<void>((resolve, reject) => {
      let run = new AbortController()
      const start = (): void => {
        run.abort()
        const { signal } = (run = new AbortController())
        this.judge(signal).catch((error: unknown) => {
          if (!signal.aborted) end(() => reject(error as Error))
        })
      }
      const stopLooking = onSave(foldersOf(this.#manifest.id).work, start)
      const end = (settle: () => void): void => {
        stopLooking()
        stopKeys()
        run.abort()
        settle()
      }
      const stopKeys = onKeys(process.stdin, (key) => {
        if ([controlC, 'q', '3'].includes(key)) end(resolve)
        else if (['r', '2', '\r'].includes(key)) start()
        else if (['h', '1'].includes(key)) this.#showHint()
      })
      onSignal('SIGINT', () => end(resolve)) // a launcher may send it a second time
      start()
    })
  }

  judge(signal: AbortSignal): Promise<LabReport> {
    const judging = this.#last.then(() => this.#judge(signal))
    this.#last = judging.catch(() => undefined)
    return judging
  }

  async close(): Promise<void> {
    await this.#last
    await this.#grader.close()
  }

  async #judge(signal: AbortSignal): Promise<LabReport> {
    const { out } = this.#context
    this.#verdicts = []
    this.#isJudging = true
    this.#complaints = []
    if (!out.isLive) out.line(`Checking ${fileToEdit(this.#manifest)} …`)
    const folder = foldersOf(this.#manifest.id).work
    const patience = new AbortController()
    const complaints = checkTypes(folder, this.#manifest.files, AbortSignal.any([signal, patience.signal]))
    const judging = this.#grader.grade(this.#manifest, {
      folder,
      first: this.#taskAtHand(),
      timeout: watchTimeout,
      endsWithLoss: true,
      signal,
      onVerdict: (verdict) => {
        this.#verdicts.push(verdict)
        if (out.isLive && !this.#once && !signal.aborted) this.#show()
      },
    })
    tellRoom(
      this.#manifest.id,
      judging.then((report) => (signal.aborted || this.#verdicts.length === 0 ? undefined : passedIn(report))),
    )
    const report = await judging
    if (signal.aborted) return report
    await this.#keep(report)
    // Whoever looks at the screen need not wait for the types.
    const isWatched = out.isLive && !this.#once
    if (isWatched) this.#show()
    // Beside what keeps the file from being judged they are not shown.
    const timer = setTimeout(() => patience.abort(), this.#problem === undefined ? typesPatience : 0)
    this.#complaints = await complaints
    clearTimeout(timer)
    if (signal.aborted) return report
    if (!isWatched || this.#complaints.length > 0) this.#show()
    if (!this.#once) await this.#grader.getReady()
    return report
  }

  async #keep(report: LabReport): Promise<void> {
    this.#isJudging = false
    // No task was judged: what is known of them is what was known before.
    this.#problem = this.#verdicts.length === 0 ? report.tasks[0]?.message : undefined
    if (this.#problem !== undefined) return
    this.#report = report
    const passed = passedIn(report)
    this.#progress.update(this.#manifest.id, (before) => ({ ...before, passed }))
    if (passed.length < report.tasks.length) return
    this.#reference ??= await this.#grader.reference(this.#manifest)
  }

  /** The task that failed last time: somebody works on it and waits for its verdict. */
  #taskAtHand(): string | undefined {
    const { passed } = this.#progress.of(this.#manifest.id)
    const failed = this.#report?.tasks.find(({ status }) => status !== 'passed')
    return failed?.id ?? this.#manifest.tasks.find(({ id }) => !passed.includes(id))?.id
  }

  #showHint(): void {
    const task = currentTask({ tasks: this.#tasks() })
    if (task === undefined) return
    this.#progress.update(this.#manifest.id, (before) => ({
      ...before,
      hints: { ...before.hints, [task.id]: (before.hints[task.id] ?? 0) + 1 },
    }))
    this.#show()
  }

  /** While it is judged, what is known of each task so far. */
  #tasks(): readonly (LabReport['tasks'][number] | undefined)[] {
    if (!this.#isJudging && this.#problem === undefined && this.#report !== undefined) return this.#report.tasks
    const circumstances = {
      output: '',
      isolation: none,
      terms: { grader: '', seeds: 'public' },
      gradedAt: '',
      seconds: 0,
    } as const
    const { passed } = this.#progress.of(this.#manifest.id)
    const verdicts =
      this.#problem === undefined || this.#isJudging
        ? this.#verdicts
        : passed.map((task) => ({ task, status: 'passed' }) as const)
    return makeReport(this.#manifest, verdicts, circumstances).tasks.map((task) =>
      verdicts.some((verdict) => verdict.task === task.id) ? task : undefined,
    )
  }

  #show(): void {
    const { out, plain } = this.#context
    const tasks = this.#tasks()
    const task = currentTask({ tasks })
    const text = drawScreen(
      {
        manifest: this.#manifest,
        labs: readManifests().map((manifest) => [manifest, this.#progress.of(manifest.id)] as const),
        tasks,
        isJudging: this.#isJudging,
        problem: this.#isJudging ? undefined : this.#problem,
        complaints: this.#isJudging || this.#problem !== undefined ? [] : this.#complaints,
        printed: this.#isJudging ? '' : (this.#report?.output ?? '').trimEnd(),
        hints: task === undefined ? 0 : (this.#progress.of(this.#manifest.id).hints[task.id] ?? 0),
        finished: finishedLines(
          this.#manifest,
          this.#report?.measured ?? [],
          this.#reference?.measured ?? [],
          out,
          this.#reference?.hasFuzzer,
        ),
        keys:
          this.#once || !process.stdin.isTTY
            ? ''
            : 'h next hint   r check again   q quit   or 1, 2, 3   (it checks when you save)',
      },
      out,
      plain,
    )
    if (out.isLive && !this.#once) out.write(clear)
    out.line(text)
  }
}

function passedIn({ tasks }: LabReport): readonly string[] {
  return tasks.filter(({ status }) => status === 'passed').map(({ id }) => id)
}

const none = { inForce: [], missing: [], doesNotHold: [] }
