import { mkdirSync, writeFileSync } from 'node:fs'
import { constants, setPriority } from 'node:os'
import { dirname, join } from 'node:path'
import { text } from 'node:stream/consumers'
import { fileURLToPath } from 'node:url'
import type { ArenaPlayer } from '../../../stage/labs/session-arena.ts'
import { killGroup, spawnGroup } from '../../grading/sandbox/process-group.ts'
import { workspaceRoot } from '../../shared/project.ts'
import { safeFileName } from '../../../course/labs/submission/helper-files.ts'
import { createTempFolder } from '../../shared/temp-folder.ts'
import { attackerFile } from './players.ts'
import { isStarterText } from '../../grading/lab/is-starter-text.ts'
import { findManifest } from '../../grading/lab/manifest.ts'

const cliPath = fileURLToPath(new URL('../../bin/run.js', import.meta.url))

const nestedRustFile = /^(?:\w{1,100}\/){1,6}\w{1,100}\.rs$/

/**
 * Runs an arena with the audience's submissions and returns the result as JSON. It uses a low-priority child process so
 * that the slides stay responsive.
 */
export async function playAudienceSubmissions(
  lab: string,
  players: readonly ArenaPlayer[],
  seeds: number,
  signal?: AbortSignal,
): Promise<string> {
  using folder = createTempFolder('arena')
  const folders = players.map((player, i) => writePlayer(lab, player, join(folder.path, String(i))))
  const files = folders.length === 0 ? ['--only-bots'] : folders
  return await runCli(['arena', lab, '--json', '--seeds', `1..${seeds}`, ...files], signal)
}

/** Names the directory after the player, replacing any characters that aren't valid in a filename. */
function writePlayer(lab: string, { name, files }: ArenaPlayer, parent: string): string {
  const folder = join(parent, name.replaceAll(/[\\/:*?"<>|]|^\.|\.$/g, '-'))
  mkdirSync(folder, { recursive: true })
  // Every participant has a copy of the starter attacker, so an attacker only joins the arena if it has been modified.
  const isStarterAttacker = (file: string): boolean =>
    file === attackerFile && isStarterText(files[file]!, findManifest(lab), file)
  for (const [file, source] of Object.entries(files)) {
    if (!(safeFileName.test(file) || nestedRustFile.test(file)) || isStarterAttacker(file)) continue
    mkdirSync(dirname(join(folder, file)), { recursive: true })
    writeFileSync(join(folder, file), source)
  }
  return folder
}

async function runCli(args: readonly string[], signal?: AbortSignal): Promise<string> {
  const child = spawnGroup([process.execPath, cliPath, ...args], {
    cwd: workspaceRoot,
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  try {
    if (child.pid !== undefined) setPriority(child.pid, constants.priority.PRIORITY_BELOW_NORMAL)
  } catch {
    // Some systems don't allow changing a process's priority, and the arena also works at normal priority.
  }
  const stop = (): void => killGroup(child)
  signal?.addEventListener('abort', stop)
  try {
    const [result, stderr] = await Promise.all([text(child.stdout!), text(child.stderr!)])
    if (result.startsWith('{')) return result
    throw new Error(stderr.trim().split('\n').at(-1))
  } finally {
    signal?.removeEventListener('abort', stop)
    stop()
  }
}
