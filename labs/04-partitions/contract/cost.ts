/** The rules that keep a repair cheap. */
import { datagramHeader, encodedSize, groupBy } from '@peerlab/engine'
import { fieldsOf, show, violation, type Property, type SentPacket, type ViolationFacts } from '@peerlab/engine/judging'
import { entriesIn, type StoreEvidence } from './evidence.ts'

type StoreProperty = Property<StoreEvidence>

/** A replica should narrow down the difference in a large range instead of sending the whole range. */
export const splitsRanges: StoreProperty = {
  title: 'a replica sends a range in full only if it has at most `rangeSize` entries in that range',
  check({ sent }) {
    for (const { from, to, message, cause } of sent) {
      const count = entriesIn(message).length
      if (message.type !== 'range' || count <= rangeSize) continue
      return violation('partitions/split-large-range', {
        should: `Node ${from} should split a range of more than ${rangeSize} entries (rangeSize)`,
        but: `it sent a range message with ${count} entries`,
        at: cause,
        packet: { to, message },
        mark: 'not split',
      })
    }
    return undefined
  },
}

const rangeSize = 8
const hexDigits = [...'0123456789abcdef']

function compareSubranges(range: string, prefixes: readonly string[]): NonNullable<ViolationFacts['comparison']> {
  return {
    name: 'Prefixes',
    expected: hexDigits.map((digit) => range + digit).join(' '),
    actual: prefixes
      .toSorted()
      .map((prefix) => prefix || '""')
      .join(' '),
  }
}

function describePrependedDigits(
  node: number,
  compared: readonly string[],
  sent: readonly string[],
): Pick<ViolationFacts, 'should' | 'but' | 'comparison'> | undefined {
  const prependDigits = (range: string): string[] => hexDigits.map((digit) => digit + range)
  const range = compared.find((each) => each !== '' && sent.join().includes(prependDigits(each).join()))
  if (range === undefined) return undefined
  return {
    should: `Node ${node} should split the range ${show(range)} by appending a digit`,
    but: 'it put each digit before the prefix',
    comparison: compareSubranges(range, prependDigits(range)),
  }
}

/** If a replica omits an empty subrange, it never discovers its neighbor's entries in that subrange. */
export const sendsAllSubranges: StoreProperty = {
  title: 'a replica that splits a range sends digests of all 16 subranges',
  check({ trace, sent }) {
    const responses = sent.filter(
      ({ cause, message }) => message.type === 'compare' && trace.event(cause).kind === 'message',
    )
    for (const packets of groupBy(responses, ({ cause, to }) => `${cause}/${to}`).values()) {
      const { from, to, cause } = packets[0]!
      const prefixes = packets.flatMap(({ message }) => prefixesIn(message))
      const compared = prefixesIn(trace.event(cause).subject as object)
      for (const [range, parts] of groupBy(prefixes, (prefix) => prefix.slice(0, -1))) {
        if (new Set(parts).size === 16) continue
        const incomplete = {
          should: `Node ${from} should split a range into 16 digests, even for empty subranges`,
          but: `it sent ${new Set(parts).size} for the prefix ${show(range)}`,
          note: `It was answering the prefixes ${show(compared)} from node ${to}.`,
          comparison: compareSubranges(range, parts),
        }
        return violation('partitions/all-subranges', {
          ...(describePrependedDigits(from, compared, prefixes) ?? incomplete),
          at: cause,
          packet: { to, message: 'compare' },
          mark: 'wrong subranges',
        })
      }
    }
    return undefined
  },
}

function prefixesIn(message: object): string[] {
  const { ranges } = fieldsOf(message)
  return Array.isArray(ranges) ? (ranges as readonly { readonly prefix: string }[]).map(({ prefix }) => prefix) : []
}

/** @param maxBytes the limit, including headers, per entry that a replica was missing when the partition healed */
export function costsAtMost(maxBytes: number): StoreProperty {
  const name = 'Bytes per missing entry'
  return {
    title: `repairing a partition costs at most ${maxBytes} bytes per missing entry`,
    check(evidence) {
      const { bytes, entries } = trafficAfterHealing(evidence)
      const each = bytes / Math.max(entries, 1)
      if (each <= maxBytes) return undefined
      const store = encodedSize([...evidence.latest.values()].map((entry) => ({ ...entry })))
      return violation('partitions/cost', {
        should: `Repairing the partition should cost at most ${maxBytes} bytes per missing entry`,
        but: `it cost ${Math.round(each)}`,
        note: `The replicas sent ${bytes} bytes to repair ${entries} missing entries. The whole store is ${store} bytes.`,
        cause: 'Do you send only the ranges whose digests differ?',
        method: '#compare',
      })
    },
    measure(evidence) {
      const { bytes, entries } = trafficAfterHealing(evidence)
      return { name, value: bytes / Math.max(entries, 1), limit: maxBytes }
    },
  }
}

/** Excludes the periodic root digests, which replicas send even when their stores are identical. */
function trafficAfterHealing({ run, trace, sent, claims }: StoreEvidence): {
  readonly bytes: number
  readonly entries: number
} {
  const { cutAt, healAfter } = run.parameters as { readonly [name: string]: number }
  const healed = cutAt! + healAfter!
  const isRootDigest = ({ cause, message }: SentPacket): boolean =>
    trace.event(cause).kind === 'timer' && (message as Partial<Compare>).ranges?.length === 1
  const after = sent.filter((packet) => packet.time >= healed && !isRootDigest(packet))
  const learned = claims.filter(({ report }) => report.event === 'learned' && report.time >= healed)
  return {
    bytes: after.reduce((sum, { message }) => sum + datagramHeader + encodedSize(message), 0),
    entries: new Set(learned.map(({ report, entry }) => `${report.node}/${entry.key}`)).size,
  }
}

interface Compare {
  readonly ranges: readonly unknown[]
}
