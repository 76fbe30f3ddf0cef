import { hash } from 'node:crypto'
import type { SubmittedFiles } from '../../compiler/labs/lab-code.ts'
import { reportFailure } from '../../shared/contain.ts'
import { RejectedRequestError } from '../http/parse-request.ts'
import type { Job, JobContext, JobQueue } from '../labs/job-queue.ts'
import { excerptLines, type CodePreview, type CodeScore, type SentCode, type Spotlight } from '../protocol/lab-board.ts'
import type { Store } from '../session/store.ts'
import { sentTable, type SentRow } from './tables.ts'

/** Checks a volunteer's code up to its first failure. The code is untrusted, so this must use a sandbox. */
export type PreviewCode = (lab: string, files: SubmittedFiles, context: JobContext) => Promise<CodePreview>

/** The code that volunteers have sent. It's checked in the background, so that a slide can run the best. */
export class CodeInbox {
  readonly #rows: Map<string, SentRow>
  readonly #previewCode: PreviewCode | undefined
  readonly #queue: JobQueue
  readonly #onScored: () => void
  /** The check of each computer's latest code. */
  readonly #checks = new Map<string, Job<CodePreview>>()
  /** We don't save these, because the presenter may fix a check and restart. */
  readonly #scores = new WeakMap<SentRow, CodeScore>()

  constructor(store: Store, previewCode: PreviewCode | undefined, queue: JobQueue, onScored: () => void) {
    this.#rows = sentTable(store)
    this.#previewCode = previewCode
    this.#queue = queue
    this.#onScored = onScored
    for (const [key, row] of this.#rows) this.#check(key, row)
  }

  add(key: string, sent: Omit<SentRow, 'id'>): void {
    const row = { ...sent, id: hash('sha256', JSON.stringify(sent), 'base64url') }
    if (row.id === this.#rows.get(key)?.id) return
    this.#rows.set(key, row)
    this.#check(key, row)
  }

  list(lab: string): SentCode[] {
    return [...this.#rows.values()]
      .filter((row) => row.lab === lab)
      .map((row) => ({ id: row.id, number: row.number, name: row.name, score: this.#scores.get(row) }))
  }

  /** Returns the computer's key and the row that it had. */
  dismiss(id: string): [string, SentRow] {
    const [key, row] = this.#find(id)
    this.#rows.delete(key)
    this.#checks.get(key)?.cancel()
    this.#checks.delete(key)
    return [key, row]
  }

  async preview(id: string): Promise<CodePreview> {
    const [key, row] = this.#find(id)
    const check = this.#checks.get(key) ?? this.#check(key, row)
    if (check === undefined) throw new RejectedRequestError("This server can't check code.")
    check.promote()
    // The code may be replaced while we wait.
    return await check.result.finally(() => this.#find(id))
  }

  /** The audience gets only the lines that are on the projector. */
  async excerpt(id: string, file: string, firstLine: number): Promise<Extract<Spotlight, { kind: 'code' }>> {
    const { files, place, diagram } = await this.preview(id)
    const text = files.find(({ path }) => path === file)?.lines
    if (text === undefined) throw new RejectedRequestError("This code doesn't have that file. Preview it again.")
    const lines = text.slice(firstLine - 1, firstLine - 1 + excerptLines)
    const markedLine = place.isFault && place.file === file ? place.line : undefined
    return { kind: 'code', lab: this.#find(id)[1].lab, id, code: { file, lines, firstLine, markedLine, diagram } }
  }

  #check(key: string, row: SentRow): Job<CodePreview> | undefined {
    if (this.#previewCode === undefined) return undefined
    const check = this.#queue.add({ priority: 'board', owner: `check ${key}` }, (context) =>
      this.#previewCode!(row.lab, row.files, context),
    )
    this.#checks.get(key)?.cancel()
    this.#checks.set(key, check)
    check.result
      .then(({ score }) => {
        this.#scores.set(row, score)
        this.#onScored()
      })
      .catch((error: unknown) => {
        if (this.#checks.get(key) === check) this.#checks.delete(key)
        reportFailure("check a volunteer's code", error)
      })
    return check
  }

  #find(id: string): [string, SentRow] {
    const found = this.#rows.entries().find(([, row]) => row.id === id)
    if (found === undefined) throw new RejectedRequestError('This code was replaced or dismissed. Preview it again.')
    return found
  }
}
