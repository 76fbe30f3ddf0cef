import inspector from 'node:inspector'
import { basename, dirname } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { SearchRun } from '@peerlab/engine/judging'
import { addDigests } from '../../course/labs/passes.ts'
import { Grader } from '../grading/grader.ts'
import { readManifestsFor, type Manifest } from '../grading/lab/manifest.ts'
import { withFuzzer } from '../grading/lab/with-fuzzer.ts'
import { trackDigest } from '../labs/outdated.ts'
import { ProgressFile, type LabProgress } from '../labs/progress.ts'
import { workspaceRoot } from '../shared/project.ts'
import { replayForDebugger } from './debugger-replay.ts'
import type { Lab } from './index.js'
import { labTasks } from './lab-tasks.ts'
import { CheckFailure, runTask, type LabWork, type TaskOutcome } from './run-task.ts'
import { importVitest } from './running-vitest.ts'
import { failureMessage, failureScreen, successMessage, taskMessage } from './task-text.ts'

const { afterAll, inject, TestRunner, vi } = await importVitest('index')

const missingPluginWarning =
  "Vitest is running without Peerlab's plugin, so an infinite loop in your own tests would hang it.\n" +
  `Run it in ${workspaceRoot}, with peerlab() from "peerlab/vitest/plugin" among its plugins.`

/** Documented in index.d.ts. */
export function openLab(testFileUrl: string): Lab {
  const testFile = fileURLToPath(testFileUrl)
  const manifest = manifestOf(testFile)
  const work: LabWork = { manifest, folder: dirname(testFile), grader: new Grader({ concurrency: 1 }) }
  afterAll(() => work.grader.close())
  // The grader limits steps and CPU time. A wall-clock limit would fail correct code on a busy machine or at a breakpoint.
  vi.setConfig({ testTimeout: 0 })
  if (!inject('hasPeerlabPlugin')) console.warn(missingPluginWarning)
  const passed = new Set<string>()
  return {
    tasks: labTasks(manifest),
    check: ({ id }) => checkTask(work, id, passed),
    async replay(run) {
      if (!Number.isSafeInteger(run?.seed))
        throw new TypeError(
          `lab.replay() needs a run with a seed.\nTo get one, run: npx peerlab lab fuzz ${manifest.id}`,
        )
      const task = `fuzzer-${run.seed}`
      const fuzzer = { ...work, manifest: withFuzzer(manifest, task) }
      const { verdict, printed, frames } = await testTask(fuzzer, task, run as SearchRun)
      if (verdict !== undefined) throw new CheckFailure(`${failureMessage({ verdict, printed })}\n`, frames)
    },
  }
}

/** @param passed The tasks that have passed in this run, which this updates. */
async function checkTask(work: LabWork, task: string, passed: Set<string>): Promise<void> {
  const { manifest } = work
  const terminal = inject('peerlabTerminal')
  const meta = terminal && TestRunner.getCurrentTest()?.meta
  const readDigest = trackDigest(work.folder, manifest)
  const { verdict, printed, frames } = await testTask(work, task)
  recordResult(manifest, task, verdict === undefined, readDigest())
  if (verdict === undefined) {
    const success = successMessage(manifest, [...passed.add(task)])
    if (meta && success) meta.peerlabSuccess = success
    return
  }
  const failure = { verdict, printed }
  if (meta) meta.peerlabFailure = failureScreen(manifest, failure, [...passed], terminal)
  throw new CheckFailure(`${failureMessage(failure)}\n\n${taskMessage(manifest, task)}\n`, frames)
}

/** Runs a task, and lets an attached debugger step through it. */
async function testTask(work: LabWork, task: string, replay?: SearchRun): Promise<TaskOutcome> {
  const outcome = await runTask(work, task, { withRun: inspector.url() !== undefined, replay })
  const { verdict, printed, run } = outcome
  if (run !== undefined) {
    console.log(
      verdict === undefined
        ? 'This task passes. Replaying its last run for the debugger.'
        : `Replaying this failure for the debugger:\n${failureMessage({ verdict, printed: '' })}`,
    )
    await replayForDebugger(work, run)
  } else if (verdict === undefined && printed !== '') console.log(printed)
  return outcome
}

function manifestOf(testFile: string): Manifest {
  const [manifest] = readManifestsFor([basename(dirname(testFile))])
  if (manifest !== undefined) return manifest
  throw new Error(
    `${testFile} isn't in the directory of an installed lab.\n` +
      'Keep it next to the lab\'s manifest.json. To list the labs, run "npx peerlab lab list".',
  )
}

/** Lets `lab hint`, `lab next`, and `lab list` follow a student who only uses Vitest. */
function recordResult({ id: lab, tasks }: Manifest, task: string, hasPassed: boolean, digest: string): void {
  const progress = new ProgressFile()
  const before = progress.of(lab)
  const passed = tasks.map(({ id }) => id).filter((id) => (id === task ? hasPassed : before.passed.includes(id)))
  const change = (saved: LabProgress): LabProgress => ({
    ...saved,
    passed,
    digests: addDigests(saved, hasPassed ? [task] : [], digest),
  })
  if (before.passed.includes(task) !== hasPassed) progress.update(lab, change)
  // A run of every lab mustn't change which one the student last worked on.
  else if (hasPassed && before.digests?.[task] !== digest) progress.amend(lab, change)
}
