import type { SubmittedFiles } from '../../../compiler/labs/lab-code.ts'
import { compileRule, type FailingTask } from '../../../stage/protocol/lab-board.ts'
import { LabReporter, type ReporterStatus } from '../../../stage/protocol/lab-reporter.ts'

/** A known-wrong solution, and the failure that its run showed. */
export interface TypicalBug {
  readonly failure: FailingTask
  readonly files?: SubmittedFiles
}

export interface LabScript {
  readonly lab: string
  /** The core tasks' IDs. */
  readonly tasks: readonly string[]
  /** The most common one comes first. */
  readonly bugs: readonly TypicalBug[]
}

/** What each of ten students starts with: a bug's index, a compile error, or no problem. */
const roles = [0, 'moving', 0, 1, 'compile', 'moving', 0, 2, 'moving', 'moving'] as const
const questions = ['', 'Why does the check expect this?', 'I read every hint. What am I missing?']
const seatsPerRow = 8
/** The chance of getting further with one attempt. */
const odds = { alone: 0.01, withHelp: 0.3, nextTask: 0.1, newBug: 0.3 }

/** Works through a lab for `rehearse --audience`. It starts partway in, so that the board fills at once. */
export class SimulatedStudent {
  readonly #script: LabScript
  readonly #number: number
  readonly #name: string
  readonly #random: () => number
  readonly #reporter: LabReporter
  #passedCount: number
  #bug: TypicalBug | undefined
  #status: ReporterStatus = {}
  #hasAsked = false

  /** @param identity its `number` is a zero-based index */
  constructor(url: string, script: LabScript, identity: { number: number; name: string }, random = Math.random) {
    const { number, name } = identity
    const { lab, tasks, bugs } = script
    this.#script = script
    this.#number = number
    this.#name = name
    this.#random = random
    const role = roles[number % roles.length]!
    const task = tasks[Math.floor(random() * tasks.length)]!
    if (role === 'compile') this.#bug = { failure: { task, rule: compileRule } }
    else if (role !== 'moving') this.#bug = bugs[role] ?? { failure: { task } }
    this.#passedCount = tasks.indexOf(this.#bug?.failure.task ?? task)
    const headStartMs = this.#bug === undefined ? 0 : (2 + 10 * random() ** 2) * 60_000
    const sender = { from: `simulated ${number}`, lab, simulated: { headStartMs } }
    this.#reporter = new LabReporter(url, sender, (status) => (this.#status = status))
  }

  async start(): Promise<void> {
    await this.#report()
    if (this.#bug === undefined) return
    // A second failing check shows the server that the student is trying.
    await this.#report()
    const { files } = this.#bug
    if (this.#number % 7 === 0) await this.#ask()
    if (files !== undefined && [2, 3].includes(this.#number)) await this.#reporter.send({ files, name: this.#name })
  }

  /** Makes one attempt. It's far more likely to succeed once the presenter has shown the rule or come over. */
  async attempt(shownRule: string | undefined): Promise<void> {
    if (this.#status.isHelpOffered) return await this.#ask()
    const { tasks, bugs } = this.#script
    if (this.#passedCount === tasks.length || this.#random() >= this.#chance(shownRule)) return
    this.#passedCount++
    const nextBug = bugs.find(({ failure }) => failure.task === tasks[this.#passedCount])
    this.#bug = this.#random() < odds.newBug ? nextBug : undefined
    this.#hasAsked = false
    await this.#report()
    if (this.#status.queuePosition !== undefined) await this.#reporter.send({ help: null })
  }

  leave(): void {
    this.#reporter.close()
  }

  #chance(shownRule: string | undefined): number {
    if (this.#bug === undefined) return odds.nextTask
    const wasHelped = this.#hasAsked && this.#status.queuePosition === undefined
    const isShown = shownRule !== undefined && shownRule === this.#bug.failure.rule
    return wasHelped || isShown ? odds.withHelp : odds.alone
  }

  #report(): Promise<void> {
    const passed = this.#script.tasks.slice(0, this.#passedCount)
    return this.#reporter.report({ passed, failure: this.#bug?.failure ?? null })
  }

  async #ask(): Promise<void> {
    const seat = `row ${1 + Math.floor(this.#number / seatsPerRow)} (simulated)`
    await this.#reporter.ask({
      name: this.#name,
      seat,
      question: questions[this.#number % questions.length]!,
      error: '',
    })
    this.#hasAsked = true
  }
}
