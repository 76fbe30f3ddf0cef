import type { Measure } from '@peerlab/engine'
import type { RunGroup, MetricSummary } from './statistics.ts'
import { formatParameterValue, type ReportLayout } from './table.ts'

/** One group's data point on a plot. */
export interface PlotPoint {
  /** The x-axis parameter's value, or its ordinal position if it isn't numeric. */
  readonly x: number
  readonly label: string
  /** Missing for a reference value. */
  readonly summary?: MetricSummary
  /** The metric's mean, or null if no run has a value. */
  readonly mean: number | null
  readonly low: number | null
  readonly high: number | null
}

/** Groups that differ only in the x-axis parameter. */
export interface Series {
  /** For example, `loss=0.1, topology=ring`. Empty if there's only one series. */
  readonly label: string
  readonly points: readonly PlotPoint[]
}

export interface PlotData {
  /** The name of the x-axis parameter. */
  readonly xParameter: string
  /** Whether the x values are numbers, in which case it makes sense to connect the points. */
  readonly isNumeric: boolean
  readonly series: readonly Series[]
}

/** Puts one parameter on the x-axis and splits the series by the others. Returns undefined if no parameter varies. */
export function plotData(layout: ReportLayout, groups: readonly RunGroup[], { name }: Measure): PlotData | undefined {
  const { by } = layout
  const xParameter = chooseXParameter(layout, groups)
  if (xParameter === undefined) return undefined
  const values = distinct(groups.map((group) => group.values[xParameter]))
  const isNumeric = values.every((value) => typeof value === 'number')
  const others = by.filter((parameter) => parameter !== xParameter)
  const labelOf = ({ values: groupValues }: RunGroup): string =>
    others.map((parameter) => `${parameter}=${formatParameterValue(groupValues[parameter])}`).join(', ')
  const series = [...Map.groupBy(groups, labelOf)].map(([label, members]) => ({
    label,
    points: members.map(({ values: groupValues, measures }) => {
      const summary = measures[name]!
      const { mean, halfWidth } = summary
      const value = groupValues[xParameter]
      return {
        x: isNumeric ? (value as number) : values.indexOf(value),
        label: formatParameterValue(value),
        summary,
        mean,
        low: mean === null || halfWidth === null ? null : mean - halfWidth,
        high: mean === null || halfWidth === null ? null : mean + halfWidth,
      }
    }),
  }))
  return { xParameter, isNumeric, series }
}

/** Uses the first varying --by parameter. Without --by, prefers the numeric parameter with the most distinct values. */
function chooseXParameter({ by, isOrdered }: ReportLayout, groups: readonly RunGroup[]): string | undefined {
  const rank = (name: string): number => {
    const values = distinct(groups.map((group) => group.values[name]))
    return (values.every((value) => typeof value === 'number') ? 1e9 : 0) + values.length
  }
  const candidates = by.filter((name) => distinct(groups.map((group) => group.values[name])).length > 1)
  return isOrdered ? candidates[0] : candidates.toSorted((a, b) => rank(b) - rank(a))[0]
}

function distinct(values: readonly unknown[]): unknown[] {
  return [...new Set(values)]
}

/** Whether some of the point's runs have no value, so that its mean excludes them. */
export function isPartial({ summary }: PlotPoint): boolean {
  return summary !== undefined && summary.notReached > 0
}
