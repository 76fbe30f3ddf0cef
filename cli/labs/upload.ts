/** Uploads a lab's files to the presenter, for the projector, the arena, or a grade. */
import { join } from 'node:path'
import type { SubmittedFiles } from '../../compiler/labs/lab-code.ts'
import { readHelpers } from '../../course/labs/lab-directory.ts'
import { namesIn } from '../../shared/list-files.ts'
import { readLabText } from '../../compiler/labs/lab-file.ts'
import { safeText } from '../../shared/safe-text.ts'
import { timeoutFor } from '../../stage/protocol/lab-reporter.ts'
import { labWorkPath, type LabWork, type LabWorkReceipt } from '../../stage/protocol/messages.ts'
import { foldersOf } from '../grading/lab/lab-folders.ts'
import { workingSource } from '../grading/lab/load-module.ts'
import type { Manifest } from '../grading/lab/manifest.ts'
import { ExecutionError, UsageError } from '../shared/failure.ts'
import { ProgressFile } from './progress.ts'
import { resolveLab } from './resolve-lab.ts'
import type { LabSession } from './room.ts'

export function currentLab(id: string | undefined): Manifest {
  const progress = new ProgressFile()
  return resolveLab(id ?? progress.last, progress)
}

/** @param command the start of the command to suggest, such as `send 03-gossip` */
export function requireSession(session: LabSession | undefined, command: string): LabSession {
  if (session !== undefined) return session
  throw new UsageError(
    'Missing --session address.',
    `Use the address on the presenter's screen (they can press q to show it): npx peerlab lab ${command} --session 192.168.1.5:3030`,
  )
}

/** Returns the files of the language that the student works in, with their helpers, by path from the main file. */
export function readLabFiles(lab: Manifest): SubmittedFiles {
  const source = workingSource(lab)
  if (source !== undefined) return Object.fromEntries(source.files.map(({ path, text }) => [path, text]))
  const dir = foldersOf(lab.id).work
  const names = namesIn(dir).filter((name) => lab.files.includes(name))
  return { ...Object.fromEntries(names.map((name) => [name, readLabText(join(dir, name))])), ...readHelpers(dir, lab) }
}

export async function sendLabWork(
  { address, from, name }: LabSession,
  work: Omit<LabWork, 'from' | 'name'>,
  timeoutMs = timeoutFor(work),
): Promise<LabWorkReceipt> {
  const init = { method: 'POST', body: JSON.stringify({ from, name, ...work }) }
  return (await requestJson(address, labWorkPath, init, timeoutMs)) as LabWorkReceipt
}

/** Throws an error for the participant if the server is unreachable or refuses. */
export async function requestJson(
  address: string,
  path: string,
  init: RequestInit,
  timeoutMs: number,
): Promise<unknown> {
  const { status, text } = await fetch(new URL(path, address), { ...init, signal: AbortSignal.timeout(timeoutMs) })
    .then(async (response) => ({ status: response.status, text: await response.text() }))
    .catch((error: unknown) => {
      throw new ExecutionError(
        `Couldn't connect to ${address}`,
        "Check that you're on the presenter's network and that the address matches the one on their screen (they can press q to show it).",
        error,
      )
    })
  if (status === 200 && text.startsWith('{')) return JSON.parse(text)
  if (status !== 409) {
    throw new ExecutionError(
      `The server at ${address} isn't a Peerlab session.`,
      "Check that the address matches the one on the presenter's screen (they can press q to show it).",
    )
  }
  const [reason = '', advice] = safeText(text).split('\n')
  throw new UsageError(reason, advice)
}
