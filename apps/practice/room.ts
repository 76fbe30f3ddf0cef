import { checksTag } from '../../stage/protocol/lab-files.ts'
import { readMetaTag } from './read-meta-tag.ts'

/** Whether a shared session served this page. */
export const isInSession = (): boolean => readMetaTag(checksTag) !== undefined

/** Returns the digest of the checks that this page came with, if a shared session served it. */
export function checksOfPage(lab: string): string | undefined {
  return (JSON.parse(readMetaTag(checksTag) ?? '{}') as { readonly [lab: string]: string })[lab]
}

/** Returns true if this browser last opened the lab with other checks. */
export function rememberChecks(lab: string, digest: string): boolean {
  const key = `peerlab.room.checks.${lab}`
  try {
    const previous = localStorage.getItem(key)
    localStorage.setItem(key, digest)
    return previous !== null && previous !== digest
  } catch {
    return false // Without storage, no results outlast the page.
  }
}

const computerIdKey = 'peerlab.room.from'
const cookieLifetimeSeconds = 365 * 24 * 3600

/**
 * Identifies this browser to the presenter. Unlike local storage, a cookie survives a restart on another port. Don't
 * keep the result, because two new tabs can each draw an ID, and only the last one stays.
 */
export function getComputerId(): string {
  const saved = document.cookie.split('; ').find((cookie) => cookie.startsWith(`${computerIdKey}=`))
  if (saved !== undefined) return saved.slice(computerIdKey.length + 1)
  const id = getOrCreateToken(computerIdKey)
  document.cookie = `${computerIdKey}=${id}; path=/practice; max-age=${cookieLifetimeSeconds}; samesite=strict`
  return id
}

/** Returns a random value that this browser remembers. If storage is unavailable, it lasts until the page reloads. */
export function getOrCreateToken(storageKey: string): string {
  const newId = crypto.getRandomValues(new Uint32Array(4)).join('')
  try {
    const id = localStorage.getItem(storageKey) ?? newId
    localStorage.setItem(storageKey, id)
    return id
  } catch {
    return (inMemoryTokens[storageKey] ??= newId)
  }
}
const inMemoryTokens: Record<string, string> = {}
