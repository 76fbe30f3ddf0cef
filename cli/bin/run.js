/** Runs the CLI in this process, which must be able to load TypeScript. */
import { enableCompileCache } from 'node:module'
import { fileURLToPath } from 'node:url'

const couldNotRun = 3
/** PowerShell's default execution policy blocks `npm.ps1`. */
const npm = process.platform === 'win32' ? 'npm.cmd' : 'npm'
const root = fileURLToPath(new URL('../../', import.meta.url))
const isInstalled = /[\\/]node_modules[\\/]/.test(root)

// Exit if the launcher is killed, so that this process isn't orphaned.
process.once('disconnect', () => process.exit())
process.channel?.unref()
try {
  enableCompileCache()
  if (!isInstalled) await warnAboutOutdatedLists()
  const { loadBuiltEngine } = await import('../shared/engine-build.ts')
  loadBuiltEngine()
  const { main } = await import('../main.ts')
  process.exitCode = await main(process.argv.slice(2))
} catch (error) {
  if (process.env['PEERLAB_DEBUG'] === '1') throw error
  console.error(`Error: Peerlab failed to start: ${String(error && error.message).split('\n')[0]}`)
  console.error(isInstalled ? 'Reinstall the Peerlab package.' : `Run "${npm} ci" in ${root} and try again.`)
  process.exitCode = couldNotRun
}

/** Without this warning, a module that a contributor has just added would seem not to exist. */
async function warnAboutOutdatedLists() {
  const { findOutdatedLists } = await import('../setup/outdated-lists.ts')
  const paths = [...findOutdatedLists(root).keys()]
  if (paths.length === 0) return
  console.error(`Warning: The lists of built-in modules are out of date: ${paths.join(', ')}`)
  console.error(`Run "${npm} run generate" in ${root} to update them.`)
}
