import { randomBytes } from 'node:crypto'
import { statSync } from 'node:fs'
import { join } from 'node:path'
import { isChallengeId } from '../../course/labs/challenges.ts'
import { writeAtomically } from '../../shared/write-atomically.ts'
import type { CheckResult } from '../../stage/protocol/lab-reporter.ts'
import { labWorkPath, type LabWork } from '../../stage/protocol/messages.ts'
import { describeImprovement, type Receipt } from '../../stage/protocol/submissions.ts'
import { UsageError } from '../shared/failure.ts'
import { workspaceRoot } from '../shared/project.ts'
import { readText } from '../../shared/read-text.ts'

/** The workshop session that this computer has joined. */
export interface LabSession {
  /** The presenter's URL, such as `http://192.168.1.5:3030/`. */
  readonly address: string
  /** See {@link LabWork.from}. */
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

/** Returns a notice if a check has passed more tasks than any version that the student has submitted. */
export function suggestResubmitting(
  lab: string,
  tasksPassed: number,
  receipts?: readonly Receipt[],
): string | undefined {
  const improvement = isChallengeId(lab) ? undefined : describeImprovement(tasksPassed, receipts)
  return improvement && `${improvement} Run: npx peerlab lab submit ${lab}`
}

/**
 * Reports a single check's result to the presenter. We connect while the checks run and give up if the connection isn't
 * ready when they finish, so an unreachable server can't delay or fail a check.
 *
 * @param result Resolves to undefined if there's nothing to report.
 */
export function reportProgress(lab: string, result: Promise<CheckResult | undefined>): void {
  const room = resolveSession({})
  if (room === undefined) {
    result.catch(() => undefined) // The caller handles the rejection.
    return
  }
  // Importing node:http would also load Node's fetch implementation, which would slow down every check.
  const { Agent, request } = room.address.startsWith('https:')
    ? process.getBuiltinModule('node:https')
    : process.getBuiltinModule('node:http')
  const httpRequest = request(new URL(labWorkPath, room.address), { method: 'POST', agent: new Agent() })
  httpRequest.on('error', () => {}).on('response', (response) => response.resume())
  // Don't keep the process alive just to wait for the response.
  httpRequest.on('socket', (socket) => socket.once('connect', () => socket.unref()))
  httpRequest.flushHeaders()
  const { from } = room
  const send = (ids: CheckResult | undefined): void => {
    if (ids === undefined || httpRequest.socket?.readyState !== 'open') httpRequest.destroy()
    else httpRequest.end(JSON.stringify({ from, lab, ...ids } satisfies LabWork))
  }
  result.then(send, () => send(undefined))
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
