/** Replaces the theme's module of the same name, so that lab demos run the code saved in this browser. */
import { labEntry } from '../../stage/protocol/messages.ts'
import type { LabCode } from '../../ui/labs/code/messages.ts'
import { compileForPlayer, sandboxes } from '../../ui/labs/code/browser-runs.ts'
import { workStore } from '../../ui/labs/code/work-store.ts'
import { allFiles, withStarter } from '../../ui/labs/code/work.ts'
import { requireLoaded } from '../../ui/player/require-loaded.ts'
import type { SandboxedWorker } from '../../ui/sandbox/sandboxed-worker.ts'
import { room } from '../../ui/room/room-state.ts'
import { labAddress, siteAddress } from './addresses.ts'
import { strings } from './strings.ts'

export function startWorker(): Worker {
  return new Worker(new URL('../../ui/player/worker.ts', import.meta.url), { type: 'module' })
}

export { labAddress, sandboxes }

const watchedLabs = new Set<string>()

export function startLabWorker(lab: string): SandboxedWorker {
  if (!watchedLabs.has(lab)) watchLab(lab)
  return sandboxes.take(compileSavedCode(lab))
}

/** Updates the lab's entry whenever the practice site saves an edit, which makes players rerun the demo. */
function watchLab(lab: string): void {
  watchedLabs.add(lab)
  let version = 0
  room.say(labEntry(lab), version)
  addEventListener('storage', ({ key }) => {
    if (key === workStore.storageKey(lab)) room.say(labEntry(lab), ++version)
  })
}

/** Compiles the reader's saved files, or the starter code if no files are saved. Throws the first compile error. */
async function compileSavedCode(id: string): Promise<LabCode> {
  const { labs } = await requireLoaded(import('../../ui/labs/code/labs.ts'))
  const lab = labs.find((each) => each.id === id)!
  return compileForPlayer(lab, allFiles(withStarter(workStore.read(id), lab.starter)), labAddress(id))
}

export const wayOut = (): string => strings.checkLabHint

export const playgroundAddress = (): string => siteAddress('#/playground')

export const embedAddress = (): string => siteAddress('embed')
