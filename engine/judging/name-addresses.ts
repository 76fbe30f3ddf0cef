/** Keeps failure messages true in scenarios whose traces have node indexes where lab code sees random addresses. */
import { zeroAddressSeed } from '../core/address.ts'
import type { NodeLookup } from '../core/substitute.ts'
import type { Finding } from './contract.ts'
import type { Evidence } from './evidence.ts'
import { addNote } from './violation.ts'

/** Turns `asker: 3` into `asker: node 3`, because the student's code never saw the number 3. */
export function nameAddressFields(text: string, { translation }: NodeLookup): string {
  if (translation === undefined) return text
  const values = String.raw`\[[\d, .e+-]+|\d+(?:, \d+)*(?![\w]|\.\d)`
  const pattern = new RegExp(String.raw`(?<=(?<!the )\b(?:${translation.fields.join('|')}):? )(?:${values})`, 'g')
  return text.replace(pattern, (list) =>
    list.replace(/[\d.e+-]+/g, (value) => (Number(value) in translation.addresses ? `node ${value}` : value)),
  )
}

/** Names the nodes in a finding's address fields, and adds a real address where its value may be the problem. */
export function nameAddresses(finding: Finding, evidence: Evidence): Finding {
  const { nodeOf, spec, trace, reportedBy } = evidence
  if (nodeOf === undefined) return finding
  const name = (text: string): string => nameAddressFields(text, nodeOf)
  const isRejected = reportedBy(finding.event ?? -1).some(({ event }) => event === 'malformed')
  const [node] = isRejected ? listNodes(trace.event(finding.event!).subject, nodeOf) : []
  const address = nodeOf.translation?.addresses[Number(node)]
  const fact =
    spec.seed === zeroAddressSeed && nodeOf(0) >= 0
      ? `In this run, node ${nodeOf(0)} has the address 0, which is valid but falsy.`
      : address && `Your code saw node ${node} as the address 0x${address.toString(16)}.`
  const named = {
    ...finding,
    expected: name(finding.expected),
    happened: name(finding.happened),
    why: finding.why.map((step) => ({ ...step, text: name(step.text) })),
  }
  return addNote(named, fact || undefined)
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
