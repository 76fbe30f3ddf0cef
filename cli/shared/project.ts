import { existsSync, readdirSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'

/** The folder that holds the whole project, wherever the command was called from. */
export const projectRoot = fileURLToPath(new URL('../..', import.meta.url))

/** Peerlab is a package of the folder in which somebody works, and no clone. */
export const isInstalled = /[\\/]node_modules[\\/]/.test(projectRoot)

/** Where the labs and the progress of whoever works on them are, unless PEERLAB_WORKSPACE says. */
export const workspaceRoot = process.env['PEERLAB_WORKSPACE'] ?? (isInstalled ? folderWithLabs() : projectRoot)

/** What `npm run pack:offline` makes. */
export const offlinePackage = join(projectRoot, 'stage', 'dist', 'peerlab.tgz')

/** The runs that the decks show: a package has the decks only as they are built. */
export const packedRuns = join(projectRoot, 'stage', 'dist', 'runs.json')

/** How to bring back what belongs to Peerlab and is missing or damaged. */
export const howToRepair = isInstalled
  ? 'Install the package of Peerlab again: npm install <file or address>'
  : `Run "npm ci" in ${projectRoot} and try again.`

/** The current folder, or the nearest one above in which `peerlab init` has written labs. */
function folderWithLabs(): string {
  const here = process.cwd()
  for (let folder = here; ; folder = dirname(folder)) {
    const labs = join(folder, 'labs')
    if (namesIn(labs).some((lab) => existsSync(join(labs, lab, 'manifest.json')))) return folder
    if (dirname(folder) === folder) return here
  }
}

function namesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder)
  } catch {
    return [] // there is none, or it is a file
  }
}
