import { datagramHeader, encodedSize } from '../core/encoded-size.ts'
import { groupBy } from '../core/group-by.ts'
import type { RunSpec } from '../scenarios/run.ts'
import type { Contract, Outcome, SubjectFactory } from './contract.ts'
import type { Draw } from './draw.ts'
import { maxEvents, maxPackets, type Evidence, type SentPacket } from './evidence.ts'
import { judgeCases, type Property } from './judge.ts'
import { search } from './search/search.ts'
import type { SearchTarget } from './search/target.ts'
import { ms, plural } from './format.ts'

type Medal = 'bronze' | 'silver' | 'gold'

/** An open problem: students design their own protocol to meet one goal at the lowest cost. */
export interface Challenge<E extends Evidence> {
  /** The challenge's own lab ID, such as `03-gossip-challenge`. */
  readonly lab: string
  /** The name of the class that the student's file exports. */
  readonly class: string
  /** Returns the run for one seed. Use `draw` for anything else that should differ in hidden tests. */
  readonly network: (seed: number, draw: Draw) => RunSpec
  readonly interpret: (evidence: Evidence) => E
  /**
   * What every run must achieve, along with the rules against cheating, checked in order. Don't depend on message
   * types, and trust a report only if it proves something, for example by including data that the node can't guess.
   */
  readonly goal: readonly Property<E>[]
  /**
   * Lets `lab fuzz` drop further packets on other seeds. `safety` has the rules that hold however unlucky a run is,
   * which leaves out deadlines and costs.
   */
  readonly search?: { readonly runs: number; readonly safety: readonly Property<E>[] }
  readonly cost: Cost<E>
  /** The maximum cost for each medal. The limit applies to every run, not to the mean of the runs. */
  readonly medals: Readonly<Record<Medal, number>>
}

/** The quantity that a challenge minimizes. It's measured only in runs that meet the goal. */
export interface Cost<E extends Evidence> {
  /** A lowercase phrase that reads well after a number, such as `bytes per delivery`. */
  readonly unit: string
  readonly of: (evidence: E) => number
  /** Says where the cost came from, so that students know what to improve. See {@link describeTraffic}. */
  readonly explain: (evidence: E) => string
}

const runsPerMedal = 3

/**
 * Creates a challenge's checks: the tasks `bronze`, `silver`, and `gold`, which all use the same three runs. Tasks that
 * get the same `SubjectFactory` share their passing runs, so a factory must always create the same code.
 *
 * @throws RangeError unless each medal's limit is lower than the previous one's
 */
export function challengeContract<E extends Evidence>(challenge: Challenge<E>): Contract {
  const { lab, network, interpret, goal, cost, medals } = challenge
  if (!(medals.bronze > medals.silver && medals.silver > medals.gold)) {
    throw new RangeError(`${lab}: the limits must decrease from bronze to gold, but they are ${JSON.stringify(medals)}`)
  }
  /** The cost of each run that met the goal, by the code under test and then by the run's spec. */
  const knownCosts = new WeakMap<SubjectFactory, Map<string, number>>()

  async function checkMedal(medal: Medal, specs: readonly RunSpec[], subject: SubjectFactory): Promise<Outcome> {
    const code = subject.source ?? subject
    const costs = knownCosts.get(code) ?? new Map<string, number>()
    knownCosts.set(code, costs)
    const limit = medals[medal]
    const properties = [runsToCompletion, ...goal, costsAtMost(cost, medal, limit)]
    let total = 0
    for (const spec of specs) {
      const key = JSON.stringify(spec)
      // We repeat a run that costs too much, because the failure's console output and debugger need a recording of it.
      if (!costs.has(key) || costs.get(key)! > limit) {
        // Without a reference solution, failures aren't shrunk. That's intended, because the goal and the limits only
        // make sense in the full network.
        const outcome = await judgeCases([{ spec, properties }], { subject, class: challenge.class, interpret })
        if (outcome.finding !== undefined) return outcome
        costs.set(key, outcome.measured!.at(-1)!.value)
      }
      total += costs.get(key)!
    }
    return { measured: [{ name: metricName(cost), value: total / specs.length, limit }] }
  }

  return {
    lab,
    ...(challenge.search && { fuzzer: createFuzzer(challenge, challenge.search) }),
    tasks: (draw) =>
      (['bronze', 'silver', 'gold'] as const).map((medal) => ({
        id: medal,
        check(subject) {
          const specs = draw.seeds('challenge', runsPerMedal).map((seed) => network(seed, draw))
          return checkMedal(medal, specs, subject)
        },
      })),
  }
}

function createFuzzer<E extends Evidence>(
  challenge: Challenge<E>,
  { runs, safety }: NonNullable<Challenge<E>['search']>,
): NonNullable<Contract['fuzzer']> {
  const faults = { until: Infinity, drop: true, limit: 10 }
  const target: SearchTarget<E> = {
    runs,
    cases: ({ seed, draw }) => [{ spec: challenge.network(seed, draw), safety, faults }],
  }
  // A design that's just within the graded limits needs room for its retries.
  const limits = { packets: 2 * maxPackets, events: 2 * maxEvents }
  return (subject, seed, options) =>
    search(target, { subject, class: challenge.class, interpret: challenge.interpret, limits }, { ...options, seed })
}

/** Returns the total size of the packets on the wire, including their IP and UDP headers. */
export function bytesOf(packets: readonly Pick<SentPacket, 'message'>[]): number {
  return packets.reduce((sum, { message }) => sum + datagramHeader + encodedSize(message), 0)
}

/** Lists the four message types that used the most bytes, as in `"rumor": 12 packets, 2400 bytes; "have": …`. */
export function describeTraffic(packets: readonly SentPacket[]): string {
  const types = [...groupBy(packets, ({ message }) => String(message.type).slice(0, 40))]
    .map(([type, own]) => ({ type, count: own.length, bytes: bytesOf(own) }))
    .sort((a, b) => b.bytes - a.bytes)
  const shown = types
    .slice(0, 4)
    .map(({ type, count, bytes }) => `${JSON.stringify(type)}: ${plural(count, 'packet')}, ${bytes} bytes`)
  const rest = types.length > 4 ? [plural(types.length - 4, 'more type')] : []
  return [...shown, ...rest].join('; ') || 'no packets'
}

/**
 * Check this first, because a run that was stopped early also misses the goal, and reporting the missed goal would be
 * misleading.
 */
const runsToCompletion: Property = {
  title: `a run takes fewer than ${maxPackets} packets and ${maxEvents} events`,
  check({ run, sent, trace }) {
    if (sent.length < maxPackets && trace.length < maxEvents) return undefined
    return {
      rule: 'challenge/finish',
      sentence: {
        should: `The run should take fewer than ${maxPackets} packets and ${maxEvents} events`,
        but: `it reached that limit at ${ms(run.session.simulation.now)}`,
      },
      note: `The traffic was ${describeTraffic(sent)}.`,
      expected: 'the run to finish within these limits',
      happened: `it was stopped at ${ms(run.session.simulation.now)}, after ${trace.length} events (${describeTraffic(sent)})`,
      at: trace.length,
    }
  },
}

function costsAtMost<E extends Evidence>({ unit, of, explain }: Cost<E>, medal: Medal, limit: number): Property<E> {
  return {
    title: `${medal} allows at most ${limit} ${unit}`,
    check(evidence) {
      const value = of(evidence)
      if (value <= limit) return undefined
      // Round up, so that a near miss doesn't appear to equal the limit.
      const shown = Math.ceil(value * 100) / 100
      const breakdown = explain(evidence)
      return {
        rule: 'challenge/cost',
        sentence: { should: `For ${medal}, a run should cost at most ${limit} ${unit}`, but: `this one cost ${shown}` },
        note: `The goal was met (${breakdown}).`,
        expected: `at most ${limit} ${unit} in every run`,
        happened: `the goal was met, but at ${shown} ${unit} (${breakdown})`,
        why: [],
      }
    },
    measure: (evidence) => ({ name: metricName({ unit }), value: of(evidence), limit }),
  }
}

function metricName({ unit }: { readonly unit: string }): string {
  return unit[0]!.toUpperCase() + unit.slice(1)
}
