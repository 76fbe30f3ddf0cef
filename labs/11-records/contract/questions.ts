import type { RunSpec } from '@peerlab/engine'
import { aboutRun, act, gather, type Asked, type Question, type SubjectFactory } from '@peerlab/engine/judging'
import { recordEvidence, type RecordEvidence } from './evidence.ts'

/** How many keep the record; half of them lie. */
const stores = 6
/** When the first version comes again, in ms. */
const replayed = 4000

interface Told {
  readonly reads: readonly {
    readonly node: number
    readonly found: number | null
    readonly newest: number
    readonly answers: readonly { readonly node: number; readonly says: number | 'forged' | 'nothing' }[]
  }[]
}

/** Questions on a run in which half of the nodes give out the first version, whatever came later. */
export async function recordQuestions(subject: SubjectFactory, seed: number): Promise<readonly Question[]> {
  const parameters = { stores, liars: stores / 2, answers: stores, readers: 6, updateInterval: 1500, duration: 5000 }
  const spec: RunSpec = { scenario: 'records', seed, parameters, actions: [act(replayed, 'replay', { node: 0 })] }
  const evidence = recordEvidence(gather(spec, await subject(), 'Records'))
  const told = evidence.run.world.history!() as unknown as Told
  const last = told.reads.at(-1)
  if (evidence.failure !== undefined || last === undefined) return []
  return aboutRun(spec, '11-records', [oldAnswers(last), firstRight(told), refusals(evidence)])
}

function oldAnswers({ node, newest, answers }: Told['reads'][number]): Asked {
  // A version that is published during the read is newer than `newest`, and isn't old.
  const old = answers.filter(({ says }) => typeof says === 'number' && says < newest)
  return {
    id: 'old-answers',
    text: `Node ${node} was the last to read. How many of its ${answers.length} answers had an old version?`,
    answer: String(old.length),
    because: [
      `the newest version was ${newest} when the read began`,
      ...old.map((answer) => `node ${answer.node} sent version ${answer.says} with a valid signature`),
    ].join('; '),
  }
}

function firstRight({ reads }: Told): Asked {
  const later = reads.filter(({ newest }) => newest > 1)
  const right = later.filter(({ newest, answers }) => Number(answers[0]?.says) >= newest)
  return {
    id: 'first-answer',
    text:
      `Since version 2, there were ${later.length} reads. In how many of them was the first answer the newest version? ` +
      'The measure "with the first answer only" is that share.',
    answer: String(right.length),
    because: 'half of the nodes lie, and the first answer comes from a random one',
  }
}

function refusals({ trace }: RecordEvidence): Asked {
  const refused = trace.reports.filter(({ event }) => event === 'refused').map(({ node }) => node)
  return {
    id: 'refusals',
    text: `At ${replayed} ms somebody sends version 1 to all ${stores} nodes that keep the record. How many reject it?`,
    answer: String(refused.length),
    because: `nodes ${refused.join(', ')} had a newer one; the others lie, and claim to keep everything`,
  }
}
