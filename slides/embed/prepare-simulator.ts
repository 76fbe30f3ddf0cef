import type { Scenario } from '@peerlab/engine'
import { keepWorker } from '../theme/player/idle-worker.ts'
import type { Answer } from '../theme/player/messages.ts'
import { addScenario, scenarios } from './registry.ts'
import { setSimulator, startWorker } from './run-place.ts'
import type { SimulatorNews } from './simulator-news.ts'

/** `peerlab export element` puts the simulator's code into the same file, as a variable of this name. */
declare const peerlabSimulator: string | undefined
const isInside = typeof peerlabSimulator === 'string'

/** Otherwise it is a file beside this one. Where this is a module, who imports it says where that is. */
const own = (document.currentScript as HTMLScriptElement | null)?.src
let address = own?.match(/^(?:https?|file):/) ? new URL('simulator.js', own).href : undefined

let isReady: Promise<void> | undefined

/**
 * Loads the simulator, once for all demos of the page, and makes its scenarios known. Throws with what is missing.
 *
 * @param at its address; default: beside this script
 */
export function prepareSimulator(at?: string): Promise<void> {
  if (at !== undefined) address = new URL(at, document.baseURI).href
  isReady ??= prepare().catch((error: unknown) => {
    isReady = undefined
    throw error
  })
  return isReady
}

async function prepare(): Promise<void> {
  if (isInside) return await start(blobUrl(peerlabSimulator!))
  if (location.protocol === 'file:') throw new Error(needsServer)
  if (address === undefined) throw new Error(missing())
  try {
    // A worker's URL must be same-origin, which rules out CDNs and sandboxed frames, but it can import from anywhere.
    await start(blobUrl(`importScripts(${JSON.stringify(address)})`))
  } catch (error) {
    const isBlocked = error instanceof Error && error.message === blocked
    // The page's policy may allow workers from its own origin instead.
    await start(address).catch(() => {
      throw isBlocked ? error : new Error(missing())
    })
  }
}

async function start(url: string): Promise<void> {
  setSimulator(url)
  let worker: ReturnType<typeof startWorker>
  try {
    worker = startWorker()
  } catch {
    // Depending on the browser, a blocked worker either throws here or fires an error event without a message.
    throw new Error(blocked)
  }
  await new Promise<void>((resolve, reject) => {
    worker.onmessage = ({ data }: MessageEvent<Answer | SimulatorNews>) => {
      if (data.kind !== 'scenarios') return
      // A page's own scenario of the same name goes first.
      const names = new Set(scenarios.map(({ id }) => id))
      for (const scenario of data.scenarios) if (!names.has(scenario.id)) addScenario(scenario as Scenario)
      resolve()
    }
    worker.onerror = (event) => {
      event.preventDefault()
      worker.terminate()
      reject(new Error(event.message || blocked))
    }
  })
  keepWorker({ worker, lab: undefined, isReady: true })
}

const blobUrl = (code: string): string => URL.createObjectURL(new Blob([code], { type: 'text/javascript' }))

const blocked =
  'This page’s Content-Security-Policy blocks the simulator’s worker.\nAdd this directive to the policy: worker-src blob:'

const needsServer =
  'A page opened as a file cannot load the simulator. "npx peerlab export element" makes a script that includes it.'

const missing = (): string =>
  `The simulator could not be loaded from ${address ?? 'its file'}. Put it next to peerlab-demo.js.`
