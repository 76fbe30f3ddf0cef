/** Runs the command in this process, which reads TypeScript. */
import * as nodeModule from 'node:module'
import { fileURLToPath, pathToFileURL } from 'node:url'

const couldNotRun = 3
/** PowerShell refuses the script `npm`. */
const npm = process.platform === 'win32' ? 'npm.cmd' : 'npm'
const folder = fileURLToPath(new URL('../../', import.meta.url))
const isInstalled = /[\\/]node_modules[\\/]/.test(folder)

export async function run() {
  // If the launcher is killed, this process must not stay behind.
  process.once('disconnect', () => process.exit())
  process.channel?.unref()
  try {
    nodeModule.enableCompileCache()
    if (!isInstalled) {
      const { listModules } = await import('../labs/course/list-modules.ts')
      for (const list of listModules(folder)) console.error(`${list} now has the new module as well.`)
    }
    const { loadBuiltEngine } = await import('../shared/engine-build.ts')
    loadBuiltEngine()
    const { main } = await import('../main.ts')
    process.exitCode = await main(process.argv.slice(2))
  } catch (error) {
    if (process.env['PEERLAB_DEBUG'] === '1') throw error
    console.error(`Error: Peerlab could not start: ${String(error && error.message).split('\n')[0]}`)
    console.error(isInstalled ? 'Install the package of Peerlab again.' : `Run "${npm} ci" in ${folder} and try again.`)
    process.exitCode = couldNotRun
  }
}

if (import.meta.url === pathToFileURL(process.argv[1]).href) await run()
