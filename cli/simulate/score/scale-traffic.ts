import type { Scoring, TopicScoring } from '@peerlab/engine/protocols'
import type { ScoreSetup } from '@peerlab/engine/scenarios'
import { chargesDeficit } from './formulas.ts'

/** In messages per second. */
const minRate = 0.5
/** With fewer messages behind a P3 counter, chance alone would cause deficits. */
const minCountedMessages = 50

/**
 * Makes busy topics affordable by letting one simulated message stand for k real ones. The counters shrink by k and
 * the weights make up for it, so a peer that delivers the same share of the messages gets the same score.
 */
export function scaleTraffic(setup: ScoreSetup): ScoreSetup {
  const rates = { ...setup.rates }
  const topics = new Map(Object.entries(setup.scoring.topics))
  for (const [name, rate] of Object.entries(rates)) {
    const topic = topics.get(name)
    const k = Math.floor(Math.min(rate / minRate, topic ? maxFactor(rate, topic, setup.scoring) : Infinity))
    if (k < 2) continue
    rates[name] = rate / k
    if (topic === undefined) continue
    topics.set(name, {
      ...topic,
      firstMessageDeliveriesWeight: topic.firstMessageDeliveriesWeight * k,
      firstMessageDeliveriesCap: topic.firstMessageDeliveriesCap / k,
      meshMessageDeliveriesWeight: topic.meshMessageDeliveriesWeight * k * k,
      meshMessageDeliveriesThreshold: topic.meshMessageDeliveriesThreshold / k,
      meshMessageDeliveriesCap: topic.meshMessageDeliveriesCap / k,
      meshFailurePenaltyWeight: topic.meshFailurePenaltyWeight * k * k,
    })
  }
  return { ...setup, rates, scoring: { ...setup.scoring, topics: Object.fromEntries(topics) } }
}

function maxFactor(rate: number, topic: TopicScoring, { decayInterval }: Scoring): number {
  if (!chargesDeficit(topic)) return Infinity
  const memoryMs = Math.min(
    decayInterval / (1 - topic.meshMessageDeliveriesDecay),
    topic.meshMessageDeliveriesActivation,
  )
  // The threshold stays at one message or more, because decayToZero applies to all topics and can't be scaled.
  return Math.min((rate * memoryMs) / 1000 / minCountedMessages, topic.meshMessageDeliveriesThreshold)
}
