import { once as eventOnce } from 'node:events'
import { join } from 'node:path'
import { namesIn } from '../../shared/list-files.ts'
import { labWorkPath, type LabWork, type LabWorkReceipt } from '../../stage/protocol/messages.ts'
import type { Context } from '../shared/context.ts'
import { ExecutionError, UsageError } from '../shared/failure.ts'
import { readHelpers } from '../../course/labs/lab-directory.ts'
import { readText } from '../../shared/read-text.ts'
import { resolveLab } from './resolve-lab.ts'
import { foldersOf } from '../grading/lab/lab-folders.ts'
import { workingSource } from '../grading/lab/load-module.ts'
import type { Manifest } from '../grading/lab/manifest.ts'
import { fileToEdit } from './next-step.ts'
import { ProgressFile } from './progress.ts'
import { resolveSession, type LabSession, type RoomOptions } from './room.ts'
import { onSave } from './watch/on-save.ts'

/** A server on the local network should respond well within this time. */
const requestTimeoutMs = 10_000

/** The presenter's computer compiles Rust and Go before it responds, and its first build takes a while. */
const compileTimeoutMs = 180_000

/**
 * Implements `peerlab lab send`, which uploads the student's code so that the presenter can run it on the projector.
 */
export async function showInRoom({ out }: Context, id: string | undefined, options: RoomOptions): Promise<void> {
  const room = resolveSession(options)
  if (options.session === 'none') return out.line('Stopped sharing your lab progress with the presenter.')
  const lab = currentLab(id)
  const { participant, problem } = await upload(room, lab, 'send')
  out.line(`Sent ${fileToEdit(lab)} to the presenter (${participant}), who can now show it on the projector.`)
  if (problem !== undefined) out.line(`It doesn't compile, so the presenter will see this error: ${problem}`)
  out.line('To send a new version, run: npx peerlab lab send')
  out.line('Future checks will also share task and rule IDs. To stop sharing, run: npx peerlab lab send --session none')
}

/**
 * Implements `peerlab lab join`, which enters the student's code in the presenter's arena and uploads it on every save.
 */
export async function joinArena(
  { out, err }: Context,
  id: string | undefined,
  { once = false, ...options }: RoomOptions & { readonly once?: boolean },
): Promise<void> {
  const room = resolveSession(options)
  const lab = currentLab(id)
  const { participant } = await upload(room, lab, 'join')
  out.line(`Entered ${fileToEdit(lab)} in the arena (${participant}). The leaderboard is on the projector.`)
  if (once) return
  out.line(
    'Your file is sent again every time you save it. Press Ctrl+C to stop; your last version stays in the arena.',
  )
  const stop = onSave(foldersOf(lab.id).work, () => {
    upload(room, lab, 'join').then(
      () => out.line(`Sent at ${new Date().toLocaleTimeString()}.`),
      // Keep watching, because the next save may succeed.
      (error: unknown) => err.line(error instanceof Error ? error.message : String(error)),
    )
  })
  await Promise.race(['SIGINT', 'SIGTERM', 'SIGHUP'].map((signal) => eventOnce(process, signal)))
  stop()
}

function currentLab(id: string | undefined): Manifest {
  const progress = new ProgressFile()
  return resolveLab(id ?? progress.last, progress)
}

interface Upload {
  /** The label that identifies this participant to the presenter. */
  readonly participant: string
  /** The compile error, if there is one. */
  readonly problem: string | undefined
}

async function upload(room: LabSession | undefined, lab: Manifest, command: 'send' | 'join'): Promise<Upload> {
  const { id } = lab
  if (room === undefined) {
    throw new UsageError(
      'Missing --session address.',
      `Use the address on the presenter's screen (they can press q to show it): npx peerlab lab ${command} ${id} --session 192.168.1.5:3030`,
    )
  }
  const { from, name } = room
  const source = workingSource(lab)
  const files =
    source === undefined ? readLabFiles(lab) : Object.fromEntries(source.files.map(({ path, text }) => [path, text]))
  const work = { from, name, lab: id, files, plays: command === 'join' }
  const { number, problem } = await send(room, work, source === undefined ? requestTimeoutMs : compileTimeoutMs)
  return { participant: name === undefined ? `number ${number}` : `${name}, number ${number}`, problem }
}

async function send({ address }: LabSession, work: LabWork, timeoutMs: number): Promise<LabWorkReceipt> {
  const response = await fetch(new URL(labWorkPath, address), {
    method: 'POST',
    body: JSON.stringify(work),
    signal: AbortSignal.timeout(timeoutMs),
  }).catch((error: unknown) => {
    throw new ExecutionError(
      `Couldn't connect to ${address}`,
      "Check that you're on the presenter's network and that the address matches the one on their screen (they can press q to show it).",
      error,
    )
  })
  const text = await response.text()
  if (response.ok && text.startsWith('{')) return JSON.parse(text) as LabWorkReceipt
  if (response.status !== 409) {
    throw new ExecutionError(
      `The server at ${address} isn't a Peerlab session.`,
      "Check that the address matches the one on the presenter's screen (they can press q to show it).",
    )
  }
  const [reason = '', advice] = text.split('\n')
  throw new UsageError(reason, advice)
}

/** Returns the lab's own files and the helpers that they import. The server doesn't accept subdirectories. */
function readLabFiles(lab: Manifest): NonNullable<LabWork['files']> {
  const dir = foldersOf(lab.id).work
  const helpers = readHelpers(dir, lab)
  const names = namesIn(dir).filter((name) => lab.files.includes(name) || Object.hasOwn(helpers, name))
  return Object.fromEntries(names.map((name) => [name, readText(join(dir, name))]))
}
