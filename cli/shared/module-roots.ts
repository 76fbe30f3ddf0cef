import { existsSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { projectRoot, workspaceRoot } from './project.ts'

/** What a package with modules has among its keywords in package.json. */
export const moduleKeyword = 'peerlab-module'

interface PackageManifest {
  readonly keywords?: unknown
  readonly dependencies?: object
  readonly devDependencies?: object
}

let roots: readonly string[] | undefined

/**
 * The folders that have modules: Peerlab's own, installed packages, and the one in which somebody works. Each has the same
 * folders in it: `labs`, `solutions`, `slides`, `scenarios`. Of two things with the same name the first one counts, so that no
 * file of a student takes the place of one that judges them.
 */
export function moduleRoots(): readonly string[] {
  return (roots ??= [...new Set([projectRoot, ...packagesWithModules(), workspaceRoot])])
}

/** Only what the package.json of the folder names: looking into all that npm has installed takes long. */
function packagesWithModules(): readonly string[] {
  const { dependencies, devDependencies } = readManifest(workspaceRoot)
  const require = createRequire(join(workspaceRoot, 'package.json'))
  return Object.keys({ ...dependencies, ...devDependencies }).flatMap((name) => {
    const places = (require.resolve.paths(name) ?? []).map((folder) => join(folder, name))
    const found = places.find((folder) => existsSync(join(folder, 'package.json')))
    if (found === undefined) return []
    const { keywords } = readManifest(found)
    return Array.isArray(keywords) && keywords.includes(moduleKeyword) ? [found] : []
  })
}

/** Empty where there is none: npm itself complains about a damaged one. */
function readManifest(folder: string): PackageManifest {
  try {
    return JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as PackageManifest
  } catch {
    return {}
  }
}
