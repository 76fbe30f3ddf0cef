import { hash } from 'node:crypto'
import type { SubmittedFiles } from '../../compiler/labs/lab-code.ts'
import { RejectedRequestError } from '../http/parse-request.ts'
import { excerptLines, type CodePreview, type SentCode, type Spotlight } from '../protocol/lab-board.ts'
import type { Store } from '../session/store.ts'
import { sentTable, type SentRow } from './tables.ts'

/** Checks a volunteer's code up to its first failure. The code is untrusted, so this must use a sandbox. */
export type PreviewCode = (lab: string, files: SubmittedFiles) => Promise<CodePreview>

/** The code that volunteers have sent. None of it runs until the presenter previews it. */
export class CodeInbox {
  readonly #rows: Map<string, SentRow>
  readonly #previewCode: PreviewCode | undefined
  readonly #previews = new WeakMap<SentRow, CodePreview>()

  constructor(store: Store, previewCode: PreviewCode | undefined) {
    this.#rows = sentTable(store)
    this.#previewCode = previewCode
  }

  add(key: string, row: Omit<SentRow, 'id'>): void {
    this.#rows.set(key, { ...row, id: hash('sha256', JSON.stringify(row), 'base64url') })
  }

  list(lab: string): SentCode[] {
    return [...this.#rows.values()]
      .filter((row) => row.lab === lab)
      .map(({ id, number, name }) => ({ id, number, name }))
  }

  dismiss(id: string): void {
    for (const [key, row] of this.#rows) if (row.id === id) this.#rows.delete(key)
  }

  async preview(id: string): Promise<CodePreview> {
    const row = this.#find(id)
    if (this.#previewCode === undefined) throw new RejectedRequestError("This server can't check code.")
    const preview = this.#previews.get(row) ?? (await this.#previewCode(row.lab, row.files))
    this.#previews.set(row, preview)
    return preview
  }

  /** The audience gets only the lines that are on the projector. */
  async excerpt(id: string, firstLine: number): Promise<Extract<Spotlight, { kind: 'code' }>> {
    const { lab } = this.#find(id)
    const preview = await this.preview(id)
    const lines = preview.lines.slice(firstLine - 1, firstLine - 1 + excerptLines)
    return { kind: 'code', lab, id, code: { ...preview, lines, firstLine } }
  }

  #find(id: string): SentRow {
    const row = [...this.#rows.values()].find((each) => each.id === id)
    if (row === undefined) throw new RejectedRequestError('This code was replaced or dismissed. Preview it again.')
    return row
  }
}
