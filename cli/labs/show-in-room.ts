import { once as eventOnce } from 'node:events'
import { foldersOf } from '../grading/lab/lab-folders.ts'
import type { Manifest } from '../grading/lab/manifest.ts'
import type { Context } from '../shared/context.ts'
import { formatCount } from '../shared/format.ts'
import { fileToEdit } from './next-step.ts'
import { resolveSession, type LabSession, type RoomOptions } from './room.ts'
import { currentLab, readLabFiles, requireSession, sendLabWork } from './upload.ts'
import { onSave } from './watch/on-save.ts'

/**
 * Implements `peerlab lab send`, which uploads the student's code so that the presenter can run it on the projector.
 */
export async function showInRoom({ out }: Context, id: string | undefined, options: RoomOptions): Promise<void> {
  const room = resolveSession(options)
  if (options.session === 'none') return out.line('Stopped sharing your lab progress with the presenter.')
  const lab = currentLab(id)
  const { participant, problem, fileCount } = await upload(room, lab, 'send')
  const others = fileCount > 1 ? ` and ${formatCount(fileCount - 1, 'other files')}` : ''
  out.line(`Sent ${fileToEdit(lab)}${others} to the presenter (${participant}), who can now show it on the projector.`)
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

interface Upload {
  /** The label that identifies this participant to the presenter. */
  readonly participant: string
  /** The compile error, if there is one. */
  readonly problem: string | undefined
  readonly fileCount: number
}

async function upload(room: LabSession | undefined, lab: Manifest, command: 'send' | 'join'): Promise<Upload> {
  const session = requireSession(room, `${command} ${lab.id}`)
  const work = { lab: lab.id, files: readLabFiles(lab), plays: command === 'join' }
  const { number, problem } = await sendLabWork(session, work)
  const { name } = session
  return {
    participant: name === undefined ? `number ${number}` : `${name}, number ${number}`,
    problem,
    fileCount: Object.keys(work.files).length,
  }
}
