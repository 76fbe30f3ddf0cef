import { execFileSync, execSync, type ExecSyncOptionsWithStringEncoding } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { npmEnvironment } from './npm-environment.js'
import { createTempFolder } from './temp-folder.ts'

/** Runs npm in a directory and returns its stdout. It ignores the project directory of any parent npm process. */
export function runNpm(folder: string, ...args: readonly string[]): string {
  const options: ExecSyncOptionsWithStringEncoding = {
    cwd: folder,
    env: npmEnvironment(),
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
  }
  // On Windows, npm is a batch script, so it needs a shell and quoted arguments.
  return process.platform === 'win32'
    ? execSync(`npm ${args.map((each) => `"${each}"`).join(' ')}`, options)
    : execFileSync('npm', args, options)
}

/** Returns the tarball of a directory. `tar` would be faster, but the registry rejects its directory entries. */
export function npmPack(dir: string): Uint8Array {
  using outDir = createTempFolder('tarball')
  runNpm(dir, 'pack', '--ignore-scripts', '--no-json', '--loglevel=error', '--pack-destination', outDir.path)
  return readFileSync(join(outDir.path, readdirSync(outDir.path)[0]!))
}
