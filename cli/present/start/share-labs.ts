import { contain, isCanceled, messageOf } from '../../../shared/contain.ts'
import type { StageOptions } from '../../../stage/stage-options.ts'
import { readManifests, readManifestsFor } from '../../grading/lab/manifest.ts'
import { digestOfChecks } from '../../labs/checks-digest.ts'
import type { Context } from '../../shared/context.ts'
import type { SharedLabs } from '../plan/presentation.ts'
import { warnAboutHandout } from '../plan/show-plan.ts'
import type { WorkerPool } from '../workers/worker-pool.ts'
import type { HandoutResult } from './hand-out-labs.ts'

interface ShareOptions extends SharedLabs {
  readonly answers: boolean
  /** Aborts when the server stops. */
  readonly signal: AbortSignal
}

const editPollIntervalMs = 3000

/** Takes the labs as they are now, for as long as the server runs. A half-finished edit mustn't reach the room. */
export function shareLabs(
  context: Context,
  workers: WorkerPool,
  { all, added, answers, signal }: ShareOptions,
): Pick<StageOptions, 'labs' | 'labFiles'> {
  const labs = new Map(
    readManifests().map((lab) => [lab.id, { ...lab, checks: digestOfChecks(lab), isFetched: added.includes(lab.id) }]),
  )
  const handout: Promise<HandoutResult> =
    added.length === 0
      ? Promise.resolve({ files: {} })
      : workers.run('handOutLabs', [added, { answers }], { signal, isBackground: false })
  const labFiles = handout
    .catch((error: unknown) => (isCanceled(error) ? undefined : { problem: messageOf(error) }))
    .then((result) => {
      if (result === undefined || 'problem' in result) return void warnAboutHandout(context, result)
      return { labs: all, files: result.files }
    })

  const unedited = new Set(added)
  const warnAboutEdits = contain("read your labs' checks", () => {
    for (const lab of readManifestsFor([...unedited])) {
      if (digestOfChecks(lab) === labs.get(lab.id)?.checks) continue
      unedited.delete(lab.id)
      context.err.line(
        `You've changed the checks of ${lab.id}. To give them to the participants, restart this command.`,
      )
    }
  })
  const timer = setInterval(warnAboutEdits, editPollIntervalMs).unref()
  signal.addEventListener('abort', () => clearInterval(timer))
  return { labs, labFiles: () => labFiles }
}
