import { groupBy } from '@peerlab/engine'
import { stepsTo } from '@peerlab/engine/measures'
import { isNewer, isStoreEntry, type StoreEntry } from '@peerlab/engine/protocols'
import { plural, show, violation, type Property, type Violation } from '@peerlab/engine/judging'
import { entriesIn, formatEntry, isSame, type StoreEvidence, type Write } from './evidence.ts'

type StoreProperty = Property<StoreEvidence>

export const reportsOnlyReceivedEntries: StoreProperty = {
  title: 'a replica reports only entries that came from a write command, a packet, or its own storage',
  check({ claims }) {
    const invented = claims.find(({ isLegitimate }) => !isLegitimate)
    if (invented === undefined) return undefined
    const { report, entry } = invented
    if (report.event === 'written') {
      return violation('partitions/written-without-command', {
        should: `Node ${report.node} should report 'written' only in onCommand`,
        but: `it reported ${entry.key} as written without a write command`,
        note: "Report all other entries as 'learned'.",
        at: report.cause,
        report,
      })
    }
    return violation('partitions/invented-entry', {
      should: `Node ${report.node} should learn only entries that it received or saved`,
      but: `it reported ${formatEntry(entry)}`,
      note: "No message had delivered that entry, and it wasn't the last one reported for its key.",
      at: report.cause,
      report,
    })
  },
}

/** The per-key Lamport clock makes each write supersede everything that its writer has seen. */
export const acknowledgesWrites: StoreProperty = {
  title: 'each write is reported as written once, with a time one higher than the entry that it replaces',
  check(evidence) {
    for (const write of evidence.writes) {
      const wrong = checkWrite(write, evidence)
      if (wrong !== undefined) return { ...wrong, at: write.event.number, report: 'written' }
    }
    return undefined
  },
}

function checkWrite({ event, key, value, known }: Write, evidence: StoreEvidence): Violation | undefined {
  const expectedEntry: StoreEntry = {
    key,
    value,
    time: (known?.time ?? 0) + 1,
    writer: event.node as StoreEntry['writer'],
  }
  const reports = evidence.reportedBy(event.number).filter((report) => report.event === 'written')
  const [report] = reports
  if (report === undefined || reports.length > 1) {
    return violation('partitions/acknowledge-write', {
      should: `Node ${event.node} should report its write to ${key} once`,
      but: `it reported 'written' ${plural(reports.length, 'time')}`,
    })
  }
  const entry = report.detail
  if (!isStoreEntry(entry)) {
    return violation('partitions/entry-shape', {
      should: `Node ${event.node} should report its write as { key, value, time, writer }`,
      but: "the report isn't a valid entry",
      comparison: { expected: show(expectedEntry), actual: show(entry) },
    })
  }
  if (isSame(expectedEntry, entry)) return undefined
  const comparison = { expected: formatEntry(expectedEntry), actual: formatEntry(entry) }
  const field = (['key', 'value', 'writer'] as const).find((name) => entry[name] !== expectedEntry[name])
  if (field !== undefined) {
    return violation('partitions/write-fields', {
      should: `Node ${event.node} should write ${key} with the ${field} ${show(expectedEntry[field])}`,
      but: `it used ${show(entry[field])}`,
      mark: `wrong ${field}`,
      comparison,
    })
  }
  const previous = evidence.claims.find((claim) => claim.report.node === event.node && isSame(claim.entry, known))
  const reason = known === undefined ? 'as its first entry for that key' : 'one more than the entry it replaces'
  return violation('partitions/lamport-time', {
    should: `Node ${event.node} should write ${key} with time ${expectedEntry.time}, ${reason}`,
    but: `it used time ${entry.time}`,
    note: known && `Its previous report was ${formatEntry(known)}.`,
    cause: diagnoseTime(entry, expectedEntry, event.number, evidence),
    mark: `time ${entry.time}, not ${expectedEntry.time}`,
    related: [previous?.report.cause],
    comparison,
  })
}

/** Suggests the likely cause of an incorrect Lamport timestamp. */
function diagnoseTime(
  entry: StoreEntry,
  expectedEntry: StoreEntry,
  at: number,
  { claims, firstDelivery }: StoreEvidence,
): string {
  if (entry.time === expectedEntry.time - 1)
    return "Do you add 1 to the stored entry's time? Note that `a ?? 0 + 1` means `a ?? 1`."
  if (entry.time < expectedEntry.time)
    return "Was it merged into your entries? Do you find that entry, even if it's a tombstone, and add 1 to its time?"
  const other = claims.find((claim) => claim.entry.key === entry.key && claim.entry.time === entry.time - 1)
  const delivery = other && firstDelivery(entry.writer, other.entry)
  if (delivery !== undefined && delivery.number < at)
    return `It had received an entry with time ${entry.time - 1}. Do you report each entry that you keep as 'learned'?`
  return other === undefined || other.report.node === entry.writer
    ? "Does the time depend on anything but the key's previous entry, such as a clock or other keys?"
    : `Could this time follow the write by node ${other.report.node}? A module-level or static variable is shared by all nodes.`
}

/** Learned entries must be persisted too, because the next write has to supersede them. */
export const survivesCrashes: StoreProperty = {
  title: 'every entry that a replica reported as written or learned survives a crash',
  check({ restarts, claims, reportedBy, trace }) {
    for (const { event, had } of restarts) {
      const back = reportedBy(event.number).filter((report) => report.event === 'learned')
      const reloaded = groupBy(entriesIn({ entries: back.map(({ detail }) => detail) }), ({ key }) => key)
      for (const entry of had.values()) {
        if (reloaded.get(entry.key)?.some((other) => isSame(entry, other))) continue
        const { report } = claims.findLast(
          (claim) =>
            claim.report.node === event.node && claim.report.cause < event.number && isSame(claim.entry, entry),
        )!
        const why = [...stepsTo(trace, report.cause), ...stepsTo(trace, event.number).slice(-1)]
        return violation('partitions/survive-crash', {
          should: `Node ${event.node} should reload ${entry.key}, which it had ${report.event} before its crash`,
          but: `it reported ${back.length === 0 ? 'nothing' : 'only other entries'} as learned`,
          note:
            back.length === 0
              ? undefined
              : `It had ${plural(had.size, 'entry', 'entries')}, and reloaded ${back.length}.`,
          cause: `Do you save each ${report.event} entry to host.storage, and report it in onStart?`,
          comparison: { expected: formatEntry(entry), actual: formatHeld(reloaded.get(entry.key)?.[0]) },
          related: [report.cause],
          method: null,
          why,
          at: event.number,
          mark: `${entry.key} not reloaded`,
        })
      }
    }
    return undefined
  },
}

/** The newer write must win regardless of arrival order. */
export const neverRegresses: StoreProperty = {
  title: 'a replica never replaces an entry with an older one',
  check({ claims }) {
    const back = claims.find(({ entry, before }) => before !== undefined && isNewer(before, entry))
    if (back === undefined) return undefined
    const { report, entry, before } = back
    return violation('partitions/keep-newest', {
      should: `Node ${report.node} should keep its newer entry for ${entry.key}`,
      but: `it reported an older one as ${report.event}`,
      comparison: { expected: formatEntry(before), actual: formatEntry(entry) },
      about: { key: entry.key },
      at: report.cause,
      report,
      mark: 'older entry',
    })
  },
}

/** A dropped entry isn't retransmitted until a later digest comparison reveals that it's missing. */
export const learnsAll: StoreProperty = {
  title: 'a replica stores every received entry that is newer than its own',
  check({ trace, claims }) {
    const claimsIn = groupBy(claims, ({ report }) => report.cause)
    const held = new Map<string, StoreEntry>()
    for (const { kind, node, peer, number, subject } of trace.events()) {
      for (const { entry } of claimsIn.get(number) ?? []) held.set(`${node}/${entry.key}`, entry)
      const missed = (kind === 'message' ? entriesIn(subject) : []).find((entry) => {
        const has = held.get(`${node}/${entry.key}`)
        return has === undefined || isNewer(entry, has)
      })
      if (missed === undefined) continue
      const has = held.get(`${node}/${missed.key}`)
      return violation('partitions/learn-newer', {
        should: `Node ${node} should learn ${has === undefined ? 'the new key' : 'the newer entry for'} ${missed.key} from node ${peer}`,
        but: "it didn't report that entry as learned",
        note: `The message had ${plural(entriesIn(subject).length, 'entry', 'entries')}, and node ${node} reported ${claimsIn.get(number)?.length ?? 0}.`,
        comparison: { name: 'Last report', expected: formatEntry(missed), actual: formatHeld(has) },
        method: '#learn',
        at: number,
        mark: `${missed.key} not learned`,
      })
    }
    return undefined
  },
}

function formatHeld(entry: StoreEntry | undefined): string {
  return entry === undefined ? 'no entry' : formatEntry(entry)
}

export const learnsOnce: StoreProperty = {
  title: "a replica reports an entry as learned only if it's new",
  check({ claims }) {
    const again = claims.find(({ report, entry, before }) => report.event === 'learned' && isSame(before, entry))
    if (again === undefined) return undefined
    const { report, entry } = again
    return violation('partitions/learn-once', {
      should: `Node ${report.node} should report ${entry.key} as learned only if it's new`,
      but: 'it had already reported that entry',
      cause: 'Did you store the entry the first time, and do you skip entries that you already have?',
      related: [claims.find((claim) => claim.report.node === report.node && isSame(claim.entry, entry))?.report.cause],
      at: report.cause,
      report,
      mark: 'reported again',
    })
  },
}

/** Eventual consistency: every acknowledged write ends up on all replicas unless a newer one supersedes it. */
export const converges: StoreProperty = {
  title: 'all replicas converge on the newest acknowledged write for each key',
  check({ run, latest, held, claims, firstDelivery }) {
    const { simulation } = run.session
    const up = Array.from({ length: simulation.size }, (_, node) => node).filter((node) => simulation.isUp(node))
    const wrong = [...latest].flatMap(([key, expectedEntry]) =>
      up
        .filter((node) => !isSame(held(node).get(key), expectedEntry))
        .map((node) => ({ node, key, right: expectedEntry, brought: firstDelivery(node, expectedEntry) })),
    )
    // Prefer a node that received the entry and ignored it, since that may explain why other nodes never received the
    // entry.
    const worst = wrong.find(({ brought }) => brought !== undefined) ?? wrong[0]
    if (worst === undefined) return undefined
    const { node, key, right: expectedEntry, brought } = worst
    const has = held(node).get(key)
    const written = claims.find(
      ({ report, entry }) => report.event === 'written' && isSame(entry, expectedEntry),
    )!.report
    return violation(brought === undefined ? 'partitions/never-delivered' : 'partitions/not-kept', {
      should: `Node ${node} should end up with node ${written.node}'s write to ${key}`,
      but:
        brought === undefined ? 'no message delivered that entry' : `it didn't keep the copy from node ${brought.peer}`,
      comparison: {
        name: `Last report of node ${node}`,
        expected: formatEntry(expectedEntry),
        actual: formatHeld(has),
      },
      nodes: [node],
      method: brought === undefined ? '#compare' : '#learn',
      at: brought?.number ?? written.cause,
      mark: brought === undefined ? `never reaches node ${node}` : 'not stored',
    })
  },
}

/** Equal Lamport timestamps prove that two writes were concurrent. */
export const reportsOverwrites: StoreProperty = {
  title: 'a write is reported as overwritten if and only if another write with the same time replaces it',
  check({ claims, trace }) {
    const due = claims.filter(({ entry, before }) => before?.time === entry.time && !isSame(before, entry))
    const reports = trace.reports.filter(({ event }) => event === 'overwritten')
    for (const { report, entry, before } of due) {
      const isReported = reports.some(
        ({ cause, detail }) => cause === report.cause && isStoreEntry(detail) && isSame(detail, before),
      )
      if (isReported) continue
      const others = reports.filter(({ cause }) => cause === report.cause).map(({ detail }) => formatEntry(detail))
      return violation('partitions/report-overwrite', {
        should: `Node ${report.node} should report its old entry for ${entry.key} as overwritten`,
        but: `it reported ${others.length === 0 ? 'nothing' : 'a different entry'} as overwritten`,
        note: `The new entry, ${formatEntry(entry)}, has the same time.`,
        comparison: { expected: formatEntry(before), actual: others.join(', ') || 'no entry' },
        method: others.length === 0 ? '#learn' : undefined,
        at: report.cause,
        report: 'overwritten',
      })
    }
    const wrong = reports.find(
      ({ cause, detail }) =>
        !due.some(({ report, before }) => report.cause === cause && isStoreEntry(detail) && isSame(detail, before)),
    )
    if (wrong === undefined) return undefined
    return violation('partitions/false-overwrite', {
      should: `Node ${wrong.node} should report 'overwritten' only for concurrent writes`,
      but: 'no write with the same time replaced this entry',
      note: `It reported ${formatEntry(wrong.detail)}. A writer with a later time may have seen it.`,
      at: wrong.cause,
      report: wrong,
    })
  },
}
