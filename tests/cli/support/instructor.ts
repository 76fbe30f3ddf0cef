import { readFileSync, utimesSync } from 'node:fs'
import { join } from 'node:path'
import { unzipSync } from 'fflate'
import { writeFiles } from './class.ts'
import { pageText } from './page-text.ts'
import { call } from './peerlab.ts'
import { createTempDir } from '../../support/temp-dir.ts'
import { normalizePaths } from '../../support/transcript.ts'

/** Runs `peerlab class` in a temporary directory with the real grader, and records everything that it prints. */
export class Instructor {
  readonly #root = createTempDir()
  #transcript: string[] = []

  path(name: string): string {
    return join(this.#root, name)
  }

  write(files: { readonly [path: string]: string }, date?: string): void {
    writeFiles(this.#root, files)
    if (date === undefined) return
    for (const name of Object.keys(files)) utimesSync(this.path(name), new Date(date), new Date(date))
  }

  read(name: string): string {
    return readFileSync(this.path(name), 'utf8')
  }

  /** Adds a comment to the transcript. */
  note(text: string): void {
    this.#transcript.push(`# ${text}`)
  }

  /** Runs a command, in which double quotes group words. The transcript marks each line of stderr with `!`. */
  async run(command: string): Promise<void> {
    const args = Array.from(command.matchAll(/"([^"]*)"|\S+/g), ([word, quoted]) => quoted ?? word)
    const { code, stdout, stderr } = await call(['class', ...args], { cwd: this.#root })
    // A slow machine also logs its progress every ten seconds.
    const errors = stderr.replace(/^\d+ of \d+ [a-z ]+ \(\d+%\).*\n/gm, '').replace(/^.*\n/gm, '! $&')
    this.#transcript.push(`$ peerlab class ${command}\n${errors}${stdout}[exit code ${code}]\n`)
  }

  /** Returns what was printed since the last call. */
  takeTranscript(): string {
    return this.#normalize(this.#transcript.splice(0).join('\n'))
  }

  /** Returns each file under its name: a page as its text, and an archive as a list of its files. */
  show(...names: readonly string[]): string {
    return this.#normalize(names.map((name) => `==> ${name} <==\n${this.#render(name).trimEnd()}\n`).join('\n'))
  }

  #render(name: string): string {
    if (name.endsWith('.zip')) return Object.keys(unzipSync(readFileSync(this.path(name)))).join('\n')
    const text = name.endsWith('.html') ? pageText(this.read(name)) : this.read(name)
    // A summary or report ends with the sandbox's protections, which depend on the machine.
    return text.replace(/^(?:- )?Active sandbox protections.*/ms, '')
  }

  #normalize(text: string): string {
    return normalizePaths(text, { dir: this.#root })
      .replace(/[\dT:.-]+Z(,[^,]*,[^,]*,)\d+\.\d+\.\d+[^,]*/g, '<graded at>$1<version>')
      .replace(/(rader version )\d+\.\d+\.\d+(?:-[\w.]*\w)?/g, '$1<version>')
      .replaceAll('\r\n', '\n')
      .replaceAll('\uFEFF', '')
      .replace(/ +$/gm, '')
  }
}
