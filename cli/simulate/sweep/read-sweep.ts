import { availableParallelism } from 'node:os'
import { isLink, scenarios } from '@peerlab/engine'
import { parseCount } from '../../shared/batch/parse-count.ts'
import { parseShard, sizeOfShard, type Shard } from '../../shared/batch/shard.ts'
import { UsageError } from '../../shared/failure.ts'
import { checkFileName } from '../../shared/output-file.ts'
import { endSentence } from '../../shared/format.ts'
import { readTopology } from '../run/topology/read-topology.ts'
import { requireScenario } from '../scenarios/find-scenario.ts'
import { maxCustomScenarioEvents, customScenario } from '../scenarios/custom-scenario.ts'
import { SweepPlan } from './plan.ts'
import { formatValue, readAxes } from './ranges.ts'
import { readSeeds } from './seeds.ts'

/** The unparsed arguments and options of `peerlab sweep`. */
export interface SweepRequest {
  readonly scenario: string | undefined
  /** Extra positional arguments, which are a usage error. */
  readonly extraArgs: readonly string[]
  readonly set?: readonly string[]
  readonly seeds?: string
  readonly topology?: string
  readonly shard?: string
  readonly out?: string
  readonly jobs?: string
  readonly maxEvents?: string
  readonly dryRun?: boolean
}

/** A validated sweep and its execution options. */
export interface Sweep {
  readonly plan: SweepPlan
  readonly shard: Shard
  /** Number of runs in this shard. */
  readonly runs: number
  readonly out: string
  /** Number of parallel workers. */
  readonly jobs: number
}

/** For comparison, the largest run tried so far (a million nodes) has about ten million events. */
const defaultMaxEvents = 1_000_000_000

/** Parses and validates the request before anything is run or written. */
export function readSweep(request: SweepRequest): Sweep {
  const { scenario, extraArgs, set = [], seeds, out } = request
  if (scenario === undefined) {
    throw new UsageError(
      'Missing the scenario to sweep, as in: npx peerlab sweep gossip --set fanout=1..6 --seeds 1..50 --out sweep.jsonl',
      'To list the scenarios, run: npx peerlab scenarios',
    )
  }
  rejectLink(scenario)
  const definition = requireScenario(scenario)
  rejectExtraArguments(extraArgs)
  const axes = readAxes(definition, set)
  const { ranges } = readSeeds(seeds)
  const own = customScenario(definition.id)
  const defaultLimit = own === undefined ? defaultMaxEvents : maxCustomScenarioEvents
  const maxEvents = parseCount('--max-events', request.maxEvents) ?? defaultLimit
  const topology =
    request.topology === undefined ? undefined : { path: request.topology, graph: readTopology(request.topology).graph }
  const plan = new SweepPlan({ scenario: definition.id, customScenario: own, topology, axes, seeds: ranges, maxEvents })
  const shard = parseShard(request.shard)
  const jobs = parseCount('--jobs', request.jobs) ?? availableParallelism()
  if (out === undefined || out === '') {
    throw new UsageError(
      'Missing the required option --out.',
      'Name a file for the results, such as --out sweep.jsonl.',
    )
  }
  checkFileName(out, { option: '--out', example: 'sweep.jsonl' })
  validatePoints(plan)
  return { plan, shard, runs: sizeOfShard(shard, plan.runs), out, jobs }
}

/** Setting up this many nodes takes about a second. */
const validationNodeBudget = 200_000

/**
 * Catches parameters that are only invalid in combination, by setting up as many combinations as the node budget
 * allows.
 */
function validatePoints(plan: SweepPlan): void {
  let nodes = 0
  for (let point = 0; point < plan.points; point++) {
    const parameters = plan.point(point)
    const size = parameters['size'] ?? plan.defaults['size']
    nodes += typeof size === 'number' ? size : 1000
    if (nodes > validationNodeBudget) return
    try {
      plan.start({ scenario: plan.scenario.id, seed: plan.seeds.at(0), parameters })
    } catch (error) {
      if (!(error instanceof RangeError)) throw error
      const values = plan.spec.axes.map(({ name }) => `${name}=${formatValue(parameters[name]!)}`).join(' ')
      throw new UsageError(
        `Scenario "${plan.scenario.id}" can't run with ${values === '' ? 'its defaults' : values}: ${endSentence(error.message)}`,
        'Change the --set values, or run a separate sweep for each compatible group of values.',
        error,
      )
    }
  }
}

function rejectLink(text: string): void {
  if (!isLink(text)) return
  throw new UsageError(
    "You can't sweep a link, because it identifies a single run.",
    'Pass its scenario instead, and set parameters with --set. To replay the link, run: npx peerlab run "<link>"',
  )
}

function rejectExtraArguments([first]: readonly string[]): void {
  if (first === undefined) return
  const message = `Unexpected argument "${first}".`
  if (first.includes('=')) throw new UsageError(message, `To set a parameter, use --set ${first}.`)
  if (scenarios.some(({ id }) => id === first))
    throw new UsageError(message, 'You can only sweep one scenario at a time.')
  throw new UsageError(message, 'To see the options, run: npx peerlab sweep --help')
}
