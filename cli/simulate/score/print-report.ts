import wrapAnsi from 'wrap-ansi'
import { safeText } from '../../../shared/safe-text.ts'
import { columns, formatCount, formatMillis, formatNumber, formatPercent } from '../../shared/format.ts'
import type { Output } from '../../shared/output.ts'
import type { Remark } from './remark.ts'
import { networkSize } from './trials.ts'
import { trialNames, metricValues, worstRun, type TrialRun, type TrialSettings } from './check-trials.ts'
import { decideVerdict, listFindings, type FileReport } from './verdict.ts'
import { formatTime } from './wording.ts'

export const notModeled = [
  'application scores that vary (P5)',
  'shared IP addresses (P6)',
  'bandwidth',
  'validation time',
  'bursts',
  'churn',
  'direct peers',
  'bans',
  "rust-libp2p's slow-peer penalty",
  'large networks',
  'attackers that adapt',
]

const metricLabels = {
  delivery: 'delivered',
  meshDegree: 'final mesh size',
  belowZero: 'honest below 0',
  belowGossip: 'honest below gossipThreshold',
  belowPublish: 'honest below publishThreshold',
  belowGraylist: 'honest below graylistThreshold',
}
const outlierLabels: { readonly [trial: string]: string } = {
  slow: 'slow peers below 0',
  withhold: 'withholder below 0',
}

export function printRemarks(out: Output, title: string, remarks: readonly Remark[]): void {
  out.line(out.bold(title))
  if (remarks.length === 0) out.line('  No findings.')
  for (const remark of remarks) {
    const reason = remark.accepted === undefined ? '' : ` Reason: ${remark.accepted}`
    const text = `${remarkLabel(out, remark)} ${safeText(remark.message + reason)}`
    out.line(`  ${wrapAnsi(text, Math.min(out.columns, 100) - 4).replaceAll('\n', '\n    ')}`)
  }
  out.line()
}

function remarkLabel(out: Output, { level, id, accepted }: Remark): string {
  if (accepted !== undefined) return out.yellow(`Accepted (${id}):`)
  if (level === 'finding') return out.red(`Problem (${id}):`)
  return level === 'incomplete' ? out.red('Incomplete:') : out.dim('Note:')
}

/** Prints each metric's range over the seeds, with one column per file. */
export function printTrials(
  out: Output,
  reports: readonly FileReport[],
  { seeds, duration, pause, lag }: TrialSettings,
): void {
  out.line(out.bold(`${networkSize} nodes for ${formatMillis(duration)}, ${formatCount(seeds, 'seeds')} per trial`))
  out.line(`The pause lasts ${formatMillis(pause)}, and slow peers lag by ${formatTime(lag)}.`)
  const allRuns = reports.flatMap(({ runs }) => runs)
  const isQuiet = (trial: string): boolean =>
    reports.every(({ runs }) => runs.length > 0) && allRuns.filter((run) => run.trial === trial).every(isUneventful)
  const trials = Object.entries(trialNames)
  for (const [trial, name] of trials.filter(([each]) => isQuiet(each))) {
    const meshSize = formatRange('meshDegree', metricValues(allRuns, trial, 'meshDegree'))
    out.line(`  ${name}: no loss, no score below 0, mesh size ${meshSize}`)
  }
  const rows = trials.flatMap(([trial, name]) => {
    if (isQuiet(trial)) return []
    const labels = Object.entries(metricLabels)
    if (trial in outlierLabels) labels.push(['outliersBelowZero', outlierLabels[trial]!])
    const cells = (metric: string): string[] =>
      reports.map(({ runs }) => formatRange(metric, metricValues(runs, trial, metric)))
    return [
      [''],
      [name, ...reports.map(({ file }) => file)],
      ...labels.map(([metric, label]) => [`  ${label}`, ...cells(metric)]),
    ]
  })
  for (const line of columns(rows)) out.line(line.trimEnd())
  out.line()
}

function isUneventful({ measures }: TrialRun): boolean {
  return (measures['delivery'] ?? 1) === 1 && measures['belowZero'] === 0 && !measures['outliersBelowZero']
}

export function printSummary(out: Output, reports: readonly FileReport[]): void {
  for (const { file, runs } of reports) {
    const worst = worstRun(runs)
    if (worst === undefined) continue
    out.line(`Replay the worst run of ${file} (${worst.trial}, seed ${worst.seed}):`)
    out.line(out.dim(`  npx peerlab open "${worst.link}"`))
    out.line()
  }
  out.line(wrapAnsi(`Not modeled: ${notModeled.join(', ')}.`, Math.min(out.columns, 100)))
  for (const report of reports) out.line(out.bold(describeVerdict(report)))
  const [example] = reports.flatMap(listFindings)
  if (example !== undefined)
    out.line(`To accept a known problem, add it to the file: "accept": { "${example.id}": "your reason" }`)
}

function describeVerdict(report: FileReport): string {
  const { file } = report
  switch (decideVerdict(report)) {
    case 'problems':
      return `${file} has ${formatCount(listFindings(report).length, 'problems')}.`
    case 'incomplete':
      return `${file} wasn't fully checked. To do only the arithmetic, pass --no-simulation.`
    case 'accepted':
      return `These checks found no new problem in ${file}, but they can't rule one out.`
    case 'clean':
      return `These checks found no problem in ${file}, but they can't rule one out.`
  }
}

function formatRange(metric: string, values: readonly number[]): string {
  if (values.length === 0) return 'n/a'
  const ends = [Math.min(...values), Math.max(...values)].map((value) =>
    metric === 'meshDegree' ? formatNumber(value, 1) : formatPercent(value),
  )
  return [...new Set(ends)].join(' to ')
}
