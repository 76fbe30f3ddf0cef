import { aboutRun, gather, ms, type Asked, type Question, type SubjectFactory } from '@peerlab/engine/judging'
import { run, seed, swarmEvidence, type SwarmEvidence } from './evidence.ts'

/** Questions on a run with two free riders and a seed that leaves early. */
export async function swarmQuestions(subject: SubjectFactory, number: number): Promise<readonly Question[]> {
  const spec = run(number, { freeRiders: 0.25, seedLeaves: true })
  // The questions are about every request that the student sees in the run, including those of free riders.
  const evidence = swarmEvidence(gather(spec, await subject(), 'TitForTat'), { includeFreeRiders: true })
  if (evidence.failure !== undefined || evidence.asks.length === 0) return []
  return aboutRun(spec, '10-swarm', [firstPartner(evidence), fromTheSeed(evidence), lastRare(evidence)])
}

function firstPartner({ asks }: SwarmEvidence): Asked | undefined {
  const ask = asks.find(({ peer }) => peer !== seed)
  if (ask === undefined) return undefined
  const { event, peer, piece } = ask
  return {
    id: 'first-partner',
    text: `Which node was the first to ask a peer for a piece, not the seed?`,
    answer: String(event.node),
    because: `at ${ms(event.time)} it asked node ${peer} for piece ${piece}`,
  }
}

function fromTheSeed({ asks, trace }: SwarmEvidence): Asked {
  const node = asks[0]!.event.node
  const came = [...trace.events()].filter(
    ({ kind, node: at, subject }) =>
      kind === 'message' && at === node && (subject as { type: string }).type === 'piece',
  )
  const own = came.filter(({ peer }) => peer === seed).length
  return {
    id: 'from-the-seed',
    text: `How many pieces did node ${node} get from the seed, node ${seed}?`,
    answer: String(own),
    because: `${came.length} came in total, ${came.length - own} of them from other peers`,
  }
}

function lastRare({ asks }: SwarmEvidence): Asked | undefined {
  const ask = asks.findLast(({ piece, useful }) => useful.get(piece) === 1)
  if (ask === undefined) return undefined
  const { event, peer, piece } = ask
  return {
    id: 'last-rare',
    text: 'A request for a piece that only one neighbor has can save that piece. Who made the last such request?',
    answer: String(event.node),
    because: `at ${ms(event.time)} node ${event.node} asked node ${peer} for piece ${piece}, which none of its other neighbors had`,
  }
}
