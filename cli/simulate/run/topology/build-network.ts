/** Turns the contents of a topology file into a network that the engine can simulate, and describes the result. */
import { hash } from 'node:crypto'
import { constantLatency, topologyFromEdges, type LinkLatency, type Topology } from '@peerlab/engine'
import { formatCount, formatNumber } from '../../../shared/format.ts'
import { GraphError, printable, quote, type GraphFile } from './graph-file.ts'
import { readLatencies, type Latencies } from './latencies.ts'

export interface FileNetwork {
  readonly topology: Topology
  /** Link latencies, with one entry per direction. Links without an entry use the scenario's latency. */
  readonly latencies: readonly LinkLatency[]
  /** Identifies the links and latencies, regardless of the file's name, format, and comments. */
  readonly hash: string
  /** What the file contains, such as "127 nodes, 129 links, 129 with a latency; ignored columns: cost". */
  readonly summary: string
  /** Messages for the user about anything that was skipped, merged, or assumed. */
  readonly notes: readonly string[]
}

/** One direction of a link, between node indexes. */
interface Arc {
  readonly from: number
  readonly to: number
  readonly millis: number | undefined
}

const maxListedNames = 12

/** Throws a {@link GraphError} if there are fewer than two nodes or a latency is invalid. */
export function buildNetwork(file: GraphFile): FileNetwork {
  const indexes = indexNodes([...file.nodes, ...file.links.flatMap(({ from, to }) => [from, to])])
  if (indexes.size < 2)
    throw new GraphError(undefined, 'No links found', 'List at least one link between two nodes, such as "a,b".')
  const latencies = readLatencies(file)
  const { arcs, notes } = mergeLinks(file, indexes, latencies.millis)
  const edges = arcs.map(({ from, to }) => [from, to] as const)
  return {
    topology: topologyFromEdges(indexes.size, edges, { directed: true }),
    latencies: arcs.flatMap(({ from, to, millis }) =>
      millis === undefined ? [] : [{ from, to, latency: constantLatency(millis) }],
    ),
    hash: hashOf(indexes.size, arcs),
    summary: summarize(file, indexes.size, latencies),
    notes: [...file.notes, ...latencies.notes, ...notes, ...nodeNotes(file, [...indexes.keys()], edges)],
  }
}

function hashOf(size: number, arcs: readonly Arc[]): string {
  return hash('sha256', `${size};${arcs.map(({ from, to, millis }) => `${from},${to},${millis}`).join(';')}`).slice(
    0,
    16,
  )
}

/** Sorts the nodes if all names are numbers, so that nodes named 0, 1, 2, … keep their numbers. */
function indexNodes(names: readonly string[]): ReadonlyMap<string, number> {
  const unique = [...new Set(names)]
  if (unique.every((name) => /^\d{1,15}$/.test(name))) unique.sort((a, b) => Number(a) - Number(b))
  return new Map(unique.map((name, index) => [name, index]))
}

/** The engine has no self-loops, and at most one link from one node to another. */
function mergeLinks(
  { links }: GraphFile,
  indexes: ReadonlyMap<string, number>,
  latencies: Latencies['millis'],
): { arcs: Arc[]; notes: string[] } {
  const stated = new Map<number, Arc>()
  const implied = new Map<number, Arc>()
  const add = (arcs: Map<number, Arc>, from: number, to: number, millis: number | undefined): boolean => {
    const key = from * indexes.size + to
    const known = arcs.get(key)
    if (known === undefined || (millis ?? Infinity) < (known.millis ?? Infinity)) arcs.set(key, { from, to, millis })
    return known === undefined
  }
  let loops = 0
  let parallel = 0
  for (const [i, link] of links.entries()) {
    const from = indexes.get(link.from)!
    const to = indexes.get(link.to)!
    if (from === to) loops++
    else {
      if (!add(stated, from, to, latencies[i])) parallel++
      if (link.isDirected !== true) add(link.isDirected === false ? stated : implied, to, from, latencies[i])
    }
  }
  // In an edge list, a row sets the latency for both directions unless the reverse direction has its own row.
  for (const [key, arc] of implied) if (stated.get(key)?.millis === undefined) stated.set(key, arc)
  const choice = latencies.some((millis) => millis !== undefined) ? ', keeping the lowest latency' : ''
  const notes = [
    loops > 0 && `Skipped ${formatCount(loops, 'links')} from a node to itself.`,
    parallel > 0 && `Merged ${formatCount(parallel, 'parallel links')} between the same pair of nodes${choice}.`,
  ]
  return { arcs: [...stated.values()], notes: notes.filter((note) => note !== false) }
}

function summarize({ links, delimiter }: GraphFile, size: number, { millis, ignored }: Latencies): string {
  const directed = links.filter(({ isDirected }) => isDirected).length
  const counts = [
    formatCount(size, 'nodes'),
    formatCount(links.length, 'links'),
    `${formatNumber(millis.filter((each) => each !== undefined).length)} with a latency`,
    ...(directed === 0 ? [] : [`${formatNumber(directed)} one-way`]),
  ].join(', ')
  if (ignored.length === 0) return counts
  const more = ignored.length > maxListedNames ? `, and ${ignored.length - maxListedNames} more` : ''
  const names = ignored.slice(0, maxListedNames).map(printable).join(', ')
  return `${counts}; ignored ${delimiter === undefined ? 'link attributes' : 'columns'}: ${names}${more}`
}

/** Returns notes about nodes that are valid but may be the result of a typo. */
function nodeNotes({ nodes }: GraphFile, names: readonly string[], edges: readonly (readonly number[])[]): string[] {
  const notes: string[] = []
  const report = (found: readonly string[], problem: string): void => {
    if (found.length > 0) notes.push(`Found ${formatCount(found.length, 'nodes')} ${problem}: ${examples(found)}.`)
  }
  const linked = new Set(edges.flat())
  const declared = new Set(nodes)
  const isolated = names.filter((_, index) => !linked.has(index))
  report(isolated, 'without links')
  if (declared.size > 0) {
    const undeclared = names.filter((name) => !declared.has(name))
    report(undeclared, "that the file links to but doesn't declare")
  } else {
    const spellings = Map.groupBy(names, (name) => looseName(name))
    report([...spellings.values()].filter((group) => group.length > 1).flat(), 'with almost the same name')
  }
  return notes
}

/**
 * Normalizes differences that spreadsheets and typos tend to introduce, so that "FRA." matches "fra" and "7.0" matches
 * "07".
 */
function looseName(name: string): string {
  return name
    .toLowerCase()
    .replace(/\p{Cf}|\.$/gu, '')
    .replace(/^0*(\d+)(?:\.0+)?$/, '$1')
}

function examples(names: readonly string[]): string {
  return [...names.slice(0, 3).map(quote), ...(names.length > 3 ? ['…'] : [])].join(', ')
}
