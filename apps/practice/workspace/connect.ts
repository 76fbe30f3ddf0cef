/** Decides when this page syncs with the workspace that serves it. On a static site, it never does. */
import { remotePageName, workspaceIdName } from '../../../stage/protocol/lab-workspace.ts'
import { WorkStore, workStore } from '../../../ui/labs/code/work-store.ts'
import { readMetaTag } from '../read-meta-tag.ts'
import { RemoteWorkspace } from './remote-workspace.ts'
import { WorkspaceSync, type SyncedLab, type SyncStatus } from './workspace-sync.ts'

const openLabIntervalMs = 500
const allLabsIntervalMs = 3000

let connection: WorkspaceSync | undefined

/** Returns undefined on a published site, and for a presenter's audience. The value is reactive. */
export function syncStatus(lab: string): SyncStatus | undefined {
  return readMetaTag(remotePageName) === undefined ? connection?.statuses.get(lab) : { kind: 'remote' }
}

export function restoreMissingFiles(lab: string): void {
  connection?.restoreMissingFiles(lab)
}

/** Sends the edits that haven't reached labs/ yet, without waiting for a sync. Returns whether there are any. */
export function sendWaitingEdits(labs: readonly SyncedLab[]): boolean {
  const waiting = labs.filter((lab) => Object.keys(connection?.waitingFiles(lab) ?? {}).length > 0)
  for (const lab of waiting) connection!.sendNow(lab)
  return waiting.length > 0
}

/** Resolves after the first sync, so that the page opens on the workspace's code and current task. */
export async function connectWorkspace(labs: readonly SyncedLab[]): Promise<void> {
  const id = readMetaTag(workspaceIdName)
  workStore.selectWorkspace(id)
  if (id === undefined) return
  const sync = new WorkspaceSync(new RemoteWorkspace(id), workStore)
  connection = sync
  const queued = new Set<SyncedLab>()

  async function request(wanted: readonly SyncedLab[]): Promise<void> {
    const isWaitingForLock = queued.size > 0
    for (const lab of wanted) queued.add(lab)
    if (isWaitingForLock || queued.size === 0) return
    await navigator.locks.request(`${workspaceIdName} ${id}`, () => {
      const batch = [...queued]
      queued.clear()
      return sync.sync(batch)
    })
  }

  function poll(wanted: readonly SyncedLab[]): void {
    void request(wanted.filter((lab) => !document.hidden || sync.hasUnsentChanges(lab)))
  }

  await request(labs)
  workStore.onWrite((written) => void request(labs.filter((lab) => lab.id === written && sync.hasUnsentChanges(lab))))
  const standaloneStore = new WorkStore(() => localStorage)
  for (const lab of labs) sync.importStandalone(lab, standaloneStore)
  setInterval(() => poll(labs.filter(isOpen)), openLabIntervalMs)
  setInterval(() => poll(labs), allLabsIntervalMs)
  document.addEventListener('visibilitychange', () => poll(labs))
}

function isOpen({ id }: SyncedLab): boolean {
  return location.hash.split('/')[0] === `#${id}`
}
