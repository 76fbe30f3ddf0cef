import type { Curve } from '@peerlab/engine'
import type { PubsubTrace } from '../../../recording/traces/pubsub-trace.ts'
import { deliveriesOf, rank, summaryOf, type Delivery } from '../../../recording/traces/trace-summary.ts'
import type { Context } from '../../shared/context.ts'
import { columns, formatCount, formatMillis, formatNumber } from '../../shared/format.ts'
import { chartLines, curvePoints } from '../../simulate/run/chart.ts'
import { readTraces } from './read-traces.ts'

/** A node is late if half of its messages take so many times as long as those of most nodes. */
const lateFactor = 2
const maxLate = 3

/** The options of `peerlab trace`, as they were typed. */
export interface TraceRequest {
  readonly json?: boolean
  readonly open?: boolean
  readonly port?: string
}

/** `peerlab trace`: what came of the messages of a real network, in numbers and as a curve. */
export async function showTrace(context: Context, paths: readonly string[], request: TraceRequest): Promise<void> {
  const show = (trace: PubsubTrace): void => print(context, trace, request.json ?? false)
  if (request.open !== true) return show(await readTraces(paths))
  const { openTrace } = await import('./open-trace.ts')
  await openTrace(context, paths, { port: request.port, show })
}

function print(context: Context, trace: PubsubTrace, json: boolean): void {
  const deliveries = deliveriesOf(trace)
  const summary = summaryOf(trace, deliveries)
  const { out, err } = context
  err.line(`${trace.source}.`)
  for (const remark of trace.remarks) err.line(`Note: ${remark}.`)
  if (json) {
    out.line(JSON.stringify(summary))
    return
  }
  const { nodes, delay } = summary
  const topics =
    trace.topics.length === 0 ? '' : `, ${trace.topics.length === 1 ? 'topic' : 'topics'} ${namesOf(trace.topics)}`
  out.line(out.bold(`${formatCount(nodes, 'nodes')}, ${formatMillis(trace.duration)}${topics}`))
  out.line()
  const rows = [
    ['messages', formatNumber(summary.messages)],
    ['delivered', formatNumber(summary.delivered)],
    ['duplicates', formatNumber(summary.duplicates)],
    ['rejected', formatNumber(summary.rejected)],
    ['RPCs sent', formatNumber(trace.rpcs.sent)],
    ['RPCs dropped', formatNumber(trace.rpcs.dropped)],
    ...(delay === null
      ? []
      : [
          ['half arrived within', formatMillis(delay.p50)],
          ['99 % within', formatMillis(delay.p99)],
          ['the last after', formatMillis(delay.max)],
        ]),
  ]
  const lines = context.plain ? rows.map(([label, value]) => `${label}: ${value}`) : columns(rows)
  for (const line of lines) out.line(line)
  const chart = chartLines(context, { measured: delaysOf(deliveries), formula: null })
  if (chart.length > 0) out.line()
  for (const line of chart) out.line(line)
  const late = lateNodes(trace, deliveries)
  if (late.length > 0) out.line()
  for (const line of late) out.line(line)
}

function namesOf(topics: readonly string[]): string {
  const named = topics.slice(0, 4).map((topic) => JSON.stringify(topic).slice(1, -1).slice(0, 80))
  return [...named, ...(topics.length > 4 ? [`${topics.length - 4} more`] : [])].join(', ')
}

/** The share of the deliveries that were made within a time. */
function delaysOf(deliveries: readonly Delivery[]): Curve {
  const delays = Float64Array.from(deliveries.flatMap(({ delay }) => delay ?? [])).sort()
  const step = Math.max(1, Math.ceil(delays.length / curvePoints))
  const points = Array.from({ length: Math.ceil(delays.length / step) }, (_, i) => {
    const place = Math.min((i + 1) * step, delays.length)
    return [delays[place - 1]!, place / delays.length] as const
  })
  return { label: 'delivered, by time since the publication', points: points.length === 0 ? [] : [[0, 0], ...points] }
}

/** Who gets messages much later than the others, and from whom. */
function lateNodes(trace: PubsubTrace, deliveries: readonly Delivery[]): readonly string[] {
  const known = deliveries.filter(({ delay }) => delay !== undefined)
  const nodes = [...Map.groupBy(known, ({ node }) => node)].map(([node, own]) => ({ node, own, median: medianOf(own) }))
  if (nodes.length < 3) return []
  const usual = rank(Float64Array.from(nodes, ({ median }) => median).sort(), 0.5)
  return nodes
    .filter(({ median }) => median > lateFactor * usual)
    .sort((a, b) => b.median - a.median)
    .slice(0, maxLate)
    .map(({ node, own, median }) => {
      const [[from, share]] = [...Map.groupBy(own, (delivery) => delivery.from)].sort(
        (a, b) => b[1].length - a[1].length,
      ) as [[number, Delivery[]]]
      const source =
        from < 0 ? '' : `; ${formatNumber(share.length)} of ${formatNumber(own.length)} came from ${trace.peers[from]}`
      return `Late: ${trace.peers[node]}, half of its messages took over ${formatMillis(median)}${source}`
    })
}

function medianOf(deliveries: readonly Delivery[]): number {
  return rank(Float64Array.from(deliveries, ({ delay }) => delay!).sort(), 0.5)
}
