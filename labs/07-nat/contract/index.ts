import {
  atLeastOne,
  judgeCases,
  labContract,
  LocalSubject,
  sinceRevision,
  type Case,
  type ContractTask,
  type SubjectFactory,
} from '@peerlab/engine/judging'
import { HolePunch } from '@peerlab/engine/protocols'
import { checkAddresses, checkProbeSources } from './advertised-addresses.ts'
import { neverReusesSecrets, notingCircuit, punchesOnEveryCircuit } from './circuit-properties.ts'
import {
  alice,
  bob,
  peers,
  punchEvidence,
  type PunchEvidence,
  type PunchOptions,
  type PunchProperty,
} from './evidence.ts'
import {
  closesCircuit,
  costsAtMost,
  deliversPayloads,
  fallsBack,
  ignoresInjectedPackets,
  keepsMappingAlive,
  retransmitsConnect,
  retriesFailedAttempts,
  stopsPunchingWhenConnected,
} from './fallback-properties.ts'
import {
  advertisesPublicEndpoint,
  answersConnect,
  answersProbes,
  connectsDirectly,
  ignoresStaleReplies,
  keepsMessagesUnchanged,
  keepsProbing,
  listenerSendsConnect,
  probesEachAddress,
  probesSimultaneously,
  repliesToProbeSource,
  reportsDirectAfterReply,
  reportsOnce,
} from './properties.ts'
import {
  forgedReplies,
  lostKeepAlives,
  lostReplies,
  malformedMessages,
  redialAfterFailure,
  redialAfterRestart,
  redialWhileConnected,
  reflectionAttack,
  replacedConnect,
  run,
  say,
  sayEveryType,
  silentDialer,
  staleReply,
  strangerPackets,
  talking,
} from './runs.ts'
import { searchTarget } from './search.ts'
import {
  advertisesOwnToken,
  limitsProbeTargets,
  probesOnlyLatestAddresses,
  probesWithPeerToken,
  reportsAllFields,
  reportsPathAndAttempt,
  syncsOnlyAfterReply,
  usesFreshSecrets,
} from './secrets-properties.ts'
import { soak } from './soak.ts'
import { syllabus } from './syllabus.ts'
import { keepsSchedule, probesEveryKeepAlive, stopsConnectingAfterFallback } from './timing-properties.ts'

type PunchCase = Case<PunchEvidence>

/** Checked in every run of every task. */
const always: readonly PunchProperty[] = [keepsMessagesUnchanged, reportsDirectAfterReply]

/** The three cone NATs, which have endpoint-independent mapping. `named` adds symmetric NAT and no NAT. */
const cones = ['EI-EI', 'EI-AD', 'EI-APD']
const named = ['none', ...cones, 'APD-APD']

const opensCircuit: PunchProperty = atLeastOne('a circuit through the relay', ({ inboundDials }) => inboundDials)

export const contract = labContract<PunchEvidence>({
  lab: '07-nat',
  reference: { HolePunch },
  interpret: punchEvidence,
  always,
  syllabus,
  soak,
  invariants: (draw) => ({
    endpoint: sinceRevision(3, draw, [opensCircuit]),
    moment: sinceRevision(3, draw, [opensCircuit]),
    loss: sinceRevision(3, draw, [syncsOnlyAfterReply]),
    strangers: sinceRevision(3, draw, [probesOnlyLatestAddresses]),
  }),
  fuzzer: searchTarget(always),
  tasks: (draw) => ({
    endpoint: [
      { spec: run(draw, 'endpoint', { duration: 1000 }), properties: [listenerSendsConnect, advertisesPublicEndpoint] },
      ...sinceRevision(2, draw, [
        {
          spec: redialAfterRestart(draw),
          properties: [notingCircuit(listenerSendsConnect), advertisesOwnToken, usesFreshSecrets, neverReusesSecrets],
        },
        {
          spec: redialWhileConnected(draw),
          properties: [listenerSendsConnect, advertisesPublicEndpoint].map(notingCircuit),
        },
      ]),
    ],
    moment: [
      ...[40, 90].map((usual) => {
        const latency = draw.integer(`latency of about ${usual}`, { usual, from: usual - 25, to: usual + 10 })
        return {
          spec: run(draw, `moment ${usual}`, { latency, duration: 200 + 12 * latency }),
          properties: [listenerSendsConnect, advertisesPublicEndpoint, answersConnect, probesSimultaneously],
        }
      }),
      ...sinceRevision(2, draw, [
        {
          spec: run(draw, 'tokens', { duration: 700 }),
          properties: [advertisesOwnToken, probesWithPeerToken, ignoresInjectedPackets],
        },
        { spec: replacedConnect(draw, { attempt: 2 }), properties: [answersConnect, probesEachAddress] },
        ...peers.map((node) => (subject: SubjectFactory) => checkAddresses(draw, node, { ...harness, subject })),
      ]),
    ],
    punch: [
      ...cones.map((kind) => ({
        spec: run(draw, `punch ${kind}`, { bob: kind, duration: 3000 }),
        properties: [answersProbes, connectsDirectly, reportsOnce, reportsAllFields],
      })),
      { spec: run(draw, 'punch in vain', { bob: 'APD-APD', duration: 2000 }), properties: [keepsProbing] },
      // Bob's probes come from a port that he didn't advertise.
      {
        spec: run(draw, 'punch moved', { alice: 'EI-EI', bob: 'APD-APD', duration: 1000 }),
        properties: [repliesToProbeSource],
      },
      { spec: replacedConnect(draw), properties: [probesEachAddress] },
      withOptions({ probeInterval: [30, 60] }, [
        { spec: run(draw, 'other pauses', { bob: 'APD-APD', duration: 1000 }), properties: [keepsProbing] },
      ]),
      ...sinceRevision(2, draw, [
        ...peers.map((node) => ({ spec: lostReplies(draw, node), properties: [answersProbes, connectsDirectly] })),
        ...[{ bob: 'EI-EI' }, { alice: 'EI-EI', bob: 'APD-APD' }, { relayLoses: 3 }].map((network) => ({
          spec: talking(draw, network),
          properties: [reportsPathAndAttempt, deliversPayloads],
        })),
        // The rules for every run cover these.
        ...peers.map((node) => ({ spec: forgedReplies(draw, node), properties: [] })),
        withOptions({ probeInterval: [10, 20], attempts: 1, attemptDuration: 1800 }, [
          { spec: run(draw, 'many probes', { bob: 'APD-APD', duration: 1900 }), properties: [keepsProbing] },
          { spec: redialWhileConnected(draw), properties: [punchesOnEveryCircuit('direct')] },
        ]),
      ]),
    ],
    matrix: pairs(named).flatMap(([one, two]) => {
      const isSwapped = draw.integer(`who has ${one} and ${two}`, { usual: 0, from: 0, to: 1 }) === 1
      const nats = isSwapped ? { alice: two, bob: one } : { alice: one, bob: two }
      const mirrored = two === 'APD-APD' ? [{ alice: nats.bob, bob: nats.alice }] : []
      return [nats, ...sinceRevision(2, draw, mirrored)].map((each) => ({
        spec: run(draw, `${one} and ${two}`, { ...each, duration: 2000 }),
        properties: [connectsDirectly],
      }))
    }),
    fallback: [
      {
        spec: {
          ...run(draw, 'fallback', { bob: 'APD-APD', duration: 20_000 }),
          actions: [say(2000, alice), say(3000, bob), ...sayEveryType(4000), say(18_000, alice), say(19_000, bob)],
        },
        properties: [deliversPayloads, retriesFailedAttempts, fallsBack, reportsAllFields],
      },
      {
        spec: {
          ...run(draw, 'no fallback', { duration: 6000 }),
          actions: [say(3000, alice), say(4000, bob), ...sayEveryType(5000)],
        },
        properties: [connectsDirectly, deliversPayloads],
        together: true,
      },
      withOptions({ attempts: 4, attemptDuration: 700 }, [
        {
          spec: run(draw, 'other attempts', { bob: 'APD-APD', duration: 4800 }),
          properties: [retriesFailedAttempts, fallsBack],
        },
        {
          spec: redialWhileConnected(draw),
          properties: [listenerSendsConnect, connectsDirectly, stopsPunchingWhenConnected, deliversPayloads].map(
            notingCircuit,
          ),
        },
      ]),
      ...sinceRevision(2, draw, [
        // Short latencies and pauses leave little difference between the valid ways to time an attempt.
        withOptions({ attempts: 4, attemptDuration: 700, probeInterval: [20, 40] }, [
          {
            spec: run(draw, 'schedule', { bob: 'APD-APD', latency: 2, duration: 4000 }),
            properties: [answersConnect, usesFreshSecrets, keepsSchedule(100), fallsBack],
          },
        ]),
        // The first circuit's only punch-sync is lost.
        withOptions({ attempts: 1, attemptDuration: 1000 }, [
          { spec: redialAfterFailure(draw, { relayLoses: 3 }), properties: [notingCircuit(connectsDirectly)] },
        ]),
      ]),
    ],
    loss: [
      // Losing CONNECT or its reply causes a one-second delay, and losing SYNC makes the whole attempt fail.
      ...[1, 2, 3].map((relayLoses) => ({
        spec: run(draw, `loss ${relayLoses}`, { relayLoses, duration: relayLoses === 3 ? 8000 : 3000 }),
        properties: [connectsDirectly, retransmitsConnect, ...(relayLoses < 3 ? [probesSimultaneously] : [])],
      })),
      { spec: staleReply(draw), properties: [ignoresStaleReplies, connectsDirectly] },
      // This interval is shorter than the round-trip time, so every reply arrives late.
      withOptions({ connectTimeout: 100 }, [
        {
          spec: run(draw, 'impatient', { latency: 60, duration: 1200 }),
          properties: [retransmitsConnect, ignoresStaleReplies],
        },
      ]),
      ...sinceRevision(4, draw, [
        withOptions({ attempts: 2, attemptDuration: 1300, connectTimeout: 500 }, [
          { spec: silentDialer(draw), properties: [retransmitsConnect, fallsBack, stopsConnectingAfterFallback] },
        ]),
        // The first attempt succeeds just after the second has begun, and the second one's CONNECT is lost.
        withOptions({ attemptDuration: 310, connectTimeout: 200 }, [
          {
            spec: run(draw, 'late success', { relayLoses: 4, duration: 1500 }),
            properties: [stopsPunchingWhenConnected],
          },
        ]),
      ]),
    ],
    strangers: [
      ...[
        strangerPackets(draw, [480, 1500]),
        strangerPackets(draw, [100]),
        malformedMessages(draw),
        ...sinceRevision(4, draw, [strangerPackets(draw, [480, 1500], bob), malformedMessages(draw, bob)]),
      ].map((spec) => ({ spec, properties: [ignoresInjectedPackets, connectsDirectly, deliversPayloads] })),
      { spec: reflectionAttack(draw), properties: [limitsProbeTargets(3)] },
      { spec: replacedConnect(draw, { addresses: [0, 21] }), properties: [probesEachAddress] },
      ...sinceRevision(4, draw, [
        { addresses: [] },
        { nonce: 0, token: 0, addresses: [20] },
        { nonce: 2 ** 53 - 1, token: 2 ** 53 - 1, addresses: [2 ** 48 - 1] },
      ]).map((fields) => ({ spec: replacedConnect(draw, fields), properties: [answersConnect, probesEachAddress] })),
      withOptions({ maxAddresses: 5, attempts: 2, attemptDuration: 700 }, [
        { spec: reflectionAttack(draw, 5), properties: [limitsProbeTargets(5), probesEachAddress] },
        { spec: redialAfterFailure(draw), properties: [usesFreshSecrets] },
      ]),
      ...sinceRevision(4, draw, peers).map(
        (node) => (subject: SubjectFactory) => checkProbeSources(draw, node, { ...harness, subject }),
      ),
    ],
    'keep-alive': [
      {
        spec: {
          // With a symmetric NAT, traffic to the relay doesn't refresh the mapping for the other peer.
          ...run(draw, 'keep-alive', {
            alice: 'EI-AD',
            bob: 'APD-APD',
            mappingLifetime: draw.integer('lifetime of a mapping', { usual: 20, from: 20, to: 40 }) * 1000,
            duration: 100_000,
          }),
          actions: [say(95_000, alice), say(97_000, bob)],
        },
        properties: [connectsDirectly, keepsMappingAlive, deliversPayloads],
      },
      withOptions({ keepAlive: 3000 }, [
        {
          spec: {
            ...run(draw, 'short memory', { mappingLifetime: 4000, duration: 10_000 }),
            actions: [say(9000, alice)],
          },
          properties: [connectsDirectly, keepsMappingAlive, deliversPayloads],
        },
        ...sinceRevision(4, draw, [{ spec: lostKeepAlives(draw), properties: [probesEveryKeepAlive] }]),
      ]),
    ],
    cost: [
      {
        spec: run(draw, 'cost', { duration: 61_000 }),
        properties: [connectsDirectly, keepsMappingAlive, closesCircuit, costsAtMost(30)],
      },
      withOptions({ grace: 1500 }, [
        { spec: run(draw, 'short grace', { duration: 5000 }), properties: [connectsDirectly, closesCircuit] },
      ]),
    ],
  }),
})

const reference = async (): Promise<LocalSubject> => new LocalSubject({ HolePunch })
const harness = { reference, class: 'HolePunch', interpret: punchEvidence }

/** Runs cases with non-default options, to catch solutions that hard-code the defaults. */
function withOptions(options: Partial<PunchOptions>, cases: readonly PunchCase[]): ContractTask['check'] {
  const checked = cases.map((each) => ({
    ...each,
    spec: { ...each.spec, labOptions: options },
    properties: [...always, ...each.properties],
  }))
  // The constructor call shows which options differ from the defaults.
  const names = Object.entries(options).map(([name, value]) => `${name}: ${JSON.stringify(value)}`)
  const call = `new HolePunch(host, { …, ${names.join(', ')} })`
  return async (subject) => {
    const outcome = await judgeCases(checked, { ...harness, subject })
    return outcome.finding === undefined ? outcome : { finding: { ...outcome.finding, call } }
  }
}

function pairs(kinds: readonly string[]): readonly (readonly [string, string])[] {
  return kinds.flatMap((one, i) => kinds.slice(i).map((two) => [one, two] as const))
}
