import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { readFileSync, renameSync, writeFileSync } from 'node:fs'
import type { ChildProcess } from 'node:child_process'
import { join } from 'node:path'
import { copyDirectory } from '../../../shared/copy-directory.ts'
import { findManifest } from '../../../cli/grading/lab/manifest.ts'
import { starterText } from '../../../cli/grading/lab/starter.ts'
import { projectRoot } from '../../../cli/shared/project.ts'
import { waitForExit, peerlab, start, type CommandResult } from '../../cli/support/peerlab.ts'
import { unusedPort } from '../../cli/support/ports.ts'
import { labsFolder } from '../../../cli/grading/lab/lab-folders.ts'
import { createTempDir } from '../../support/temp-dir.ts'

/** A temporary student workspace with a running slide server and an editable lab file. */
export class Student {
  readonly url: string
  readonly #workspace: string
  readonly #server: ChildProcess

  private constructor(url: string, workspace: string, server: ChildProcess) {
    this.url = url
    this.#workspace = workspace
    this.#server = server
  }

  /** Runs `peerlab start` for a deck. The workspace path deliberately contains spaces and a non-ASCII character. */
  static async with(deck: string): Promise<Student> {
    const workspace = createTempDir()
    copyDirectory(labsFolder, join(workspace, 'labs'))
    const port = await unusedPort()
    const env = { PEERLAB_WORKSPACE: workspace }
    const server = start(['start', deck, '--port', String(port), '--no-open'], { env })
    const output = await Promise.race([once(server.stdout!, 'data').then(String), waitForExit(server)])
    if (typeof output !== 'string') throw new Error(`The slide server didn't start: ${output.stderr}`)
    await fetch(`http://localhost:${port}/`) // Waits for the build of the decks.
    return new Student(`http://localhost:${port}/`, workspace, server)
  }

  /** Saves the lab file as an editor would, either in place or by renaming a temporary file over it. */
  save(text: string, method: 'in place' | 'by renaming' = 'in place'): void {
    const file = join(this.#workspace, 'labs', '03-gossip', 'gossip.ts')
    if (method === 'in place') {
      writeFileSync(file, text)
    } else {
      writeFileSync(`${file}.new`, text)
      renameSync(`${file}.new`, file)
    }
  }

  /** Runs the CLI in this workspace. */
  async peerlab(...args: readonly string[]): Promise<CommandResult> {
    return await peerlab(args, { env: { PEERLAB_WORKSPACE: this.#workspace } })
  }

  async dispose(): Promise<void> {
    const exited = this.#server.exitCode !== null || once(this.#server, 'exit')
    this.#server.kill('SIGINT')
    await exited
  }
}

export const starter = starterText(findManifest('03-gossip'), 'gossip.ts')
export const solution = readFileSync(join(projectRoot, 'solutions', '03-gossip', 'gossip.ts'), 'utf8')

/** Returns the hash that identifies this code in a replay link. */
export function codeHash(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 12)
}
