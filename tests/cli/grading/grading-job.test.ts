/** The way that tasks are distributed among runners must not affect the report. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { GradingJob, describeMissingFile } from '../../../cli/grading/grading-job.ts'
import type { TaskVerdict } from '../../../cli/grading/report.ts'
import { findManifest } from '../../../cli/grading/lab/manifest.ts'
import { cases, fc } from '../../support/fast-check.ts'
import { createTempDir } from '../../support/temp-dir.ts'

const manifest = findManifest('03-gossip')
const tasks = manifest.tasks.map(({ id }) => id)

interface FakeRunner {
  task?: string
  kill: () => void
}

interface Plan {
  readonly runners: number
  readonly first: string | undefined
  readonly stopOnSandboxLoss: boolean
  readonly lost: readonly string[]
  /** Determines which runner finishes its task next. */
  readonly turns: readonly number[]
}

/** Simulates grading without sandboxes. For the tasks in `lost`, the sandbox dies and the task times out. */
function simulateGrading({
  runners: count,
  first,
  stopOnSandboxLoss,
  lost,
  turns,
}: Plan): Pick<GradingJob<FakeRunner>, 'verdicts' | 'output'> {
  const job = new GradingJob<FakeRunner>(manifest, { folder: '', first, stopOnSandboxLoss })
  const runners = Array.from({ length: count }, (): FakeRunner => ({ kill: () => undefined }))
  const take = (runner: FakeRunner): void => {
    const task = job.next(runner)
    if (task === undefined) delete runner.task
    else runner.task = task
  }
  job.captureOutput()('loaded\n')
  for (const runner of runners) {
    job.captureOutput()('loaded\n') // Each runner's sandbox loads the file.
    take(runner)
  }
  for (let i = 0; runners.some(({ task }) => task !== undefined); i++) {
    const busy = runners.filter(({ task }) => task !== undefined)
    const runner = busy[(turns[i % turns.length] ?? 0) % busy.length]!
    const task = runner.task!
    job.captureOutput(task)(`${task}\n`)
    const isLost = lost.includes(task)
    if (isLost) job.recordSandboxLoss(task)
    job.add({ task, status: isLost ? 'timed-out' : 'passed' })
    take(runner)
  }
  return job
}

test("verdicts and output don't depend on the number of runners, their speed, or which task runs first", async () => {
  await fc.assert(
    fc.property(
      fc.integer({ min: 1, max: 4 }),
      fc.option(fc.constantFrom(...tasks), { nil: undefined }),
      fc.boolean(),
      fc.subarray(tasks),
      fc.array(fc.nat(), { minLength: 1 }),
      (runners, first, stopOnSandboxLoss, lost, turns) => {
        const serial = simulateGrading({
          runners: 1,
          first: undefined,
          stopOnSandboxLoss,
          lost,
          turns: [0],
        })
        const parallel = simulateGrading({ runners, first, stopOnSandboxLoss, lost, turns })
        expect(parallel.verdicts).toEqual(serial.verdicts)
        // Watch mode skips every task after the first one whose sandbox died.
        const last = stopOnSandboxLoss ? tasks.findIndex((task) => lost.includes(task)) : -1
        const graded = tasks.slice(0, last < 0 ? undefined : last + 1)
        expect(parallel.verdicts.map(({ task, status }) => [task, status])).toEqual(
          tasks.map((task) => {
            if (!graded.includes(task)) return [task, 'missing']
            return [task, lost.includes(task) ? 'timed-out' : 'passed']
          }),
        )
        expect(parallel.output).toBe(['loaded', ...graded, ''].join('\n'))
        expect(parallel.output).toBe(serial.output)
      },
    ),
    cases(200),
  )
})

test('grades the prioritized task before the other tasks', () => {
  const reported: string[] = []
  const onVerdict = ({ task }: TaskVerdict): void => void reported.push(task)
  const job = new GradingJob<FakeRunner>(manifest, { folder: '', first: 'restart', onVerdict })
  const runner = { kill: () => undefined }
  for (let task = job.next(runner); task !== undefined; task = job.next(runner)) {
    job.add({ task, status: 'passed' })
  }
  expect(reported).toEqual(['restart', ...tasks.filter((task) => task !== 'restart')])
})

test('in watch mode only, a sandbox crash stops the runners that are grading later tasks', () => {
  for (const stopOnSandboxLoss of [true, false]) {
    const job = new GradingJob<FakeRunner>(manifest, { folder: '', stopOnSandboxLoss })
    const killed: string[] = []
    const runners = ['front', 'back'].map((name) => ({ kill: () => void killed.push(name) }))
    const [first, last] = runners.map((runner) => job.next(runner)!)
    job.recordSandboxLoss(last!)
    expect(killed).toEqual([])
    job.recordSandboxLoss(first!)
    expect(killed).toEqual(stopOnSandboxLoss ? ['back'] : [])
  }
})

test("discards a retried task's earlier output and truncates output at 4,000 characters", () => {
  const job = new GradingJob<FakeRunner>(manifest, { folder: '' })
  expect(job.verdicts).toEqual([])
  job.captureOutput(tasks[0])('lost')
  job.captureOutput(tasks[0])('a'.repeat(4000))
  expect(job.output).toBe('a'.repeat(4000))
  job.captureOutput(tasks[1])('b')
  expect(job.output).toBe(`${'a'.repeat(4000)}\n…`)
})

test("the error for a missing lab file lists up to eight of the submission's non-hidden files", () => {
  const folder = createTempDir()
  for (const path of [folder, join(folder, 'nowhere')])
    expect(describeMissingFile(path, 'a.ts')).toBe("couldn't find a.ts (the directory is empty)")
  for (const name of ['.git', ...'123456789']) writeFileSync(join(folder, name), '')
  expect(describeMissingFile(folder, 'a.ts')).toBe("couldn't find a.ts (the directory contains 1, 2, 3, 4, 5, 6, 7, 8)")
})

test('stops assigning tasks after a grader failure and keeps the first error', () => {
  const job = new GradingJob<FakeRunner>(manifest, { folder: '' })
  const failure = new Error('no memory')
  job.fail(failure)
  job.fail(new Error('killed'))
  expect(job.error).toBe(failure)
  expect(job.next({ kill: () => undefined })).toBeUndefined()
})

test.each([
  [undefined, [tasks[0], tasks.at(-1), tasks[1], tasks.at(-2)]],
  ['restart', ['restart', ...tasks.filter((task) => task !== 'restart').slice(0, 3)]],
])(
  'two runners take tasks from opposite ends of the task list, unless a task is prioritized (prioritized task: %s)',
  (first, taken) => {
    const job = new GradingJob<FakeRunner>(manifest, { folder: '', first })
    const one = { kill: () => undefined }
    const other = { kill: () => undefined }
    expect([one, other, one, other].map((runner) => job.next(runner))).toEqual(taken)
  },
)

test("one runner grades all of a challenge's medals, so that they can share their runs", () => {
  const job = new GradingJob<FakeRunner>({ ...manifest, challengeOf: '03-gossip' }, { folder: '' })
  const first = { kill: () => undefined }
  const second = { kill: () => undefined }
  expect([job.next(first), job.next(second), job.next(first)]).toEqual([tasks[0], undefined, tasks[1]])
})
