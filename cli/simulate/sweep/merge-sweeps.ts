import { checkParameters, customTopologyParameters, type Measure, type Scenario } from '@peerlab/engine'
import type { Context } from '../../shared/context.ts'
import { OutputFile } from '../../shared/output-file.ts'
import { UsageError } from '../../shared/failure.ts'
import { formatCount, formatNumber } from '../../shared/format.ts'
import { isCodeFile, loadScenarioIfNeeded } from '../scenarios/custom-scenario.ts'
import { didYouMean } from '../../shared/suggest.ts'
import { SweepResults } from './sweep-results.ts'
import { toCsv } from './csv.ts'
import { parseReference } from './reference-series.ts'
import { plotData } from './series.ts'
import { findSeedGaps, groupBy, skippedSeeds, variedParameters, type Gap, type RunGroup } from './statistics.ts'
import { maxSeries, svgPlot } from './svg-plot.ts'
import { metricsThatFit, tableLines, type ReportLayout } from './table.ts'
import { terminalPlot } from './terminal-plot.ts'

/** The unparsed arguments and options of `peerlab sweep merge`. */
export interface MergeRequest {
  readonly files: readonly string[]
  readonly by?: readonly string[]
  readonly metric?: readonly string[]
  readonly out?: string
  readonly plot?: string
  readonly reference?: readonly string[]
  readonly json?: boolean
}

type VariedParameters = ReadonlyMap<string, readonly unknown[]>

/** The results of analyzing all the files together. */
interface Analysis {
  readonly collection: SweepResults
  readonly scenario: Scenario
  readonly varied: VariedParameters
  readonly groups: readonly RunGroup[]
  readonly gaps: readonly Gap[]
  readonly skipped: Pick<Gap, 'count' | 'seeds'>
  /** Number of parameter combinations that have no runs in any file. */
  readonly missingPoints: number
}

/** Implements `peerlab sweep merge`. */
export async function mergeSweeps(context: Context, request: MergeRequest): Promise<void> {
  const { json = false, reference } = request
  if (reference !== undefined && request.plot === undefined)
    throw new UsageError('--reference requires --plot.', 'Add a file to draw in, such as --plot sweep.svg.')
  // If the arguments include a scenario file, load it for its metrics' labels and units.
  const isScenarioFile = await Promise.all(
    request.files.map(async (file) => isCodeFile(file) && (await loadScenarioIfNeeded(file)) !== file),
  )
  const files = request.files.filter((_, i) => !isScenarioFile[i])
  const csv = prepareOutputFile(request.files, '--out', request.out, 'sweep.csv')
  const svg = prepareOutputFile([...request.files, request.out], '--plot', request.plot, 'sweep.svg')
  const collection = new SweepResults()
  for (const file of files) await collection.read(file)
  const { scenario } = collection
  if (scenario === null) {
    throw new UsageError(`No runs found in ${files.join(', ')}`, 'Wait for the sweep to finish at least one run.')
  }
  const varied = variedParameters(collection)
  const by = parseGroupBy(scenario, varied, request.by)
  const groups = groupBy(collection, by)
  const analysis = { collection, scenario, varied, groups, ...findMissingRuns(collection, varied) }
  const requested = parseMetrics(scenario, request.metric)
  const defaultMetrics = headlineMetrics(scenario)
  const isOrdered = request.by !== undefined
  const measures = requested ?? metricsThatFit(context, { by, isOrdered, measures: defaultMetrics }, groups)
  const layout = { by, isOrdered, measures }
  const svgText = svg === undefined ? undefined : renderPlot(analysis, layout, reference)
  printWarnings(context, analysis, by)
  if (json) context.out.line(JSON.stringify(toJson(analysis, by)))
  else printResults(context, analysis, layout)
  csv?.write(toCsv(scenario, by, groups))
  if (svgText !== undefined) svg!.write(svgText)
  const saved = [request.out, request.plot].filter((path) => path !== undefined)
  if (json || saved.length === 0) return
  context.out.line()
  for (const path of saved) context.out.line(`Saved ${path}.`)
}

function prepareOutputFile(
  others: readonly (string | undefined)[],
  option: string,
  path: string | undefined,
  example: string,
): OutputFile | undefined {
  if (path === undefined) return undefined
  const file = new OutputFile(path, { option, example })
  file.check(others)
  return file
}

function parseGroupBy(scenario: Scenario, varied: VariedParameters, texts: readonly string[] | undefined): string[] {
  if (texts === undefined) return [...varied.keys()]
  return parseNames(texts, '--by', 'parameter', scenario, Object.keys(scenario.parameters))
}

function parseMetrics(scenario: Scenario, texts: readonly string[] | undefined): Measure[] | undefined {
  if (texts === undefined) return undefined
  const known = scenario.measures.map(({ name }) => name)
  const names = parseNames(texts, '--metric', 'metric', scenario, known)
  return names.map((name) => scenario.measures.find((measure) => measure.name === name)!)
}

function parseNames(
  texts: readonly string[],
  option: string,
  kind: string,
  { id }: Scenario,
  known: readonly string[],
): string[] {
  const names = texts.flatMap((text) => text.split(',')).map((name) => name.trim())
  for (const [i, name] of names.entries()) {
    if (!known.includes(name)) {
      throw new UsageError(
        `Scenario "${id}" has no ${kind} "${name}".${didYouMean(name, known)}`,
        `Available ${kind}s: ${known.join(', ')}`,
      )
    }
    if (names.indexOf(name) < i) throw new UsageError(`${option} lists ${name} twice.`, 'Remove the duplicate.')
  }
  return names
}

/** Defaults to the metrics that a slide shows: the headline metric, followed by the costs. */
function headlineMetrics({ measures, presentation: { headline, costs } }: Scenario): Measure[] {
  return [headline, ...costs].flatMap((name) => measures.find((measure) => measure.name === name) ?? [])
}

function findMissingRuns(collection: SweepResults, varied: VariedParameters) {
  const combinations = varied.values().reduce((product, values) => product * values.length, 1)
  const missingPoints = combinations - collection.points.size
  return { gaps: findSeedGaps(collection), skipped: skippedSeeds(collection), missingPoints }
}

function printResults(context: Context, { collection, scenario, groups }: Analysis, layout: ReportLayout): void {
  const { out } = context
  const runs = groups.reduce((sum, group) => sum + group.runs, 0)
  const points = collection.points.size === 1 ? '' : ` across ${formatNumber(collection.points.size)} points`
  out.line(`${out.bold(scenario.title)}, ${formatCount(runs, 'runs')}${points}, engine ${collection.version}`)
  out.line()
  for (const line of tableLines(context, layout, groups)) out.line(line)
  out.line()
  const hasNullValues = groups.some(({ measures }) =>
    layout.measures.some(({ name }) => measures[name]!.notReached > 0),
  )
  if (groups.every((group) => group.runs === 1)) out.line('To get confidence intervals, sweep more than one seed.')
  else out.line(`${context.plain ? 'Plus or minus' : '±'}: 95% confidence interval of the mean (Student's t).`)
  if (hasNullValues) out.line('None: runs with no value for the metric, which are excluded from the mean.')
  const varies = ({ name }: Measure): boolean =>
    new Set(groups.flatMap(({ measures }) => measures[name]!.mean ?? [])).size > 1
  const charted = layout.measures.find(varies) ?? layout.measures[0]!
  const data = plotData(layout, groups, charted)
  const plot = context.plain || data === undefined ? [] : terminalPlot(context, charted, data)
  if (plot.length > 0) out.line()
  for (const line of plot) out.line(line)
}

function renderPlot(
  { scenario, groups, collection, varied }: Analysis,
  layout: ReportLayout,
  reference?: readonly string[],
): string {
  const data = plotData(layout, groups, layout.measures[0]!)
  if (data === undefined) {
    throw new UsageError("There's nothing to plot, because all runs have the same parameters.", 'Remove --plot.')
  }
  if (data.series.length > maxSeries) {
    throw new UsageError(
      `This plot would have ${formatNumber(data.series.length)} series, but the maximum is ${maxSeries}.`,
      'Pass fewer parameters to --by.',
    )
  }
  const defaults = checkParameters(scenario.id, scenario.parameters, {})
  const { parameters } = [...collection.points.values()][0]!
  const fromFile = collection.network === undefined ? [] : customTopologyParameters
  const fixed = Object.entries(parameters).filter(
    ([name, value]) =>
      !varied.has(name) && !fromFile.includes(name) && JSON.stringify(value) !== JSON.stringify(defaults[name]),
  )
  const pooled = [...varied.keys()].filter((name) => !layout.by.includes(name))
  const notes = [
    ...(collection.network === undefined ? [] : ['On the network from a topology file.']),
    ...(fixed.length === 0 ? [] : [`With ${fixed.map(([name, value]) => `${name}=${String(value)}`).join(', ')}.`]),
    ...(pooled.length === 0 ? [] : [`Averaged over all values of ${pooled.join(', ')}.`]),
  ]
  return svgPlot(scenario, layout, groups, notes, reference && parseReference(reference.join(), layout, data))
}

function printWarnings({ err }: Context, analysis: Analysis, by: readonly string[]): void {
  const { collection, groups, gaps, skipped, missingPoints, varied } = analysis
  for (const path of collection.truncatedFiles) {
    err.line(`Ignoring the incomplete last line of ${path}. The sweep may still be running, or it was interrupted.`)
  }
  if (collection.duplicates > 0) {
    err.line(`Ignoring ${formatCount(collection.duplicates, 'duplicates')}, so that each run counts once.`)
  }
  const failed = groups.reduce((sum, group) => sum + group.failed, 0)
  if (failed > 0)
    err.line(`${formatCount(failed, 'runs')} failed and ${failed === 1 ? 'is' : 'are'} excluded from the means.`)
  const pooled = [...varied.keys()].filter((name) => !by.includes(name))
  if (pooled.length > 0) err.line(`Averaging over all values of ${pooled.join(' and ')}. Use --by to separate them.`)
  printGaps(err, gaps, varied)
  if (skipped.count > 0) {
    const seeds = `${skipped.seeds.join(', ')}${skipped.count > skipped.seeds.length ? ', …' : ''}`
    err.line(`No runs found for ${formatCount(skipped.count, 'seeds')} (${seeds}). A file may be missing.`)
  }
  if (missingPoints > 0) {
    err.line(`No runs found for ${formatCount(missingPoints, 'parameter combinations')}. A file may be missing.`)
  }
}

function printGaps(err: Context['err'], gaps: readonly Gap[], varied: VariedParameters): void {
  if (gaps.length === 0) return
  const missing = gaps.reduce((sum, { count }) => sum + count, 0)
  err.line(`Some points have fewer seeds than others (${formatCount(missing, 'runs')} missing):`)
  for (const { point, count, seeds } of gaps.slice(0, 5)) {
    const pointLabel = [...varied.keys()].map((name) => `${name}=${String(point.parameters[name])}`).join(' ')
    const listed = `${seeds.join(', ')}${count > seeds.length ? ', …' : ''}`
    err.line(`  ${pointLabel}: ${count === 1 ? 'seed' : `${formatNumber(count)} seeds:`} ${listed}`)
  }
  if (gaps.length > 5) err.line(`  … and ${formatCount(gaps.length - 5, 'more points')}`)
  err.line("A shard's file may be missing, or a sweep may not have finished.")
}

function toJson({ collection, scenario, groups, gaps, skipped, missingPoints }: Analysis, by: readonly string[]) {
  return {
    scenario: scenario.id,
    version: collection.version,
    runs: groups.reduce((sum, { runs }) => sum + runs, 0),
    failed: groups.reduce((sum, { failed }) => sum + failed, 0),
    duplicates: collection.duplicates,
    missing: {
      runs: gaps.reduce((sum, { count }) => sum + count, 0),
      seeds: skipped.count,
      points: missingPoints,
    },
    by,
    groups,
  }
}
