import { hash } from 'node:crypto'
import type { SubmittedFiles } from '../../compiler/labs/lab-code.ts'
import { reportFailure } from '../../shared/contain.ts'
import { RejectedRequestError } from '../http/parse-request.ts'
import { excerptLines, type CodePreview, type SentCode, type Spotlight } from '../protocol/lab-board.ts'
import type { Store } from '../session/store.ts'
import { sentTable, type SentRow } from './tables.ts'

/** Checks a volunteer's code up to its first failure. The code is untrusted, so this must use a sandbox. */
export type PreviewCode = (lab: string, files: SubmittedFiles) => Promise<CodePreview>

/** The code that volunteers have sent. It's checked in the background, so that a slide can run the best. */
export class CodeInbox {
  readonly #rows: Map<string, SentRow>
  readonly #previewCode: PreviewCode | undefined
  readonly #onScored: () => void
  /** Keyed by a row's files, which stay the same object when the row gets its score. */
  readonly #previews = new WeakMap<SubmittedFiles, Promise<CodePreview>>()
  readonly #attempted = new WeakSet<SubmittedFiles>()
  #isScoring = false
  #hasEnded = false

  constructor(store: Store, previewCode: PreviewCode | undefined, onScored: () => void) {
    this.#rows = sentTable(store)
    this.#previewCode = previewCode
    this.#onScored = onScored
  }

  add(key: string, row: Omit<SentRow, 'id'>): void {
    this.#rows.set(key, { ...row, id: hash('sha256', JSON.stringify(row), 'base64url') })
  }

  /** Checks the code that has no score yet, one at a time, so that a volunteer who resends adds no work to a queue. */
  async scoreAll(): Promise<void> {
    if (this.#isScoring || this.#previewCode === undefined) return
    this.#isScoring = true
    for (const [key, row] of this.#rows) {
      if (row.score !== undefined || this.#attempted.has(row.files)) continue
      this.#attempted.add(row.files)
      try {
        const { score } = await this.preview(row.id)
        if (this.#hasEnded) return
        if (score !== undefined && this.#rows.get(key) === row) this.#rows.set(key, { ...row, score })
        this.#onScored()
      } catch (error) {
        reportFailure("check a volunteer's code", error)
      }
    }
    this.#isScoring = false
  }

  end(): void {
    this.#hasEnded = true
  }

  list(lab: string): SentCode[] {
    return [...this.#rows.values()]
      .filter((row) => row.lab === lab)
      .map(({ id, number, name, score }) => ({ id, number, name, score }))
  }

  dismiss(id: string): void {
    for (const [key, row] of this.#rows) if (row.id === id) this.#rows.delete(key)
  }

  async preview(id: string): Promise<CodePreview> {
    const row = this.#find(id)
    if (this.#previewCode === undefined) throw new RejectedRequestError("This server can't check code.")
    const preview = this.#previews.getOrInsertComputed(row.files, (files) => this.#previewCode!(row.lab, files))
    preview.catch(() => this.#previews.delete(row.files))
    return await preview
  }

  /** The audience gets only the lines that are on the projector. */
  async excerpt(id: string, firstLine: number): Promise<Extract<Spotlight, { kind: 'code' }>> {
    const { lab } = this.#find(id)
    const { score: _score, ...preview } = await this.preview(id)
    const lines = preview.lines.slice(firstLine - 1, firstLine - 1 + excerptLines)
    return { kind: 'code', lab, id, code: { ...preview, lines, firstLine } }
  }

  #find(id: string): SentRow {
    const row = this.#rows.values().find((each) => each.id === id)
    if (row === undefined) throw new RejectedRequestError('This code was replaced or dismissed. Preview it again.')
    return row
  }
}
