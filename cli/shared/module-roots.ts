import { existsSync, statSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { fileKinds } from '../../shared/file-limits.ts'
import { namesIn } from '../../shared/list-files.ts'
import { readText } from '../../shared/read-text.ts'
import { projectRoot, workspaceRoot } from './project.ts'

/** The package.json keyword that marks a package as containing Peerlab modules. */
export const moduleKeyword = 'peerlab-module'

interface PackageManifest {
  readonly keywords?: unknown
  readonly dependencies?: object
  readonly devDependencies?: object
}

/** Has a module root for each set of labs that `lab fetch` got from a presenter. */
export const fetchedDir = join(workspaceRoot, '.peerlab', 'fetched')

let roots: readonly string[] | undefined

/**
 * Returns the directories that can contain modules: Peerlab itself, installed packages, the workspace, and fetched labs.
 * Each may have `labs`, `solutions`, `slides`, and `scenarios`. If two names clash, the earlier root wins, so a student's
 * file can never replace one that the grader uses, and neither can a presenter's.
 */
export function moduleRoots(): readonly string[] {
  return (roots ??= [...new Set([projectRoot, ...packagesWithModules(), workspaceRoot, ...fetchedRoots()])])
}

/** The latest comes first. A name with a dot is an unfinished download. */
function fetchedRoots(): readonly string[] {
  return namesIn(fetchedDir)
    .filter((name) => !name.includes('.'))
    .map((name) => join(fetchedDir, name))
    .sort((a, b) => statSync(b).mtimeMs - statSync(a).mtimeMs)
}

/** Checks only the workspace's direct dependencies, because scanning all of node_modules is slow. */
function packagesWithModules(): readonly string[] {
  const { dependencies, devDependencies } = readManifest(workspaceRoot)
  const require = createRequire(join(workspaceRoot, 'package.json'))
  return Object.keys({ ...dependencies, ...devDependencies }).flatMap((name) => {
    const candidates = (require.resolve.paths(name) ?? []).map((folder) => join(folder, name))
    const found = candidates.find((folder) => existsSync(join(folder, 'package.json')))
    if (found === undefined) return []
    const { keywords } = readManifest(found)
    return Array.isArray(keywords) && keywords.includes(moduleKeyword) ? [found] : []
  })
}

/** Returns an empty manifest if the file is missing or invalid, since npm already reports an invalid package.json. */
function readManifest(folder: string): PackageManifest {
  try {
    return JSON.parse(readText(join(folder, 'package.json'), fileKinds.manifest)) as PackageManifest
  } catch {
    return {}
  }
}
