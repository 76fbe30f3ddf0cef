import { messageOf } from '../../shared/contain.ts'
import { helpLimits, type HelpRequest } from './lab-board.ts'
import { labWorkPath, type LabWork, type LabWorkReceipt } from './messages.ts'

export type CheckResult = Pick<LabWork, 'passed' | 'failure' | 'error'>
export type HelpStatus = Pick<LabWorkReceipt, 'queuePosition' | 'isHelpOffered'>
/** `from` is read for each request, so it can be a getter. */
type Sender = Pick<LabWork, 'from' | 'lab' | 'simulated'>

export interface ReporterStatus extends HelpStatus, Pick<LabWorkReceipt, 'submitted' | 'checks'> {
  /** Why the last report didn't get through. */
  readonly problem?: string | undefined
}

/** The request got no response, so the server may or may not have handled it. */
export class NoResponseError extends Error {}

export const reportIntervalMs = 5000

/** How long to wait for a response, in ms. The server builds any files first, after those that arrived before them. */
export const timeoutFor = ({ files }: Pick<LabWork, 'files'>): number => (files === undefined ? 15_000 : 180_000)

/** Keeps one computer on the lab board while a lab is open, in a browser or in a terminal. */
export class LabReporter {
  readonly #url: URL
  readonly #sender: Sender
  readonly #onStatus: (status: ReporterStatus) => void
  readonly #timer: ReturnType<typeof setInterval>
  readonly #closed = new AbortController()
  #latest: CheckResult | undefined
  #delivered: CheckResult | undefined
  #isSyncing = false
  #isInQueue = false
  /** These still hold while the server is unreachable. */
  #lasting: Pick<ReporterStatus, 'submitted' | 'checks'> = {}

  /** @param address the presenter's URL */
  constructor(address: string, sender: Sender, onStatus: (status: ReporterStatus) => void) {
    this.#url = new URL(labWorkPath, address)
    this.#sender = sender
    this.#onStatus = onStatus
    this.#timer = setInterval(() => void this.#sync(), reportIntervalMs)
  }

  /** Sends a result, and keeps trying until it arrives or a newer one replaces it. Never rejects. */
  async report(result: CheckResult): Promise<void> {
    this.#latest = result
    await this.#sync()
  }

  /** Joins the help queue, or updates the request. Rejects with a message for the participant. */
  async ask(help: HelpRequest): Promise<void> {
    const { queuePosition } = await this.send({ help })
    if (queuePosition === undefined)
      throw new Error("The presenter's version of Peerlab has no help queue, so raise your hand instead.")
  }

  /** Rejects with a message for the participant. */
  async send(work: Omit<LabWork, keyof Sender>): Promise<LabWorkReceipt> {
    const response = await this.#post({ ...this.#sender, ...work, isWatching: true })
    if (response?.status === 409) throw new Error(await response.text())
    if (!response?.ok)
      throw new NoResponseError(
        `Couldn't reach the presenter at ${this.#url.host}. Check that you're on the same network.`,
      )
    const receipt = (await response.json()) as LabWorkReceipt
    const { queuePosition, isHelpOffered, submitted, checks } = receipt
    this.#isInQueue = queuePosition !== undefined
    this.#lasting = { submitted, checks }
    this.#onStatus({ queuePosition, isHelpOffered, ...this.#lasting })
    return receipt
  }

  close(): void {
    clearInterval(this.#timer)
    this.#closed.abort()
  }

  /** Returns undefined if the request fails or times out, or if the reporter closes. */
  async #post(work: LabWork): Promise<Response | undefined> {
    if (this.#closed.signal.aborted) return undefined
    // Safari 16 has no AbortSignal.any().
    const request = new AbortController()
    const abort = (): void => request.abort()
    AbortSignal.timeout(timeoutFor(work)).addEventListener('abort', abort)
    this.#closed.signal.addEventListener('abort', abort)
    try {
      return await fetch(this.#url, { method: 'POST', body: JSON.stringify(work), signal: request.signal })
    } catch {
      return undefined
    } finally {
      this.#closed.signal.removeEventListener('abort', abort)
    }
  }

  /** An error can quote the participant's code, so it leaves their computer only while they're asking for help. */
  #withoutPrivateError({ error, ...result }: CheckResult = {}): CheckResult {
    return this.#isInQueue && error ? { ...result, error: error.slice(0, helpLimits.error) } : result
  }

  /** One request at a time keeps the results in order. The server takes a repeated result for a new attempt. */
  async #sync(): Promise<void> {
    if (this.#isSyncing) return
    this.#isSyncing = true
    try {
      let result: CheckResult | undefined
      do {
        result = this.#latest
        const { needsResult } = await this.send(result === this.#delivered ? {} : this.#withoutPrivateError(result))
        this.#delivered = needsResult ? undefined : result
      } while (result !== this.#latest)
    } catch (error) {
      if (!this.#closed.signal.aborted) this.#onStatus({ problem: messageOf(error), ...this.#lasting })
    } finally {
      this.#isSyncing = false
    }
  }
}
