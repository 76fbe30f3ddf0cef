import type { RunnerTask, RunnerTestFile } from 'vitest'
import type { TestSpecification } from 'vitest/node'
import { importVitest } from './running-vitest.ts'

const { DefaultReporter } = await importVitest('node')

/** Redirected output gets the size of a typical terminal. */
const defaultSize = { columns: 80, rows: 40 }

/** Vitest's default reporter, except that it explains only the first failing task, and does so last. */
export class LabReporter extends DefaultReporter {
  #files: RunnerTestFile[] = []

  override onTestRunStart(specifications: readonly TestSpecification[]): void {
    const { columns, rows, isTTY } = process.stdout
    const size = columns > 0 && rows > 0 ? { columns, rows } : defaultSize
    this.ctx.provide('peerlabTerminal', { ...size, isTTY: isTTY === true })
    super.onTestRunStart(specifications)
  }

  override reportSummary(files: RunnerTestFile[], errors: unknown[]): void {
    this.#files = files
    super.reportSummary(files.map(withoutFailedTasks), errors)
    const labs = files.toSorted((a, b) => labOrder(a.filepath, b.filepath)).map(testsIn)
    const failure = labs.flat().find(isFailedTask)?.meta.peerlabFailure
    const successes = labs
      .filter((tests) => !tests.some(isFailedTask))
      .flatMap((tests) => tests.findLast(({ meta }) => meta.peerlabSuccess)?.meta.peerlabSuccess ?? [])
    if (successes.length > 0) this.log(`${successes.join('\n')}\n`)
    if (failure !== undefined) this.error(`${failure}\n`)
    // Until the core is done, the tasks matter more than the student's own tests.
    const finished = labs.filter((tests) => tests.some(({ meta }) => meta.peerlabSuccess))
    for (const { name } of finished.flat().filter(isOwnFailure)) this.error(`Your own test fails (see above): ${name}`)
  }

  /** The totals include the tasks that `reportSummary` leaves out. */
  override reportTestSummary(_files: RunnerTestFile[], errors: unknown[], leakCount: number): void {
    super.reportTestSummary(this.#files, errors, leakCount)
  }
}

/** Compares one segment at a time, so that a lab comes before its challenge. */
function labOrder(a: string, b: string): number {
  return a.replaceAll('/', '\0') < b.replaceAll('/', '\0') ? -1 : 1
}

function isFailedTask({ meta, result }: RunnerTask): boolean {
  return meta.peerlabFailure !== undefined && result?.state === 'fail'
}

function isOwnFailure({ meta, result }: RunnerTask): boolean {
  return meta.peerlabFailure === undefined && result?.state === 'fail'
}

function testsIn(task: RunnerTask): RunnerTask[] {
  return task.type === 'suite' ? task.tasks.flatMap(testsIn) : [task]
}

function withoutFailedTasks<Task extends RunnerTask>(task: Task): Task {
  if (task.type !== 'suite') return task
  return { ...task, tasks: task.tasks.filter((each) => !isFailedTask(each)).map(withoutFailedTasks) }
}
