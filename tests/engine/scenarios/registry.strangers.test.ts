/**
 * Peers lie. Real messages of each scenario come once more: with a field that is gone or that holds what no honest node sends,
 * or from a node that is not the one to say this. Then nodes send, and a stage shows, just what they do where messages of an
 * unknown type come in their place: nothing but the reports of what was dropped may differ.
 */
import { scenarios, type RunSpec, type Scenario } from '@peerlab/engine'
import { isDeepStrictEqual } from 'node:util'
import { expect, test } from 'vitest'
import {
  damaged,
  listenTo,
  outcomeWith,
  samplesOf,
  unknown,
  type Outcome,
  type Sent,
} from '../../support/damaged-messages.ts'
import { variantsOf } from '../../support/scenario-variants.ts'

/** Fields that nodes go by whatever is in them, or without them: payloads, values that may be negative, what is optional. */
const free: { readonly [scenario: string]: readonly string[] } = {
  amplification: ['ping.number', 'query.payload', 'query.token', 'answer.payload', 'answer.token'],
  architectures: ['nodes.token', 'add-provider.token'],
  averaging: ['offer.time', 'offer.value', 'settle.difference'],
  'block-propagation': ['cmpctblock.prefilled'],
  chord: ['neighbors.predecessor'],
  coding: ['store.data', 'piece.data'],
  eclipse: ['connection.message'],
  'federated-learning': ['model.weights', 'update.weights'],
  'file-distribution': ['piece.data'],
  'first-spy': ['rumor.payload', 'stem.payload'],
  flood: ['request.number', 'part.number'],
  gossip: ['rumor.payload'],
  handshake: ['segment.bytes'],
  impostor: ['sealed.bytes'],
  gossipsub: ['publish.payload'],
  'last-copy': ['piece.data'],
  multiaddr: ['relay-status.circuit', 'relay-status.limit'],
  'nat-traversal': ['binding-request.answerFrom'],
  offload: ['get.inVain', 'helper.helper'],
  overlay: ['rumor.payload'],
  partition: ['range.entries', 'entries.entries'],
  pollution: ['found.holder'],
  providers: ['nodes.token', 'nodes.providers', 'add-provider.token'],
  records: ['put.record', 'get.publicKey', 'get.salt'],
  repair: ['store.data', 'piece.data'],
  reputation: ['trust.amount'],
  sampling: ['sample.bytes'],
  search: ['nodes.token', 'add-provider.token'],
  sybil: ['ping.nonce'],
  takedown: ['rumor.payload', 'query.name'],
}

/** Names that may be as long as anybody likes: the payload beside them may be, too. */
const long = new Set(['query.id', 'route.key'])

/** Measures that count packets by their type, whoever drops them. */
const counting = new Set(['cells', 'hops', 'asked', 'abroad', 'numbers', 'probes', 'busiest', 'read', 'stem'])

/** What only one node has to say to its receiver, beside replies. */
const personal: { readonly [scenario: string]: readonly string[] } = {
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

/** All options of a scenario together have these packets: of each type up to three, from the first run that sends it. */
function samplesIn(
  scenario: Scenario,
): { readonly spec: RunSpec; readonly until: number; readonly packets: Sent[]; readonly nodes: number[] }[] {
  const heard = new Set<string>()
  return variantsOf(scenario).flatMap((values) => {
    const parameters = { ...values, ...('loss' in values && { loss: 0 }) }
    const spec = { scenario: scenario.id, seed: 1, parameters }
    const { sent, until } = listenTo(spec, 700)
    const packets = samplesOf(
      sent.filter(({ message }) => !heard.has(message.type)),
      3,
    )
    for (const { message } of packets) heard.add(message.type)
    const nodes = [...new Set(sent.flatMap(({ from, to }) => [from, to]))]
    return packets.length === 0 ? [] : [{ spec, until, packets, nodes }]
  })
}

test.each(scenarios)('nodes of $id drop what is damaged, or not for its sender to say, and go on', (scenario) => {
  const { id } = scenario
  for (const { spec, until, packets, nodes } of samplesIn(scenario)) {
    const withWrongFields = (packet: Sent): Sent[] => {
      const { type } = packet.message
      const wrong = damaged(packet.message).filter(([field, message]) => {
        const name = `${type}.${field}`
        const isText = typeof (message as unknown as { readonly [field: string]: unknown })[field] === 'string'
        return free[id]?.includes(name) !== true && !(isText && long.has(name))
      })
      return wrong.map(([, message]) => ({ ...packet, message }))
    }
    const fromOthers = (packet: Sent): Sent[] => {
      const { from, to, message } = packet
      if (!('replyTo' in message) && personal[id]?.includes(message.type) !== true) return []
      const others = nodes.filter((node) => node !== from && node !== to)
      return others.slice(0, 4).map((other) => ({ ...packet, from: other }))
    }
    const shownWith = (extra: readonly Sent[]): Outcome => {
      const { measures, ...outcome } = outcomeWith(spec, extra, until)
      return { ...outcome, measures: measures.filter(([name]) => !counting.has(name)) }
    }
    const shownWithout = (extra: readonly Sent[]): Outcome =>
      shownWith(extra.map((packet) => ({ ...packet, message: unknown(packet.message) })))

    const extra = packets.flatMap((packet) => [...withWrongFields(packet), ...fromOthers(packet)])
    const [shown, expected] = [shownWith(extra), shownWithout(extra)]
    const guilty = isDeepStrictEqual(shown, expected)
      ? undefined
      : extra.find((packet) => !isDeepStrictEqual(shownWith([packet]), shownWithout([packet])))
    const set = JSON.stringify(spec.parameters)
    expect(shown, `${set} with ${JSON.stringify(guilty)?.slice(0, 300)}`).toEqual(expected)
  }
})
