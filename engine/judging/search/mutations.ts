/** Forges messages from those of a run without faults: replayed, spoofed, or corrupted in one field. */
import type { Data, Message } from '../../core/data.ts'
import type { Random } from '../../core/random.ts'
import type { Millis } from '../../core/time.ts'
import { inject } from '../actions.ts'
import type { Evidence } from '../evidence.ts'
import { plural } from '../format.ts'
import type { Property } from '../property.ts'
import { violation } from '../violation.ts'

/** A message that a node under test received in the baseline run. */
export interface CapturedMessage {
  readonly time: Millis
  readonly from: number
  readonly to: number
  readonly message: Message
}

const maxMessages = 8

/** Returns the messages that the given nodes received. Defaults to all nodes. */
export function captureMessages({ trace }: Evidence, nodes?: readonly number[]): readonly CapturedMessage[] {
  return [...trace.events()].flatMap(({ kind, time, node, peer, subject }) =>
    kind === 'message' && peer >= 0 && nodes?.includes(node) !== false
      ? [{ time, from: peer, to: node, message: subject as Message }]
      : [],
  )
}

export function doesNotFlood(baseline: Evidence): Property {
  const baselinePackets = baseline.sent.length
  return {
    title: "a few injected messages don't trigger a flood",
    check({ sent, spec: { actions = [] } }) {
      const maxPackets = 3 * baselinePackets + 30 * actions.length
      if (sent.length <= maxPackets) return undefined
      const injected = actions.length - (baseline.spec.actions?.length ?? 0)
      return violation('fuzz/no-flood', {
        should: `The nodes should send at most ${maxPackets} packets`,
        but: `they sent ${sent.length} packets after the fuzzer injected ${plural(injected, 'message')}`,
        note: `The run has ${baselinePackets} without the fuzzer.`,
        at: sent.at(-1)!.cause,
      })
    },
  }
}

export function generateInjections(corpus: readonly CapturedMessage[], random: Random): ReturnType<typeof inject>[] {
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
