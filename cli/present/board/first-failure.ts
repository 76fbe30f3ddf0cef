import { mkdir, mkdtemp, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import type { SubmittedFiles } from '../../../compiler/labs/lab-code.ts'
import { safeFileName } from '../../../course/labs/submission/helper-files.ts'
import { Grader } from '../../grading/grader.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import type { TaskVerdict } from '../../grading/report.ts'
import { tryRemoveFolder } from '../../shared/remove-folder.ts'

const callTimeoutMs = 4000
const totalTimeoutMs = 60_000

/** Checks code in the grader's sandbox, one submission at a time, which leaves the other cores to the slides. */
export class FailureFinder {
  readonly #grader = new Grader({ concurrency: 1 })
  readonly #closed = new AbortController()
  #queue: Promise<unknown> = Promise.resolve()

  /** Resolves to the first of the manifest's tasks that fails, or to undefined if all pass or the finder is closed. */
  find(manifest: Manifest, files: SubmittedFiles): Promise<TaskVerdict | undefined> {
    const result = this.#queue.then(() => this.#check(manifest, files))
    this.#queue = result.catch(() => undefined)
    return result
  }

  async close(): Promise<void> {
    this.#closed.abort()
    await this.#queue
    await this.#grader.close()
  }

  async #check(manifest: Manifest, files: SubmittedFiles): Promise<TaskVerdict | undefined> {
    if (this.#closed.signal.aborted) return undefined
    const folder = await mkdtemp(join(tmpdir(), 'peerlab-board-'))
    const found = new AbortController()
    let failure: TaskVerdict | undefined
    try {
      await writeFiles(folder, files)
      const report = await this.#grader.grade(manifest, {
        folder,
        diagrams: true,
        stopOnSandboxLoss: true,
        timeout: callTimeoutMs,
        totalTimeout: totalTimeoutMs,
        signal: AbortSignal.any([found.signal, this.#closed.signal]),
        onVerdict: (verdict) => {
          if (verdict.status === 'passed') return
          failure ??= verdict
          if (verdict.task !== manifest.tasks.at(-1)!.id) found.abort()
        },
      })
      // Code that doesn't load has a report, but no verdicts.
      const failedTask = report.tasks.find(({ status }) => status !== 'passed')
      return failure ?? (failedTask && { ...failedTask, task: failedTask.id })
    } finally {
      tryRemoveFolder(folder)
    }
  }
}

/** Skips any path that could leave the directory. */
async function writeFiles(folder: string, files: SubmittedFiles): Promise<void> {
  for (const [path, text] of Object.entries(files)) {
    if (!path.split('/').every((name) => safeFileName.test(name))) continue
    await mkdir(dirname(join(folder, path)), { recursive: true })
    await writeFile(join(folder, path), text)
  }
}
