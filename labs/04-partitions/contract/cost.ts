/** The rules that keep a repair cheap. */
import { datagramHeader, encodedSize, groupBy } from '@peerlab/engine'
import { brokenRule, fieldsOf, maxPackets, type Property, type SentPacket } from '@peerlab/engine/judging'
import { entriesIn, type StoreEvidence } from './evidence.ts'
import { findWrongAnswer, prefixesIn, rangeSize, wrongSubranges } from './exchanges.ts'

type StoreProperty = Property<StoreEvidence>

/** Any run that reaches the packet limit fails. This names the answer that started the storm. */
export const endsExchanges: StoreProperty = {
  title: 'an exchange of digests comes to an end',
  check: (evidence) => (evidence.sent.length >= maxPackets ? findWrongAnswer(evidence) : undefined),
}

/** A replica should narrow down the difference in a large range instead of sending the whole range. */
export const splitsRanges: StoreProperty = {
  title: 'a replica sends a range in full only if it has at most `rangeSize` entries in that range',
  check(evidence) {
    for (const { from, to, message, cause } of evidence.sent) {
      const count = entriesIn(message).length
      if (message.type !== 'range' || count <= rangeSize) continue
      const earlier = findWrongAnswer(evidence)
      if (earlier?.at !== undefined && earlier.at <= cause) return earlier
      return brokenRule('partitions/split-large-range', {
        should: `Node ${from} should split a range of more than ${rangeSize} entries (rangeSize)`,
        but: `it sent all ${count}`,
        at: cause,
        packet: { to, message },
        mark: 'not split',
        fields: ['prefix'],
        shows: ['line'],
      })
    }
    return undefined
  },
}

/** If a replica omits an empty subrange, it never discovers its neighbor's entries in that subrange. */
export const sendsAllSubranges: StoreProperty = {
  title: 'a replica that splits a range sends digests of all 16 subranges',
  check({ trace, sent }) {
    const responses = sent.filter(
      ({ cause, message }) => message.type === 'compare' && fieldsOf(trace.event(cause).subject).type === 'compare',
    )
    for (const packets of groupBy(responses, ({ cause, to }) => `${cause}/${to}`).values()) {
      const prefixes = packets.flatMap(({ message }) => prefixesIn(message))
      for (const [range, parts] of groupBy(prefixes, (prefix) => prefix.slice(0, -1))) {
        if (new Set(parts).size === 16) continue
        const packet = packets.find(({ message }) => prefixesIn(message).includes(parts[0]!))!
        const own = prefixesIn(packet.message)
        const compared = prefixesIn(trace.event(packet.cause).subject)
        const misused = compared.find((parent) => own.every((part) => part === parent || part.slice(1) === parent))
        return misused === undefined ? wrongSubranges(packet, range, parts) : wrongSubranges(packet, misused, own)
      }
    }
    return undefined
  },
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
      const wrongAnswer = findWrongAnswer(evidence)
      if (wrongAnswer !== undefined) return wrongAnswer
      const longDigests = describeLongDigests(evidence)
      return brokenRule('partitions/cost', {
        should: `Repairing the partition should cost at most ${maxBytes} bytes per missing entry`,
        but: `it cost ${Math.round(each)}`,
        note: `The replicas sent ${bytes} bytes to repair ${entries} missing entries.`,
        method: longDigests === undefined ? null : 'digest',
        cause: longDigests,
      })
    },
    measure(evidence) {
      const { bytes, entries } = trafficAfterHealing(evidence)
      return { name, value: bytes / Math.max(entries, 1), limit: maxBytes }
    },
  }
}

function describeLongDigests({ sent }: StoreEvidence): string | undefined {
  const hashLength = 16
  const { ranges = [] } = (sent.findLast(({ message }) => message.type === 'compare')?.message ??
    {}) as Partial<Compare>
  const length = ranges[0]?.digest.length ?? 0
  // A slightly longer digest doesn't explain the cost.
  return length > 4 * hashLength
    ? `One digest has ${length} characters, where hash() returns ${hashLength}.`
    : undefined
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
  readonly ranges: readonly { readonly digest: string }[]
}
