import { statSync } from 'node:fs'
import { defineScenario, findScenario, scenarios, type Data, type Scenario } from '@peerlab/engine'
import { hash } from 'node:crypto'
import { generatedFile } from '../../../shared/file-limits.ts'
import { checkFile } from '../../../shared/read-text.ts'
import { UsageError } from '../../shared/failure.ts'
import { haveSameRuns } from '../run/same-runs.ts'
import { ExactSums } from './exact-sums.ts'
import { forEachLine, LineTooLong } from './lines.ts'
import { isFailed, readRecord, type RunRecord } from './record.ts'

/** Running totals for one metric and one parameter combination. */
export interface MetricSums {
  readonly sums: ExactSums
  /** Number of runs in which the metric was null, because it was never reached or didn't apply. */
  notReached: number
}

/** All runs that share one combination of parameter values. */
export interface SweepPoint {
  readonly parameters: RunRecord['parameters']
  /** Maps each seed to a digest of its result. */
  readonly runs: Map<number, number>
  failed: number
  readonly measures: ReadonlyMap<string, MetricSums>
}

/**
 * Aggregates any number of sweep files. To bound memory, it keeps only a seed and a digest per run, plus sums per
 * parameter combination.
 */
export class SweepResults {
  readonly points = new Map<string, SweepPoint>()
  /** Number of lines that repeat an earlier run. */
  duplicates = 0
  /** Files whose last line is incomplete. */
  readonly truncatedFiles: string[] = []
  readonly #files: string[] = []
  readonly #versions = new Set<string>()
  #first: { readonly record: RunRecord; readonly path: string } | undefined = undefined
  #scenario: Scenario | undefined = undefined

  /** Null until a run has been read. */
  get scenario(): Scenario | null {
    return this.#scenario ?? null
  }

  /** The engine versions, separated by commas, or null until a run has been read. */
  get version(): string | null {
    return this.#versions.size === 0 ? null : [...this.#versions].sort().join(', ')
  }

  /** The hash of the network, if the runs used a topology file. */
  get network(): string | undefined {
    return this.#first?.record.network
  }

  /**
   * Adds a file's runs. Throws, naming the file and line, if a line is invalid, incompatible, or conflicts with an
   * earlier line.
   */
  async read(path: string): Promise<void> {
    this.#files.push(path)
    const conflicts: { readonly record: RunRecord; readonly line: number }[] = []
    const tail = await readRecords(path, (record, line) => {
      this.#assertCompatible(record, path)
      this.#versions.add(record.version)
      if (!this.#add(record) && conflicts.length === 0) conflicts.push({ record, line })
    })
    for (const { record, line } of conflicts) throw await this.#conflictError(record, path, line)
    if (tail !== '') this.truncatedFiles.push(path)
  }

  /** Returns false if this run was already added with a different result. */
  #add(record: RunRecord): boolean {
    this.#inferMetrics(record)
    const { parameters } = record
    const create = (): SweepPoint => ({ parameters, runs: new Map(), failed: 0, measures: emptySums(this.#scenario!) })
    const point = this.points.getOrInsertComputed(keyOf(parameters), create)
    const digest = digestOf(record)
    const previous = point.runs.get(record.seed)
    if (previous !== undefined) {
      if (previous === digest) this.duplicates++
      return previous === digest
    }
    point.runs.set(record.seed, digest)
    if (isFailed(record)) {
      point.failed++
      return true
    }
    for (const [name, found] of point.measures) {
      const value = record.measures[name] ?? null
      if (value === null) found.notReached++
      else found.sums.add(value)
    }
    return true
  }

  /** If we don't have the scenario's definition, take the list of metrics from the first successful run. */
  #inferMetrics(record: RunRecord): void {
    if (this.#scenario!.measures.length > 0 || isFailed(record)) return
    this.#scenario = stubScenario(record)
    for (const [key, point] of this.points) this.points.set(key, { ...point, measures: emptySums(this.#scenario) })
  }

  /** Averaging across scenarios, networks, or engines whose runs differ would be meaningless. */
  #assertCompatible(record: RunRecord, path: string): void {
    if (this.#first === undefined) {
      const isKnown = scenarios.some(({ id }) => id === record.scenario)
      if (!isKnown && !record.version.includes('+')) {
        const hint = 'It was created with a different version of Peerlab, so merge it with that version.'
        throw new UsageError(`${path} contains runs of an unknown scenario, "${record.scenario}".`, hint)
      }
      this.#first = { record, path }
      this.#scenario = isKnown ? findScenario(record.scenario) : stubScenario(record)
    }
    const { record: first, path: otherLocation } = this.#first
    if (record.scenario !== first.scenario) {
      throw new UsageError(
        `${path} contains runs of "${record.scenario}", but ${otherLocation} contains runs of "${first.scenario}".`,
        'Merge one scenario at a time.',
      )
    }
    if (record.network !== first.network) {
      throw new UsageError(
        `${path} and ${otherLocation} contain runs on different networks.`,
        'Merge only the sweeps that used the same --topology file.',
      )
    }
    if (!haveSameRuns(record.version, first.version)) {
      throw new UsageError(
        `${path} was created with engine version ${record.version}, but ${otherLocation} was created with ${first.version}.`,
        'Results can differ between versions, so rerun the sweeps with a single version.',
      )
    }
  }

  /** We don't store line numbers, so this rereads the files to locate the conflicting line. */
  async #conflictError(record: RunRecord, path: string, line: number): Promise<UsageError> {
    const key = keyOf(record.parameters)
    const digest = digestOf(record)
    let otherLocation = ''
    for (const file of new Set(this.#files)) {
      await readRecords(file, (found, lineNumber) => {
        const isSame = found.seed === record.seed && keyOf(found.parameters) === key
        if (isSame && digestOf(found) !== digest && otherLocation === '') otherLocation = `${file} (line ${lineNumber})`
      })
    }
    return new UsageError(
      `${otherLocation} and ${path} (line ${line}) have different results for the same run: ${await describeRun(record)}.`,
      'One of the files was edited or created with a modified engine. Rerun both sweeps.',
    )
  }
}

function emptySums({ measures }: Scenario): SweepPoint['measures'] {
  return new Map(measures.map(({ name }) => [name, { sums: new ExactSums(), notReached: 0 }]))
}

/** Builds a stub scenario from a record, because the real scenario file may be on another machine. */
function stubScenario(record: RunRecord): Scenario {
  const { scenario: id, parameters } = record
  const names = isFailed(record) ? [] : Object.keys(record.measures)
  const measures = names.map((name) => ({ name, unit: '', label: name }))
  return defineScenario({
    id,
    title: id,
    summary: id,
    parameters: Object.fromEntries(
      Object.entries(parameters).map(([name, value]) => [name, { type: 'data', default: value as Data, label: name }]),
    ),
    states: [],
    measures,
    create() {
      throw new Error(`the file for scenario "${id}" isn't available`)
    },
  })
}

async function describeRun({ scenario, seed, parameters }: RunRecord): Promise<string> {
  const { Run, toLink } = await import('@peerlab/engine')
  try {
    return toLink(new Run({ scenario, seed, parameters }).spec)
  } catch {
    return `seed ${seed} of ${scenario}`
  }
}

/** Returns the text after the last newline, unless that text is a complete record. */
async function readRecords(path: string, onRecord: (record: RunRecord, line: number) => void): Promise<string> {
  const onLine = (text: string, line: number): void => {
    const record = readRecord(text)
    if (record === undefined) throw new UsageError(`${path} is not a sweep file (line ${line}).`, sweepFileHint)
    onRecord(record, line)
  }
  if (statSync(path, { throwIfNoEntry: false })?.isDirectory() === true)
    throw new UsageError(`${path} is a directory.`, `Pass the files in it instead: ${path}/*.jsonl`)
  checkFile(path, generatedFile)
  try {
    const { text, line } = await forEachLine(path, onLine)
    const last = readRecord(text)
    if (last === undefined) return text
    onRecord(last, line) // Editors and shells often drop the final newline.
    return ''
  } catch (error) {
    if (error instanceof LineTooLong) throw new UsageError(`${path} is not a sweep file.`, sweepFileHint, error)
    const { code } = error as NodeJS.ErrnoException
    if (code === 'ENOENT') throw new UsageError(`File not found: ${path}`, sweepFileHint, error)
    throw error
  }
}

const sweepFileHint = 'Pass files that "peerlab sweep --out" created.'

/** Returns a lookup key that doesn't depend on the order of the record's parameters. */
function keyOf(parameters: RunRecord['parameters']): string {
  return JSON.stringify(sortedEntries(parameters))
}

function sortedEntries<T>(object: { readonly [name: string]: T }): (readonly [string, T])[] {
  return Object.entries(object).sort(([a], [b]) => (a < b ? -1 : 1))
}

/** A 48-bit digest makes an accidental collision between two results of the same run extremely unlikely. */
function digestOf(record: RunRecord): number {
  const { fingerprint, time, events, messages, measures } = isFailed(record)
    ? { fingerprint: record.error, time: 0, events: 0, messages: 0, measures: {} }
    : record
  const text = JSON.stringify([fingerprint, time, events, messages, sortedEntries(measures)])
  return hash('sha256', text, 'buffer').readUIntBE(0, 6)
}
