import { readFileSync } from 'node:fs'
import { basename } from 'node:path'
import {
  constantLatency,
  findScenario,
  scenarios,
  topologyFromEdges,
  withLinkLatencies,
  type LinkLatency,
  type NetworkOptions,
  type RunSpec,
  type Scenario,
  type Topology,
} from '@peerlab/engine'
import { decodeText } from '../../../stage/decode-text.ts'
import { WrongUse } from '../../failure.ts'
import { formatCount } from '../../format.ts'
import { fromFile } from './from-file.ts'
import { GraphProblem, type GraphFile } from './graph-file.ts'
import { readCsv } from './read-csv.ts'
import { readGml } from './read-gml.ts'
import { readGraphml } from './read-graphml.ts'

/** A network that a file describes. */
export interface FileNetwork {
  readonly topology: Topology
  /** Each for one direction. Other links have the scenario's latency. */
  readonly latencies: readonly LinkLatency[]
  /** What people should know of it. */
  readonly remarks: readonly string[]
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

/** Reads nodes, links and latencies from CSV, GraphML or GML, whatever the file is called. */
export function readTopology(path: string): FileNetwork {
  const file = basename(path)
  try {
    return networkOf(readGraph(decodeText(readFileSync(path)).text))
  } catch (error) {
    if (error instanceof GraphProblem) {
      throw new WrongUse(
        `${file}:${error.line} cannot be read: ${error.message}.`,
        'It can be CSV, GraphML or GML.',
        error,
      )
    }
    if ((error as NodeJS.ErrnoException).syscall === undefined) throw error
    throw new WrongUse(`${path} cannot be read: ${(error as Error).message}.`, 'Name a file with --topology.', error)
  }
}

function readGraph(text: string): GraphFile {
  if (/^\s*</.test(text)) return readGraphml(text)
  if (/^(?:\s*#.*\n|\s*(?:Creator|Version|comment)\s.*\n)*\s*graph\s*\[/i.test(text)) return readGml(text)
  return readCsv(text)
}

function networkOf({ nodes, links }: GraphFile): FileNetwork {
  const numbers = numbersOf([...nodes, ...links.flatMap(({ from, to }) => [from, to])])
  if (numbers.size < 2) throw new GraphProblem(1, 'there are no links')
  const edges: [number, number][] = []
  const latencies = new Map<string, LinkLatency>()
  const others: LinkLatency[] = []
  let loops = 0
  for (const { from, to, latency, isDirected, line } of links) {
    const [start, end] = [numbers.get(from)!, numbers.get(to)!]
    if (start === end) {
      loops++
      continue
    }
    edges.push([start, end], ...(isDirected ? [] : [[end, start] as [number, number]]))
    if (latency === undefined) continue
    const key = `${start} ${end}`
    if (latencies.has(key)) throw new GraphProblem(line, `the link from ${from} to ${to} has a latency already`)
    const model = constantLatency(latency)
    latencies.set(key, { from: start, to: end, latency: model })
    if (!isDirected) others.push({ from: end, to: start, latency: model })
  }
  // A link may have another latency for each direction, given on two lines.
  for (const link of others) {
    const key = `${link.from} ${link.to}`
    if (!latencies.has(key)) latencies.set(key, link)
  }
  return {
    topology: topologyFromEdges(numbers.size, edges, { directed: true }),
    latencies: [...latencies.values()],
    remarks: loops === 0 ? [] : [`left out ${formatCount(loops, 'links')} from a node to itself`],
  }
}

/** Nodes that are numbers keep their order, and those from 0 on their numbers; others come in the order of the file. */
function numbersOf(names: readonly string[]): ReadonlyMap<string, number> {
  const all = [...new Set(names)]
  if (all.every((name) => /^\d{1,15}$/.test(name))) all.sort((a, b) => Number(a) - Number(b))
  return new Map(all.map((name, node) => [name, node]))
}
