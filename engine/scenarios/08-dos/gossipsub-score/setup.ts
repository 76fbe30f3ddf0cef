import { checkInteger, checkNumber } from '../../../core/validation.ts'
import { completeParameters, type GossipSubParameters } from '../../../protocols/gossipsub/parameters.ts'
import { checkScoring, type Scoring, type TopicScoring } from '../../../protocols/gossipsub/scoring.ts'
import type { Values } from './parameters.ts'

/** A GossipSub configuration and its traffic, for the gossipsub-score scenario. */
export interface ScoreSetup {
  readonly scoring: Scoring
  readonly router: Partial<GossipSubParameters>
  /** Messages per second in the whole network, for each topic that the nodes join. An idle topic has 0. */
  readonly rates: { readonly [topic: string]: number }
  /** The number of nodes that publish. Default: all but the last two. */
  readonly publishers?: number
  /** The application-specific score (P5) of every peer, before its weight. Non-negative. Default: 0. */
  readonly applicationScore?: number
}

const opNodeBlocks: TopicScoring = {
  topicWeight: 0.8,
  timeInMeshWeight: 1 / 180,
  timeInMeshQuantum: 2000,
  timeInMeshCap: 1800,
  firstMessageDeliveriesWeight: 1,
  firstMessageDeliveriesDecay: 0.96235063,
  firstMessageDeliveriesCap: 23,
  meshMessageDeliveriesWeight: -0.7,
  meshMessageDeliveriesDecay: 0.8576959,
  meshMessageDeliveriesCap: 30,
  meshMessageDeliveriesThreshold: 3,
  meshMessageDeliveriesWindow: 2000,
  meshMessageDeliveriesActivation: 48_000,
  meshFailurePenaltyWeight: -0.7,
  meshFailurePenaltyDecay: 0.8576959,
  invalidMessageDeliveriesWeight: -140.4475,
  invalidMessageDeliveriesDecay: 0.98476665,
}

/**
 * Returns op-node's parameters from before May 2025 (ethereum-optimism/optimism at 648817bd,
 * op-node/p2p/peer_params.go). We assume one publisher, no flood publishing (as Go defaults to), and that nodes join
 * all four block topics.
 *
 * @param scored the topics to score, out of v1 to v4. Only v3 carries blocks.
 */
export function opNodeSetup(scored: readonly string[]): ScoreSetup {
  return {
    rates: { v3: 0.5, v1: 0, v2: 0, v4: 0 },
    publishers: 1,
    router: { d: 8, dLow: 6, dHigh: 12, heartbeatInterval: 500, floodPublish: false },
    scoring: {
      thresholds: { gossip: -10, publish: -40, graylist: -40, acceptPx: 20, opportunisticGraft: 0.05 },
      topics: Object.fromEntries(scored.map((topic) => [topic, opNodeBlocks])),
      topicScoreCap: 34,
      applicationWeight: 1,
      ipColocationWeight: -35,
      ipColocationThreshold: 10,
      behaviourPenaltyWeight: -16,
      behaviourPenaltyThreshold: 6,
      behaviourPenaltyDecay: 0.92611873,
      decayInterval: 2000,
      decayToZero: 0.01,
      retainScore: 1_200_000,
      keepsDeficitAfterPrune: true,
    },
  }
}

/** Returns the setup that the parameters describe. Throws a RangeError if it can't be simulated. */
export function setupOf({ setup, topics, idleTopics, publishers }: Values): ScoreSetup {
  const base = checkSetup(setup ?? { ...opNodeSetup(['v3', 'v1', 'v2', 'v4'].slice(0, 1 + idleTopics)), publishers })
  if (topics === null) return base
  return { ...base, scoring: checkScoring({ ...base.scoring, topics: checkTopics(topics, base.rates) }) }
}

/** Students write these, so a misspelled name must not be ignored. */
function checkTopics(topics: unknown, rates: ScoreSetup['rates']): Scoring['topics'] {
  for (const [topic, value] of Object.entries(checkNames('topics', topics, rates))) {
    const fields = checkNames(`topics.${topic}`, value, opNodeBlocks)
    const missing = Object.keys(opNodeBlocks).find((name) => typeof fields[name] !== 'number')
    if (missing !== undefined) throw new RangeError(`topics.${topic}.${missing} must be a number`)
  }
  return topics as Scoring['topics']
}

function checkNames(path: string, value: unknown, known: object): { readonly [name: string]: unknown } {
  if (typeof value !== 'object' || value === null) throw new RangeError(`${path} must be an object`)
  const unknown = Object.keys(value).find((name) => !Object.hasOwn(known, name))
  if (unknown !== undefined) throw new RangeError(`${path}.${unknown} is unknown; check its spelling`)
  return { ...value }
}

function checkSetup(value: unknown): ScoreSetup {
  const { scoring, router = {}, rates, publishers = 1, applicationScore = 0 } = value as Partial<ScoreSetup>
  if (!scoring?.thresholds || !scoring.topics || !rates || Object.keys(rates).length === 0)
    throw new RangeError('setup needs scoring and rates; "peerlab score" prints a link with a complete setup')
  const expanded = checkScoring({ ...scoring, topics: expandTopics(scoring.topics) })
  completeParameters(router)
  checkNumber('applicationScore', applicationScore, { min: 0, max: Number.MAX_VALUE })
  checkInteger('publishers', publishers, { min: 1, max: Number.MAX_SAFE_INTEGER })
  for (const [topic, rate] of Object.entries(rates)) checkNumber(`rates.${topic}`, rate, { min: 0, max: 100_000 })
  return { ...(value as ScoreSetup), scoring: expanded }
}

/** To keep a link short, a topic can be `like` an earlier one, and give only the fields that differ. */
function expandTopics(topics: { readonly [name: string]: TopicScoring & { like?: string } }): Scoring['topics'] {
  const expanded = new Map<string, TopicScoring>()
  for (const [name, { like, ...fields }] of Object.entries(topics)) {
    if (like !== undefined && !expanded.has(like))
      throw new RangeError(`topics.${name}.like must name an earlier topic, not "${like}"`)
    expanded.set(name, like === undefined ? fields : { ...expanded.get(like), ...fields })
  }
  return Object.fromEntries(expanded)
}
