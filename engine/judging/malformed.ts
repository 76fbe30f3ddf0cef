import type { TracedReport } from '../core/trace.ts'
import type { SentPacket } from './evidence.ts'
import { plural } from './format.ts'
import { wrongField } from './queries.ts'
import { show } from './subject/show.ts'

/**
 * Describes how a node mishandled a malformed message. Returns undefined if the node called `host.report('malformed', {
 * type })` exactly once and had no other visible effect. The detail may have more fields, such as a reason.
 *
 * @param effects The reports and packets that the message's handler produced.
 */
export function wrongRejection(
  message: unknown,
  effects: { readonly reports: readonly TracedReport[]; readonly sent: readonly SentPacket[] },
): string | undefined {
  const report = effects.reports.find(({ event }) => event === 'malformed')
  const other = effects.reports.find((each) => each !== report)
  if (other !== undefined) return `reported ${JSON.stringify(other.event)}${report === undefined ? '' : ' as well'}`
  if (effects.sent.length > 0) return `sent ${plural(effects.sent.length, 'packet')}`
  if (report === undefined) return 'did not report it'
  const { type } = message as { readonly type?: unknown }
  const hasCorrectDetail = wrongField(report.detail, { type }) === undefined
  return hasCorrectDetail
    ? undefined
    : `reported it with ${report.detail === undefined ? 'no detail' : show(report.detail)} instead of ${show({ type })}`
}
