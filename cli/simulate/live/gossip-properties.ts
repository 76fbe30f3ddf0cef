import type { Run, Topology } from '@peerlab/engine'
import { distancesFrom } from '@peerlab/engine/measures'
import type { GossipValues } from '@peerlab/engine/scenarios'
import type { Property } from '@peerlab/engine/judging'
import { rumorEvidence, type RumorEvidence } from '../../../labs/03-gossip/contract/evidence.ts'
import {
  countsHops,
  deliversFirstCopies,
  deliversOnce,
  duplicatesEnd,
  neverBack,
  reaches,
  reportsOnlyWhatCame,
  tellsFanout,
} from '../../../labs/03-gossip/contract/properties.ts'
import { answers, asks, tellsNames } from '../../../labs/03-gossip/contract/repair-properties.ts'

/** The parameters of the scenario `gossip` that are of use here; it has checked them. */
interface LiveGossipValues extends GossipValues {
  readonly size: number
  readonly topology: string
  readonly loss: number
  readonly duration: number
}

/** Who beats for this many periods without having heard of a rumor has a protocol that does not work. */
const manyBeats = 30

/**
 * What the contract of the gossip lab promises of every run, also on real connections. Left out: crashes and restarts,
 * injected packets, and bounds on cost and on silence, which it draws for certain simulated runs.
 */
export function gossipProperties({ parameters, session }: Run): readonly Property[] {
  const values = parameters as unknown as LiveGossipValues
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
    reportsOnlyWhatCame,
    deliversFirstCopies,
    deliversOnce,
    ...(isPush || style === 'flood' ? [duplicatesEnd, neverBack, countsHops] : []),
    ...(isPush ? [tellsFanout] : []),
    ...(hasRepair ? [tellsNames, asks, answers] : []),
    ...(isBoundToReachAll(values, topology) ? [reaches(1)] : []),
  ]
}

/** Where chance decides whether all hear a rumor, a node that does not is no fault. */
function isBoundToReachAll(
  { style, stop, ttl, loss, period, duration, topology }: LiveGossipValues,
  graph: Topology,
): boolean {
  const isConnected = topology !== 'random-out' && !distancesFrom(graph, 0).includes(-1)
  if (!isConnected || loss > 0) return false
  if (style === 'flood') return ttl >= graph.size - 1
  const beatsForEver = style === 'pull' || style === 'push-pull' || (style === 'rumor' && stop === 'never')
  return beatsForEver && duration >= manyBeats * period
}
