import { Run, type RunSpec } from '@peerlab/engine'
import {
  brokenRule,
  failedCall,
  plural,
  toFinding,
  type Contract,
  type Outcome,
  type Subject,
  type Violation,
} from '@peerlab/engine/judging'
import type { Scoring } from '@peerlab/engine/protocols'
import type { ScoreOverview, ScoreSample } from '@peerlab/engine/scenarios'
import { conditions, network, trialsByTask, type Trial } from './trials.ts'

interface Problem {
  readonly property: string
  readonly found: Violation
}

const validParameters = 'the parameters are valid'

export const contract: Contract = {
  lab: '08b-scoring',
  tasks: (draw) =>
    Object.entries(trialsByTask).map(([id, trials]) => ({
      id,
      check: async (subject) => checkTask(await subject(), trials, draw.seeds(id, 2)),
    })),
}

function checkTask(code: Subject, trials: readonly Trial[], seeds: readonly number[]): Outcome {
  const base = { scenario: 'gossipsub-score', seed: seeds[0]!, parameters: network }
  const reply = code.call('topicScores', [])
  if (!reply.ok) {
    const finding = failedCall('topicScores', reply.error, { property: validParameters, expected: 'valid parameters' })
    return { finding: { ...finding, spec: base, isChoice: true } }
  }
  const topics = (reply.value ?? {}) as unknown as Scoring['topics']
  for (const trial of trials) {
    for (const seed of seeds) {
      const spec = { ...base, seed, parameters: { ...network, trial, topics } }
      let run: Run
      try {
        run = new Run(spec)
      } catch (error) {
        if (!(error instanceof RangeError)) throw error
        const found = brokenRule('scoring/valid-parameters', {
          should: 'topicScores() should return valid parameters',
          but: 'they were rejected',
          note: error.message,
        })
        return failure(base, { property: validParameters, found })
      }
      const problem = checkScoringIsOn(topics) ?? checkRun(run, trial)
      if (problem !== undefined) return failure(spec, problem)
    }
  }
  return {}
}

function failure(spec: RunSpec, { property, found }: Problem): Outcome {
  return { finding: toFinding(found, { property, spec, isChoice: true }) }
}

function checkScoringIsOn({ v3 }: Scoring['topics']): Problem | undefined {
  const turnedOff = (but: string): Problem => ({
    property: 'scoring stays on',
    found: brokenRule('scoring/stays-on', {
      should: 'Topic v3 should penalize a peer that delivers nothing (P3)',
      but,
    }),
  })
  if (v3 === undefined) return turnedOff("v3 isn't scored")
  const factors = ['topicWeight', 'meshMessageDeliveriesWeight', 'meshMessageDeliveriesThreshold'] as const
  const zero = factors.find((name) => v3[name] === 0)
  if (zero !== undefined) return turnedOff(`its ${zero} is 0`)
  if (v3.meshMessageDeliveriesActivation <= 60_000) return undefined
  return turnedOff('its meshMessageDeliveriesActivation is over the limit of 60 s')
}

function checkRun(run: Run, trial: Trial): Problem | undefined {
  run.finish()
  const { lowest, attacker } = run.world.overview!() as ScoreOverview
  if (lowest !== null && lowest.terms.total < 0) {
    return {
      property: 'honest peers stay in the mesh',
      found: brokenRule('scoring/spare-honest-peers', {
        should: `No honest peer should score below 0 with ${conditions[trial]}`,
        but: `node ${lowest.peer} fell to ${lowest.terms.total.toFixed(2)}`,
        note: describeScore(lowest, `honest node ${lowest.peer}`),
        measured: { name: 'Points below 0', value: -lowest.terms.total, limit: 0 },
      }),
    }
  }
  const meshes = run.world.measures()['outlierMeshes'] ?? 0
  if (attacker === null || meshes === 0) return undefined
  return {
    property: 'attackers are evicted',
    found: brokenRule('scoring/evict-attackers', {
      should: `Every node should evict ${conditions[trial]} within 80 s, and keep it out`,
      but: `${plural(meshes, 'node')} kept it or took it back`,
      note: describeScore(attacker, 'the attacker'),
      measured: { name: 'Meshes that kept the attacker', value: meshes, limit: 0 },
    }),
  }
}

function describeScore({ time, node, terms }: ScoreSample, peer: string): string {
  const topics = Object.entries(terms.topics)
  const parts = (['p1', 'p2', 'p3', 'p3b', 'p4'] as const).flatMap((term) => {
    const counted = topics.filter(([, each]) => each[term] !== 0)
    const points = counted.reduce((sum, [, each]) => sum + each[term], 0)
    const where = points < 0 ? ` on ${counted.map(([topic]) => topic).join(', ')}` : ''
    return points === 0 ? [] : `${term.replace('p', 'P')} ${points.toFixed(2)}${where}`
  })
  const score = `At ${Math.round(time / 1000)} s, node ${node} gave ${peer} a score of ${terms.total.toFixed(2)}`
  return parts.length === 0 ? `${score}.` : `${score} (${parts.join('; ')}).`
}
