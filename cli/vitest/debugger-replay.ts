/** A debugger can't reach the grader's sandbox, so we repeat a run's handler calls in the test's own process. */
import { setTimeout } from 'node:timers/promises'
import { runInThisContext } from 'node:vm'
import type { FailingRun } from '@peerlab/engine/judging'
import type { LabExports } from '../../compiler/runtime/module-copies.ts'
import { breakpointDelayMs, buildDebugScript } from '../labs/debug/debug-script.ts'
import { perform, ReplaySubject } from '../labs/debug/replay.ts'
import type { LabWork } from './run-task.ts'

/** The verdict is final by now, so the time spent at a breakpoint can't change it. */
export async function replayForDebugger({ manifest, folder }: LabWork, run: FailingRun): Promise<void> {
  // Importing the file again for each node wouldn't do, because VS Code only maps the lines of its first copy.
  const { code, url } = await buildDebugScript(folder, manifest.files[0]!)
  const load = runInThisContext(code, { filename: url }) as () => LabExports
  await setTimeout(breakpointDelayMs)
  const subject = new ReplaySubject(load, run.together)
  for (const operation of run.operations) perform(subject, operation)
}
