import { passedTasks } from '../grading/report.ts'
import { exitOnSignals } from '../shared/batch/stop-signals.ts'
import type { Context } from '../shared/context.ts'
import { exitCodes } from '../shared/failure.ts'
import type { Output } from '../shared/output.ts'
import { drawScreen, screenOf } from './check-screen.ts'
import { LabChecker } from './lab-checker.ts'
import { ProgressFile } from './progress.ts'
import { resolveLab } from './resolve-lab.ts'
import { suggestResubmitting } from './report-progress.ts'
import { resolveSession, type LabSession, type RoomOptions } from './room.ts'

export interface CheckOptions extends RoomOptions {
  /** The language to switch to. */
  readonly lang?: string
}

/** Implements `peerlab lab check`, which explains the first failing task and reports the result in the exit code. */
export async function checkLab(
  { out, plain }: Context,
  lab: string | undefined,
  options: CheckOptions = {},
): Promise<void> {
  exitOnSignals()
  const session = resolveSession(options)
  const checker = LabChecker.open(out, resolveLab(lab, new ProgressFile()), options.lang)
  if (lab === undefined) checker.noteChangedLabs()
  try {
    const onChange = (): void => out.line(drawScreen(screenOf(checker, out), out, plain))
    await checker.check({ signal: new AbortController().signal, isWatching: false, onChange })
    if (session !== undefined) await compareWithSession(out, session, checker)
    const hasPassed = checker.state.report?.tasks.every(({ status }) => status === 'passed')
    process.exitCode = hasPassed ? exitCodes.done : exitCodes.checksFailed
  } finally {
    await checker.close()
  }
}

async function compareWithSession(out: Output, session: LabSession, checker: LabChecker): Promise<void> {
  const { manifest, state } = checker
  const receipt = await checker.receipt
  if (receipt === undefined) return
  const { trackChecks } = await import('./checks-digest.ts')
  const tasksPassed = passedTasks(state.report ?? { tasks: [] }).length
  const notice =
    trackChecks(manifest, session)(receipt.checks) ??
    suggestResubmitting(manifest.id, tasksPassed, receipt.submitted?.receipts)
  if (notice !== undefined) out.line(`\n${notice}`)
}
