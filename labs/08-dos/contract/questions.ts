import { deriveStream, toLink, type RunSpec } from '@peerlab/engine'
import { aboutRun, gather, type Asked, type Question, type SubjectFactory } from '@peerlab/engine/judging'
import { dosEvidence, unitsPerToken, type DosEvidence } from './evidence.ts'

const floodStartMs = 4000
const oneSecondLaterMs = 5000

const lab = '08-dos'

/**
 * Generates questions about a run in which three of eleven peers flood the server. Each question includes the command
 * that reveals its answer.
 */
export async function dosQuestions(subject: SubjectFactory, seed: number): Promise<readonly Question[]> {
  // The server allows each peer 4 requests per second, so honest peers exceed their limit in about half of the runs.
  const honestRate = deriveStream(seed, 'questions').pick([2, 5])
  const parameters = { size: 12, honestRate, flooders: 3, floodRate: 40, newcomers: 0, duration: 9000 }
  const spec: RunSpec = { scenario: 'flood', seed, parameters }
  const noGraylist: RunSpec = { ...spec, parameters: { ...parameters, graylist: 0 } }
  const evidenceOf = async (runSpec: RunSpec): Promise<DosEvidence> =>
    dosEvidence(gather(runSpec, await subject(), 'GuardedServer'))
  const evidence = await evidenceOf(spec)
  const without = await evidenceOf(noGraylist)
  if (evidence.failure !== undefined || without.failure !== undefined || evidence.responses.length === 0) return []
  return aboutRun(spec, lab, [earlyRejections(evidence), graylistEffect(evidence, without), honestRefused(evidence)])
}

function command({ spec }: DosEvidence, options = ''): string {
  return `npx peerlab run "${toLink({ ...spec, lab })}"${options}`
}

function refusalsUntil({ arrivals }: DosEvidence, end = Infinity): number {
  return arrivals.filter(({ outcome, event }) => outcome === 'refused' && event.time <= end).length
}

function earlyRejections(evidence: DosEvidence): Asked {
  const arrivalCount = evidence.arrivals.filter(
    ({ event }) => event.time > floodStartMs && event.time <= oneSecondLaterMs,
  ).length
  return {
    id: 'turned-away',
    text:
      `The flood starts at ${floodStartMs} ms. How many requests has your server rejected one second later? ` +
      `Look for "rejected" in the output of: ${command(evidence, ` --until ${oneSecondLaterMs}`)}`,
    answer: String(refusalsUntil(evidence, oneSecondLaterMs)),
    because: `${arrivalCount} requests arrived in that second, and each flooder started with up to 8 tokens and gained 4 more`,
  }
}

function graylistEffect(evidence: DosEvidence, without: DosEvidence): Asked {
  const all = refusalsUntil(evidence)
  const fewer = refusalsUntil(without)
  return {
    id: 'worth-of-memory',
    text:
      'Over the whole run, how many extra requests does your server reject because of the graylist? ' +
      `Compare "rejected" in the output of ${command(evidence)} and ${command(without)}`,
    answer: String(all - fewer),
    because: `it rejected ${all} with the graylist and ${fewer} without it, because flooders can otherwise keep using their refilled tokens`,
  }
}

function honestRefused({ arrivals }: DosEvidence): Asked {
  const refused = arrivals.filter(({ peer, outcome }) => peer < 9 && outcome === 'refused')
  const [first] = refused
  return {
    id: 'honest-refused',
    text: 'Nodes 1 to 8 are honest. Were any of their requests rejected? (If not, "honest requests served" is 100%.)',
    options: ['no', 'yes'],
    answer: first === undefined ? 'no' : 'yes',
    because:
      first === undefined
        ? "each has its own bucket, so the flooders can't take its tokens"
        : `it rejected ${refused.length}, first at ${Math.round(first.event.time)} ms, ` +
          `when node ${first.peer} should have had ${(first.tokens / unitsPerToken).toFixed(1)} tokens`,
  }
}
