import { mistakesOf } from '../../grading/lab/contract-of.ts'
import { findManifest } from '../../grading/lab/manifest.ts'
import { mistakeFiles } from '../board/board-runs.ts'
import { WorkerPool } from '../workers/worker-pool.ts'
import { participantName } from './participant.ts'
import { SimulatedStudent, type LabScript, type TypicalBug } from './simulated-student.ts'

const bugCount = 3
/** Each student makes one attempt in this many ticks. */
const ticksPerAttempt = 8

/** The simulated audience's work on one lab. */
export class SimulatedLab {
  readonly lab: string
  readonly #workers = new WorkerPool()
  #students: readonly SimulatedStudent[] = []
  #tickCount = 0
  #hasEnded = false

  constructor(lab: string) {
    this.lab = lab
  }

  async start(url: string, count: number): Promise<void> {
    const script = await this.#writeScript().finally(() => this.#workers.close())
    if (this.#hasEnded) return
    this.#students = Array.from(
      { length: count },
      (_, number) => new SimulatedStudent(url, script, { number, name: participantName(number) }),
    )
    await Promise.all(this.#students.map((student) => student.start()))
  }

  /** Call this once a second. Errors are ignored, since the server may be restarting. */
  tick(shownRule: string | undefined): void {
    this.#tickCount++
    for (const [i, student] of this.#students.entries())
      if ((i + this.#tickCount) % ticksPerAttempt === 0) student.attempt(shownRule).catch(() => {})
  }

  end(): void {
    this.#hasEnded = true
    for (const student of this.#students) student.leave()
  }

  /** Runs the lab's first known-wrong solutions to learn which rules they break. */
  async #writeScript(): Promise<LabScript> {
    const manifest = findManifest(this.lab)
    const tasks = manifest.tasks.filter(({ tier }) => tier === 'core').map(({ id }) => id)
    const mistakes = (await mistakesOf(this.lab)).filter(({ task }) => tasks.includes(task))
    const bugs: TypicalBug[] = []
    const context = { signal: new AbortController().signal, isBackground: false }
    for (const mistake of mistakes.slice(0, bugCount)) {
      const rule = await this.#workers.run('findBrokenRule', [this.lab, mistake.name], context)
      bugs.push({ failure: { task: mistake.task, rule }, files: mistakeFiles(manifest, mistake) })
    }
    return { lab: this.lab, tasks, bugs }
  }
}
