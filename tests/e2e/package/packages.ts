/** Packs Peerlab, and runs commands in a directory where it's installed. */
import { execFileSync, execSync } from 'node:child_process'
import { mkdirSync, readdirSync, rmSync } from 'node:fs'
import { delimiter, dirname, join } from 'node:path'
import { expect, inject } from 'vitest'
import { readManifests } from '../../../cli/grading/lab/manifest.ts'
import { projectRoot } from '../../../cli/shared/project.ts'
import { isUntouchedLab } from '../../../course/labs/untouched.ts'
import { createTempDir } from '../../support/temp-dir.ts'

/** Peerlab refuses to pack a student's work, so these tests can't run in a clone with edited labs. CI never skips them. */
export const isPackable = 'CI' in process.env || readManifests().every(({ id }) => isUntouchedLab(projectRoot, id))

export const typescript = join(projectRoot, 'node_modules', 'typescript', 'bin', 'tsc')

/** Mimics a user's shell: it has the same Node version as the tests, but none of the variables from our npm scripts. */
export const env = {
  ...Object.fromEntries(
    Object.entries(process.env).filter(
      ([name]) => !/^(?:npm_(?!config)|npm_config_local|NODE_(?!EXTRA)|VITE|PEERLAB_WORKSPACE)/i.test(name),
    ),
  ),
  PATH: [dirname(process.execPath), process.env['PATH']].join(delimiter),
  npm_config_audit: 'false',
  npm_config_prefer_offline: 'true',
  // These are npm 12's defaults, so our documented commands have to opt in to anything they need.
  npm_config_allow_git: 'none',
  npm_config_allow_remote: 'none',
}

export function run(cwd: string, program: string, ...args: readonly string[]): string {
  const options = { cwd, env, encoding: 'utf8' } as const
  // On Windows, npm and npx are batch files, so they need a shell and quoted arguments.
  return process.platform === 'win32' && /^np[mx]$/.test(program)
    ? execSync([program, ...args.map((each) => `"${each}"`)].join(' '), options)
    : execFileSync(program, args, options)
}

/** Equivalent to `npx peerlab`, without npx's startup time. */
export function peerlab(folder: string, ...args: readonly string[]): string {
  return run(folder, process.execPath, launcherIn(folder), ...args)
}

export const launcherIn = (folder: string): string =>
  join(folder, 'node_modules', 'peerlab', 'cli', 'bin', 'peerlab.js')

/** Creates a directory that's removed after the file's tests. */
export function scratchSpace() {
  const tempDir = createTempDir()
  function emptyFolder(name: string): string {
    mkdirSync(join(tempDir, name))
    return join(tempDir, name)
  }
  return { tempDir, emptyFolder }
}

/** Runs `npm pack` into an empty directory, and returns the tarball's path. */
export function packPeerlab(folder: string): string {
  withPackLock(() => run(projectRoot, 'npm', 'pack', '--silent', '--pack-destination', folder))
  const [file, ...others] = readdirSync(folder)
  expect(others).toEqual([])
  return join(folder, file!)
}

/** Runs one of the scripts that pack the smaller packages. */
export function packWith(script: string, folder: string): void {
  withPackLock(() => execFileSync(process.execPath, [join(projectRoot, 'cli', 'setup', 'packaging', script), folder]))
}

/** Packing rewrites the clone's build output, so two test files must not pack at once. */
function withPackLock(pack: () => unknown): void {
  const lock = `${inject('starterWorkspace')}-pack.lock`
  // mkdirSync returns undefined if the directory already exists.
  while (mkdirSync(lock, { recursive: true }) === undefined)
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 500)
  try {
    pack()
  } finally {
    rmSync(lock, { recursive: true })
  }
}
