/**
 * The mutation fuzzer behind `peerlab lab fuzz`. It records the messages of a baseline run, then injects copies that
 * are delayed, duplicated, spoofed, or corrupted in one field.
 */
import type { Data, Message } from '../core/data.ts'
import { deriveStream, type Random } from '../core/random.ts'
import type { Millis } from '../core/time.ts'
import type { RunSpec } from '../scenarios/run.ts'
import { inject } from './actions.ts'
import type { Outcome } from './contract.ts'
import { gather, type Evidence } from './evidence.ts'
import { judgeCases, type Harness, type Property } from './judge.ts'
import { plural } from './format.ts'
import { violation } from './violation.ts'

/** A message that a node under test received in the baseline run. */
export interface CapturedMessage {
  readonly time: Millis
  readonly from: number
  readonly to: number
  readonly message: Message
}

export interface FuzzTarget<E extends Evidence> {
  /** A small run in which the code receives every message type. */
  readonly spec: RunSpec
  /** The properties that must hold regardless of what other nodes send. */
  readonly properties: readonly Property<E>[]
  /**
   * Selects the seed corpus from the baseline run. The corpus also determines which senders and recipients the fuzzer
   * uses.
   */
  readonly overhear: (evidence: E) => readonly CapturedMessage[]
  /** Runs all nodes in one realm. */
  readonly together?: boolean
}

/** The number of fuzzed runs. Each one injects up to `maxMessages` messages. */
export const fuzzIterations = 60
const maxMessages = 8

/**
 * Searches for messages that break the code, and shrinks the first failure. A failure only counts if the reference
 * solution passes the same run, so students aren't blamed for attacks that have no defense.
 */
export async function fuzz<E extends Evidence>(
  seed: number,
  { spec, properties, overhear, together = false }: FuzzTarget<E>,
  harness: Harness<E>,
): Promise<Outcome> {
  const { finding: baselineFailure } = await judgeCases([{ spec, properties, together }], harness)
  if (baselineFailure !== undefined) {
    return {
      finding: { ...baselineFailure, property: `${baselineFailure.property} (before the fuzzer sent anything)` },
    }
  }
  const baseline = harness.interpret(gather(spec, await harness.subject({ together }), harness.class))
  const corpus = overhear(baseline)
  const allProperties = [...properties, doesNotFlood(baseline.sent.length)]
  for (let i = 0; i < fuzzIterations; i++) {
    const actions = [...(spec.actions ?? []), ...generateInjections(corpus, deriveStream(seed, 'stranger', i))]
    const fuzzedCase = {
      spec: { ...spec, actions: actions.sort((a, b) => a.time - b.time) },
      properties: allProperties,
      together,
    }
    const { finding } = await judgeCases([fuzzedCase], harness)
    if (finding === undefined) continue
    const referenceCase = { spec: finding.spec, properties: allProperties }
    const { finding: referenceFailure } = await judgeCases([referenceCase], { ...harness, subject: harness.reference })
    if (referenceFailure === undefined) return { finding }
  }
  return { measured: [{ name: 'Tries', value: fuzzIterations, limit: fuzzIterations }] }
}

/** Returns the messages that the given nodes received. Defaults to all nodes. */
export function captureMessages({ trace }: Evidence, nodes?: readonly number[]): readonly CapturedMessage[] {
  return [...trace.events()].flatMap(({ kind, time, node, peer, subject }) =>
    kind === 'message' && peer >= 0 && nodes?.includes(node) !== false
      ? [{ time, from: peer, to: node, message: subject as Message }]
      : [],
  )
}

/** @param baselinePackets The number of packets in the run without the fuzzer. */
function doesNotFlood(baselinePackets: number): Property {
  return {
    title: "a few injected messages don't trigger a flood",
    check({ sent, spec: { actions = [] } }) {
      const maxPackets = 3 * baselinePackets + 30 * actions.length
      if (sent.length <= maxPackets) return undefined
      return violation('fuzz/no-flood', {
        should: `The nodes should send at most ${maxPackets} packets`,
        but: `they sent ${sent.length} packets after the fuzzer injected ${plural(actions.length, 'message')}`,
        note: `The run has ${baselinePackets} without the fuzzer.`,
        at: sent.at(-1)!.cause,
      })
    },
  }
}

function generateInjections(corpus: readonly CapturedMessage[], random: Random): ReturnType<typeof inject>[] {
  if (corpus.length === 0) return []
  return Array.from({ length: 1 + random.integer(maxMessages) }, () => {
    const original = random.pick(corpus)
    const { time, message } = original
    const { from, to } = random.chance(0.5) ? original : random.pick(corpus)
    // Deliver the copy shortly before the original, shortly after it, or much later.
    const shift = random.pick([-random.integer(200), random.integer(50), random.integer(2000)])
    return inject(
      Math.max(0, Math.round(time + shift)),
      from,
      to,
      random.chance(0.25) ? message : mutateMessage(message, random),
    )
  })
}

/** Corrupts one field of a message by removing it, inflating it, or replacing its value. */
export function mutateMessage(message: Message, random: Random): Data {
  const { type, ...fields }: { readonly [name: string]: Data } = message
  if (random.chance(0.05)) return { ...fields, type: random.pick(['constructor', '__proto__', '']) }
  return { ...(mutateValue(fields, random) as object), type: type! }
}

function mutateValue(value: Data, random: Random): Data {
  if (Array.isArray(value) && value.length > 0 && random.chance(0.8)) {
    const items = value as readonly Data[]
    const at = random.integer(items.length)
    return random.chance(0.3)
      ? Array.from({ length: 50 }, () => items[at]!)
      : items.with(at, mutateValue(items[at]!, random))
  }
  const names = isRecord(value) ? Object.keys(value) : []
  if (names.length === 0) return random.pick(edgeCaseValues)
  const name = random.pick(names)
  const { [name]: old, ...others } = value as { readonly [name: string]: Data }
  return random.chance(0.25) ? others : { ...others, [name]: mutateValue(old!, random) }
}

function isRecord(value: Data): value is { readonly [name: string]: Data } {
  return typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof Uint8Array)
}

const edgeCaseValues: readonly Data[] = [
  ...[null, true, '', 'constructor', '__proto__'],
  ...[0, -1, 0.5, 2 ** 32, 2 ** 53, -1e300, 1e300],
  ...[[], [null], {}, { length: 3 }, new Uint8Array(), Uint8Array.of(255)],
]
