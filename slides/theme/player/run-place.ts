/** Where a player's runs are made, and where their links lead. The practice site puts a file of its own in the place of this one. */
/// <reference types="vite/types/importMeta.d.ts" />
import type { LabCode } from '../../../stage/lab-code.ts'
import { addressEntry, labCodePath } from '../../../stage/messages.ts'
import type { SandboxedWorker } from '../sandbox/sandboxed-worker.ts'
import { Sandboxes } from '../sandbox/sandboxes.ts'
import { room } from '../stage-client/room-state.ts'
import { isServed } from '../stage-client/served.ts'
import { requireLoaded } from './require-loaded.ts'
import { strings } from './strings.ts'

export function startWorker(): Worker {
  return new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' })
}

/** For the files of labs. */
export const sandboxes = new Sandboxes(() =>
  requireLoaded(import('./worker.ts?script').then((script) => script.default())),
)

/** A worker that runs the file of a lab as it is now: a server reads it anew, a published site has the starter. */
export function startLabWorker(lab: string): SandboxedWorker {
  return sandboxes.take(fetchLabCode(lab))
}

async function fetchLabCode(lab: string): Promise<LabCode> {
  const response = await fetch(`${import.meta.env.BASE_URL}${labCodePath(lab)}`)
  if (!response.ok) throw new Error(`there is no lab ${lab} here`)
  return (await response.json()) as LabCode
}

/** What the author of a lab's file can do about a run that could not be made. Only a server sees it saved. */
export function wayOut(lab: string): string {
  return isServed ? strings.repairLab(lab) : strings.judgeLab(lab)
}

/** The address of the playground as others can open it. */
export function playgroundAddress(): string | undefined {
  return `${siteAddress()}${isServed ? '' : '#/'}playground`
}

/** Where the pages are that show one demo, in a frame of any page. */
export function embedAddress(): string | undefined {
  return `${siteAddress()}embed`
}

/** The leader's own window has an address that holds on that computer alone. */
function siteAddress(): string {
  const { hostname, origin, pathname } = location
  if (!isServed) return origin + pathname.replace(/[^/]*$/, '')
  const shared = /^(?:localhost|127\.|\[::1)/.test(hostname) ? room.get(addressEntry) : undefined
  return typeof shared === 'string' ? shared : `${origin}/`
}
