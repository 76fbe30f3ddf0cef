import { existsSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { addCommand, npmInstall } from './add-command.ts'
import { ExecutionError } from './failure.ts'
import cli from '../package.json' with { type: 'json' }
import { findInstalledPath, isInstalled, projectRoot, workspaceRoot } from './project.ts'

/** Package names, each with the version that we test. */
type Versions = { readonly [name: string]: string }

/**
 * Packages that only a few commands need. The published package lists them as optional peer dependencies, which npm
 * doesn't install, so that students get a small download. A clone has all of them.
 */
export const optionalPackages: { readonly browser: Versions; readonly live: Versions } = {
  browser: { 'playwright-core': '1.66.1' },
  live: Object.fromEntries(
    Object.entries(cli.dependencies).filter(([name]) => /libp2p|multiformats|bittorrent/.test(name)),
  ),
}

/**
 * Throws an error with the install command if an installed Peerlab can't find all of these packages.
 *
 * @param feature The subject of the error message, such as `"peerlab live"`.
 */
export function requirePackages(feature: string, versions: Versions): void {
  const missing = describeMissingPackages(versions)
  if (missing === undefined) return
  const { what, count, fix } = missing
  throw new ExecutionError(`${feature} needs ${what}, which ${count === 1 ? "isn't" : "aren't"} installed.`, fix)
}

/** Returns undefined if Peerlab can import all of these packages. */
export function describeMissingPackages(versions: Versions): { what: string; count: number; fix: string } | undefined {
  const missing = Object.entries(versions).filter(([name]) => isInstalled && !canImport(name))
  if (missing.length === 0) return undefined
  const what = missing.length === 1 ? `the optional package ${missing[0]![0]}` : `${missing.length} optional packages`
  return { what, count: missing.length, fix: installHint(Object.fromEntries(missing)) }
}

function canImport(name: string): boolean {
  const dirs = createRequire(import.meta.url).resolve.paths(name) ?? []
  return dirs.some((dir) => existsSync(join(dir, name, 'package.json')))
}

/**
 * The packages must be installed alongside Peerlab. They're dev dependencies so that a published module doesn't inherit
 * them. They aren't pinned, because npm would then refuse a Peerlab that needs newer ones.
 */
function installHint(versions: Versions): string {
  const [dir = ''] = (findInstalledPath(workspaceRoot) ?? projectRoot).split(/[\\/]node_modules[\\/]/)
  if (existsSync(join(dir, 'package.json'))) return `In ${dir}, run: ${addCommand(dir, versions, { exact: false })}`
  const packages = Object.entries(versions).map(([name, version]) => `${name}@${version}`)
  return `Run: ${npmInstall} --global ${packages.join(' ')}`
}
