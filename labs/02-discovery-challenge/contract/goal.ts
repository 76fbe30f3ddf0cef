import { groupBy, type Address, type TracedReport } from '@peerlab/engine'
import {
  brokenRule,
  bytesOf,
  ms,
  stalledAt,
  type Evidence,
  type Property,
  type SentPacket,
} from '@peerlab/engine/judging'

export const bootnode = 0

/** From this time on, the nodes' peer lists must be complete, and traffic counts toward the cost. */
export const settledAtMs = 12_000

const detectionDeadlineMs = 9000

/** A report that added a peer to a node's peer list or removed a peer from that list. */
interface Change extends TracedReport {
  readonly isListed: boolean
}

export interface MembershipEvidence extends Evidence {
  /** Every node except the bootnode. */
  readonly peers: readonly number[]
  /** Returns the node's crash, if it has one. */
  crashOf(node: number): { readonly time: number; readonly number: number } | undefined
  /** Returns what `node` reported about `peer`, in time order. */
  changesOf(node: number, peer: number): readonly Change[]
  /** The peer with the most traffic, in bytes sent plus bytes addressed to it, after {@link settledAtMs}. */
  readonly busiest: { readonly node: number; readonly bytes: number; readonly packets: readonly SentPacket[] }
}

export function membershipEvidence(evidence: Evidence): MembershipEvidence {
  const { run, trace, sent } = evidence
  const { size, addresses } = run.session.simulation
  const peers = [...Array(size).keys()].filter((node) => node !== bootnode)
  const crashes = [...trace.events()].filter(({ kind }) => kind === 'crash')
  const changes = groupBy(
    trace.reports.flatMap((report) => {
      const { event, node, detail } = report
      const { peer } = (detail ?? {}) as { readonly peer?: Address }
      if ((event !== 'learned' && event !== 'forgot') || typeof peer !== 'number') return []
      return [{ ...report, pair: `${node}/${addresses.nodeOf(peer)}`, isListed: event === 'learned' }]
    }),
    ({ pair }) => pair,
  )
  const counted = sent.filter(({ time }) => time >= settledAtMs)
  const loads = peers.map((node) => {
    const packets = counted.filter(({ from, to }) => from === node || to === node)
    return { node, packets, bytes: bytesOf(packets) }
  })
  return {
    ...evidence,
    peers,
    crashOf: (node) => crashes.find((crash) => crash.node === node),
    changesOf: (node, peer) => changes.get(`${node}/${peer}`) ?? [],
    busiest: loads.reduce((a, b) => (b.bytes > a.bytes ? b : a)),
  }
}

/** Addresses are random, so a report proves that the node has discovered the peer. Crashes come without warning. */
export const listsAreAccurate: Property<MembershipEvidence> = {
  title: `every peer lists all live peers, and drops a crashed one within ${ms(detectionDeadlineMs)}`,
  check(evidence) {
    const { run, peers, crashOf, changesOf } = evidence
    const endOf = (node: number): number => crashOf(node)?.time ?? Number(run.parameters['duration'])
    for (const node of peers) {
      for (const peer of peers.filter((other) => other !== node)) {
        const changes = changesOf(node, peer)
        const missing = firstTime(changes, false, settledAtMs, Math.min(endOf(node), endOf(peer)))
        if (missing?.change !== undefined) {
          return brokenRule('discovery-challenge/forgot-live-peer', {
            should: `Node ${node} should list every live peer`,
            but: `it reported 'forgot' although node ${peer} was still up`,
            at: missing.change.cause,
            report: missing.change,
            nodes: [peer],
            shows: ['line'],
          })
        }
        if (missing !== undefined) {
          return brokenRule('discovery-challenge/never-learned', {
            should: `Node ${node} should list node ${peer} by ${ms(settledAtMs)}`,
            but: "it hadn't called host.report('learned', { peer }) with that node's address",
            ...stalledAt(evidence, node),
            neglected: { node: peer, mark: 'never listed' },
          })
        }
        const crash = crashOf(peer)
        const stale = crash && firstTime(changes, true, crash.time + detectionDeadlineMs, endOf(node))
        if (crash !== undefined && stale !== undefined) {
          return brokenRule('discovery-challenge/lists-crashed-peer', {
            should: `Node ${node} should report 'forgot' within ${ms(detectionDeadlineMs)} of node ${peer}'s crash`,
            but: "its latest report about that node was 'learned'",
            note: `Node ${peer} crashed at ${ms(crash.time)}, and was listed at ${ms(stale.time)}.`,
            nodes: [node, peer],
            related: [crash.number, stale.change!.cause],
            mark: 'still listed',
            at: Math.max(crash.number, stale.change!.cause),
          })
        }
      }
    }
    return undefined
  },
}

/** Returns the first time in [from, until) at which the entry is in the given state, and the report responsible. */
function firstTime(
  changes: readonly Change[],
  isListed: boolean,
  from: number,
  until: number,
): { readonly time: number; readonly change: Change | undefined } | undefined {
  if (from >= until) return undefined
  const initial = changes.findLast(({ time }) => time <= from)
  if ((initial?.isListed ?? false) === isListed) return { time: from, change: initial }
  const change = changes.find((each) => each.time > from && each.time < until && each.isListed === isListed)
  return change && { time: change.time, change }
}
