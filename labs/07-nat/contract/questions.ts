import { deriveStream, type RunSpec } from '@peerlab/engine'
import { aboutRun, gather, ms, type Asked, type Question, type SubjectFactory } from '@peerlab/engine/judging'
import { alice, bob, other, peers, punchEvidence, type PunchEvidence } from './evidence.ts'

const wrongSource = 'it came from a different port than the one that the receiver is probing'
const wrongDestination = "it went to a port that the receiver's NAT uses only for the relay"
const early = "the receiver hadn't sent a probe yet"
const lost = 'it was lost in transit'

/**
 * Asks about a pair that must fall back to the relay, because Bob's NAT is symmetric and Alice's is port-restricted.
 */
export async function punchQuestions(subject: SubjectFactory, seed: number): Promise<readonly Question[]> {
  const parameters = { bob: 'APD-APD', ports: 'random', connectAt: 200, latency: 20 + (seed % 50), duration: 4000 }
  const spec: RunSpec = { scenario: 'nat-traversal', seed, parameters }
  const evidence = punchEvidence(gather(spec, await subject(), 'HolePunch'))
  if (evidence.failure !== undefined) return []
  return aboutRun(spec, '07-nat', [
    roundTrip(evidence),
    portForAlice(evidence),
    droppedCount(evidence),
    dropReason(evidence, deriveStream(seed, 'questions').pick(peers)),
  ])
}

function roundTrip({ circuitSent, circuitReceived }: PunchEvidence): Asked | undefined {
  const connect = circuitSent.find(({ from, message }) => from === bob && message.type === 'punch-connect')
  const answer = circuitReceived.find(({ event, message }) => event.node === bob && message.type === 'punch-connect')
  if (connect === undefined || answer === undefined) return undefined
  return {
    id: 'round-trip',
    text: 'How long did Bob wait for the reply to his first punch-connect, to the nearest millisecond?',
    answer: String(Math.round(answer.event.time - connect.time)),
    because: `he sent it at ${ms(connect.time)} and received the reply at ${ms(answer.event.time)}, which is two round trips to the relay`,
  }
}

type NatMapping = {
  readonly outside: string
  readonly madeBy: { readonly time: number; readonly type: string } | null
}

function portForAlice({ run }: PunchEvidence): Asked | undefined {
  const { table } = run.world.inspect(bob) as { readonly table: readonly NatMapping[] }
  const [relayMapping, probeMapping] = table
  if (relayMapping === undefined || probeMapping?.madeBy?.type !== 'probe') return undefined
  return {
    id: 'door-for-alice',
    text: `The relay sees Bob at ${relayMapping.outside}. Which public port do his probes to Alice come from?`,
    answer: probeMapping.outside.slice(probeMapping.outside.indexOf(':') + 1),
    because: `at ${ms(probeMapping.madeBy.time)} his first probe created a new NAT mapping, ${probeMapping.outside}`,
  }
}

function droppedCount({ trace, run }: PunchEvidence): Asked | undefined {
  const drops = trace.drops.filter(({ reason }) => reason.includes('NAT'))
  const [first] = drops
  if (first === undefined) return undefined
  return {
    id: 'refused',
    text: `How many packets had the two NATs dropped by ${ms(run.session.simulation.now)}?`,
    answer: String(drops.length),
    because: `the first drop was at ${ms(first.time)}: a ${first.message.type} from node ${first.from} (${first.reason})`,
  }
}

function dropReason({ trace, probes }: PunchEvidence, node: number): Asked | undefined {
  const drop = trace.drops.find(({ from, message }) => from === node && message.type === 'probe')
  const first = probes.find(({ from }) => from === other(node))
  if (drop === undefined) return undefined
  const [sender, receiver] = node === bob ? ['Bob', 'Alice'] : ['Alice', 'Bob']
  const isEarly = first === undefined || first.time > drop.time
  const natReason = node === alice ? wrongDestination : isEarly ? early : wrongSource
  return {
    id: 'why-refused',
    text: `At ${ms(drop.time)} a probe from ${sender} was dropped before it reached ${receiver}. Why?`,
    options: [lost, early, wrongSource, wrongDestination],
    answer: drop.reason.includes('NAT') ? natReason : lost,
    because:
      `${drop.reason}. Bob's NAT uses one port for the relay and another for Alice. ` +
      `${receiver} ${first === undefined ? 'never sent a probe' : `started probing at ${ms(first.time)}`}`,
  }
}
