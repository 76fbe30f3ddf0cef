import { shallowReactive } from 'vue'
import { hashFile } from '../../../course/labs/hash-file.ts'
import { isHelperPath } from '../../../course/labs/submission/helper-files.ts'
import type { LabSnapshot, LabWorkspace } from '../../../stage/protocol/lab-workspace.ts'
import type { Files, Lab } from '../../../ui/labs/code/labs.ts'
import type { WorkStore } from '../../../ui/labs/code/work-store.ts'
import { allFiles, changedFiles, haveSameText, withStarter, type Work } from '../../../ui/labs/code/work.ts'
import { addToHistory, isSameWork, lastSynced, mergeFromDisk, mergeStandalone } from './merge.ts'

export type SyncedLab = Pick<Lab, 'id' | 'starter'>

/** Unless it's `linked`, a lab's edits stay in the browser for now. */
export type SyncStatus = LinkedStatus | Exclude<LabSnapshot, LinkedSnapshot> | { readonly kind: 'remote' }

interface LinkedStatus {
  readonly kind: 'linked'
  /** The files on disk, as we last read or wrote them. */
  readonly files: Files
  /** The lab's other files. We don't write them unasked, since Git or the student may have removed them on purpose. */
  readonly missing: readonly string[]
  readonly legacyEncoded: readonly string[]
  /** True while an edit is on its way, which is about to change `files`. */
  readonly isWriting?: boolean
  /** Why the browser's points and hints couldn't be saved. */
  readonly progressError?: string
}

type LinkedSnapshot = Extract<LabSnapshot, { readonly kind: 'linked' }>

/**
 * Reconciles the browser's copy of the labs with a workspace. The editor only ever writes to the store, so an edit is
 * safe there until the server has it.
 */
export class WorkspaceSync {
  readonly statuses = shallowReactive(new Map<string, SyncStatus>())
  readonly #workspace: LabWorkspace
  readonly #store: WorkStore
  readonly #labsToRestore = new Set<string>()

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
    return !isSameWork(work, lastSynced(work, lab.starter)) || Object.keys(unsentHelpers(work)).length > 0
  }

  /** Returns the files that should be on disk, but may not be. */
  waitingFiles(lab: SyncedLab): Files {
    const kind = this.statuses.get(lab.id)?.kind
    if (kind !== 'linked' && kind !== 'failed') return {}
    const work = this.#read(lab)
    const { files } = lastSynced(work, lab.starter)
    // If the student undid an edit that's still on its way, the earlier text has to follow it.
    const changed = {
      ...changedFiles(files, work.files),
      ...changedFiles({ ...files, ...work.unconfirmed }, work.files),
    }
    return keepLabFiles(lab, changed)
  }

  /** Sends the waiting files in one request, for a page that may not live through a sync. It can overlap with one. */
  sendNow(lab: SyncedLab): void {
    const files = this.waitingFiles(lab)
    const work = this.#read(lab)
    const { sentHashes = [], unconfirmed = {} } = work
    const added = hashFiles(files).filter((hash) => !sentHashes.includes(hash))
    if (added.length === 0) return
    const expectedHashes = [...hashFiles(lastSynced(work, lab.starter).files), ...hashFiles(unconfirmed), ...sentHashes]
    this.#store.write(lab.id, { ...work, sentHashes: [...sentHashes, ...added] })
    // The next sync finds out whether it arrived.
    void this.#workspace.replace({ lab: lab.id, files, expectedHashes, needsBackup: work.before !== undefined })
  }

  /** Makes the lab's next sync write the files that are missing on disk. */
  restoreMissingFiles(lab: string): void {
    this.#labsToRestore.add(lab)
  }

  /** Reports failures in {@link statuses}. Calls mustn't overlap, even across tabs. */
  async sync(labs: readonly SyncedLab[]): Promise<void> {
    const snapshots = await this.#workspace.read(labs.map(({ id }) => id))
    for (const [index, lab] of labs.entries()) this.statuses.set(lab.id, await this.#syncLab(lab, snapshots[index]!))
  }

  async #syncLab(lab: SyncedLab, snapshot: LabSnapshot): Promise<SyncStatus> {
    const isRestoring = this.#labsToRestore.delete(lab.id)
    if (snapshot.kind !== 'linked') return snapshot
    const stored = this.#read(lab)
    const merged = mergeFromDisk(stored, snapshot.work, lab.starter)
    const helpers = { ...snapshot.helpers, ...unsentHelpers(merged) }
    const work = haveSameText(merged.helpers ?? {}, helpers) ? merged : { ...merged, helpers }
    if (work !== stored) this.#store.write(lab.id, work)
    if (isRestoring || this.hasUnsentChanges(lab)) return await this.#send(lab, snapshot, isRestoring)
    // From now on, that text could only reach the disk through another program.
    if (work.unconfirmed !== undefined || work.sentHashes !== undefined)
      this.#store.write(lab.id, { ...this.#read(lab), unconfirmed: undefined, sentHashes: undefined })
    return linkedStatus(lab, snapshot)
  }

  /** If the lab has changed on disk in the meantime, the next sync merges that change and tries again. */
  async #send(lab: SyncedLab, snapshot: LinkedSnapshot, isRestoring: boolean): Promise<SyncStatus> {
    const work = this.#read(lab)
    const { files, passed, digests, hints, guesses, before } = work
    const base = lastSynced(work, lab.starter)
    const edits = keepLabFiles(lab, changedFiles(isRestoring ? snapshot.work.files : base.files, files))
    const helpers = unsentHelpers(work)
    const hasEdits = Object.keys({ ...edits, ...helpers }).length > 0
    const shown = this.statuses.get(lab.id)
    if (hasEdits && shown?.kind === 'linked') this.statuses.set(lab.id, { ...shown, isWriting: true })
    // Every write to the store starts another sync, so a retry must not repeat one.
    if (!haveSameText(edits, work.unconfirmed ?? {})) this.#store.write(lab.id, { ...work, unconfirmed: edits })
    const result = await this.#workspace.write({
      lab: lab.id,
      revision: snapshot.revision,
      work: { files: { ...helpers, ...edits }, passed, digests, hints, guesses },
      needsBackup: before !== undefined,
    })
    if (result.kind === 'failed') return result
    if (result.kind === 'outdated') return linkedStatus(lab, snapshot)

    const { progressError } = result
    const sent = { files, passed, digests, hints, guesses }
    const synced = progressError === undefined ? sent : { ...base, files }
    if (hasEdits || !isSameWork(base, synced)) {
      const latest = this.#read(lab) // The student may have kept typing.
      const isSavedFromBrowser = hasEdits || latest.isSavedFromBrowser
      const unsent = Object.keys(changedFiles(helpers, unsentHelpers(latest)))
      this.#store.write(lab.id, {
        ...latest,
        synced,
        unconfirmed: undefined,
        unsentHelpers: unsent,
        isSavedFromBrowser,
      })
    }
    const status = linkedStatus(lab, snapshot, edits)
    return progressError === undefined || isSameWork(sent, synced) ? status : { ...status, progressError }
  }

  #read({ id, starter }: SyncedLab): Work {
    return withStarter(this.#store.read(id), starter)
  }
}

/** A helper that the code no longer imports, as after Undo, isn't worth saving. */
function unsentHelpers(work: Work): Files {
  const paths = work.unsentHelpers?.filter(isHelperPath) ?? []
  if (paths.length === 0) return {}
  return Object.fromEntries(Object.entries(allFiles(work)).filter(([path]) => paths.includes(path)))
}

/** Stored work can have files that the lab no longer has. */
function keepLabFiles({ starter }: SyncedLab, files: Files): Files {
  return Object.fromEntries(Object.entries(files).filter(([name]) => name in starter))
}

function hashFiles(files: Files): string[] {
  return Object.entries(files).map(([name, text]) => hashFile(name, text))
}

function linkedStatus(lab: SyncedLab, { work, legacyEncoded = [] }: LinkedSnapshot, written: Files = {}): LinkedStatus {
  const files = { ...work.files, ...written }
  return { kind: 'linked', files, missing: Object.keys(lab.starter).filter((name) => !(name in files)), legacyEncoded }
}
