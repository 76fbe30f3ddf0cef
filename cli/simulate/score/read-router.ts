import type { ScoreSetup } from '@peerlab/engine/scenarios'
import type { Library } from './read-scoring.ts'
import { note, type Remark } from './remark.ts'
import { Section } from './section.ts'

/** The names that rust-libp2p and js-libp2p use instead of Go's. */
const aliases = {
  mesh_n: 'D',
  mesh_n_low: 'Dlo',
  mesh_n_high: 'Dhi',
  gossip_lazy: 'Dlazy',
  retain_scores: 'Dscore',
  mesh_outbound_min: 'Dout',
  gossip_retransimission: 'gossipRetransmission', // rust-libp2p's spelling
  gossipsubIWantFollowupMs: 'iwantFollowUpTime',
  mcacheLength: 'historyLength',
  mcacheGossip: 'historyGossip',
}

/**
 * Real settings that we accept and report as ignored, so that users can paste a whole struct. The simulator has a
 * maxIHaveLength, but the user's limit wouldn't mean the same once one message stands for several.
 */
const unmodeledEverywhere = ['fanoutTTL', 'prunePeers', 'unsubscribeBackoff', 'maxIHaveLength', 'doPX']
const unmodeledFields = {
  go: [
    'heartbeatInitialDelay',
    'slowHeartbeatWarning',
    'connectors',
    'maxPendingConnections',
    'connectionTimeout',
    'directConnectTicks',
    'directConnectInitialDelay',
    'maxIDontWantLength',
    'maxIDontWantMessages',
    'IDontWantMessageThreshold',
    'IDontWantMessageTTL',
  ],
  rust: [
    'heartbeatInitialDelay',
    'checkExplicitPeersTicks',
    'maxTransmitSize',
    'duplicateCacheTime',
    'validateMessages',
    'validationMode',
    'allowSelfOrigin',
    'backoffSlack',
    'maxMessagesPerRpc',
    'publishedMessageIdsCacheTime',
    'idontwantMessageSizeThreshold',
    'idontwantOnPublish',
    'connectionHandlerQueueLen',
    'connectionHandlerPublishDuration',
    'connectionHandlerForwardDuration',
  ],
  js: [
    'seenTTL',
    'directConnectTicks',
    'asyncValidation',
    'allowPublishToZeroTopicPeers',
    'globalSignaturePolicy',
    'idontwantMinDataSize',
    'idontwantMaxMessages',
    'emitSelf',
    'fallbackToFloodsub',
    'batchPublish',
    'maxInboundDataLength',
    'maxOutboundBufferSize',
  ],
}

/** Reads the router's settings, with the library's defaults and validation rules. */
export function readRouter(
  fields: unknown,
  library: Library,
): { router: ScoreSetup['router']; ignored: string[]; notes: Remark[] } {
  const sizes = {
    D: 6,
    Dlo: library === 'js' ? 4 : 5,
    Dhi: 12,
    Dlazy: 6,
    Dscore: 4,
    Dout: 2,
    historyLength: 5,
    historyGossip: 3,
    maxIHaveMessages: 10,
    gossipRetransmission: 3,
    opportunisticGraftTicks: 60,
    opportunisticGraftPeers: 2,
  }
  const others = {
    heartbeatInterval: 1000,
    pruneBackoff: 60_000,
    iwantFollowUpTime: 3000,
    gossipFactor: 0.25,
    graftFloodThreshold: 10_000,
  }
  const unmodeled = [...unmodeledEverywhere, ...unmodeledFields[library]]
  const section = new Section(
    'router',
    fields,
    [...Object.keys({ ...sizes, ...others }), 'floodPublish', ...unmodeled],
    aliases,
  )
  const counts = section.numbers(sizes)
  for (const [name, count] of Object.entries(counts))
    section.check(name, Number.isInteger(count) && count >= 0, 'a whole number')
  const { D: d, Dlo: dLow, Dhi: dHigh, Dlazy: dLazy, Dscore, Dout, ...limits } = counts
  section.check('opportunisticGraftTicks', limits.opportunisticGraftTicks >= 1, 'at least 1')
  section.check('Dlo', dLow <= d, `at most D (${d})`)
  section.check('Dhi', dHigh >= d, `at least D (${d})`)
  section.check('historyGossip', limits.historyGossip <= limits.historyLength, 'at most historyLength')
  const half = Math.floor(d / 2)
  if (library === 'rust')
    section.check('Dout', Dout <= Math.min(dLow, half), `at most Dlo (${dLow}) and D / 2 (${half}). The default is 2`)
  const notes = ['pruneBackoff', 'iwantFollowUpTime', 'graftFloodThreshold'].flatMap((name) =>
    section.noteIfShorter(name, 1000),
  )
  if (library === 'go') {
    const isBootstrapper = dHigh === 0 && Dout === 0
    if (!isBootstrapper && Dout >= Math.min(dLow, half))
      notes.push(
        note(
          'library-version',
          `Dout is ${Dout}. Since v0.14.3 (August 2025), go-libp2p-pubsub requires less than Dlo (${dLow}) and D / 2 (${half}),`,
          'so lower it before you upgrade.',
        ),
      )
    if (Dscore > dHigh)
      notes.push(
        note(
          'library-version',
          `Dscore is ${Dscore}. Recent versions of go-libp2p-pubsub require at most Dhi (${dHigh}).`,
        ),
      )
  }
  const values = section.numbers(others)
  section.check('heartbeatInterval', values.heartbeatInterval >= 50, 'at least 50 ms, such as "1s"')
  section.check('gossipFactor', values.gossipFactor >= 0 && values.gossipFactor <= 1, 'from 0 to 1')
  const floodPublish = section.get('floodPublish') ?? library !== 'go'
  section.check('floodPublish', typeof floodPublish === 'boolean', 'true or false')
  // The simulator enforces the specification's limits, which a library may not.
  const dOut = Math.max(0, Math.min(Dout, dLow - 1, half))
  const dScore = Math.min(Dscore, d)
  const ignored = section.present(unmodeled)
  if (dOut < Dout) ignored.push(`Dout above ${dOut}`)
  if (dScore < Dscore) ignored.push(`Dscore above ${dScore}`)
  const router = { d, dLow, dHigh, dLazy, dOut, dScore, ...limits, ...values, floodPublish: floodPublish === true }
  return { router, ignored, notes }
}
