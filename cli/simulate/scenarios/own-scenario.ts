import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { createHash } from 'node:crypto'
import { basename, dirname, relative, resolve } from 'node:path'
import { Worker } from 'node:worker_threads'
import {
  addScenario,
  engineVersion,
  isLink,
  ScenarioProblem,
  scenarios,
  toLink,
  type Observer,
  type RunSpec,
} from '@peerlab/engine'
import { bundleScenario, ScenarioFileProblem } from '../../../course/scenarios/bundle-scenario.ts'
import { scenarioIn } from '../../../course/scenarios/scenario-in.ts'
import { CouldNotRun, WrongUse } from '../../shared/failure.ts'
import { keepModule } from '../../shared/keep-module.ts'
import { didYouMean } from '../../shared/suggest.ts'
import { moduleScenario } from '../../grading/lab/module-scenario.ts'
import { patience } from './patience.ts'

/** A scenario that was loaded from a file of the user's own. */
export interface OwnScenario {
  readonly id: string
  /** The file as it was typed, or as it is from the current folder on. */
  readonly typed: string
  /** As commands take it: the file, or the id of a module's scenario. */
  readonly name: string
  /** The address of its module, from which a thread loads it too. */
  readonly module: string
  /** Of the engine and the file: another state of the file may make another run of the same seed. */
  readonly version: string
}

/** `./ring.ts`, or the link to one of its runs, `./ring.ts?seed=7;size=20`. */
const codeFile = /^([^?]*\.[cm]?[jt]s)(?:\?(.*))?$/is
/** Whether a name is that of a file with code. */
export const isCode = (name: string): boolean => codeFile.test(name)

const endings = ['.ts', '.js', '.mts', '.mjs']

const loaded = new Map<string, OwnScenario>()

/** By a scenario's id. Undefined for those of the kit. */
export const ownScenario = (id: string): OwnScenario | undefined => loaded.get(id)

/** A run of one's own file that is not over after so many events counts as endless, unless somebody says otherwise. */
export const maxOwnEvents = 10_000_000

/** The link to a run as this command takes it. */
export function typedLink(spec: RunSpec): string {
  const own = loaded.get(spec.scenario)
  const link = toLink(spec)
  return own === undefined || own.name === own.id ? link : link.replace(`peerlab:${own.id}?`, () => `${own.name}?`)
}

/**
 * Where a command was given a file in the place of a scenario, or a scenario of a module, loads it and makes it known. Returns
 * the scenario's id, or the link to its run; all else as it was given.
 */
export async function knownScenario<T extends string | undefined>(what: T): Promise<T | string> {
  if (what === undefined) return what
  if (isLink(what)) {
    const file = fileOfLink(what)
    if (file !== undefined) await loadScenario(file)
    return what
  }
  const asked = fileIn(what)
  if (asked === undefined) return what
  const { id } = await loadScenario(asked.file)
  return asked.query === undefined ? id : `peerlab:${id}?${asked.query}`
}

/** Loads a scenario's file, and makes the scenario known by its id. */
async function loadScenario(file: string): Promise<OwnScenario> {
  checkFile(file)
  let exports: Record<string, unknown>
  let module: string
  let digest: string
  try {
    const { code } = await bundleScenario(file, 'node')
    // Of the code alone: the engine has another address on each computer, and as each build.
    const own = code.replace(/\n\/\/# sourceMappingURL=.*/s, '').replace(/ from "file:[^"]*"/g, '')
    digest = createHash('sha256').update(own).digest('hex').slice(0, 8)
    module = keepModule(code)
    watchLoops(module, file)
    process.setSourceMapsEnabled(true)
    exports = (await import(module)) as Record<string, unknown>
  } catch (error) {
    if (error instanceof ScenarioFileProblem)
      throw new CouldNotRun(`${file} cannot be read.\n${error.message}`, 'Repair this line, and try again.', error)
    const message = error instanceof Error ? error.message : String(error)
    throw new CouldNotRun(`${file} breaks when it is loaded: ${message}`, placeIn(error, file), error)
  }
  try {
    const scenario = scenarioIn(exports)
    addScenario(scenario)
    const { id } = scenario
    const name = moduleScenario(id) === resolve(file) ? id : file
    const own = { id, typed: file, name, module, version: `${engineVersion}+${digest}` }
    loaded.set(id, own)
    return own
  } catch (error) {
    if (!(error instanceof RangeError)) throw error
    const line = error instanceof ScenarioProblem ? lineOf(readFileSync(file, 'utf8'), error.path) : undefined
    const place = line === undefined ? file : `${file}:${line}`
    throw new CouldNotRun(
      `${place}: ${error.message}.`,
      'npx peerlab scenarios gossip shows a scenario that is complete.',
      error,
    )
  }
}

/** Where in the user's file an error arose, as far as that is known. */
export function placeIn(error: unknown, file: string): string | undefined {
  const stack = stackOf(error)
  const escaped = basename(file).replace(/[.*+?^${}()|[\]\\]/g, '\\$&')
  const line = new RegExp(`[\\\\/]${escaped}:(\\d+)`).exec(stack)?.[1]
  return line === undefined ? undefined : `It happened in ${file}, line ${line}.`
}

/** Those of its causes come first: the engine wraps what a protocol throws. */
function stackOf(error: unknown): string {
  return error instanceof Error ? `${stackOf(error.cause)}\n${error.stack ?? ''}` : ''
}

/** The playground's link to a run names the scenario by its id: the file of this name may be in the current folder. */
function fileOfLink(link: string): string | undefined {
  const [, id] = /(?:^peerlab:|\/playground\/)([a-z\d-]+)/i.exec(link) ?? []
  if (id === undefined || scenarios.some((scenario) => scenario.id === id)) return undefined
  return endings.map((ending) => `./${id}${ending}`).find(existsSync) ?? fileOfModule(id)
}

/** From the current folder on, as messages name it. */
function fileOfModule(id: string): string | undefined {
  const file = moduleScenario(id)
  return file === undefined ? undefined : relative('', file)
}

function fileIn(what: string): { readonly file: string; readonly query: string | undefined } | undefined {
  const [, file, query] = codeFile.exec(what) ?? []
  if (file !== undefined) return { file, query }
  // As editors complete imports, without an ending. What has no dot in front may be the name of a lab's task.
  const isPath = /^(?:\.{1,2}|[a-z]:)?[\\/]/i.test(what)
  const found = endings.map((ending) => `${what}${ending}`).find(existsSync)
  const isBuiltIn = scenarios.some(({ id }) => id === what)
  // In a lab's directory, "gossip" means the built-in scenario and not the student's gossip.ts.
  if (isBuiltIn && (found === undefined || !readFileSync(found, 'utf8').includes('defineScenario'))) return undefined
  if (found !== undefined || isPath) return { file: found ?? what, query: undefined }
  const own = fileOfModule(what)
  return own === undefined ? undefined : { file: own, query: undefined }
}

function checkFile(file: string): void {
  const stats = statSync(file, { throwIfNoEntry: false })
  if (stats?.isFile() === true) return
  if (stats?.isDirectory() === true) throw new WrongUse(`${file} is a folder.`, `Name the file of a scenario in it.`)
  const folder = dirname(resolve(file))
  const names = existsSync(folder) ? readdirSync(folder).filter((name) => codeFile.test(name)) : []
  throw new WrongUse(`There is no file ${file}.${didYouMean(basename(file), names)}`, `It was looked for in ${folder}`)
}

/** Grows with each event of a run, for the thread that watches. */
const beats = new Int32Array(new SharedArrayBuffer(4))

/** To be among the observers of a run of one's own file. */
export const beatOfRun: Observer = { onEvent: () => void beats[0]!++ }

/** Names the line at which this thread does nothing else any more. */
function watchLoops(module: string, typed: string): void {
  const workerData = { beats, module, typed, patience: patience() }
  new Worker(new URL('./name-loop.js', import.meta.url), { workerData, env: {}, execArgv: [] }).unref()
}

/** The line of a definition's entry, such as `['parameters', 'size']`: the last of these names, each behind the one before. */
function lineOf(text: string, path: readonly string[]): number | undefined {
  let at = Math.max(0, text.indexOf('defineScenario('))
  for (const name of path) {
    const found = text.slice(at).search(new RegExp(`(?<![\\w.])['"]?${name}['"]?\\s*[:,]`))
    if (found < 0) return undefined
    at += found
  }
  return text.slice(0, at).split('\n').length
}
