/** Reports how much misbehavior P4 and P7 tolerate, and how long a penalty lasts. */
import { formatCount } from '../../shared/format.ts'
import {
  brokenPromises,
  chargesDeficit,
  fadeTime,
  invalidMessages,
  scoreAfter,
  tolerance,
  type ScoreModel,
  type Topic,
} from './formulas.ts'
import { finding, note, type Remark } from './remark.ts'
import { describeScore, formatTime } from './wording.ts'

export function checkBrokenPromises(model: ScoreModel): Remark[] {
  const { scoring } = model
  const penalty = brokenPromises(scoring)
  if (penalty.weight === 0)
    return [
      finding(
        'free-promises',
        'P7 is off, so a peer can announce messages that it never sends, and ignore a backoff, at no cost.',
        'Set a negative behaviourPenaltyWeight.',
      ),
    ]
  const pruning = tolerance(model, penalty, 0)
  const { burst } = tolerance(model, penalty, scoring.thresholds.gossip)
  const recovery = fadeTime(scoring, penalty.decay, Math.max(pruning.counter, scoring.decayToZero) / burst)
  const halfLife = -scoring.decayInterval / Math.log2(penalty.decay)
  const isForgiving = pruning.burst > 1
  const limits = note(
    'promise-rate',
    ...(isForgiving ? [`P7 tolerates about one broken promise per ${formatTime(pruning.interval)}.`] : []),
    `After a burst of ${formatCount(burst, 'broken promises')}, a peer without topic rewards scores`,
    `${describeScore(scoreAfter(model, penalty, burst), scoring)}, and takes ${formatTime(recovery)} to get back to 0.`,
    `The P7 counter has a half-life of ${formatTime(halfLife)}.`,
  )
  if (isForgiving) return [limits]
  return [
    finding(
      'broken-promise',
      'After one late answer to an IWANT (P7), a peer without topic rewards scores',
      `${describeScore(scoreAfter(model, penalty, 1), scoring)}.`,
      'Set behaviourPenaltyThreshold to at least 1. Prysm v5 uses 6.',
    ),
    limits,
  ]
}

export function checkInvalidMessages(model: ScoreModel, topic: Topic, label: string): Remark[] {
  const { scoring } = model
  const penalty = invalidMessages(topic)
  if (penalty.weight === 0) {
    const remark = topic.messages > 0 ? finding : note
    return [
      remark(
        'invalid-messages',
        `P4 is off for ${label}, so invalid messages cost nothing.`,
        'Set a negative invalidMessageDeliveriesWeight.',
      ),
    ]
  }
  const { burst } = tolerance(model, penalty, scoring.thresholds.graylist)
  return [
    note(
      'invalid-messages',
      `On ${label}, a burst of ${formatCount(burst, 'invalid messages')} graylists a peer without topic rewards (P4).`,
      `That penalty is gone after ${formatTime(fadeTime(scoring, penalty.decay, scoring.decayToZero / burst))}.`,
    ),
  ]
}

export function describePrunePenalty({ scoring }: ScoreModel, topic: Topic, label: string): Remark[] {
  if (!chargesDeficit(topic) || topic.meshFailurePenaltyWeight === 0) return []
  const share = scoring.decayToZero / topic.meshMessageDeliveriesThreshold ** 2
  const time = formatTime(fadeTime(scoring, topic.meshFailurePenaltyDecay, share))
  return [note('prune-penalty', `On ${label}, the penalty for one prune with a deficit (P3b) lasts up to ${time}.`)]
}
