import { LabProblem } from '../../../compiler/labs/lab-file.ts'
import type { LabQuestions, QuestionRequest } from '../../../course/labs/exam/write-questions.ts'
import { Bundler } from '../../grading/bundler.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import { graderPrograms } from '../../grading/programs/programs.ts'
import { TaskRunner } from '../../grading/task-runner.ts'
import { cpuLimitPerCallMs } from '../../grading/time-limits.ts'
import { withTemporaryCopy } from '../../labs/grade-submission.ts'
import type { SubmittedFile } from '../submissions/lab-submission.ts'

const timeoutMs = 300_000

/** Writes questions about one program at a time, running it in the grader's sandbox. It never gets the hidden tests. */
export class Examiner {
  readonly #bundler = new Bundler()
  readonly #runner = new TaskRunner({})

  /** Returns undefined if the code doesn't compile, doesn't load, or exceeds one of the sandbox's limits. */
  async examine(
    manifest: Manifest,
    files: readonly SubmittedFile[],
    request: QuestionRequest,
  ): Promise<LabQuestions | undefined> {
    const programs = await graderPrograms()
    const deadline = performance.now() + timeoutMs
    const budget = { cpuMsPerCall: cpuLimitPerCallMs, deadline: () => deadline }
    try {
      this.#runner.warmUp(programs)
      const script = await withTemporaryCopy(files, (folder) => this.#bundler.bundle(folder, manifest.files[0]!))
      const load = await this.#runner.loadSubmission(programs, script!, { lab: manifest.id, key: undefined }, budget)
      if (load.response.kind !== 'loaded') return undefined
      const { response } = await this.#runner.send({ kind: 'exam', ...request }, budget)
      return response.kind === 'exam' ? response.exam : undefined
    } catch (error) {
      if (error instanceof LabProblem) return undefined
      throw error
    } finally {
      await this.#runner.disposeSandbox()
    }
  }

  /** Stops the thread and the processes, which would otherwise keep running. */
  async close(): Promise<void> {
    this.#bundler.close()
    await this.#runner.close()
  }
}
