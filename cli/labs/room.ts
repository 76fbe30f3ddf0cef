import { randomBytes } from 'node:crypto'
import { statSync } from 'node:fs'
import { join } from 'node:path'
import { writeAtomically } from '../../shared/write-atomically.ts'
import { UsageError } from '../shared/failure.ts'
import { workspaceRoot } from '../shared/project.ts'
import { readText } from '../../shared/read-text.ts'

/** The workshop session that this computer has joined. */
export interface LabSession {
  /** The presenter's URL, such as `http://192.168.1.5:3030/`. */
  readonly address: string
  /** The random ID by which the presenter's server knows this workspace. */
  readonly from: string
  readonly name?: string | undefined
}

export interface RoomOptions {
  /** The presenter's address, or `none` to leave the session. */
  readonly session?: string
  readonly name?: string
}

const sessionFile = join(workspaceRoot, '.peerlab', 'room.json')
/** Long enough for a full-day workshop. By the next day, the address may belong to a different computer. */
const sessionTtlMs = 12 * 3_600_000

/** Saves any session options and returns the current session, or undefined if there isn't one. */
export function resolveSession({ session: address, name }: RoomOptions): LabSession | undefined {
  const { session: saved, from } = readSessionFile()
  if (address === 'none') {
    // The presenter knows this computer by its ID, so that outlasts the session.
    if (from !== undefined) save({ from })
    return
  }
  if (address === undefined && (name === undefined || saved === undefined)) return saved
  const room = {
    address: address === undefined ? saved!.address : parseAddress(address),
    from: from ?? randomBytes(12).toString('base64url'),
    name: name ?? saved?.name,
  }
  save(room)
  return room
}

/** The address on the projector has no `http://`, so the scheme is optional. */
export function parseAddress(text: string): string {
  const address = /^\w+:\/\//.test(text) ? text : `http://${text}`
  if (URL.canParse(address) && /^https?:$/.test(new URL(address).protocol)) return new URL('/', address).href
  throw new UsageError(
    `Invalid address "${text}" for --session.`,
    "Use the address on the presenter's screen (they can press q to show it), such as --session 192.168.1.5:3030",
  )
}

function save(session: Partial<LabSession>): void {
  writeAtomically(sessionFile, JSON.stringify(session), { mode: 0o600 })
}

function readSessionFile(): { readonly session?: LabSession; readonly from?: string } {
  try {
    const session = JSON.parse(readText(sessionFile)) as LabSession
    const isJoined = URL.canParse(session.address) && Date.now() - statSync(sessionFile).mtimeMs <= sessionTtlMs
    return { from: session.from, ...(isJoined && { session }) }
  } catch {
    return {}
  }
}
