import { wire } from './06-libp2p/wire.ts'
import { amplification } from './08-dos/amplification/index.ts'
import { architectures } from './01-centralized-vs-decentralized/architectures/index.ts'
import { averaging } from './03-gossip/averaging.ts'
import { blockPropagation } from './03-gossip/block-propagation/index.ts'
import { bootstrap } from './02-discovery/bootstrap/index.ts'
import { botnet } from './08-dos/botnet/index.ts'
import { byzantine } from './13-chains/byzantine.ts'
import { choking } from './10-swarms/choking/index.ts'
import { chord } from './06-libp2p/chord.ts'
import { churn } from './04-partitions/churn/index.ts'
import { coding } from './14-storage/coding.ts'
import { connectionUpgrade } from './06-libp2p/connection-upgrade/index.ts'
import { checkScenario, ScenarioProblem } from '../framework/check-scenario.ts'
import type { Scenario } from '../framework/define-scenario.ts'
import { copies } from './09-search/copies/index.ts'
import { doubleSpend } from './13-chains/double-spend.ts'
import { eclipse } from './05-eclipse/eclipse/index.ts'
import { escrow } from './11-trust/escrow.ts'
import { ethereumSlot } from './16-production/ethereum-slot/index.ts'
import { largeMessages } from './16-production/large-messages/index.ts'
import { failureDetection } from './04-partitions/failure-detection.ts'
import { federatedLearning } from './14-storage/federated-learning/index.ts'
import { fileDistribution } from './01-centralized-vs-decentralized/file-distribution/index.ts'
import { finality } from './13-chains/finality.ts'
import { firstSpy } from './12-privacy/first-spy.ts'
import { flood } from './08-dos/flood/index.ts'
import { gameHost } from './10-swarms/game-host.ts'
import { gossip } from './03-gossip/gossip/index.ts'
import { gossipsub } from './03-gossip/gossipsub/index.ts'
import { guards } from './12-privacy/guards.ts'
import { handshake } from './15-futures/handshake/index.ts'
import { hello } from './hello.ts'
import { impostor } from './11-trust/impostor/index.ts'
import { chainSync } from './17-full-node/chain-sync/index.ts'
import { fullNode } from './17-full-node/full-node/index.ts'
import { finalityLag } from './incidents/finality-lag/index.ts'
import { lateBlocks } from './incidents/late-blocks/index.ts'
import { missedVotes } from './incidents/missed-votes/index.ts'
import { nodeRestarts } from './incidents/node-restarts/index.ts'
import { onCall } from './incidents/on-call/index.ts'
import { slowConfirmations } from './incidents/slow-confirmations/index.ts'
import { slowLookups } from './incidents/slow-lookups/index.ts'
import { kademlia } from './06-libp2p/kademlia/index.ts'
import { lastCopy } from './04-partitions/last-copy.ts'
import { liars } from './02-discovery/liars/index.ts'
import { liveStream } from './10-swarms/live-stream/index.ts'
import { missingPiece } from './10-swarms/missing-piece.ts'
import { multiaddr } from './06-libp2p/multiaddr/index.ts'
import { multiplexing } from './06-libp2p/multiplexing/index.ts'
import { natTraversal } from './07-nat/nat-traversal/index.ts'
import { offload } from './10-swarms/offload.ts'
import { onion } from './12-privacy/onion/index.ts'
import { overlay } from './01-centralized-vs-decentralized/overlay/index.ts'
import { partition } from './04-partitions/partition/index.ts'
import { paymentChannels } from './13-chains/payment-channels.ts'
import { gossipsubScore } from './08-dos/gossipsub-score/index.ts'
import { peerScoring } from './08-dos/peer-scoring.ts'
import { pollution } from './11-trust/pollution.ts'
import { punchingOdds } from './07-nat/punching-odds.ts'
import { providers } from './14-storage/providers.ts'
import { reconciliation } from './04-partitions/reconciliation/index.ts'
import { records } from './11-trust/records/index.ts'
import { repair } from './14-storage/repair/index.ts'
import { radio } from './15-futures/radio.ts'
import { sampling } from './13-chains/sampling.ts'
import { search } from './09-search/search/index.ts'
import { selfishMining } from './13-chains/selfish-mining.ts'
import { reputation } from './11-trust/reputation.ts'
import { secretSum } from './12-privacy/secret-sum.ts'
import { smallKeys } from './12-privacy/small-keys.ts'
import { socialSybils } from './11-trust/social-sybils.ts'
import { sybil } from './05-eclipse/sybil/index.ts'
import { takedown } from './15-futures/takedown/index.ts'
import { volunteers } from './14-storage/volunteers.ts'

/** Listed in course order, with one line per module. */
const known: Scenario[] = [
  hello,
  ...[architectures, fileDistribution, overlay],
  ...[bootstrap, liars],
  ...[gossip, averaging, gossipsub, blockPropagation],
  ...[partition, reconciliation, lastCopy, churn, failureDetection],
  ...[eclipse, sybil],
  ...[multiaddr, connectionUpgrade, multiplexing, kademlia, chord],
  ...[natTraversal, punchingOdds],
  ...[flood, botnet, amplification, peerScoring, gossipsubScore],
  ...[search, copies],
  ...[choking, missingPiece, liveStream, offload, gameHost],
  ...[reputation, socialSybils, pollution, records, impostor, escrow],
  ...[firstSpy, onion, guards, smallKeys, secretSum],
  ...[doubleSpend, selfishMining, byzantine, finality, sampling, paymentChannels],
  ...[coding, repair, providers, volunteers, federatedLearning],
  ...[takedown, radio, handshake],
  ethereumSlot,
  fullNode,
  chainSync,
  largeMessages,
  ...[lateBlocks, missedVotes, nodeRestarts, slowConfirmations, finalityLag, slowLookups, onCall],
  wire,
]

/** Custom scenarios can't reuse the ID of a built-in one. */
const builtIn: ReadonlySet<Scenario> = new Set(known)

/** All registered scenarios: the built-in ones, followed by any added with {@link addScenario}. */
export const scenarios: readonly Scenario[] = known

/**
 * Registers a scenario so that links, sweeps, and players can find it by ID. It replaces a custom scenario with the
 * same ID, which supports reloading an edited file. Throws if the definition is invalid or its ID belongs to a built-in
 * scenario.
 */
export function addScenario(scenario: Scenario): void {
  checkScenario(scenario)
  const index = known.findIndex(({ id }) => id === scenario.id)
  if (index >= 0 && builtIn.has(known[index]!) && known[index] !== scenario)
    throw new ScenarioProblem(`"${scenario.id}" is the id of a built-in scenario; choose a different id`, ['id'])
  if (index < 0) known.push(scenario)
  else known[index] = scenario
}

/** Thrown when no scenario has the requested ID. `known` lists the valid IDs. */
export class UnknownScenario extends RangeError {
  override readonly name = 'UnknownScenario'
  readonly scenario: string
  readonly known: readonly string[]

  constructor(scenario: string) {
    const known = scenarios.map(({ id }) => id)
    super(`there is no scenario "${scenario}"; available: ${known.join(', ')}`)
    this.scenario = scenario
    this.known = known
  }
}

export function findScenario(id: string): Scenario {
  const found = scenarios.find((scenario) => scenario.id === id)
  if (found === undefined) throw new UnknownScenario(id)
  return found
}
