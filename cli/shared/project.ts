import { existsSync, readdirSync, realpathSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { packageManagerOf } from './add-command.ts'

/** Peerlab's root directory, regardless of the current directory. */
export const projectRoot = fileURLToPath(new URL('../..', import.meta.url))

/** Whether Peerlab is running as an installed package rather than from a clone. */
export const isInstalled = /[\\/]node_modules[\\/]/.test(projectRoot)

/** The directory with the user's labs and progress. PEERLAB_WORKSPACE overrides it. */
export const workspaceRoot = process.env['PEERLAB_WORKSPACE'] ?? (isInstalled ? findWorkspace() : projectRoot)

/** The tarball that `npm run pack:offline` writes. */
export const offlinePackage = join(projectRoot, 'stage', 'dist', 'peerlab.tgz')

/** Lists the runs that the decks use, since an installed package doesn't include the decks' sources. */
export const packedRuns = join(projectRoot, 'stage', 'dist', 'runs.json')

/** The suggested fix when one of Peerlab's own files is missing or corrupt. */
export const reinstallHint = isInstalled
  ? `Reinstall the Peerlab package: ${packageManagerOf(workspaceRoot).add} <file or URL>`
  : `Run "npm ci" in ${projectRoot} and try again.`

/**
 * Returns the `node_modules/peerlab` in or above a directory that leads to this Peerlab, if there is one. It survives a
 * reinstall, whereas {@link projectRoot} may be in a package manager's store.
 */
export function findInstalledPath(dir: string): string | undefined {
  const path = resolve(dir, 'node_modules', 'peerlab')
  if (existsSync(path) && realpathSync(path) === realpathSync(projectRoot)) return path
  const parent = resolve(dir, '..')
  return parent === resolve(dir) ? undefined : findInstalledPath(parent)
}

/** Returns the nearest directory at or above the current one that contains labs, or else the current directory. */
function findWorkspace(): string {
  const cwd = process.cwd()
  for (let folder = cwd; ; folder = dirname(folder)) {
    const labs = join(folder, 'labs')
    if (readDirOrEmpty(labs).some((lab) => existsSync(join(labs, lab, 'manifest.json')))) return folder
    if (dirname(folder) === folder) return cwd
  }
}

function readDirOrEmpty(folder: string): readonly string[] {
  try {
    return readdirSync(folder)
  } catch {
    return [] // the path is missing or isn't a directory
  }
}
