import { existsSync, statSync } from 'node:fs'
import { createHash } from 'node:crypto'
import { basename, dirname, relative, resolve } from 'node:path'
import { addScenario, engineVersion, isLink, ScenarioProblem, scenarios, toLink, type RunSpec } from '@peerlab/engine'
import { namesIn } from '../../../shared/list-files.ts'
import { bundleCode, bundleScenario, ScenarioFileError } from '../../../compiler/scenarios/bundle-scenario.ts'
import { scenarioIn } from '../../../compiler/scenarios/scenario-in.ts'
import { checkFile, readText } from '../../../shared/read-text.ts'
import { ExecutionError, UsageError } from '../../shared/failure.ts'
import { endSentence } from '../../shared/format.ts'
import { writeTempModule } from '../../shared/temp-module.ts'
import { didYouMean } from '../../shared/suggest.ts'
import { moduleScenario } from '../../grading/lab/module-scenario.ts'
import { locateError, nameSourceFiles, type SourceFiles } from '../../shared/locate-error.ts'

/** A custom scenario, loaded from the user's file. */
export interface CustomScenario {
  readonly id: string
  /** The file's path for messages: as the user typed it, or relative to the current directory. */
  readonly displayPath: string
  /** How commands refer to the scenario: by its path, or by its ID if it belongs to a module. */
  readonly name: string
  readonly files: SourceFiles
  /** The URL of the bundled module, which worker threads also import. */
  readonly module: string
  /**
   * Combines the engine version with a hash of the code, because editing the file can change the run for a given seed.
   */
  readonly version: string
}

/** Matches a file such as `./ring.ts`, or a link to one of its runs, such as `./ring.ts?seed=7;size=20`. */
const codeFilePattern = /^([^?]*\.[cm]?[jt]s)(?:\?(.*))?$/is
/** Tests whether a name has a JavaScript or TypeScript extension. */
export const isCodeFile = (name: string): boolean => codeFilePattern.test(name)

const extensions = ['.ts', '.js', '.mts', '.mjs']

const loaded = new Map<string, CustomScenario>()

/** Looks up a custom scenario by ID. Returns undefined for built-in scenarios. */
export const customScenario = (id: string): CustomScenario | undefined => loaded.get(id)

/** Unless the user sets a limit, we assume that a custom scenario will never end if it exceeds this many events. */
export const maxCustomScenarioEvents = 10_000_000

/** Returns a run's link in the form that the CLI accepts, which uses the file path for a custom scenario. */
export function toCliLink(spec: RunSpec): string {
  const custom = loaded.get(spec.scenario)
  const link = toLink(spec)
  return custom === undefined || custom.name === custom.id
    ? link
    : link.replace(`peerlab:${custom.id}?`, () => `${custom.name}?`)
}

/**
 * If the argument refers to a scenario file or a module's scenario, loads and registers it, and then returns its ID or
 * the link to its run. Any other argument is returned unchanged.
 */
export async function loadScenarioIfNeeded<T extends string | undefined>(target: T): Promise<T | string> {
  if (target === undefined) return target
  if (isLink(target)) {
    const file = fileForLink(target)
    if (file !== undefined) await loadScenario(file)
    return target
  }
  const parsed = parseFileArgument(target)
  if (parsed === undefined) return target
  const { id } = await loadScenario(parsed.file)
  return parsed.query === undefined ? id : `peerlab:${id}?${parsed.query}`
}

/** Loads a scenario file and registers the scenario under its ID. */
async function loadScenario(file: string): Promise<CustomScenario> {
  assertFileExists(file)
  let exports: Record<string, unknown>
  let module: string
  let digest: string
  let files: SourceFiles = new Map()
  try {
    const bundle = await bundleScenario(file, 'node')
    files = nameSourceFiles(bundle.files, resolve(file), file)
    digest = await hashUserCode(resolve(file))
    module = writeTempModule(bundle.code)
    process.setSourceMapsEnabled(true)
    exports = (await import(module)) as Record<string, unknown>
  } catch (error) {
    if (error instanceof ScenarioFileError)
      throw new ExecutionError(`Couldn't compile ${file}.\n${error.message}`, 'Fix the error and try again.', error)
    const message = error instanceof Error ? error.message : String(error)
    throw new ExecutionError(`${file} threw an error while loading: ${message}`, locateError(error, files), error)
  }
  try {
    const scenario = scenarioIn(exports)
    addScenario(scenario)
    const { id } = scenario
    const name = moduleScenario(id) === resolve(file) ? id : file
    const custom: CustomScenario = { id, displayPath: file, name, files, module, version: `${engineVersion}+${digest}` }
    loaded.set(id, custom)
    return custom
  } catch (error) {
    if (!(error instanceof RangeError)) throw error
    const line = error instanceof ScenarioProblem ? findKeyLine(readText(file), error.path) : undefined
    const location = line === undefined ? file : `${file}:${line}`
    throw new ExecutionError(
      `${location}: ${endSentence(error.message)}`,
      'To see a complete scenario, run: npx peerlab scenarios gossip',
      error,
    )
  }
}

/** Leaves out the loop guards and the engine's URL, because they differ between machines and between builds. */
async function hashUserCode(path: string): Promise<string> {
  const { code } = await bundleCode({ entryPoints: [path] }, dirname(path), 'node')
  const userCode = code.replace(/\n\/\/# sourceMappingURL=.*/s, '').replace(/ from "file:[^"]*"/g, '')
  return createHash('sha256').update(userCode).digest('hex').slice(0, 8)
}

/** A playground link only has the scenario's ID, so look for a file with that name in the current directory. */
function fileForLink(link: string): string | undefined {
  const [, id] = /(?:^peerlab:|\/playground\/)([a-z\d-]+)/i.exec(link) ?? []
  if (id === undefined || scenarios.some((scenario) => scenario.id === id)) return undefined
  return extensions.map((extension) => `./${id}${extension}`).find(existsSync) ?? moduleScenarioPath(id)
}

/** Returns a path relative to the current directory, for use in messages. */
function moduleScenarioPath(id: string): string | undefined {
  const file = moduleScenario(id)
  return file === undefined ? undefined : relative('', file)
}

function parseFileArgument(target: string): { readonly file: string; readonly query: string | undefined } | undefined {
  const [, file, query] = codeFilePattern.exec(target) ?? []
  if (file !== undefined) return { file, query }
  // Accept paths without an extension, as in imports. An argument that doesn't start like a path may be <lab>/<task>.
  const isPath = /^(?:\.{1,2}|[a-z]:)?[\\/]/i.test(target)
  const found = extensions.map((extension) => `${target}${extension}`).find(existsSync)
  const isBuiltIn = scenarios.some(({ id }) => id === target)
  // In a lab's directory, "gossip" means the built-in scenario and not the student's gossip.ts.
  if (isBuiltIn && (found === undefined || !readText(found).includes('defineScenario'))) return undefined
  if (found !== undefined || isPath) return { file: found ?? target, query: undefined }
  const moduleFile = moduleScenarioPath(target)
  return moduleFile === undefined ? undefined : { file: moduleFile, query: undefined }
}

function assertFileExists(file: string): void {
  if (statSync(file, { throwIfNoEntry: false })?.isDirectory() === true)
    throw new UsageError(`${file} is a directory.`, `Pass the path of a scenario file instead.`)
  if (checkFile(file) !== undefined) return
  const folder = dirname(resolve(file))
  const names = namesIn(folder).filter((name) => codeFilePattern.test(name))
  throw new UsageError(`File not found: ${file}.${didYouMean(basename(file), names)}`, `Searched in ${folder}`)
}

/** Finds the line of a key path such as `['parameters', 'size']` by searching for each key after the previous one. */
function findKeyLine(text: string, path: readonly string[]): number | undefined {
  let offset = Math.max(0, text.indexOf('defineScenario('))
  for (const name of path) {
    const found = text.slice(offset).search(new RegExp(`(?<![\\w.])['"]?${name}['"]?\\s*[:,]`))
    if (found < 0) return undefined
    offset += found
  }
  return text.slice(0, offset).split('\n').length
}
