/** If a workspace has another version of Vitest, a plain import would find Peerlab's own copy, which runs no test. */
import { existsSync, realpathSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { addCommand } from '../shared/add-command.ts'
import { projectRoot, workspaceRoot } from '../shared/project.ts'

interface EntryPoints {
  readonly index: typeof import('vitest')
  readonly config: typeof import('vitest/config')
  readonly node: typeof import('vitest/node')
}

// If the main script is Vitest's CLI or worker, Node resolves the package's own name before it tries the paths.
// An editor has its own script, which loads the workspace's Vitest.
const [, script = ''] = process.argv
const require = createRequire(existsSync(script) ? realpathSync(script) : import.meta.url)
const manifestPath = require.resolve('vitest/package.json', { paths: [process.cwd(), projectRoot] })
const { version } = require(manifestPath) as { readonly version: string }

/** Says why the labs can't run on this version, if they can't. Vitest 4.1 loads them, but garbles the tasks' titles. */
export const versionProblem = version.startsWith('5.')
  ? undefined
  : `Peerlab's labs require Vitest 5, but this is Vitest ${version}.\n` +
    `In ${workspaceRoot}, run: ${addCommand(workspaceRoot, { vitest: '5' })}`

export async function importVitest<Name extends keyof EntryPoints>(name: Name): Promise<EntryPoints[Name]> {
  if (versionProblem !== undefined) throw new Error(versionProblem)
  return (await import(pathToFileURL(join(manifestPath, '..', 'dist', `${name}.js`)).href)) as EntryPoints[Name]
}
