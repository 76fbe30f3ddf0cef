import type { Run, Topology } from '@peerlab/engine'
import { distancesFrom } from '@peerlab/engine/measures'
import type { GossipValues } from '@peerlab/engine/scenarios'
import type { Property } from '@peerlab/engine/judging'
import { rumorEvidence, type RumorEvidence } from '../../../labs/03-gossip/contract/evidence.ts'
import {
  countsHops,
  deliversFirstCopies,
  deliversOnce,
  dropsDuplicates,
  neverEchoes,
  reportsOnlyReceived,
  respectsFanout,
} from '../../../labs/03-gossip/contract/properties.ts'
import { reaches } from '../../../labs/03-gossip/contract/reach-properties.ts'
import { announcesIds } from '../../../labs/03-gossip/contract/repair-properties.ts'
import { requestsMissingRumors, servesRequestedRumors } from '../../../labs/03-gossip/contract/request-properties.ts'

/** The `gossip` scenario's parameters that we need here. The scenario has already validated them. */
type LiveGossipValues = GossipValues & {
  readonly size: number
  readonly topology: string
  readonly loss: number
  readonly duration: number
}

/** If a node still hasn't received a rumor after this many rounds, we consider the protocol broken. */
const roundsForFullCoverage = 30

/**
 * Returns the gossip lab's checks that also apply on real connections. This excludes crashes, restarts, injected
 * packets, and the bounds on cost and idle traffic, which are calibrated for specific simulated runs.
 */
export function gossipProperties({ parameters, session }: Run): readonly Property[] {
  const values = parameters as LiveGossipValues
  return propertiesFor(values, session.simulation.topology).map(({ title, check }) => ({
    title,
    check: (evidence) => check(rumorEvidence(evidence)),
  }))
}

function propertiesFor(values: LiveGossipValues, topology: Topology): readonly Property<RumorEvidence>[] {
  const { style, repairRounds } = values
  const isPush = style === 'push' || style === 'gossip'
  const hasRepair = style === 'gossip' && repairRounds > 0
  return [
    reportsOnlyReceived,
    deliversFirstCopies,
    deliversOnce,
    ...(isPush || style === 'flood' ? [dropsDuplicates, neverEchoes, countsHops] : []),
    ...(isPush ? [respectsFanout] : []),
    ...(hasRepair ? [announcesIds, requestsMissingRumors, servesRequestedRumors] : []),
    ...(isFullCoverageGuaranteed(values, topology) ? [reaches(1)] : []),
  ]
}

/** When full coverage depends on chance, a node that misses the rumor doesn't indicate a bug. */
function isFullCoverageGuaranteed(
  { style, stop, ttl, loss, period, duration, topology }: LiveGossipValues,
  graph: Topology,
): boolean {
  const isConnected = topology !== 'random-out' && !distancesFrom(graph, 0).includes(-1)
  if (!isConnected || loss > 0) return false
  if (style === 'flood') return ttl >= graph.size - 1
  const gossipsForever = style === 'pull' || style === 'push-pull' || (style === 'rumor' && stop === 'never')
  return gossipsForever && duration >= roundsForFullCoverage * period
}
