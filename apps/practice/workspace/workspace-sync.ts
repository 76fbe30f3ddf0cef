import { shallowReactive } from 'vue'
import type { LabSnapshot, LabWorkspace } from '../../../stage/protocol/lab-workspace.ts'
import type { Lab } from '../../../ui/labs/code/labs.ts'
import type { WorkStore } from '../../../ui/labs/code/work-store.ts'
import { changedFiles, withStarter, type Work } from '../../../ui/labs/code/work.ts'
import { addToHistory, isSameWork, mergeFromDisk, mergeStandalone } from './merge.ts'

export type SyncedLab = Pick<Lab, 'id' | 'starter'>

/** Unless it's `linked`, a lab's edits stay in the browser for now. */
export type SyncStatus = { readonly kind: 'linked' } | Exclude<LabSnapshot, { readonly kind: 'linked' }>

/**
 * Reconciles the browser's copy of the labs with a workspace. The editor only ever writes to the store, so an edit is
 * safe there until the server has it.
 */
export class WorkspaceSync {
  readonly statuses = shallowReactive(new Map<string, SyncStatus>())
  readonly #workspace: LabWorkspace
  readonly #store: WorkStore

  constructor(workspace: LabWorkspace, store: WorkStore) {
    this.#workspace = workspace
    this.#store = store
  }

  /** The first workspace to see standalone work continues from it, and the others get it in their history. */
  importStandalone(lab: SyncedLab, standaloneStore: WorkStore): void {
    const stored = standaloneStore.read(lab.id)
    if (stored === undefined) return
    const standalone = withStarter(stored, lab.starter)
    const { editedAt = 0 } = stored
    if (stored.importedEditAt !== editedAt) {
      const isSaved = this.#store.write(lab.id, mergeStandalone(this.#read(lab), standalone, lab.starter))
      if (isSaved) standaloneStore.write(lab.id, { ...stored, importedEditAt: editedAt })
    } else if (this.#store.read(lab.id) === undefined) {
      this.#store.write(lab.id, addToHistory(this.#read(lab), standalone))
    }
  }

  hasUnsentChanges(lab: SyncedLab): boolean {
    const work = this.#read(lab)
    return !isSameWork(work, work.synced ?? withStarter(undefined, lab.starter))
  }

  /** Reports failures in {@link statuses}. Calls mustn't overlap, even across tabs. */
  async sync(labs: readonly SyncedLab[]): Promise<void> {
    const snapshots = await this.#workspace.read(labs.map(({ id }) => id))
    for (const [index, lab] of labs.entries()) this.statuses.set(lab.id, await this.#syncLab(lab, snapshots[index]!))
  }

  async #syncLab(lab: SyncedLab, snapshot: LabSnapshot): Promise<SyncStatus> {
    if (snapshot.kind !== 'linked') return snapshot
    const stored = this.#read(lab)
    const merged = mergeFromDisk(stored, snapshot.work, lab.starter)
    if (merged !== stored) this.#store.write(lab.id, merged)
    return this.hasUnsentChanges(lab) ? await this.#send(lab, snapshot.revision) : { kind: 'linked' }
  }

  /** If the lab has changed on disk in the meantime, the next sync merges that change and tries again. */
  async #send(lab: SyncedLab, revision: string): Promise<SyncStatus> {
    const { files, passed, hints, guesses, synced, before } = this.#read(lab)
    const sent = { files, passed, hints, guesses }
    // Stored work can have files that the lab no longer has.
    const edits = Object.entries(changedFiles(synced?.files ?? lab.starter, files)).filter(
      ([name]) => name in lab.starter,
    )
    const work = { ...sent, files: Object.fromEntries(edits) }
    const result = await this.#workspace.write({ lab: lab.id, revision, work, needsBackup: before !== undefined })
    if (result.kind === 'failed') return result
    if (result.kind === 'written') {
      const latest = this.#read(lab) // The student may have kept typing.
      const isSavedFromBrowser = edits.length > 0 || latest.isSavedFromBrowser
      this.#store.write(lab.id, { ...latest, synced: sent, isSavedFromBrowser })
    }
    return { kind: 'linked' }
  }

  #read({ id, starter }: SyncedLab): Work {
    return withStarter(this.#store.read(id), starter)
  }
}
