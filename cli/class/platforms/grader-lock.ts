import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { isInstalled, projectRoot } from '../../shared/project.ts'

/** The fields of a package-lock.json entry that we use. */
interface LockEntry {
  readonly link?: boolean
  readonly resolved?: string
  readonly dependencies?: DependencyMap
  readonly optionalDependencies?: DependencyMap
  readonly peerDependencies?: DependencyMap
}

type DependencyMap = { readonly [name: string]: string }

interface LockFile {
  readonly lockfileVersion: number
  readonly packages: { readonly [location: string]: LockEntry }
}

interface GraderPackage {
  readonly 'package.json': object
  readonly 'package-lock.json': object
}

const workspaces = ['engine', 'cli']

/** npm never includes a lock file in a package, so we save the result of {@link graderPackage} here before packing. */
export const packedGraderPackage = join(projectRoot, 'stage', 'dist', 'grader-package.json')

/**
 * Returns the package.json and lock file for an exported grader, without the dependencies that only the slides or tests
 * need. Versions and checksums come from the project's own lock file, so the grader runs the code that we tested.
 */
export function graderPackage(): GraderPackage {
  if (isInstalled) return JSON.parse(readFileSync(packedGraderPackage, 'utf8')) as GraderPackage
  const project = readJson('package.json') as { [field: string]: DependencyMap }
  const lock = readJson('package-lock.json') as LockFile
  const { name, version, license, type, engines, allowScripts } = project
  const packageJson = { name, version, private: true, license, type, engines, workspaces, allowScripts }
  const reachable = new Set<string>()
  for (const workspace of workspaces) collectDependencies(lock, workspace, reachable)
  for (const [location, { resolved }] of Object.entries(lock.packages)) {
    if (resolved !== undefined && workspaces.includes(resolved)) reachable.add(location)
  }
  return {
    'package.json': packageJson,
    'package-lock.json': {
      name,
      version,
      lockfileVersion: lock.lockfileVersion,
      requires: true,
      packages: {
        '': { name, version, license, workspaces, engines },
        ...Object.fromEntries(Object.entries(lock.packages).filter(([location]) => reachable.has(location))),
      },
    },
  }
}

function collectDependencies(lock: LockFile, location: string, reachable: Set<string>): void {
  if (reachable.has(location)) return
  reachable.add(location)
  const { link, resolved, dependencies, optionalDependencies, peerDependencies } = lock.packages[location]!
  if (link === true) return collectDependencies(lock, resolved!, reachable)
  for (const name of Object.keys({ ...dependencies, ...optionalDependencies, ...peerDependencies })) {
    const found = resolvePackage(lock, location, name)
    // Only optional and peer dependencies may be missing from the lock file.
    if (found !== undefined) collectDependencies(lock, found, reachable)
    else if (dependencies?.[name] !== undefined) {
      throw new Error(`${location} depends on ${name}, which is missing from package-lock.json. Run "npm install".`)
    }
  }
}

/** Resolves a package as Node does, by searching `node_modules` in `from` and then in each parent directory. */
function resolvePackage({ packages }: LockFile, from: string, name: string): string | undefined {
  for (let directory = from; ; directory = directory.slice(0, Math.max(0, directory.lastIndexOf('/')))) {
    const location = `${directory === '' ? '' : `${directory}/`}node_modules/${name}`
    if (packages[location] !== undefined) return location
    if (directory === '') return undefined
  }
}

function readJson(file: string): unknown {
  return JSON.parse(readFileSync(join(projectRoot, file), 'utf8'))
}
