/** Keeps failure messages true in scenarios whose traces have node indexes where lab code sees random addresses. */
import { zeroAddressSeed } from '../core/address.ts'
import type { NodeLookup } from '../core/substitute.ts'
import type { Finding } from './contract.ts'
import type { Evidence } from './evidence.ts'
import { fieldsOf } from './queries.ts'
import { addNote } from './violation.ts'

/** Adds a real address to a finding, where its value may be the problem. */
export function noteAddress(finding: Finding, evidence: Evidence): Finding {
  const { nodeOf, spec, trace } = evidence
  if (nodeOf === undefined) return finding
  const [node] = rejectsEveryAddress(finding.event ?? -1, evidence, nodeOf)
    ? listNodes(trace.event(finding.event!).subject, nodeOf)
    : []
  const address = nodeOf.translation?.addresses[Number(node)]
  const fact =
    spec.seed === zeroAddressSeed && nodeOf(0) >= 0 && mayInvolveAddressZero(finding, evidence, nodeOf)
      ? `In this run, node ${nodeOf(0)} has the address 0, which is valid but falsy.`
      : address && `Your code saw node ${node} as the address 0x${address.toString(16)}.`
  return addNote(finding, fact || undefined)
}

/** False if the finding is about a message, and neither it nor a related event has the address 0 in it. */
function mayInvolveAddressZero({ event, focus }: Finding, { trace }: Evidence, nodeOf: NodeLookup): boolean {
  if (event === undefined || trace.event(event).kind !== 'message') return true
  const events = [event, ...(focus?.related ?? [])].flatMap((number) => (number ? [trace.event(number)] : []))
  return events.some(({ peer, subject }) => [peer, ...listNodes(subject, nodeOf)].includes(nodeOf(0)))
}

/** Whether an event rejected its message, and the code never accepted one of that type with an address in it. */
function rejectsEveryAddress(at: number, { trace, reportedBy, labNodes }: Evidence, nodeOf: NodeLookup): boolean {
  const isRejected = (number: number): boolean => reportedBy(number).some(({ event }) => event === 'malformed')
  if (!isRejected(at)) return false
  const { type } = fieldsOf(trace.event(at).subject)
  return [...trace.events()]
    .filter(
      ({ kind, node, subject }) =>
        kind === 'message' && labNodes?.has(node) !== false && fieldsOf(subject)['type'] === type,
    )
    .every(({ number, subject }) => isRejected(number) || listNodes(subject, nodeOf).length === 0)
}

/** Returns the nodes in a traced message's address fields, at any depth. */
function listNodes(value: unknown, nodeOf: NodeLookup): number[] {
  if (typeof value !== 'object' || value === null) return []
  const { fields = [], addresses = [] } = nodeOf.translation ?? {}
  const isNode = (each: unknown): each is number => typeof each === 'number' && each in addresses
  return Object.entries(value).flatMap(([name, field]: [string, unknown]) =>
    fields.includes(name) ? [field].flat().filter(isNode) : listNodes(field, nodeOf),
  )
}
