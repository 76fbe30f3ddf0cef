import { existsSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'

interface PackageManager {
  readonly lockFiles: readonly string[]
  /** Installs what package.json lists. */
  readonly install: string
  readonly add: string
  /** Comes before `dev` and `exact` in the flags of `add`. */
  readonly flagPrefix: string
}

/** PowerShell's default execution policy blocks `npm.ps1`. */
export const npmInstall = `${process.platform === 'win32' ? 'npm.cmd' : 'npm'} install`
const npm = { lockFiles: ['package-lock.json'], install: npmInstall, add: npmInstall, flagPrefix: '--save-' }

const managers: readonly PackageManager[] = [
  // Without --ignore-scripts, pnpm fails until the user approves esbuild's install script.
  {
    lockFiles: ['pnpm-lock.yaml'],
    install: 'pnpm install --ignore-scripts',
    add: 'pnpm add --ignore-scripts',
    flagPrefix: '--save-',
  },
  { lockFiles: ['yarn.lock'], install: 'yarn install', add: 'yarn add', flagPrefix: '--' },
  { lockFiles: ['bun.lock', 'bun.lockb'], install: 'bun install', add: 'bun add', flagPrefix: '--' },
  npm,
]

/** Returns the command that adds these dev dependencies, with the package manager that installed the directory. */
export function addCommand(dir: string, versions: { readonly [name: string]: string }, { exact = true } = {}): string {
  const { add, flagPrefix } = packageManagerOf(dir)
  const packages = Object.entries(versions).map(([name, version]) => `${name}@${version}`)
  return [add, `${flagPrefix}dev`, ...(exact ? [`${flagPrefix}exact`] : []), ...packages].join(' ')
}

/** The nearest lock file decides, because a monorepo only has one at its root. A parent's counts if that's a project. */
export function packageManagerOf(dir: string): PackageManager {
  const start = resolve(dir)
  for (let each = start; ; each = dirname(each)) {
    const has = (file: string): boolean => existsSync(join(each, file))
    const found = managers.find(({ lockFiles }) => lockFiles.some(has))
    if (found !== undefined && (each === start || has('package.json'))) return found
    if (dirname(each) === each) return npm
  }
}
