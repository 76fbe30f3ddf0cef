import { brokenRule, fieldsOf, show, type Property } from '@peerlab/engine/judging'
import { isStoreEntry } from '@peerlab/engine/protocols'
import { formatEntry, isSame, type StoreEvidence } from './evidence.ts'
import { drawVersions } from './figures.ts'

/** Equal Lamport timestamps prove that two writes were concurrent. If their values are equal too, a report is optional. */
export const reportsOverwrites: Property<StoreEvidence> = {
  title: 'a write is reported as overwritten if and only if another write with the same time replaces it',
  check({ claims, trace }) {
    const due = claims.filter(({ entry, before }) => before?.time === entry.time && !isSame(before, entry))
    const reports = trace.reports.filter(({ event }) => event === 'overwritten')
    for (const { report, entry, before } of due) {
      const isReported = reports.some(
        ({ cause, detail }) => cause === report.cause && isStoreEntry(detail) && isSame(detail, before),
      )
      if (isReported || before?.value === entry.value) continue
      const others = reports.filter(({ cause }) => cause === report.cause).map(({ detail }) => formatEntry(detail))
      const actual = others.includes(formatEntry(entry)) ? 'the new entry' : 'a different entry'
      const rows = [
        { label: 'old', entry: before, fault: 'not reported' },
        { label: 'new', entry },
      ]
      const isSilent = others.length === 0
      return brokenRule('partitions/report-overwrite', {
        should: `Node ${report.node} should report its old entry as 'overwritten' when the times are equal`,
        but: isSilent ? "it didn't" : `it reported ${actual}`,
        note: isSilent && reports.length > 0 ? "Other entries in this run did get an 'overwritten' report." : undefined,
        comparison:
          isSilent || others.includes(formatEntry(entry))
            ? undefined
            : { expected: formatEntry(before), actual: others.join(', ') },
        figure: drawVersions(`Node ${report.node}'s entries for ${entry.key}`, rows),
        method: isSilent ? '#learn' : undefined,
        shows: ['line'],
        at: report.cause,
        report: 'overwritten',
      })
    }
    const wrong = reports.find(
      ({ cause, detail }) =>
        !due.some(({ report, before }) => report.cause === cause && isStoreEntry(detail) && isSame(detail, before)),
    )
    if (wrong === undefined) return undefined
    const replacement = claims.find(
      ({ report, before }) => report.cause === wrong.cause && before !== undefined && isSame(before, wrong.detail),
    )
    if (replacement === undefined) {
      const arrival = claims.find(({ report, entry }) => report.cause === wrong.cause && isSame(entry, wrong.detail))
      return brokenRule('partitions/overwrite-without-loss', {
        should: `Node ${wrong.node} should report 'overwritten' only for a replaced entry`,
        but: `it reported ${arrival ? 'the one it just stored' : 'an entry that nothing replaced'}`,
        note: arrival ? undefined : `It reported ${formatEntry(wrong.detail)}.`,
        figure:
          arrival &&
          drawVersions(`Node ${wrong.node}'s entries for ${arrival.entry.key}`, [
            { label: 'old', entry: arrival.before },
            { label: 'new', entry: arrival.entry, fault: 'reported as overwritten' },
          ]),
        at: wrong.cause,
        report: wrong,
        shows: ['line'],
      })
    }
    const rows = [
      { label: 'old', entry: replacement.before, fault: 'reported as overwritten' },
      { label: 'new', entry: replacement.entry },
    ]
    return brokenRule('partitions/false-overwrite', {
      should: `Node ${wrong.node} should report 'overwritten' only for equal times`,
      but: `it did when time ${replacement.entry.time} replaced time ${show(fieldsOf(wrong.detail).time)}`,
      figure: drawVersions(`Node ${wrong.node}'s entries for ${replacement.entry.key}`, rows, ['time']),
      at: wrong.cause,
      report: wrong,
      shows: ['line'],
    })
  },
}
