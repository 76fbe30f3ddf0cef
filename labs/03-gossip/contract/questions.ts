import type { RunSpec } from '@peerlab/engine'
import { explainRumor } from '@peerlab/engine/measures'
import {
  aboutRun,
  describeCausalChain,
  gather,
  type Asked,
  type Question,
  type SubjectFactory,
} from '@peerlab/engine/judging'
import { rumorEvidence, type Receipt, type RumorEvidence } from './evidence.ts'

const lost = 'every copy sent to it was lost'
const notChosen = 'its neighbors had it but forwarded it to other nodes'
const unreachable = 'none of its neighbors had it'

/** Generates questions about a run with packet loss and no repair, in which some nodes usually miss the rumor. */
export async function gossipQuestions(subject: SubjectFactory, seed: number): Promise<readonly Question[]> {
  const parameters = { size: 40, degree: 6, fanout: 2, loss: 0.15, repairRounds: 0, style: 'gossip' }
  const spec: RunSpec = { scenario: 'gossip', seed, parameters }
  const evidence = rumorEvidence(gather(spec, await subject(), 'Gossip'))
  if (evidence.failure !== undefined) return []
  return aboutRun(spec, '03-gossip', [
    firstSenderQuestion(evidence),
    hopCountQuestion(evidence),
    duplicateCountQuestion(evidence),
    missedNodeQuestion(evidence),
  ])
}

function arrivals({ receipts }: RumorEvidence): readonly Receipt[] {
  return receipts.filter(({ isFirst, rumor }) => isFirst && rumor !== undefined)
}

function firstSenderQuestion(evidence: RumorEvidence): Asked | undefined {
  const first = arrivals(evidence)[Math.floor(arrivals(evidence).length / 2)]
  if (first === undefined) return undefined
  const { node, peer, number } = first.event
  return {
    id: 'who-told',
    text: `From which node did node ${node} first receive rumor ${first.id}?`,
    answer: String(peer),
    because: describeCausalChain(evidence, number),
  }
}

function hopCountQuestion(evidence: RumorEvidence): Asked | undefined {
  const last = arrivals(evidence).at(-1)
  if (last === undefined) return undefined
  const { node, number } = last.event
  return {
    id: 'hops-to-the-last',
    text: `Node ${node} was the last to receive rumor ${last.id}. How many hops did it take?`,
    answer: String(evidence.spread.rumors.get(last.id)!.hops[node]),
    because: describeCausalChain(evidence, number),
  }
}

function duplicateCountQuestion({ receipts }: RumorEvidence): Asked {
  const duplicates = receipts.filter(({ isFirst }) => !isFirst)
  const [example] = duplicates
  return {
    id: 'copies-in-vain',
    text: 'How many copies arrived at a node that already had the rumor?',
    answer: String(duplicates.length),
    because:
      example === undefined
        ? 'no node received a duplicate'
        : `for example, node ${example.event.node} received one from node ${example.event.peer} at ${Number(example.event.time.toFixed(1))} ms`,
  }
}

function missedNodeQuestion({ run, trace, spread }: RumorEvidence): Asked | undefined {
  const { topology, size } = run.session.simulation
  const [rumor] = spread.rumors.values()
  if (rumor === undefined) return undefined
  const node = Array.from({ length: size }, (_, each) => each).find((each) => !spread.has(each, rumor.id))
  if (node === undefined) return undefined
  const wasLost = trace.drops.some(({ to, message }) => to === node && message.type === 'rumor')
  const hasInformedNeighbor = [...topology.neighbors(node)].some((peer) => spread.has(peer, rumor.id))
  return {
    id: 'why-missed',
    text: `Why did node ${node} never receive rumor ${rumor.id}?`,
    options: [lost, notChosen, unreachable],
    answer: wasLost ? lost : hasInformedNeighbor ? notChosen : unreachable,
    because: explainRumor(trace, topology, node, rumor.id).answer,
  }
}
