import { readFileSync } from 'node:fs'
import { basename } from 'node:path'
import {
  findScenario,
  scenarios,
  withLinkLatencies,
  type NetworkOptions,
  type RunSpec,
  type Scenario,
} from '@peerlab/engine'
import { WrongUse } from '../../../shared/failure.ts'
import { formatNumber } from '../../../shared/format.ts'
import { buildNetwork, type FileNetwork } from './build-network.ts'
import { fromFile } from './from-file.ts'
import { GraphError } from './graph-file.ts'
import { readGraph } from './read-graph.ts'

/** Reads an edge list, GraphML, or GML, regardless of the file's extension. Throws {@link WrongUse} if it can't. */
export function readTopology(path: string): FileNetwork {
  try {
    return buildNetwork(readGraph(readFileSync(path)))
  } catch (error) {
    if (error instanceof GraphError) {
      const place = error.line === undefined ? basename(path) : `${basename(path)}:${error.line}`
      throw new WrongUse(`${place}: ${error.message}.`, error.fix, error)
    }
    if ((error as NodeJS.ErrnoException).syscall === undefined) throw error
    throw new WrongUse(`${path} cannot be read: ${(error as Error).message}.`, 'Name a file with --topology.', error)
  }
}

/** Whether a scenario runs on any graph. */
function canTake({ parameters: { topology } }: Scenario): boolean {
  return topology?.type === 'choice' && topology.options.includes('ring')
}

/** A run on the network of a file: as many nodes, the same links, and their latencies. */
export function onNetwork(
  spec: RunSpec,
  { topology, latencies }: FileNetwork,
): { readonly spec: RunSpec; adapt(asked: NetworkOptions): NetworkOptions } {
  const { scenario, parameters = {} } = spec
  const others = fromFile.filter((name) => name in parameters)
  if (!canTake(findScenario(scenario))) {
    const able = scenarios.filter(canTake).map(({ id }) => id)
    throw new WrongUse(
      `${scenario} makes its own network, so it takes no --topology.`,
      `These take one: ${able.join(', ')}.`,
    )
  }
  if (others.length > 0)
    throw new WrongUse(`The file decides ${others.join(' and ')}.`, `Leave out --set ${others[0]}.`)
  const { size } = findScenario(scenario).parameters
  if (size?.type === 'integer' && (topology.size < size.min || topology.size > size.max)) {
    throw new WrongUse(
      `The file has ${formatNumber(topology.size)} nodes, which "${scenario}" doesn't support.`,
      `Use a network with ${formatNumber(size.min)} to ${formatNumber(size.max)} nodes.`,
    )
  }
  return {
    // The scenario draws a graph before it gets this one, and every size has a ring.
    spec: { ...spec, parameters: { ...parameters, size: topology.size, topology: 'ring' } },
    adapt: (asked) => ({
      ...asked,
      topology,
      ...(asked.latency && { latency: withLinkLatencies(asked.latency, latencies, { directed: true }) }),
    }),
  }
}
