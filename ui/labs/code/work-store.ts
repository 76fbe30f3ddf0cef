import { addVersions, workStorageKey, mergeWork, parseWork, type Work } from './work.ts'

export type WorkStorage = Pick<Storage, 'getItem' | 'setItem'>

const lastWorkspaceKey = 'peerlab.last-workspace'

/** Stores each lab's work in the browser, or in memory for as long as the storage is full or blocked. */
export class WorkStore {
  readonly #open: () => WorkStorage
  /** `storedText` is what the storage held when the write failed, so that we notice if another tab writes later. */
  readonly #unsaved = new Map<string, { readonly work: Work; readonly storedText: string | undefined }>()
  readonly #listeners = new Set<(lab: string) => void>()
  #workspace: string | undefined

  /** @param open may throw, as `localStorage` does when it's blocked */
  constructor(open: () => WorkStorage) {
    this.#open = open
  }

  /** Switches to a workspace's work, or with undefined, to standalone work. Call it before the first write. */
  selectWorkspace(id: string | undefined): void {
    if (id === this.#workspace) return
    this.#workspace = id
    this.#setItem(lastWorkspaceKey, id ?? '')
  }

  /** Selects the workspace that the practice site last selected, so that the book runs the same code. */
  resumeWorkspace(): void {
    this.#workspace = this.#getItem(lastWorkspaceKey) || undefined
  }

  storageKey(lab: string): string {
    return workStorageKey(lab, this.#workspace)
  }

  /** Reports this page's own writes, which cause no `storage` event. Returns a function that stops listening. */
  onWrite(listener: (lab: string) => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  /** The labs whose work will be lost when this page closes. */
  get unsavedLabs(): readonly string[] {
    return [...this.#unsaved.keys()]
  }

  /** Returns undefined if the lab has no work, or if its data is unreadable. */
  read(lab: string): Work | undefined {
    const text = this.#storedText(lab)
    const stored = text === undefined ? undefined : parseWork(text)
    const unsaved = this.#unsaved.get(lab)
    if (unsaved === undefined) return stored
    return stored === undefined || text === unsaved.storedText ? unsaved.work : mergeWork(unsaved.work, stored)
  }

  /** Returns the lab's stored text if it's damaged or in a format that we don't know. */
  readUnreadable(lab: string): string | undefined {
    const text = this.#storedText(lab)
    return text && parseWork(text) === undefined ? text : undefined
  }

  /**
   * Returns false if the write to storage failed. Unreadable data is kept in the version history instead of being
   * overwritten.
   */
  write(lab: string, work: Work): boolean {
    const unreadable = this.readUnreadable(lab)
    if (unreadable !== undefined) work = addVersions(work, [{ files: { 'unreadable.txt': unreadable } }])
    const isSaved = this.#setItem(this.storageKey(lab), JSON.stringify(work))
    if (isSaved) this.#unsaved.delete(lab)
    else this.#unsaved.set(lab, { work, storedText: this.#storedText(lab) })
    for (const listener of this.#listeners) listener(lab)
    return isSaved
  }

  #storedText(lab: string): string | undefined {
    return this.#getItem(this.storageKey(lab))
  }

  #getItem(key: string): string | undefined {
    try {
      return this.#open().getItem(key) ?? undefined
    } catch {
      return undefined
    }
  }

  #setItem(key: string, text: string): boolean {
    try {
      this.#open().setItem(key, text)
      return true
    } catch {
      return false
    }
  }
}

export const workStore = new WorkStore(() => localStorage)
// The book is prerendered in Node, which warns about any use of localStorage.
if ('document' in globalThis) workStore.resumeWorkspace()
