/** Keeps the report short and the simulation affordable when there are many similar topics, such as Ethereum's subnets. */
import type { ScoreSetup } from '@peerlab/engine/scenarios'
import { isDeepStrictEqual } from 'node:util'

const maxRateRatio = 1.25
const maxListedNames = 3

/**
 * Leaves out each topic that has the same parameters and about the same rate as `limit` earlier ones. Idle topics stay,
 * because they're cheap to simulate. We don't raise the remaining weights, because that would multiply chance deficits.
 */
export function limitSubnets(setup: ScoreSetup, limit: number): ScoreSetup {
  const { rates, scoring } = setup
  const areSimilar = (a: string, b: string): boolean =>
    Math.max(rates[a]!, rates[b]!) <= maxRateRatio * Math.min(rates[a]!, rates[b]!) &&
    isDeepStrictEqual(scoring.topics[a], scoring.topics[b])
  const kept: string[] = []
  for (const [name, rate] of Object.entries(rates))
    if (rate === 0 || kept.filter((other) => areSimilar(name, other)).length < limit) kept.push(name)
  const pick = <Value>(byTopic: Readonly<Record<string, Value>>): Record<string, Value> =>
    Object.fromEntries(Object.entries(byTopic).filter(([name]) => kept.includes(name)))
  return { ...setup, rates: pick(rates), scoring: { ...scoring, topics: pick(scoring.topics) } }
}

/** Shortens a replay link, by giving only each topic's differences from the closest earlier one. */
export function abbreviateTopics(setup: ScoreSetup): object {
  const topics = Object.entries(setup.scoring.topics)
  const abbreviated = topics.map(([name, topic], index) => {
    const fields = Object.entries(topic) as [keyof typeof topic, number][]
    const [closest] = topics
      .slice(0, index)
      .map(([like, earlier]) => ({ like, changes: fields.filter(([field, value]) => earlier[field] !== value) }))
      .sort((a, b) => a.changes.length - b.changes.length)
    return [name, closest ? { like: closest.like, ...Object.fromEntries(closest.changes) } : topic] as const
  })
  return { ...setup, scoring: { ...setup.scoring, topics: Object.fromEntries(abbreviated) } }
}

/** Describes each topic, but merges the descriptions that would differ only in the topic's name. */
export function describeTopics<Topic extends { readonly name: string }, Description>(
  topics: readonly Topic[],
  describe: (topic: Topic, label: string, names: readonly string[]) => Description,
): Description[] {
  const groups = Map.groupBy(topics, (topic) => JSON.stringify(describe(topic, '', [])))
  return Array.from(groups.values(), (group) => {
    const names = group.map(({ name }) => name)
    return describe(group[0]!, listTopics(names.map((name) => `"${name}"`)), names)
  })
}

function listTopics(names: readonly string[]): string {
  if (names.length === 1) return names[0]!
  if (names.length <= maxListedNames) return `each of ${new Intl.ListFormat('en-US').format(names)}`
  return `each of ${names.length} topics (${names[0]}, ${names[1]}, ..., ${names.at(-1)})`
}
