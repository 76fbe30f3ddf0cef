/** What a configuration does to honest peers and to attackers, in terms that don't depend on the scale of its scores. */
import { mean } from '@peerlab/engine/measures'
import { formatNumber, formatPercent } from '../../shared/format.ts'
import {
  brokenPromises,
  chargesDeficit,
  honestPeer,
  invalidMessages,
  scoreAfter,
  slowPeer,
  tolerance,
  withholder,
  type ScoreModel,
} from './formulas.ts'
import { maxNegativeShare, trialNames, metricValues, type TrialRun } from './check-trials.ts'
import { formatTime } from './wording.ts'

export type Side = 'honest' | 'attackers'

interface Result {
  /** How well the peer fares. We want this to be high for an honest peer, and low for an attacker. */
  readonly value: number
  /** Differences up to this size don't count. */
  readonly margin: number
  readonly text: string
}

export interface Outcome extends Result {
  readonly side: Side
  readonly label: string
}

const relativeMargin = 0.05
const shareMargins = { delivery: 0.01, allPeers: 0.05, outliers: 0.15 }

const honest = (label: string, result: Result): Outcome => ({ side: 'honest', label, ...result })
const attacker = (label: string, result: Result): Outcome => ({ side: 'attackers', label, ...result })

/** Returns the outcomes that follow from the parameters, and don't belong to one topic. */
export function globalOutcomes(model: ScoreModel): Outcome[] {
  const penalty = brokenPromises(model.scoring)
  const pruning = tolerance(model, penalty, 0)
  const gossip = tolerance(model, penalty, model.scoring.thresholds.gossip)
  const slow = slowPeer(model)
  return [
    honest('a peer that delivers everything', standing(model, honestPeer(model)?.total ?? 0)),
    honest('a new peer that is always late', standing(model, slow?.worstScore ?? 0)),
    honest('lag before a new peer is pruned', limit(slow?.lag ?? Infinity, formatTime)),
    honest('late IWANT answers to be pruned', limit(pruning.burst)),
    honest('late IWANT answers tolerated per hour', hourlyLimit(pruning.interval)),
    attacker('broken promises to lose gossip', limit(gossip.burst)),
    attacker('broken promises tolerated per hour', hourlyLimit(gossip.interval)),
  ]
}

/** P6 isn't modeled, but a file mustn't win a comparison after dropping it. */
export function colocationOutcome(weight: number): Outcome {
  return attacker('many peers on one IP address (P6)', charge(weight))
}

export function topicOutcomes(model: ScoreModel, name: string): Outcome[] {
  const topic = model.topics.find((each) => each.name === name)
  const { gossip, graylist } = model.scoring.thresholds
  const penalty = invalidMessages(topic)
  const spam = tolerance(model, penalty, graylist)
  const accident = scoreAfter(model, penalty, 1)
  const outcomes = [
    attacker('invalid messages to be graylisted', limit(spam.burst)),
    attacker('invalid messages tolerated per hour', hourlyLimit(spam.interval)),
    honest('one invalid message by accident', accident < gossip ? standing(model, accident) : rank(0, 'keeps gossip')),
  ]
  if (model.rates[name] === 0) return outcomes
  const { cost = 0, total = 0 } = topic === undefined ? {} : withholder(model, topic)
  const hasDeficit = topic !== undefined && chargesDeficit(topic)
  outcomes.push(
    attacker('a withholder', total < 0 ? standing(model, total) : charge(cost)),
    attacker('leaving the mesh with a deficit (P3b)', charge(hasDeficit ? topic.meshFailurePenaltyWeight : 0)),
    // P3 can't tell a peer that misses the window from one that withholds.
    honest('an established peer that turns slow', standing(model, total)),
  )
  if (hasDeficit)
    outcomes.push(attacker('time to echo a message for credit', limit(topic.meshMessageDeliveriesWindow, formatTime)))
  return outcomes
}

/** Returns the means over the seeds. */
export function simulatedOutcomes(runs: readonly TrialRun[]): Outcome[] {
  const outcomes: Outcome[] = []
  const add = (side: Side, label: string, shares: readonly number[], margin: number): void => {
    if (shares.length === 0) return
    const share = mean(shares)
    outcomes.push({ side, label, value: -share, margin, text: formatPercent(share) })
  }
  for (const trial of Object.keys(trialNames)) {
    const lost = metricValues(runs, trial, 'delivery').map((share) => 1 - share)
    add('honest', `${trial} trial, messages lost`, lost, shareMargins.delivery)
    add('honest', `${trial} trial, scores below 0`, metricValues(runs, trial, 'belowZero'), shareMargins.allPeers)
    add(
      'honest',
      `${trial} trial, below gossipThreshold`,
      metricValues(runs, trial, 'belowGossip'),
      shareMargins.allPeers,
    )
  }
  add('honest', 'simulated slow peers below 0', metricValues(runs, 'slow', 'outliersBelowZero'), shareMargins.outliers)
  // Penalizing everyone doesn't count as catching the withholder.
  if (metricValues(runs, 'withhold', 'belowZero').every((share) => share <= maxNegativeShare)) {
    const caught = metricValues(runs, 'withhold', 'outliersBelowZero')
    add('attackers', 'simulated withholder below 0', caught, shareMargins.outliers)
  }
  return outcomes
}

function standing({ scoring: { thresholds } }: ScoreModel, score: number): Result {
  if (score < thresholds.graylist) return rank(-3, 'graylisted')
  if (score < thresholds.gossip) return rank(-2, 'loses gossip')
  return score < 0 ? rank(-1, 'pruned') : rank(0, 'not pruned')
}

function limit(value: number, format = (count: number) => formatNumber(count, 1)): Result {
  if (value === Infinity) return rank(value, 'no limit')
  return { value, margin: relativeMargin * value, text: format(value) }
}

const hourlyLimit = (intervalMs: number): Result => limit(3_600_000 / intervalMs)
const charge = (points: number): Result => (points === 0 ? rank(1, 'no penalty') : rank(0, 'loses points'))
const rank = (value: number, text: string): Result => ({ value, margin: 0, text })
