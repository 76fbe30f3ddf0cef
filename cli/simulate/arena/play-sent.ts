import { existsSync, mkdirSync, mkdtempSync, writeFileSync } from 'node:fs'
import { constants, setPriority, tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { fileURLToPath } from 'node:url'
import type { ArenaPlayer } from '../../../stage/arena-of-room.ts'
import { readText } from '../../../shared/read-text.ts'
import { endGroup, startGroup } from '../../grading/sandbox/process-group.ts'
import { foldersOf } from '../../grading/lab/lab-folders.ts'
import { workspaceRoot } from '../../shared/project.ts'
import { tidyUp } from '../../shared/remove-folder.ts'
import { fileName } from '../../grading/bundle-sent.ts'
import { attackerFile } from './players.ts'

const command = fileURLToPath(new URL('../../bin/run.js', import.meta.url))

/**
 * Lets files play that people in the room have sent, in a process that leaves the processor to the slides. Returns the result
 * as JSON.
 */
export async function playSent(lab: string, players: readonly ArenaPlayer[], seeds: number): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), 'peerlab-arena-'))
  try {
    const folders = players.map((player, i) => writePlayer(lab, player, join(folder, String(i))))
    const files = folders.length === 0 ? ['--only-samples'] : folders
    return await print(['arena', lab, '--json', '--seeds', `1..${seeds}`, ...files])
  } finally {
    tidyUp(folder)
  }
}

/** The name of the folder is that of the player, as far as it can be one. */
function writePlayer(lab: string, { name, files }: ArenaPlayer, parent: string): string {
  const folder = join(parent, name.replaceAll(/[\\/:*?"<>|]|^\.|\.$/g, '-'))
  mkdirSync(folder, { recursive: true })
  // Everybody has the attacker that was given. Only those who have changed it enter it.
  const given = join(foldersOf(lab).source, attackerFile)
  const isGiven = (file: string): boolean =>
    file === attackerFile && existsSync(given) && readText(given) === files[file]
  for (const [file, source] of Object.entries(files))
    if (fileName.test(file) && !isGiven(file)) writeFileSync(join(folder, file), source)
  return folder
}

async function print(args: readonly string[]): Promise<string> {
  const child = startGroup([process.execPath, command, ...args], {
    cwd: workspaceRoot,
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  try {
    if (child.pid !== undefined) setPriority(child.pid, constants.priority.PRIORITY_BELOW_NORMAL)
  } catch {
    // Some systems do not allow it.
  }
  try {
    const [result, said] = await Promise.all([text(child.stdout!), text(child.stderr!)])
    if (result.startsWith('{')) return result
    throw new Error(said.trim().split('\n').at(-1))
  } finally {
    endGroup(child)
  }
}
