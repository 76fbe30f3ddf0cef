import { findScenario, toLink, type Curve, type Run, type RunSpec } from '@peerlab/engine'
import type { Context } from '../../shared/context.ts'
import { columns, formatCount, formatMillis, formatNumber } from '../../shared/format.ts'
import { comparedLines, curvePoints } from '../run/chart.ts'
import type { LiveResult } from './live-run.ts'

/** What is run, and on how many connections: said as soon as they are there. */
export function showStart(
  { out }: Context,
  { scenario, seed, parameters = {}, lab }: RunSpec,
  { nodes, connections }: { readonly nodes: number; readonly connections: number },
): void {
  const changed = Object.entries(parameters).filter(([name]) => name !== 'size')
  const parts = [
    ...changed.map(([name, value]) => `${name}=${String(value)}`),
    ...(lab === undefined ? [] : [`your file of lab ${lab}`]),
  ]
  const peculiarities = parts.length === 0 ? '' : `, with ${parts.join(', ')}`
  out.line(`${out.bold(`${findScenario(scenario).title} on real connections`)}, seed ${seed}${peculiarities}`)
  out.line(
    `${formatCount(nodes, 'js-libp2p nodes')} on 127.0.0.1, ${formatCount(connections, 'connections')} (TCP, Noise, Yamux)`,
  )
}

/** What came out of a live run, beside the simulated one, for people. */
export function showLive(context: Context, result: LiveResult): void {
  const { out } = context
  showLatency(context, result)
  out.line()
  showMeasures(context, result)
  const chart = comparedLines(context, curveOf(result.live, 'measured'), curveOf(result.simulated.run, 'simulated'))
  if (chart.length > 0) out.line()
  for (const line of chart) out.line(line)
  out.line()
  showChecks(context, result)
  out.line()
  out.line(endOf(result))
  const { hasLink, run } = result.simulated
  if (hasLink) out.line(`The simulated run: npx peerlab run "${toLink(run.spec)}"`)
}

function showLatency({ out }: Context, { record, latency, isHeld, speed }: LiveResult): void {
  if (speed > 1) out.line(`The nodes' clocks ran ${speed} times as fast as yours, to save time.`)
  if (latency === null) return
  const { mean, least, most } = latency
  const [when, what] = record.spread.latest === undefined ? ['', 'A'] : ['While the rumor spread, ', 'a']
  out.line(
    `${when}${what} message took ${formatMillis(mean)} on average, ${formatMillis(least)} to ${formatMillis(most)}.`,
  )
  out.line(
    isHeld
      ? 'Each message was delayed before sending, as in the simulator.'
      : 'The simulator used this mean and range.',
  )
}

function showMeasures({ out, plain }: Context, result: LiveResult): void {
  const [measured, simulated] = [result.live.world.measures(), result.simulated.run.world.measures()]
  const rows = result.live.scenario.measures.map(({ name, unit, label }) => {
    const inWords = (value: number | null | undefined): string => {
      if (value === null || value === undefined) return unit === 'ms' ? 'not reached' : 'none'
      return label === unit ? formatNumber(value) : formatCount(value, unit)
    }
    return [label, inWords(measured[name]), inWords(simulated[name])] as const
  })
  const lines = plain
    ? rows.map(([label, live, model]) => `${label}: measured ${live}, simulated ${model}`)
    : columns([['', 'measured', 'simulated'], ...rows])
  for (const line of lines) out.line(line)
}

function showChecks({ out, plain }: Context, { checks }: LiveResult): void {
  out.line(out.bold('Checks:'))
  for (const { title, violation } of checks) {
    const passed = violation === null
    const sign = plain ? (passed ? 'passed:' : 'failed:') : passed ? out.green('✓') : out.red('✗')
    out.line(`${plain ? '' : '  '}${sign} ${title}`)
    if (violation === null) continue
    out.line(`    expected ${violation.expected}`)
    out.line(`    happened ${violation.happened}`)
  }
}

function endOf({ reason, record, ports, speed }: LiveResult): string {
  const inWords = {
    idle: 'nothing is left to do',
    over: record.spread.latest === undefined ? 'the scenario has ended' : 'everybody has every rumor',
    time: 'its duration is over',
    storm: 'there was no end to the messages',
  }[reason]
  return (
    `Ended after ${formatMillis(record.lastEventTime)} ${speed > 1 ? "on the nodes' clocks" : 'of real time'}: ${inWords}. ` +
    `All ${formatNumber(ports.length)} nodes are stopped.`
  )
}

/** From its first change: on the real clock, that comes later. */
function curveOf({ world }: Run, label: string): Curve {
  const { points } = world.curves(curvePoints).measured
  const start = points[0]?.[0] ?? 0
  return { label, points: points.map(([x, y]) => [x - start, y] as const) }
}
