import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import type { Question } from '@peerlab/engine/judging'
import type { Manifest } from './lab/manifest.ts'
import { printable } from './printable.ts'
import type { TaskVerdict } from './report.ts'

export interface Submission {
  /** The folder with the lab's files, or with a folder of the lab's name that has them. */
  readonly folder: string
  /** Only these tasks; default: all of the manifest. */
  readonly tasks?: readonly string[]
  /** This task is judged before the others, for whoever waits for it. The report does not depend on it. */
  readonly first?: string | undefined
  /** For whoever watches: a task that the clock ended has a verdict, and those after it have none. Default: no mark. */
  readonly endsWithLoss?: boolean
  /** Called with each verdict as it comes, before the report. */
  readonly onVerdict?: (verdict: TaskVerdict) => void
  /** Asks questions on a run of the code as well, another one for each file. */
  readonly questions?: boolean
  /** Gives the judging up; tasks without a verdict are then missing. */
  readonly signal?: AbortSignal
  /** Processor time for one answer of the code, in ms. It is tried twice; then there is no mark. Default: 10 s. */
  readonly timeout?: number
  /** For all tasks together, in ms; each answer brings 50 ms more. Then there is no mark. Default: 5 min. */
  readonly totalTimeout?: number
}

/** So much of what the code prints goes into the report, in characters. */
const maxOutput = 4000

/** What is printed while the file is loaded, and not for a task. */
const whileLoading = ''

/**
 * A submission while it is judged: which task is next, and what is known so far. What comes out does not depend on who judges
 * which task, or in which order.
 *
 * @typeParam Judge whoever judges one task at a time
 */
export class Judging<Judge extends { kill: () => void }> {
  readonly manifest: Manifest
  readonly submission: Submission
  readonly tasks: readonly string[]
  readonly folder: string
  readonly began = performance.now()
  /** Aborted when the judging is given up, by whoever asked for it or because the grader broke down. */
  readonly signal: AbortSignal
  /** How many answers the code has given. */
  answers = 0
  questions: readonly Question[] = []
  /** What was lost for no known reason, once: it is tried again. */
  readonly doubtful = new Set<string>()
  /** Why the grader broke down. */
  error: unknown
  readonly #broken = new AbortController()
  readonly #open: string[]
  /** Takes the tasks in their order. The others begin at the end, where the long ones are: otherwise one of them would run alone. */
  #front: Judge | undefined
  readonly #atWork = new Map<Judge, string>()
  readonly #verdicts = new Map<string, TaskVerdict>()
  readonly #printed = new Map<string, string>()
  /** The place of the first task with which a sandbox was lost. */
  #lostAt = Infinity

  constructor(manifest: Manifest, submission: Submission) {
    const { tasks = manifest.tasks.map(({ id }) => id), first, signal } = submission
    this.manifest = manifest
    this.submission = submission
    this.tasks = tasks
    this.folder = folderOf(manifest, submission.folder)
    this.signal = signal === undefined ? this.#broken.signal : AbortSignal.any([signal, this.#broken.signal])
    this.#open = [...tasks.filter((task) => task === first), ...tasks.filter((task) => task !== first)]
  }

  /** Hands out the next task, until there is none. */
  next(judge: Judge): string | undefined {
    this.#front ??= judge
    // Somebody who waits for one task sees the ones after it next.
    const isInOrder = judge === this.#front || this.submission.first !== undefined
    let task: string | undefined
    do task = isInOrder ? this.#open.shift() : this.#open.pop()
    while (task !== undefined && !this.isWanted(task))
    if (task === undefined) this.#atWork.delete(judge)
    else this.#atWork.set(judge, task)
    return task
  }

  isWanted(task: string): boolean {
    return !this.signal.aborted && !this.#isAfterLoss(task)
  }

  add(verdict: TaskVerdict): void {
    if (!this.isWanted(verdict.task)) return
    this.#verdicts.set(verdict.task, verdict)
    this.submission.onVerdict?.(verdict)
  }

  /** The code has ended its sandbox. Whoever watches waits for no later task: it would end in the same way. */
  lose(task: string): void {
    if (this.submission.endsWithLoss !== true) return
    this.#lostAt = Math.min(this.#lostAt, this.tasks.indexOf(task))
    for (const [judge, other] of this.#atWork) if (this.#isAfterLoss(other)) judge.kill()
  }

  /** Ends the judging: that is never a mark. */
  fail(error: unknown): void {
    if (this.signal.aborted) return
    this.error = error
    this.#broken.abort()
  }

  /** Returns what takes the text that the code prints for a task, or without one while it is loaded. */
  listen(task = whileLoading): (text: string) => void {
    // Each sandbox loads the file, and all print the same.
    if (task === whileLoading && this.#printed.has(task)) return () => undefined
    this.#printed.set(task, '')
    return (text) => this.#printed.set(task, cut(this.#printed.get(task)! + printable(text)))
  }

  /** In the order of the tasks. */
  get output(): string {
    const judged = this.tasks.filter((task) => !this.#isAfterLoss(task))
    return cut([whileLoading, ...judged].map((task) => this.#printed.get(task) ?? '').join(''))
  }

  get verdicts(): readonly TaskVerdict[] {
    return this.tasks.flatMap((task) => {
      if (!this.#isAfterLoss(task)) return this.#verdicts.get(task) ?? []
      return { task, status: 'missing', message: 'not judged: an earlier task did not end' }
    })
  }

  #isAfterLoss(task: string): boolean {
    return this.tasks.indexOf(task) > this.#lostAt
  }
}

function cut(text: string): string {
  return text.length > maxOutput ? `${text.slice(0, maxOutput)}\n…` : text
}

/** A submission may have the lab's files at its top, or in a folder named after the lab, as the project has. */
function folderOf({ id, files }: Manifest, folder: string): string {
  return existsSync(join(folder, files[0]!)) || !existsSync(join(folder, id, files[0]!)) ? folder : join(folder, id)
}

export function missingFile(folder: string, file: string): string {
  const there = existsSync(folder) ? readdirSync(folder).filter((name) => !name.startsWith('.')) : []
  const found = there.length === 0 ? 'the folder is empty' : `there is ${there.slice(0, 8).map(printable).join(', ')}`
  return `there is no file ${file}; ${found}`
}
