import { existsSync } from 'node:fs'
import { join } from 'node:path'

const commandsByLockFile = [
  ['pnpm-lock.yaml', 'pnpm add --save-dev --save-exact --ignore-scripts'],
  ['yarn.lock', 'yarn add --dev --exact'],
  ['bun.lock', 'bun add --dev --exact'],
] as const

/** Returns the command that pins these dev dependencies, with the package manager that installed the directory. */
export function addCommand(dir: string, versions: { readonly [name: string]: string }): string {
  const [, command] = commandsByLockFile.find(([file]) => existsSync(join(dir, file))) ?? []
  const packages = Object.entries(versions).map(([name, version]) => `${name}@${version}`)
  return `${command ?? 'npm install --save-dev --save-exact'} ${packages.join(' ')}`
}
