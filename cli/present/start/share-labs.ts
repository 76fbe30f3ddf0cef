import { contain, isCanceled, messageOf } from '../../../shared/contain.ts'
import { RejectedRequestError } from '../../../stage/http/parse-request.ts'
import type { StageOptions } from '../../../stage/stage-options.ts'
import { findManifest, readManifests } from '../../grading/lab/manifest.ts'
import { digestOfChecks } from '../../labs/checks-digest.ts'
import type { Context } from '../../shared/context.ts'
import type { SharedLabs } from '../plan/presentation.ts'
import { warnAboutHandout } from '../plan/show-plan.ts'
import type { WorkerPool } from '../workers/worker-pool.ts'
import type { HandoutResult } from './hand-out-labs.ts'
import { labServices } from './lab-services.ts'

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
): Pick<StageOptions, 'labs' | 'labFiles' | 'scoreSubmission' | 'previewCode' | 'findExample'> {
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

  const reported = new Set<string>()
  /** Tells the presenter the first time that it's true. */
  function isEdited(id: string): boolean {
    if (digestOfChecks(findManifest(id)) === labs.get(id)?.checks) return false
    if (!reported.has(id))
      context.err.line(
        `You've changed the lab ${id}. Restart this command to give it to the participants, and to score it.`,
      )
    reported.add(id)
    return true
  }
  const warnAboutEdits = contain("read your labs' checks", () => added.forEach(isEdited))
  const timer = setInterval(warnAboutEdits, editPollIntervalMs).unref()
  signal.addEventListener('abort', () => clearInterval(timer))

  /** A worker reads the checks from the disk, so after an edit it could mix two versions of them. */
  async function unlessEdited<T>(id: string, job: () => Promise<T>): Promise<T> {
    if (!isEdited(id)) {
      const result = await job()
      if (!isEdited(id)) return result
      await workers.closeIdle()
    }
    throw new RejectedRequestError("The presenter is changing this lab's checks, and has to restart Peerlab first.")
  }
  const { scoreSubmission, previewCode, findExample } = labServices(workers)
  return {
    labs,
    labFiles: () => labFiles,
    scoreSubmission: (version, job) => unlessEdited(version.lab, () => scoreSubmission(version, job)),
    previewCode: (id, files, job) => unlessEdited(id, () => previewCode(id, files, job)),
    findExample: (id, failure, job) => unlessEdited(id, () => findExample(id, failure, job)),
  }
}
