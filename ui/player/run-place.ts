/**
 * Defines where a player runs its simulations and where its links point. The practice site substitutes its own version.
 */
/// <reference types="vite/types/importMeta.d.ts" />
import type { LabCode } from '../../compiler/labs/lab-code.ts'
import {
  addressEntry,
  labCodePath,
  ownCodeQuery,
  privateLabsEntry,
  shownCodeEntry,
} from '../../stage/protocol/messages.ts'
import type { SandboxedWorker } from '../sandbox/sandboxed-worker.ts'
import { Sandboxes } from '../sandbox/sandboxes.ts'
import { room } from '../room/room-state.ts'
import { isServed } from '../room/served.ts'
import { requireLoaded } from './require-loaded.ts'
import { strings } from './strings.ts'

export function startWorker(): Worker {
  return new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' })
}

/** The sandboxes that run lab code. */
export const sandboxes = new Sandboxes(() =>
  requireLoaded(import('./worker.ts?script').then((script) => script.default())),
)

/**
 * Starts a sandboxed worker with a lab's code. A Peerlab server rereads the code from disk, and a published site uses
 * the starter code.
 */
export function startLabWorker(lab: string): SandboxedWorker {
  return sandboxes.take(fetchLabCode(lab))
}

/** The audience follows the slides, but not the playground, where a presenter may be debugging a solution. */
const isInPlayground = (): boolean => isServed && location.hash.startsWith('#/playground')

async function fetchLabCode(lab: string): Promise<LabCode> {
  const query = isInPlayground() ? ownCodeQuery : ''
  const response = await fetch(`${import.meta.env.BASE_URL}${labCodePath(lab)}${query}`)
  if (!response.ok) throw new Error(`The lab "${lab}" isn't available on this site.`)
  return (await response.json()) as LabCode
}

/** Tells the student how to recover from a failed run. Saving reruns the demo only if it runs the file on disk. */
export function wayOut(lab: string): string {
  if (typeof room.get(shownCodeEntry)?.[lab] === 'number') return strings.chooseOtherCode
  const followsSaves = isInPlayground() || (isServed && room.get(privateLabsEntry) !== true)
  return followsSaves ? strings.repairLab(lab) : strings.checkLab(lab)
}

/** Returns a playground URL that other people can open. */
export function playgroundAddress(): string | undefined {
  return `${siteAddress()}${isServed ? '' : '#/'}playground`
}

/** Returns the base URL of the pages that embed a single demo. */
export function embedAddress(): string | undefined {
  return `${siteAddress()}embed`
}

export function labAddress(lab: string): string {
  return `${siteAddress()}practice/#${lab}`
}

/** The presenter's window usually has a localhost URL, so prefer the session's shared URL. */
function siteAddress(): string {
  const { hostname, origin, pathname } = location
  if (!isServed) return origin + pathname.replace(/[^/]*$/, '')
  const shared = /^(?:localhost|127\.|\[::1)/.test(hostname) ? room.get(addressEntry) : undefined
  return typeof shared === 'string' ? shared : `${origin}/`
}
