/**
 * npm's `prepare` script. npm runs it after installing a clone, and before packing one. We can't build the package in
 * `prepack`, because npm skips that script when it installs from a Git URL.
 *
 * An install doesn't start the CLI, so it succeeds even if it leaves out packages that the CLI needs.
 */
import { spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { isAbsolute } from 'node:path'
import { fileURLToPath } from 'node:url'
import { saveDownloadedStarters } from '../setup/save-downloaded-starters.js'

const prebuiltBranchHint = `
Building Peerlab from source, which takes several minutes. If that repository has a prebuilt branch (see "npm run pack:branch"),
you can install it in seconds by appending #package to the URL.
`

const root = fileURLToPath(new URL('../../', import.meta.url))
/** npm sets this variable while it installs the dependencies of a package from Git. */
const isGitInstall = process.env['_PACOTE_NO_PREPARE_'] !== undefined
/** npm sets this one to the directory that it's packing. When it only links a clone, the value is "null". */
const isPacking = isAbsolute(process.env['npm_package_resolved'] ?? '')

if (isGitInstall) writeToTerminal(prebuiltBranchHint)
if (isPacking) buildPackage()
else saveDownloadedStarters(root)

function buildPackage() {
  const launcher = fileURLToPath(new URL('peerlab.js', import.meta.url))
  const { status } = spawnSync(process.execPath, [launcher, 'prepare', '--package'], { stdio: 'inherit' })
  process.exitCode = status ?? 1
}

/** Writes directly to the terminal, because npm captures stdout and stderr while installing from git. */
function writeToTerminal(text) {
  try {
    writeFileSync(process.platform === 'win32' ? '\\\\.\\CONOUT$' : '/dev/tty', text)
  } catch {
    // There's no terminal, so no user is waiting for this hint.
  }
}
