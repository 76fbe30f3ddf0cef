/** Puts a drawing's runs into words. */
import type { DrawnRun } from '../../recording/drawn-run.ts'
import { difference, neighborsOf, resultKey } from './edits.ts'
import type { Outcome } from './outcome.ts'
import { count, strings } from './strings.ts'

/** A longer list of names or changes doesn't fit in a headline or a table row. */
const maxListed = 2

interface HeadlineOptions {
  /** The result before the last edit. */
  readonly previous?: Outcome | undefined
  readonly showsHops?: boolean
}

/** Returns the two halves of a sentence such as "With d down, the rumor reaches" "6 of 13 nodes". */
export function headlineOf(
  outcome: Outcome,
  { previous, showsHops }: HeadlineOptions = {},
): { lead: string; result: string } {
  const { run, deliveries, live, hops, isSilent } = outcome
  if (isSilent) return { lead: 'The lab code', result: 'sent no messages' }
  const reached =
    deliveries.size === live && live > 1 ? `all ${live} nodes` : `${deliveries.size} of ${count(live, 'node')}`
  const result = showsHops ? `${reached} in ${count(hops, 'hop')}` : reached
  const hasNewLink = previous && resultKey(previous.run) === resultKey({ ...run, links: run.links.slice(0, -1) })
  if (hasNewLink && deliveries.size > previous.deliveries.size) return { lead: 'One more link, and it reaches', result }
  if (run.crashed.length === 0) return { lead: 'The rumor reaches', result }
  const who = run.crashed.includes(run.publisher!) ? 'the publisher' : listCrashed(run, ' and ')
  return { lead: `With ${who} down, the rumor reaches`, result }
}

export function describeOutcome(outcome: Outcome): string {
  const { lead, result } = headlineOf(outcome)
  if (outcome.isSilent) return `${lead} ${result}.`
  return `${lead} ${result}, with ${count(outcome.duplicates, 'duplicate')}.`
}

/** Labels a try by how it differs from the drawing that it started from, as in "+ f–m, d down". */
export function labelOf(run: DrawnRun, start: DrawnRun): string {
  const list = (sign: string, { nodes, links }: ReturnType<typeof difference>): string[] =>
    [...nodes.map(({ name }) => name), ...links.map((link) => link.join('–'))].map((item) => `${sign} ${item}`)
  const changes = [...list('+', difference(run, start)), ...list('−', difference(start, run))]
  const parts = [
    ...(changes.length > maxListed ? [count(run.nodes.length, 'node'), count(run.links.length, 'link')] : changes),
    run.crashed.length > 0 && `${listCrashed(run, ', ')} down`,
    run.publisher !== (start.publisher ?? run.nodes[0]?.name) && `from ${run.publisher}`,
    run.protocol !== 'flooding' && describeProtocol(run),
  ]
  return parts.filter(Boolean).join(', ') || strings.tries.unchanged
}

export function describeProtocol({ protocol, fanout }: DrawnRun): string {
  return { ...strings.protocol.names, gossip: `fanout ${fanout}`, lab: `lab 3, fanout ${fanout}` }[protocol]
}

/** Describes a node for a screen reader. */
export function describeNode(run: DrawnRun, name: string, outcome: Outcome | undefined): string {
  const { publisher, down, reached, missed } = strings.roles
  const state = run.crashed.includes(name) ? down : outcome && (outcome.deliveries.has(name) ? reached : missed)
  const roles = [run.publisher === name ? publisher : undefined, state].filter((role) => role !== undefined)
  return strings.node(name, roles, neighborsOf(run, name))
}

function listCrashed({ crashed }: DrawnRun, separator: string): string {
  return crashed.length > maxListed ? count(crashed.length, 'node') : crashed.join(separator)
}
