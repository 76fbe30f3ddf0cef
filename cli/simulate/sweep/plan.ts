import { checkParameters, engineVersion, findScenario, Run, type Scenario } from '@peerlab/engine'
import type { SourceFiles } from '../../shared/locate-error.ts'
import { buildNetwork, type FileNetwork } from '../run/topology/build-network.ts'
import type { GraphFile } from '../run/topology/graph-file.ts'
import { withFileNetwork } from '../run/topology/read-topology.ts'
import { maxRuns, tooManyRuns, type Axis, type AxisValue } from './ranges.ts'
import { Seeds, type SeedRange } from './seeds.ts'

/** A sweep's full definition. It's plain data so that it can be sent to workers. */
export interface SweepSpec {
  /** The scenario's ID. */
  readonly scenario: string
  /** For a custom scenario, the module that workers import, its version, and its source files. */
  readonly customScenario?:
    | { readonly module: string; readonly version: string; readonly files?: SourceFiles }
    | undefined
  /** The parsed --topology file. Workers don't reread it, because it could change during the sweep. */
  readonly topology?: { readonly path: string; readonly graph: GraphFile } | undefined
  readonly axes: readonly Axis[]
  readonly seeds: readonly SeedRange[]
  /** A run fails if it's still going after this many events. */
  readonly maxEvents: number
}

/** Identifies one run of a sweep, both in the results file and in error messages. */
export interface RunKey {
  readonly scenario: string
  readonly seed: number
  /**
   * A results file stores every parameter, including defaults. A plan only includes the parameters that the user set.
   */
  readonly parameters: { readonly [name: string]: unknown }
  /** In a results file, the hash of the network from --topology. */
  readonly network?: string | undefined
}

/** Enumerates a sweep's runs. Each combination of parameter values is a point, and each point runs once per seed. */
export class SweepPlan {
  readonly spec: SweepSpec
  readonly scenario: Scenario
  readonly seeds: Seeds
  readonly network: FileNetwork | undefined
  /** The value that each parameter has unless an axis sets it. */
  readonly defaults: { readonly [name: string]: unknown }
  /** Number of parameter combinations. */
  readonly points: number
  /** Total number of runs. */
  readonly runs: number
  /** For each parameter, maps a value's JSON to its index on that axis. */
  readonly #valueIndexes: ReadonlyMap<string, ReadonlyMap<string, number>>

  /** Throws if the sweep has more than {@link maxRuns} runs. */
  constructor(spec: SweepSpec) {
    this.spec = spec
    this.scenario = findScenario(spec.scenario)
    this.seeds = new Seeds(spec.seeds)
    this.points = spec.axes.reduce((product, { values }) => product * values.length, 1)
    this.runs = this.points * this.seeds.count
    if (this.runs > maxRuns) throw tooManyRuns(this.runs)
    this.#valueIndexes = new Map(
      spec.axes.map(({ name, values }) => [
        name,
        new Map(values.map((value, position) => [JSON.stringify(value), position])),
      ]),
    )
    this.network = spec.topology && buildNetwork(spec.topology.graph)
    const fromFile = this.network && withFileNetwork(this.run(0), this.network).spec.parameters
    this.defaults = checkParameters(this.scenario.id, this.scenario.parameters, fromFile ?? {})
  }

  /** The engine version, plus a hash of the file for a custom scenario. */
  get version(): string {
    return this.spec.customScenario?.version ?? engineVersion
  }

  /**
   * Yields run indexes in execution order: every point with the first seed, then every point with the second, and so
   * on. That way, a partial sweep covers every point and the time estimate converges quickly.
   */
  *order(): Generator<number> {
    for (let seed = 0; seed < this.seeds.count; seed++) {
      for (let point = 0; point < this.points; point++) yield point * this.seeds.count + seed
    }
  }

  /** Returns the run at an index from 0 to `runs - 1`. */
  run(index: number): RunKey {
    const { count } = this.seeds
    return {
      scenario: this.spec.scenario,
      seed: this.seeds.at(index % count),
      parameters: this.point(Math.floor(index / count)),
    }
  }

  /** Sets up a run, on the topology file's network if there is one. */
  start(key: RunKey): Run {
    if (this.network === undefined) return new Run(key)
    const { spec, adapt } = withFileNetwork(key, this.network)
    return new Run(spec, { adapt })
  }

  /** Returns the parameters of the point at an index from 0 to `points - 1`. The last axis varies fastest. */
  point(index: number): { readonly [name: string]: AxisValue } {
    let remainder = index
    const values: [string, AxisValue][] = this.spec.axes.toReversed().map((axis) => {
      const position = remainder % axis.values.length
      remainder = (remainder - position) / axis.values.length
      return [axis.name, axis.values[position]!]
    })
    return Object.fromEntries(values.toReversed())
  }

  /** Returns a run's index or, if it isn't in this sweep, a phrase that explains the mismatch, such as "has seed 6". */
  find({ scenario, seed, parameters, network }: RunKey): number | string {
    if (scenario !== this.spec.scenario) return `has scenario "${scenario}"`
    if (network !== this.network?.hash) return 'has a different network (see --topology)'
    let point = 0
    for (const { name, values } of this.spec.axes) {
      const position = this.#valueIndexes.get(name)!.get(JSON.stringify(parameters[name]))
      if (position === undefined) return `has ${name}=${formatParameterValue(parameters[name])}`
      point = point * values.length + position
    }
    for (const [name, defaultValue] of Object.entries(this.defaults)) {
      if (this.#valueIndexes.has(name) || JSON.stringify(parameters[name]) === JSON.stringify(defaultValue)) continue
      return `has ${name}=${formatParameterValue(parameters[name])}`
    }
    const position = this.seeds.indexOf(seed)
    return position < 0 ? `has seed ${seed}` : point * this.seeds.count + position
  }
}

function formatParameterValue(value: unknown): string {
  return typeof value === 'string' ? value : (JSON.stringify(value) ?? 'undefined')
}
