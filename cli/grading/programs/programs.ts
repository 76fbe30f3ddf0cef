import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { directoriesFor } from '../../../shared/directories.ts'
import { cachedBuild } from '../../shared/build-cache.ts'
import { projectRoot } from '../../shared/project.ts'
import type { SandboxFiles } from '../sandbox/sandbox-files.ts'

/**
 * The entry points of the grader's threads and child processes. We bundle them because each would otherwise spend a
 * second loading 600 modules.
 */
export interface GraderPrograms {
  /** The grader thread. */
  readonly thread: URL
  /** The thread that plays arena matches. */
  readonly arena: URL
  /** The process that bundles submissions. */
  readonly bundler: string
  /** The process that type-checks submissions. */
  readonly types: string
  /** The path of the type declarations for the globals in lab code. */
  readonly globals: string
  readonly sandbox: SandboxFiles
  /** The paths of the scripts for a realm in this process: its runtime, and the libraries that a lab may import. */
  readonly sharedRealm: string
  readonly libraries: string
  /** Returns the URL from which the grader thread imports a lab's checks. */
  readonly contractOf: (lab: string) => Promise<string>
}

/** Returns the filename of the bundle that contains a lab's checks. */
export function contractFile(lab: string): string {
  return `contract-${lab}.js`
}

/**
 * Returns the bundle filename for an engine import, so that third-party checks can share the grader thread's engine.
 */
export function engineFile(specifier: string): string {
  return `${specifier.replace(/\W+/g, '-').slice(1)}.js`
}

/** Lists the build inputs, relative to the project root. */
export function programSources(): readonly string[] {
  const contracts = labsWithContract().map((lab) => `labs/${lab}/contract`)
  const moduleNames = ['course/modules/find-modules.ts', 'cli/migrations/former-names.ts']
  return [...directoriesFor('grades'), ...moduleNames, 'cli/simulate/arena', 'package-lock.json', ...contracts]
}

let programs: Promise<GraderPrograms> | undefined

/**
 * Returns the bundled programs, rebuilding them if their sources have changed. If the build fails, the next call tries
 * again.
 */
export function graderPrograms(): Promise<GraderPrograms> {
  return (programs ??= readPrograms().catch((error: unknown) => {
    programs = undefined
    throw error
  }))
}

/** Returns the directory that contains an up-to-date build. */
export async function builtPrograms(): Promise<string> {
  return await cachedBuild({ name: 'grader', sources: programSources(), byTime: true }, async (stagingDir) => {
    const { buildPrograms } = await import('./build-programs.ts')
    await buildPrograms(stagingDir, labsWithContract())
  })
}

async function readPrograms(): Promise<GraderPrograms> {
  const dir = await builtPrograms()
  const text = (name: string): string => readFileSync(join(dir, name), 'utf8')
  const contracts = new Map<string, Promise<string>>()
  const bundleThirdPartyChecks = async (lab: string): Promise<string> => {
    const { bundleContract } = await import('../lab/bundle-contract.ts')
    return await bundleContract(lab, (specifier) => pathToFileURL(join(dir, engineFile(specifier))).href)
  }
  return {
    thread: pathToFileURL(join(dir, 'thread.js')),
    arena: pathToFileURL(join(dir, 'arena.js')),
    bundler: join(dir, 'bundler.js'),
    types: join(dir, 'types.js'),
    globals: join(dir, 'globals.d.ts'),
    sandbox: { process: text('process.cjs'), realm: text('realm.js') },
    sharedRealm: join(dir, 'shared-realm.js'),
    libraries: join(dir, 'libraries.js'),
    async contractOf(lab) {
      const path = join(dir, contractFile(lab))
      if (existsSync(path)) return pathToFileURL(path).href
      return await contracts.getOrInsertComputed(lab, bundleThirdPartyChecks)
    },
  }
}

function labsWithContract(): readonly string[] {
  const labs = join(projectRoot, 'labs')
  return readdirSync(labs).filter((lab) => existsSync(join(labs, lab, 'contract', 'index.ts')))
}
