/** Packs Peerlab, and runs commands in a directory where it's installed. */
import { execFileSync, execSync } from 'node:child_process'
import { existsSync, mkdirSync, rmSync } from 'node:fs'
import { delimiter, dirname, join } from 'node:path'
import { inject } from 'vitest'
import { readManifests } from '../../../cli/grading/lab/manifest.ts'
import { projectRoot } from '../../../cli/shared/project.ts'
import { isUntouchedLab } from '../../../course/labs/untouched.ts'
import project from '../../../package.json' with { type: 'json' }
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

/** The npm script that packs each of the smaller packages. */
const packScripts = {
  'peerlab-engine': 'pack:engine',
  'slidev-addon-peerlab': 'pack:slidev',
  'slidev-theme-peerlab': 'pack:slidev',
}

export const tarballNames = ['peerlab', ...Object.keys(packScripts)]

/** Returns the path of a package's tarball. The first test to ask for it packs it, for all files in this run. */
export function tarballOf(name: string): string {
  const folder = `${inject('starterWorkspace')}-tarballs`
  const file = join(folder, `${name}-${project.version}.tgz`)
  const command = name === 'peerlab' ? ['pack', '--pack-destination'] : ['run', packScripts[name], '--']
  mkdirSync(folder, { recursive: true })
  withPackLock(() => existsSync(file) || run(projectRoot, 'npm', '--silent', ...command, folder))
  return file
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
