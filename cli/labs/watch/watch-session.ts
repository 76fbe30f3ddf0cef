import { createInterface } from 'node:readline/promises'
import { messageOf } from '../../../shared/contain.ts'
import { safeText } from '../../../shared/safe-text.ts'
import { helpLimits } from '../../../stage/protocol/lab-board.ts'
import { LabReporter, type CheckResult, type ReporterStatus } from '../../../stage/protocol/lab-reporter.ts'
import type { Manifest } from '../../grading/lab/manifest.ts'
import type { Output } from '../../shared/output.ts'
import { trackChecks } from '../checks-digest.ts'
import { suggestResubmitting } from '../report-progress.ts'
import type { LabSession } from '../room.ts'

const prompts = [
  ['name', 'Your name: '],
  ['seat', 'Where are you sitting? '],
  ['question', 'Your question (optional): '],
] as const

/** Connects `lab watch` to the presenter's lab board. */
export class WatchSession {
  readonly #lab: string
  readonly #reporter: LabReporter
  readonly #compareChecks: ReturnType<typeof trackChecks>
  readonly #onChange: () => void
  /** The next request starts from these answers, so that a failed one loses nothing. */
  readonly #answers = { name: '', seat: '', question: '' }
  #status: ReporterStatus = {}
  #tasksPassed = 0

  /** @param onChange called when `notice` changes */
  constructor(session: LabSession, manifest: Manifest, onChange: () => void) {
    const { address, from, name = '' } = session
    const lab = manifest.id
    this.#compareChecks = trackChecks(manifest, session)
    this.#lab = lab
    this.#answers.name = name
    this.#onChange = onChange
    this.#reporter = new LabReporter(address, { from, lab }, (status) => this.#update(() => (this.#status = status)))
  }

  get isWaiting(): boolean {
    return this.#status.queuePosition !== undefined
  }

  get notice(): string | undefined {
    const outdated = this.#compareChecks(this.#status.checks)
    const notices = [
      outdated && `${outdated}\nPress q first, and start lab watch again afterward.`,
      this.#describeStatus(),
    ]
    return notices.filter(Boolean).join('\n') || undefined
  }

  #describeStatus(): string | undefined {
    const { problem, queuePosition, isHelpOffered, submitted } = this.#status
    if (problem !== undefined) return safeText(problem).split('\n')[0]
    if (queuePosition !== undefined) return `You asked for help, and you're number ${Number(queuePosition)} in line.`
    if (isHelpOffered) return 'The presenter is offering to help. Press ? to say where you are.'
    return suggestResubmitting(this.#lab, this.#tasksPassed, submitted?.receipts)
  }

  report(result: CheckResult): void {
    this.#update(() => (this.#tasksPassed = result.passed?.length ?? 0))
    void this.#reporter.report(result)
  }

  /** Prompts for a request and sends it. Returns a notice if it wasn't sent. */
  async ask(out: Output, error: string): Promise<string | undefined> {
    out.line('Ask for help. Only the presenter sees your answers and your current error.')
    out.line(out.dim('Press Ctrl+C to cancel.'))
    const terminal = createInterface({ input: process.stdin, output: process.stdout })
    const canceled = new AbortController()
    terminal.once('close', () => canceled.abort())
    try {
      for (const [field, prompt] of prompts) {
        const answer = terminal.question(prompt, { signal: canceled.signal })
        terminal.write(this.#answers[field])
        this.#answers[field] = await answer
      }
      await this.#reporter.ask({ ...this.#answers, error: error.slice(0, helpLimits.error) })
      this.#answers.question = ''
      return undefined
    } catch (problem) {
      return canceled.signal.aborted ? undefined : `Not sent. ${safeText(messageOf(problem))}`
    } finally {
      terminal.close()
    }
  }

  /** Returns a notice that says whether it worked. */
  withdraw(): Promise<string> {
    return this.#reporter.send({ help: null }).then(
      () => 'You left the help queue.',
      (problem: unknown) => safeText(messageOf(problem)),
    )
  }

  close(): void {
    this.#reporter.close()
  }

  #update(change: () => unknown): void {
    const before = this.notice
    change()
    if (this.notice !== before) this.#onChange()
  }
}
