/**
 * Replays each scenario's real messages with a missing or invalid field, or from the wrong sender. Nodes must treat
 * these like messages of an unknown type: the packets that they send and the data shown in the demo must be identical,
 * and only the reports about dropped messages may differ.
 */
import { scenarios, type RunSpec, type Scenario } from '@peerlab/engine'
import { isDeepStrictEqual } from 'node:util'
import { expect, test } from 'vitest'
import {
  malformedVariants,
  recordPackets,
  observeWithInjected,
  samplesOf,
  unknown,
  type RunObservation,
  type Sent,
} from '../../support/malformed-messages.ts'
import { sample } from '../../support/sample.ts'
import { isRepresentative, variantsOf } from '../../support/scenario-variants.ts'

/** Fields that accept any value or may be omitted, such as payloads, signed numbers, and optional fields. */
const unconstrainedFields: { readonly [scenario: string]: readonly string[] } = {
  amplification: ['ping.number', 'query.payload', 'query.token', 'answer.payload', 'answer.token'],
  architectures: ['nodes.token', 'add-provider.token'],
  averaging: ['offer.time', 'offer.value', 'settle.difference'],
  'block-propagation': ['cmpctblock.prefilled'],
  // An overlong list of blocks is too large to inject.
  'chain-sync': ['sync/range.blocks'],
  chord: ['neighbors.predecessor'],
  coding: ['store.data', 'piece.data'],
  eclipse: ['connection.message'],
  'ethereum-slot': ['publish.payload'],
  'federated-learning': ['model.weights', 'update.weights'],
  'file-distribution': ['piece.data'],
  'first-spy': ['rumor.payload', 'stem.payload'],
  flood: ['request.number', 'part.number'],
  // A malformed payload gets its sender banned, and an overlong list of blocks is too large to inject.
  'full-node': ['gossip/rumor.payload', 'sync/blocks.blocks'],
  gossip: ['rumor.payload'],
  handshake: ['segment.bytes'],
  impostor: ['sealed.bytes'],
  gossipsub: ['publish.payload'],
  'gossipsub-score': ['publish.payload'],
  'large-messages': ['publish.payload'],
  'last-copy': ['piece.data'],
  multiaddr: ['relay-status.circuit', 'relay-status.limit'],
  'nat-traversal': ['binding-request.answerFrom'],
  offload: ['get.inVain', 'helper.helper'],
  overlay: ['rumor.payload'],
  partition: ['range.entries', 'entries.entries'],
  pollution: ['found.holder'],
  providers: ['nodes.token', 'nodes.providers', 'add-provider.token'],
  reconciliation: ['range.entries', 'entries.entries'],
  records: ['put.record', 'get.publicKey', 'get.salt'],
  repair: ['store.data', 'piece.data'],
  reputation: ['trust.amount'],
  sampling: ['sample.bytes'],
  search: ['nodes.token', 'add-provider.token'],
  'slow-lookups': ['found.provider', 'result.provider'],
  sybil: ['ping.nonce'],
  takedown: ['rumor.payload', 'query.name'],
  // Chunks, keys, and multiaddrs vary in length.
  wire: ['bytes.bytes', 'open.remote'],
}

/** String fields with no length limit, because the accompanying payload has none either. */
const unboundedStrings = new Set(['query.id', 'route.key'])

/** Metrics that count packets by type, even if the recipient drops them. */
const packetCountMetrics = new Set(['cells', 'hops', 'asked', 'abroad', 'numbers', 'probes', 'busiest', 'read', 'stem'])

/** Message types, other than replies, that a recipient accepts from only one specific sender. */
const senderRestrictedTypes: { readonly [scenario: string]: readonly string[] } = {
  averaging: ['settle'],
  choking: ['peers'],
  escrow: ['goods', 'locked', 'payout', 'received', 'dispute'],
  'federated-learning': ['model'],
  guards: ['extend', 'built'],
  handshake: ['segment', 'ack', 'syn-ack'],
  'game-host': ['state'],
  'payment-channels': ['update-fulfill-htlc', 'update-fail-htlc'],
  takedown: ['answer'],
}

/** Collects up to three sample packets of each type, from the first scenario variant that sends that type. */
function samplesIn(
  scenario: Scenario,
): { readonly spec: RunSpec; readonly until: number; readonly packets: Sent[]; readonly nodes: number[] }[] {
  const seenTypes = new Set<string>()
  return variantsOf(scenario).flatMap((values) => {
    const parameters = { ...values, ...('loss' in values && { loss: 0 }) }
    const spec = { scenario: scenario.id, seed: 1, parameters }
    const { sent, until } = recordPackets(spec, 700)
    const packets = samplesOf(
      sent.filter(({ message }) => !seenTypes.has(message.type)),
      3,
    )
    for (const { message } of packets) seenTypes.add(message.type)
    const nodes = [...new Set(sent.flatMap(({ from, to }) => [from, to]))]
    return packets.length === 0 ? [] : [{ spec, until, packets, nodes }]
  })
}

const sampled = sample(scenarios, isRepresentative)

test.each(sampled)('nodes in $id ignore corrupted messages and messages from the wrong sender', (scenario) => {
  const { id } = scenario
  for (const { spec, until, packets, nodes } of samplesIn(scenario)) {
    const withWrongFields = (packet: Sent): Sent[] => {
      const { type } = packet.message
      const wrong = malformedVariants(packet.message).filter(([field, message]) => {
        const name = `${type}.${field}`
        const isText = typeof (message as unknown as { readonly [field: string]: unknown })[field] === 'string'
        return unconstrainedFields[id]?.includes(name) !== true && !(isText && unboundedStrings.has(name))
      })
      return wrong.map(([, message]) => ({ ...packet, message }))
    }
    const fromOthers = (packet: Sent): Sent[] => {
      const { from, to, message } = packet
      if (!('replyTo' in message) && senderRestrictedTypes[id]?.includes(message.type) !== true) return []
      const others = nodes.filter((node) => node !== from && node !== to)
      return others.slice(0, 4).map((other) => ({ ...packet, from: other }))
    }
    const shownWith = (extra: readonly Sent[]): RunObservation => {
      const { measures, ...outcome } = observeWithInjected(spec, extra, until)
      return { ...outcome, measures: measures.filter(([name]) => !packetCountMetrics.has(name)) }
    }
    const shownWithout = (extra: readonly Sent[]): RunObservation =>
      shownWith(extra.map((packet) => ({ ...packet, message: unknown(packet.message) })))

    const extra = packets.flatMap((packet) => [...withWrongFields(packet), ...fromOthers(packet)])
    const shown = shownWith(extra)
    const expected = shownWithout(extra)
    const culprit = isDeepStrictEqual(shown, expected)
      ? undefined
      : extra.find((packet) => !isDeepStrictEqual(shownWith([packet]), shownWithout([packet])))
    const set = JSON.stringify(spec.parameters)
    expect(shown, `${set} with ${JSON.stringify(culprit)?.slice(0, 300)}`).toEqual(expected)
  }
})
