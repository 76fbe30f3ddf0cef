import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { builtPart } from '../../shared/built-part.ts'
import { projectRoot } from '../../shared/project.ts'
import type { SandboxFiles } from '../sandbox/sandbox-files.ts'

/**
 * What the grader starts beside itself. Each is bundled to a few files, because every process and thread would otherwise
 * load six hundred modules, and that takes a second.
 */
export interface GraderPrograms {
  /** The thread that judges. */
  readonly thread: URL
  /** The thread that plays. */
  readonly arena: URL
  /** The process that bundles a submission. */
  readonly bundler: string
  /** The process that checks types. */
  readonly types: string
  /** What a lab's code has beside the language, as a file for TypeScript. */
  readonly globals: string
  readonly sandbox: SandboxFiles
  /** The address of the module with a lab's contract, for the thread. */
  readonly contractOf: (lab: string) => Promise<string>
}

/** Where the bundle of a lab's contract is, beside the other programs. */
export function contractFile(lab: string): string {
  return `contract-${lab}.js`
}

/** Where the engine of the thread is, by what an import of it says: contracts of other modules judge with the same one. */
export function engineFile(specifier: string): string {
  return `${specifier.replace(/\W+/g, '-').slice(1)}.js`
}

/** All that the programs are made of, as paths in the project. */
export function sourcesOfPrograms(): readonly string[] {
  const contracts = labsWithContract().map((lab) => `labs/${lab}/contract`)
  return [
    ...['engine', 'course/labs', 'shared', 'cli/simulate/arena', 'cli/grading', 'cli/shared'],
    ...['package-lock.json', ...contracts],
  ]
}

let programs: Promise<GraderPrograms> | undefined

/** Builds them where that was not done for the sources as they are now. Where that fails, the next who asks tries again. */
export function graderPrograms(): Promise<GraderPrograms> {
  return (programs ??= readPrograms().catch((error: unknown) => {
    programs = undefined
    throw error
  }))
}

/** The folder with the programs as they are now. */
export async function builtPrograms(): Promise<string> {
  return await builtPart({ name: 'grader', sources: sourcesOfPrograms(), byTime: true }, async (unfinished) => {
    const { buildPrograms } = await import('./build-programs.ts')
    await buildPrograms(unfinished, labsWithContract())
  })
}

async function readPrograms(): Promise<GraderPrograms> {
  const folder = await builtPrograms()
  const text = (name: string): string => readFileSync(join(folder, name), 'utf8')
  const contracts = new Map<string, Promise<string>>()
  const bundleOwn = async (lab: string): Promise<string> => {
    const { bundleContract } = await import('../lab/bundle-contract.ts')
    return await bundleContract(lab, (specifier) => pathToFileURL(join(folder, engineFile(specifier))).href)
  }
  return {
    thread: pathToFileURL(join(folder, 'thread.js')),
    arena: pathToFileURL(join(folder, 'arena.js')),
    bundler: join(folder, 'bundler.js'),
    types: join(folder, 'types.js'),
    globals: join(folder, 'globals.d.ts'),
    sandbox: { process: text('process.cjs'), realm: text('realm.js') },
    async contractOf(lab) {
      const path = join(folder, contractFile(lab))
      if (existsSync(path)) return pathToFileURL(path).href
      if (!contracts.has(lab)) contracts.set(lab, bundleOwn(lab))
      return await contracts.get(lab)!
    },
  }
}

function labsWithContract(): readonly string[] {
  const labs = join(projectRoot, 'labs')
  return readdirSync(labs).filter((lab) => existsSync(join(labs, lab, 'contract', 'index.ts')))
}
