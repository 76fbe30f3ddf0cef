import type { LabProgress, WorkspaceProgress } from '../../stage/labs/lab-progress.ts'
import { progressPath } from '../../stage/protocol/messages.ts'

/**
 * Fetches the progress that `peerlab lab` has saved on this computer, keyed by lab. It's empty if the site isn't served
 * by Peerlab.
 *
 * @param site the URL of the site's root
 */
export async function fetchTerminalProgress(site: string): Promise<WorkspaceProgress['labs']> {
  const response = await fetch(site + progressPath).catch(() => undefined)
  if (response?.headers.get('content-type')?.startsWith('application/json') !== true) return {}
  return ((await response.json()) as WorkspaceProgress).labs
}

/** Tells `peerlab lab list` which tasks pass in the browser, if Peerlab serves the site from this computer. */
export async function sendBrowserProgress(site: string, lab: string, passed: readonly string[]): Promise<void> {
  const url = site + progressPath
  const response = await fetch(url).catch(() => undefined)
  if (response?.headers.get('accept-post') !== 'application/json') return
  await fetch(url, { method: 'POST', body: JSON.stringify({ lab, passed }) }).catch(() => undefined)
}

/**
 * A student can work on a lab in the browser or in a terminal, so use the progress record that has more passing tasks,
 * or else the one that's current.
 */
export function bestProgress(one: LabProgress, other?: LabProgress): LabProgress {
  if (other?.passed === one.passed) return one.outdated ? other : one
  return other !== undefined && other.passed > one.passed ? other : one
}
