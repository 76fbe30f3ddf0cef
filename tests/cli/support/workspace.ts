/**
 * The command finds its workspace once, when it is loaded. So tests that write into one load the modules of the command a
 * second time, with a workspace of their own: the progress of whoever runs the tests stays as it is.
 */
import { cpSync, mkdirSync, mkdtempSync, readdirSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { registerHooks } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach } from 'vitest'
import type * as Progress from '../../../cli/labs/progress.ts'
import type * as Main from '../../../cli/main.ts'
import { findManifest } from '../../../cli/grading/lab/manifest.ts'
import { starterText } from '../../../cli/grading/lab/starter.ts'
import { projectRoot } from '../../../cli/shared/project.ts'
import { terminal, type TerminalOptions } from './terminal.ts'

const command = new URL('../../../cli/', import.meta.url).href
const mark = '?workspace'
/** These do not depend on the workspace. Tests can spy on the one grader, and errors have one class. */
const shared = /^(?:grading\/(?!lab\/|bundle-sent)|shared\/(?:failure|format|output)\.ts)/

registerHooks({
  resolve(specifier, context, next) {
    const found = next(specifier, context)
    const isCopied = found.url.startsWith(command) && !shared.test(found.url.slice(command.length))
    const isOfCopy = context.parentURL?.endsWith(mark) === true && found.url.endsWith('.ts')
    return isCopied && isOfCopy ? { ...found, url: found.url + mark } : found
  },
})

/** It only exists during a test. */
export const workspace = mkdtempSync(join(realpathSync(tmpdir()), 'peerlab student '))
rmSync(workspace, { recursive: true })

/** A module of the command that works in {@link workspace}, by its path in `cli`. */
export async function inWorkspace<Module>(path: string): Promise<Module> {
  return (await import(`${command}${path}${mark}`)) as Module
}

const { env } = process
process.env = { ...env, PEERLAB_WORKSPACE: workspace }
await inWorkspace('shared/project.ts').finally(() => (process.env = env))

const { runCommandLine } = await inWorkspace<typeof Main>('main.ts')
const { ProgressFile } = await inWorkspace<typeof Progress>('labs/progress.ts')

/** What the student has done in the workspace. */
export const progress = new ProgressFile()

/** Runs a command in the workspace. Its words have one space between them. */
export async function typed(line: string, options: TerminalOptions = {}) {
  const context = terminal(options)
  process.exitCode = undefined
  return { code: await runCommandLine(line.split(' '), context), ...context.said }
}

/** Each test of the file begins with these labs as students get them, and with nothing else. */
export function beginWithLabs(...ids: readonly string[]): void {
  const labs = ids.map(findManifest).map((lab) => ({ ...lab, texts: lab.files.map((file) => starterText(lab, file)) }))
  beforeEach(() => {
    mkdirSync(join(workspace, 'labs'), { recursive: true })
    for (const { id, files, texts } of labs) {
      cpSync(join(projectRoot, 'labs', id, 'manifest.json'), join(workspace, 'labs', id, 'manifest.json'))
      for (const [i, file] of files.entries()) writeFileSync(join(workspace, 'labs', id, file), texts[i]!)
    }
  })
  afterEach(() => {
    if (process.cwd().startsWith(workspace)) process.chdir(projectRoot)
    rmSync(workspace, { recursive: true, force: true })
  })
}

/** The names in a folder of the workspace. */
export const namesIn = (...path: readonly string[]): string[] => readdirSync(join(workspace, ...path)).sort()
