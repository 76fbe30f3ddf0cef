import { randomBytes } from 'node:crypto'
import { mkdirSync, readFileSync, statSync, utimesSync, writeFileSync } from 'node:fs'
import type { IncomingMessage } from 'node:http'
import { join } from 'node:path'

/** A workshop's day, in ms. Somebody who has seen the key then has no use for it tomorrow. */
const lifetime = 12 * 3_600_000

/**
 * What makes a browser the leader's. It stays the same when the server is started again, so that the leader's windows and
 * phone lead on.
 */
export function leaderKey(workspace: string): string {
  const folder = join(workspace, '.peerlab')
  const file = join(folder, 'leader-key')
  try {
    const saved = readFileSync(file, 'utf8').trim()
    // A full disk leaves an empty file, and anyone could present with an empty token.
    if (saved !== '' && Date.now() - statSync(file).mtimeMs < lifetime) return saved
  } catch {
    // None yet.
  }
  const key = randomBytes(16).toString('base64url')
  try {
    mkdirSync(folder, { recursive: true })
    writeFileSync(file, key, { mode: 0o600 })
  } catch {
    // Nothing can be written here: then the next start has another one.
  }
  return key
}

/** The key stays good for another day: somebody leads with it. */
export function keepLeaderKey(workspace: string): void {
  const now = new Date()
  try {
    utimesSync(join(workspace, '.peerlab', 'leader-key'), now, now)
  } catch {
    // It could not be written either.
  }
}

/** Browsers keep one set of cookies for all ports of a computer. */
const cookieName = ({ socket }: IncomingMessage): string => `peerlab-${socket.localPort}`

/** Keeps the key in the browser, out of the address that everybody sees on the projector. */
export function keyCookie(request: IncomingMessage, key: string): string {
  return `${cookieName(request)}=${key}; Path=/; HttpOnly; SameSite=Strict`
}

/** Whether a browser has led before, with whichever key. */
export function hasSomeKey(request: IncomingMessage): boolean {
  return (request.headers.cookie ?? '').split('; ').some((cookie) => cookie.startsWith(`${cookieName(request)}=`))
}

export function hasKey(request: IncomingMessage, key: string): boolean {
  return (request.headers.cookie ?? '').split('; ').includes(`${cookieName(request)}=${key}`)
}
