import { existsSync, readFileSync, realpathSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { assertPatchesApply } from '../../../course/decks/slidev-patches.ts'
import { directoriesFor } from '../../../shared/directories.ts'
import { addCommand, packageManagerOf } from '../../shared/add-command.ts'
import { ExecutionError } from '../../shared/failure.ts'
import { deckDependencies } from '../../shared/module-package.ts'
import { isInstalled, projectRoot, workspaceRoot } from '../../shared/project.ts'

/** Where the package has the bundled libraries that the slides import. See bundle-packages.ts. */
export const bundledPackagesDir = join(projectRoot, 'stage', 'dist', 'packages')

/** Returns a package's directory, as Peerlab, the workspace, or Slidev would resolve it. */
export function findPackage(name: string): string | undefined {
  if (isInstalled && existsSync(join(bundledPackagesDir, name, 'package.json'))) return join(bundledPackagesDir, name)
  const dirs = [join(projectRoot, 'slides'), workspaceRoot]
  const resolve = (each: string, from: readonly (string | undefined)[]): string | undefined => {
    const found = from
      .flatMap((dir) => (dir === undefined ? [] : (createRequire(join(dir, 'package.json')).resolve.paths(each) ?? [])))
      .map((dir) => join(dir, each))
      .find((dir) => existsSync(join(dir, 'package.json')))
    return found && realpathSync(found)
  }
  const slidev = resolve('@slidev/cli', dirs)
  return resolve(name, [slidev, slidev && resolve('@slidev/client', [slidev]), ...dirs])
}

export function dependenciesOf(dir: string): readonly string[] {
  const manifest = JSON.parse(readFileSync(join(dir, 'package.json'), 'utf8')) as { readonly dependencies?: object }
  return Object.keys(manifest.dependencies ?? {})
}

/** Lists the packages that the decks and the apps depend on. */
export function pageDependencies(): readonly string[] {
  return [...new Set(directoriesFor('vue').flatMap((dir) => dependenciesOf(join(projectRoot, dir))))]
}

/** Whether we can build the course here. A clone always can, but the package doesn't install Slidev. */
export const hasBuildTools = (): boolean => findPackage('@slidev/cli') !== undefined

/**
 * Throws an error with the install command if the build tools are missing.
 *
 * @param subject the subject of the error message, such as `The deck swim`
 */
export function requireBuildTools(subject: string): void {
  if (!hasBuildTools())
    throw new ExecutionError(`${subject} requires Slidev, which isn't installed in ${workspaceRoot}.`, installHint())
}

/** Throws an error with the install command if our theme can't patch this Slidev. Only decks with that theme need to. */
export function assertSupportedSlidev(clientDir = findPackage('@slidev/client')): void {
  if (clientDir === undefined) return
  try {
    assertPatchesApply(clientDir)
  } catch (error) {
    const { version } = JSON.parse(readFileSync(join(clientDir, 'package.json'), 'utf8')) as { version: string }
    const dir = isInstalled ? workspaceRoot : join(projectRoot, 'slides')
    const fix = `In ${dir}, run: ${addCommand(dir, deckDependencies)}`
    throw new ExecutionError(`Peerlab's theme doesn't support Slidev ${version}.`, fix, error)
  }
}

export function installHint(): string {
  const path = join(workspaceRoot, 'package.json')
  const isListed = existsSync(path) && readFileSync(path, 'utf8').includes('"@slidev/cli"')
  return `In that directory, run: ${isListed ? packageManagerOf(workspaceRoot).install : addCommand(workspaceRoot, deckDependencies)}`
}
