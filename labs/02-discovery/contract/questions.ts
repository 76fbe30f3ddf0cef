import type { Address, RunSpec } from '@peerlab/engine'
import {
  aboutRun,
  describeCausalChain,
  fieldsOf,
  gather,
  received,
  type Asked,
  type Question,
  type SubjectFactory,
} from '@peerlab/engine/judging'
import { discoveryEvidence, type NodeState, type DiscoveryEvidence } from './evidence.ts'

/** Generates questions about a run in which 30% of the nodes are offline but still listed at the bootnode. */
export async function discoveryQuestions(subject: SubjectFactory, seed: number): Promise<readonly Question[]> {
  const parameters = { size: 24, gone: 0.3, joining: 8000, duration: 20_000 }
  const spec: RunSpec = { scenario: 'bootstrap', seed, parameters }
  const evidence = discoveryEvidence(gather(spec, await subject(), 'Discovery'))
  if (evidence.failure !== undefined) return []
  const asked = [addressSourceQuestion(evidence), failedDialsQuestion(evidence), connectionCountQuestion(evidence)]
  return asked.includes(undefined) ? [] : aboutRun(spec, '02-discovery', asked)
}

/** Asks where a node first learned an outbound peer's address. We avoid the bootnode, because it's too easy to guess. */
function addressSourceQuestion(evidence: DiscoveryEvidence): Asked | undefined {
  let fallback: Asked | undefined
  for (const [node, { connections }] of honest(evidence)) {
    for (const [peer, { isOutgoing }] of connections) {
      const first = received(evidence, undefined, { node }).find(({ message }) =>
        peersIn(message).some((each) => evidence.nodeAt(each) === peer),
      )
      if (!isOutgoing || first === undefined || evidence.roles[peer] === 'bootnode') continue
      const question = {
        id: 'who-named',
        text: `At the end of the run, node ${node} has an outbound connection to node ${peer}. Which node first sent it that address?`,
        answer: String(first.from),
        because: describeCausalChain(evidence, first.event.number),
      }
      if (evidence.roles[first.from] !== 'bootnode') return question
      fallback ??= question
    }
  }
  return fallback
}

function failedDialsQuestion(evidence: DiscoveryEvidence): Asked {
  const { sent, roles, isUnderTest } = evidence
  const dials = sent.filter(
    ({ from, to, message }) => isUnderTest(from) && message.type === 'hello' && roles[to] === 'gone',
  )
  const [first] = dials
  return {
    id: 'calls-in-vain',
    text: 'How many hello messages were sent to offline nodes in total?',
    answer: String(dials.length),
    because:
      first === undefined
        ? 'no node dialed an offline node'
        : `the first was when node ${first.from} dialed node ${first.to} at ${Number(first.time.toFixed(1))} ms`,
  }
}

function connectionCountQuestion(evidence: DiscoveryEvidence): Asked | undefined {
  const [busiest] = honest(evidence).sort(([, a], [, b]) => b.connections.size - a.connections.size)
  if (busiest === undefined) return undefined
  const [node, { connections }] = busiest
  const outbound = [...connections.values()].filter(({ isOutgoing }) => isOutgoing).length
  return {
    id: 'connections',
    text: `How many connections, inbound and outbound, does node ${node} have at the end of the run?`,
    answer: String(connections.size),
    because: `it has ${outbound} outbound and ${connections.size - outbound} inbound`,
  }
}

function honest({ states, isCounted }: DiscoveryEvidence): [node: number, nodeState: NodeState][] {
  return [...states].filter(([node]) => isCounted(node))
}

function peersIn(subject: unknown): readonly Address[] {
  const { type, peers } = fieldsOf(subject)
  return (type === 'peers' || type === 'full') && Array.isArray(peers) ? (peers as Address[]) : []
}
