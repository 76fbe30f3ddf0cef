import { rmSync } from 'node:fs'
import { join } from 'node:path'
import type * as Main from '../../../cli/main.ts'
import { writeFiles } from '../support/class.ts'
import { terminal, type TerminalOptions } from '../support/terminal.ts'
import { inWorkspace, workspace } from '../support/workspace.ts'
import { normalizePaths } from '../../support/transcript.ts'

const { runCommandLine } = await inWorkspace<typeof Main>('main.ts')

/** Records what a student does in the workspace, and everything that the commands print. */
export class Transcript {
  #text = ''

  get text(): string {
    return `${normalizePaths(this.#text, { workspace }).trimEnd()}\n`
  }

  /** Records a screen of `lab watch`. */
  screen(heading: string, text: string | undefined): void {
    this.#text += `${`── ${heading} `.padEnd(80, '─')}\n${text}\n`
  }

  note(text: string): void {
    this.#text += `# ${text}\n`
  }

  /** Without `text`, deletes the file. */
  edit(note: string, path: string, text?: string): void {
    this.note(note)
    if (text === undefined) rmSync(join(workspace, path), { recursive: true })
    else writeFiles(workspace, { [path]: text })
  }

  async run(line: string, { dir = '', ...options }: TerminalOptions & { dir?: string } = {}): Promise<void> {
    const context = terminal({ plain: line.includes('--plain'), ...options })
    process.chdir(join(workspace, dir))
    process.exitCode = undefined
    const code = await runCommandLine(line.split(' ').filter(Boolean), context)
    const { out, err } = context.captured
    const command = `${dir}$ peerlab ${line}`.trim() + (code === 0 ? '' : `  [exit code ${code}]`)
    const output = out + err.replaceAll(/^(?=.)/gm, '[stderr] ')
    this.#text += `${command}\n${output}\n`
  }
}
