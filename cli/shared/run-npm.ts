import { execFileSync } from 'node:child_process'

/** Runs npm in a folder, as if nobody had called it from elsewhere, and returns what it prints. */
export function runNpm(folder: string, ...args: readonly string[]): string {
  // npm is a script on Windows: that takes a shell, and a shell takes quotes.
  const isWindows = process.platform === 'win32'
  const { npm_config_local_prefix: _, ...env } = process.env
  return execFileSync('npm', isWindows ? args.map((each) => `"${each}"`) : args, {
    cwd: folder,
    env,
    encoding: 'utf8',
    shell: isWindows,
    stdio: ['ignore', 'pipe', 'inherit'],
  })
}
