/** Formats a student's console output, using the same node names as the failure messages. */
import type { NodeLookup } from '../../core/substitute.ts'
import type { Millis } from '../../core/time.ts'
import { ms } from '../format.ts'

export type { NodeLookup }

/** One line of console output. It's untrusted, so never treat it as markup. */
export interface LogLine {
  /** The simulated time. It's omitted, along with `node`, for a direct function call. */
  readonly time?: Millis
  readonly node?: number
  readonly text: string
  /** Set if the line was printed by the handler or call that a failure points to. */
  readonly isAtFailure?: true
}

/**
 * Matches an integer that's long enough to be a random 48-bit address. Shorter numbers could be counters or times. The
 * match includes a preceding "node", so that `console.log('node', from)` doesn't print that word twice.
 */
const addressPattern = /(\b[Nn]ode )?(?<!\d\.?)(\d{8,15})(?!\.?\d)/g

/** Replaces each node's address with its name, such as `node 5`. It works on text, so it also covers template strings. */
export function nameNodes(text: string, nodeOf: NodeLookup): string {
  return text.replace(addressPattern, (match, word: string | undefined, digits: string) => {
    const name = nameOf(Number(digits), nodeOf)
    return name === undefined ? match : `${word ?? ''}${word === undefined ? name : name.replace(/^node /, '')}`
  })
}

/** Returns a name such as `node 5` or `node 5 (203.0.113.7:4001)`, or undefined if the address is unknown. */
export function nameOf(address: number, nodeOf: NodeLookup): string | undefined {
  const node = nodeOf(address)
  const endpoint = nodeOf.endpointOf?.(address)
  if (node < 0) return endpoint
  return endpoint === undefined ? `node ${node}` : `node ${node} (${endpoint})`
}

/**
 * Combines a scenario's lookup with the addresses of the nodes that run lab code. The scenario's goes first, because
 * several instances of lab code can share an address.
 */
export function combineLookups(
  network: () => NodeLookup | undefined,
  created: ReadonlyMap<number, number>,
): NodeLookup {
  const nodeOf = (address: number): number => {
    const node = network()?.(address) ?? -1
    return node >= 0 ? node : (created.get(address) ?? -1)
  }
  return Object.assign(nodeOf, { endpointOf: (address: number) => network()?.endpointOf?.(address) })
}

/** Formats a line as in `[60 ms, node 0] got m0 from node 1`. */
export function formatLogLine({ time, node, text }: LogLine): string {
  return time === undefined || node === undefined ? text : `[${ms(time)}, node ${node}] ${text}`
}

/** The lines near a failure, and how many lines of the same run were left out on each side. */
export interface LogExcerpt {
  readonly earlier: number
  readonly lines: readonly LogLine[]
  readonly later: number
}

const linesBefore = 8
const linesAfter = 2
const maxLineLength = 200

/** Selects the lines around a position. `end` is the number of lines that had been printed when the failure occurred. */
export function excerptAround(lines: readonly LogLine[], end: number): LogExcerpt {
  const earlier = Math.max(0, end - linesBefore)
  const shown = lines.slice(earlier, end + linesAfter)
  return { earlier, lines: shown.map(truncate), later: lines.length - earlier - shown.length }
}

function truncate(line: LogLine): LogLine {
  return line.text.length <= maxLineLength ? line : { ...line, text: `${line.text.slice(0, maxLineLength)} …` }
}

/** Formats an excerpt as one string per line, with `>` in front of the failing handler's lines. */
export function formatExcerpt({ earlier, lines, later }: LogExcerpt): string[] {
  const omitted = (count: number, when: string): string[] =>
    count === 0 ? [] : [`  … ${count} ${when} ${count === 1 ? 'line' : 'lines'}`]
  return [
    ...omitted(earlier, 'earlier'),
    ...lines.map((line) => `${line.isAtFailure ? '>' : ' '} ${formatLogLine(line)}`),
    ...omitted(later, 'later'),
  ]
}
