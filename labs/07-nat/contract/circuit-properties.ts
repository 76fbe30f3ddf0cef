/** Checks for runs in which Alice dials Bob again, with enough time between dials for hole punching to finish. */
import type { TracedReport } from '@peerlab/engine'
import { addNote, brokenRule, ms, plural, show } from '@peerlab/engine/judging'
import { alice, bob, nodeLabel, peers, relay, type PunchProperty } from './evidence.ts'

/** Returns the reports between the start of circuit `index` and the start of the next one. */
function during(reports: readonly TracedReport[], circuits: readonly TracedReport[], index: number) {
  const start = circuits[index]!.cause
  const end = circuits[index + 1]?.cause ?? Infinity
  return reports.filter(({ cause }) => cause >= start && cause < end)
}

/** Says that a failure came after an earlier circuit, whose state the peer may have kept. */
export function notingCircuit(property: PunchProperty): PunchProperty {
  return {
    ...property,
    check(evidence) {
      const found = property.check(evidence)
      if (found?.at === undefined) return found
      const { node } = evidence.trace.event(found.at)
      const circuits = evidence.reportsOf(node, 'circuit').filter(({ cause }) => cause <= found.at!)
      if (circuits.length < 2) return found
      const outcomes = ['direct', 'relayed'].flatMap((name) => during(evidence.reportsOf(node, name), circuits, 0))
      const first = outcomes[0] ? ` On the first, it reported '${outcomes[0].event}'.` : ''
      const circuit = circuits.length === 2 ? 'second circuit' : `circuit number ${circuits.length}`
      return addNote(found, `This is ${nodeLabel(node)}'s ${circuit}.${first}`)
    },
  }
}

/** @param outcome the report that the run's NATs must lead to */
export function punchesOnEveryCircuit(outcome: 'direct' | 'relayed'): PunchProperty {
  return {
    title: `each new circuit restarts hole punching, and ends in one '${outcome}' report`,
    check({ reportsOf, run, options: { attempts, attemptDuration } }) {
      const violations = peers.flatMap((node) => {
        const circuits = reportsOf(node, 'circuit')
        return circuits.flatMap(({ time, cause }, i) => {
          if (run.session.simulation.now <= time + attempts * attemptDuration) return []
          const reports = during(reportsOf(node, outcome), circuits, i)
          const reported = (reports[0]?.detail as { readonly attempts?: unknown } | undefined)?.attempts
          if (reports.length === 1 && (outcome === 'direct' || reported === attempts)) return []
          const did =
            reports.length === 1
              ? `reported attempts: ${show(reported)}`
              : reports.length === 0
                ? 'never reported it'
                : `reported it ${plural(reports.length, 'time')}`
          return brokenRule('nat/punch-every-circuit', {
            should: `${nodeLabel(node)} should report '${outcome}' once for each circuit${outcome === 'direct' ? '' : `, with attempts: ${attempts}`}`,
            but: `on circuit number ${i + 1} it ${did}`,
            note: i === 0 ? undefined : 'The earlier circuits worked.',
            related: [cause],
            at: reports.at(-1)?.cause ?? cause,
            report: outcome,
            due: reports.length === 0 ? time + attempts * attemptDuration : undefined,
            fields: ['attempts'],
            shows: ['background'],
          })
        })
      })
      return violations.toSorted((a, b) => a.at! - b.at!)[0]
    },
  }
}

export const neverReusesSecrets: PunchProperty = {
  title: 'a token or nonce from an earlier circuit is never used again',
  check({ circuitSent, reportsOf }) {
    for (const [node, field] of [
      [alice, 'token'],
      [bob, 'token'],
      [bob, 'nonce'],
    ] as const) {
      const circuitByValue = new Map<unknown, number>()
      for (const { from, message, cause } of circuitSent) {
        if (from !== node || message.type !== 'punch-connect') continue
        const circuit = reportsOf(node, 'circuit').findLastIndex((report) => report.cause <= cause) + 1
        const first = circuitByValue.get(message[field]) ?? circuit
        circuitByValue.set(message[field], first)
        if (first === circuit) continue
        return brokenRule('nat/reused-secret', {
          should: `${nodeLabel(node)} should use a new ${field} on circuit number ${circuit}`,
          but: `it sent the same ${field} as on circuit number ${first}`,
          at: cause,
          packet: 'punch-connect',
          mark: `same ${field}`,
          fields: [field],
        })
      }
    }
    return undefined
  },
}

/** The relay allows each peer 16 circuits, so a peer that leaves them open eventually can't be dialed. */
export const closesEveryCircuit: PunchProperty = {
  title: 'every circuit is closed after the peers connect directly',
  check({ reportsOf, run, options: { grace } }) {
    const idOf = ({ detail }: TracedReport): unknown => (detail as { readonly circuit: unknown }).circuit
    const closedAt = new Map(reportsOf(relay, 'circuit-closed').map((report) => [idOf(report), report.time]))
    const circuits = reportsOf(relay, 'circuit-open')
    for (const [i, circuit] of circuits.entries()) {
      const directs = peers.flatMap((node) => during(reportsOf(node, 'direct'), circuits, i))
      const last = directs.toSorted((a, b) => a.time - b.time).at(-1)
      const end = closedAt.get(idOf(circuit)) ?? run.session.simulation.now
      if (last === undefined || end <= last.time + 2 * grace) continue
      return brokenRule('nat/close-every-circuit', {
        should: `One peer should close each circuit ${ms(grace)} (\`grace\`) after connecting directly`,
        but: `circuit number ${i + 1} was still open after ${ms(end - last.time)}`,
        at: last.cause,
        packet: { to: relay, message: 'circuit-close' },
        due: last.time + grace,
        shows: ['line'],
      })
    }
    return undefined
  },
}
