/** Replaces the theme's module of the same name, so that lab demos run the code saved in this browser. */
import { labEntry } from '../../stage/protocol/messages.ts'
import type { LabCode } from '../../ui/labs/code/messages.ts'
import { workStore } from '../../ui/labs/code/work-store.ts'
import { withStarter } from '../../ui/labs/code/work.ts'
import { requireLoaded } from '../../ui/player/require-loaded.ts'
import type { SandboxedWorker } from '../../ui/sandbox/sandboxed-worker.ts'
import { Sandboxes } from '../../ui/sandbox/sandboxes.ts'
import { room } from '../../ui/room/room-state.ts'
import { siteAddress } from './addresses.ts'
import { strings } from './strings.ts'

export function startWorker(): Worker {
  return new Worker(new URL('../../ui/player/worker.ts', import.meta.url), { type: 'module' })
}

export const sandboxes = new Sandboxes(() =>
  requireLoaded(import('../../ui/labs/code/worker.ts?script').then((script) => script.default())),
)

const watchedLabs = new Set<string>()

export function startLabWorker(lab: string): SandboxedWorker {
  if (!watchedLabs.has(lab)) watchLab(lab)
  return sandboxes.take(compileSavedCode(lab).then((code) => ({ kind: 'runs', code })))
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
  const [{ labs }, { Compiler }] = await requireLoaded(
    Promise.all([import('../../ui/labs/code/labs.ts'), import('../../ui/labs/code/compiler.ts')]),
  )
  const lab = labs.find((each) => each.id === id)!
  const { files } = withStarter(workStore.read(id), lab.starter)
  const compiler = new Compiler()
  try {
    const { scripts, debugScripts, faults } = (await compiler.compile(files))!
    const [fault] = faults
    if (fault?.line === 0) throw new Error(fault.message)
    if (fault !== undefined) throw new Error(`${fault.file}, line ${fault.line}: ${fault.message}`)
    return { lab: id, scripts, debugScripts, class: lab.exports[0]!, source: files[lab.files[0]!]! }
  } finally {
    compiler.dispose()
  }
}

export const wayOut = (): string => strings.checkLabHint

export const playgroundAddress = (): string => siteAddress('#/playground')

export const embedAddress = (): string => siteAddress('embed')
