/**
 * The CLI resolves its workspace once, at load time. So tests that choose which labs it has, or edit them, load a
 * second copy of the CLI's modules with a workspace of their own.
 */
import { cpSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { registerHooks } from 'node:module'
import { join } from 'node:path'
import { afterEach, beforeEach } from 'vitest'
import type * as Progress from '../../../cli/labs/progress.ts'
import type * as Main from '../../../cli/main.ts'
import { findManifest } from '../../../cli/grading/lab/manifest.ts'
import { starterText } from '../../../cli/grading/lab/starter.ts'
import { projectRoot } from '../../../cli/shared/project.ts'
import { terminal, type TerminalOptions } from './terminal.ts'
import { createTempDir } from '../../support/temp-dir.ts'

const cliUrl = new URL('../../../cli/', import.meta.url).href
const copySuffix = '?workspace'
/**
 * These modules don't depend on the workspace. Sharing them lets tests spy on `Grader` and use `instanceof` on errors.
 */
const shared = /^(?:grading\/(?!lab\/)|shared\/(?:failure|format|output)\.ts)/

registerHooks({
  resolve(specifier, context, next) {
    const found = next(specifier, context)
    const isCopied = found.url.startsWith(cliUrl) && !shared.test(found.url.slice(cliUrl.length))
    const isOfCopy = context.parentURL?.endsWith(copySuffix) === true && found.url.endsWith('.ts')
    return isCopied && isOfCopy ? { ...found, url: found.url + copySuffix } : found
  },
})

/** This directory only exists while a test is running. */
export const workspace = createTempDir()
rmSync(workspace, { recursive: true })

/** Imports a module, by its path within `cli`, from the copy of the CLI that uses {@link workspace}. */
export async function inWorkspace<Module>(path: string): Promise<Module> {
  return (await import(`${cliUrl}${path}${copySuffix}`)) as Module
}

const { env } = process
process.env = { ...env, PEERLAB_WORKSPACE: workspace }
await inWorkspace('shared/project.ts').finally(() => (process.env = env))

const { runCommandLine } = await inWorkspace<typeof Main>('main.ts')
const { ProgressFile } = await inWorkspace<typeof Progress>('labs/progress.ts')

/** The student's progress in the workspace. */
export const progress = new ProgressFile()

/** Runs a command line in the workspace. A string is split on single spaces. */
export async function runCli(line: string | string[], options: TerminalOptions = {}) {
  const context = terminal(options)
  process.exitCode = undefined
  return { code: await runCommandLine(Array.isArray(line) ? line : line.split(' '), context), ...context.captured }
}

/** Starts each test with a workspace that contains only these labs' starter files. */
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

/** Lists a directory in the workspace. */
export const namesIn = (...path: readonly string[]): string[] => readdirSync(join(workspace, ...path)).sort()
