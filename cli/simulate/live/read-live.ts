import { findScenario, isLink, Run, type RunSpec } from '@peerlab/engine'
import { WrongUse } from '../../shared/failure.ts'
import { readSpec } from '../run/read-spec.ts'
import { maxNodes } from './limits.ts'
import { scenarioNamed } from '../scenarios/find-scenario.ts'

/** The options of `peerlab live`, as they were typed. */
export interface LiveRequest {
  readonly what: string | undefined
  /** What stands behind it. There should be nothing. */
  readonly excess: readonly string[]
  readonly nodes?: string
  readonly seed?: string
  readonly set?: readonly string[]
  readonly lab?: string
  readonly json?: boolean
}

const defaultNodes = 20

/** What is to be run, from the command line. Without a seed it takes one that differs from time to time. */
export function readLive({ what, excess, nodes, seed, set = [], lab }: LiveRequest): RunSpec {
  if (what === undefined) {
    throw new WrongUse(
      'Name the scenario to run on real connections, for example: npx peerlab live gossip --nodes 20',
      'See its options with: npx peerlab live --help',
    )
  }
  if (isLink(what)) {
    throw new WrongUse(
      'A link replays a run of the simulator; on real connections, no run can be repeated exactly.',
      'Name the scenario, and copy the seed and the parameters: npx peerlab live gossip --seed 7 --set fanout=2',
    )
  }
  scenarioNamed(what)
  const [first] = excess
  if (first !== undefined) {
    const instead = first.includes('=')
      ? `Write --set in front of each setting: --set ${first}`
      : 'See its options with: npx peerlab live --help'
    throw new WrongUse(`"${first}" is one word too many.`, instead)
  }
  const spec = readSpec({
    what,
    excess: [],
    seed: seed ?? String(Math.floor(Math.random() * 10_000)),
    set,
    ...(lab === undefined ? {} : { lab }),
  })
  const { parameters = {} } = spec
  if (parameters['rumors'] === 0 || parameters['messages'] === 0) {
    const name = 'rumors' in parameters ? 'rumors' : 'messages'
    throw new WrongUse(
      `With ${name}=0, nothing is published, so there is nothing to see.`,
      'On real connections, you cannot click on nodes: remove it, or set a larger number.',
    )
  }
  const size = readNodes(nodes, what, parameters['size'] as number | undefined)
  const sized: RunSpec =
    size === undefined ? spec : { ...spec, parameters: { ...parameters, size, ...degreeFor(size, what, parameters) } }
  const isAsked = nodes !== undefined || parameters['size'] !== undefined
  // Some scenarios need more nodes than a few, or a certain number of them.
  return isAsked || lab !== undefined || canRun(sized) ? sized : spec
}

function canRun(spec: RunSpec): boolean {
  try {
    return new Run(spec).session.simulation.size > 0
  } catch (error) {
    if (error instanceof RangeError) return false
    throw error
  }
}

/** Undefined where the scenario decides how many there are. */
function readNodes(text: string | undefined, scenario: string, size: number | undefined): number | undefined {
  if (text !== undefined && size !== undefined) {
    throw new WrongUse(`The number of nodes is given twice: --nodes ${text} and --set size=${size}.`, 'Keep one.')
  }
  const usual = findScenario(scenario).parameters['size']?.default as number | undefined
  if (usual === undefined) {
    if (text === undefined) return undefined
    const way = `See its parameters with: npx peerlab scenarios ${scenario}`
    throw new WrongUse(`${scenario} has its own number of nodes: remove --nodes ${text}.`, way)
  }
  const typed = text !== undefined && /^\d+$/.test(text.trim()) ? Number(text) : NaN
  const nodes = text === undefined ? (size ?? Math.min(usual, defaultNodes)) : typed
  if (nodes >= 2 && nodes <= maxNodes) return nodes
  throw new WrongUse(
    `${text === undefined ? `size cannot be ${size}` : `--nodes cannot be "${text}"`} on real connections.`,
    `It must be a whole number from 2 to ${maxNodes}: each node is a libp2p node with its own port. ` +
      'For more nodes, use the simulator: npx peerlab run',
  )
}

/** The scenario's own degree is for more nodes than a few; without a wish it is as near to it as the graph allows. */
function degreeFor(
  size: number,
  scenario: string,
  parameters: { readonly [name: string]: unknown },
): { readonly degree?: number } {
  const usual = findScenario(scenario).parameters['degree']?.default as number | undefined
  if (usual === undefined || parameters['degree'] !== undefined || size > usual) return {}
  // Even, because size times degree must be; two nodes have one link.
  return { degree: size === 2 ? 1 : Math.floor((size - 1) / 2) * 2 }
}
