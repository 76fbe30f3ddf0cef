/** One column of a histogram. It holds the values from `from` up to, but not including, `to`. */
export interface Bin {
  /** -Infinity for the column of low outliers. */
  readonly from: number
  /** Infinity for the column of high outliers. */
  readonly to: number
  readonly count: number
  /** The column's range as text, such as `10–20`, `7`, or `≥ 100`. */
  readonly label: string
}

export interface Histogram {
  /** In ascending order. Empty if there are no values and no mark. */
  readonly bins: readonly Bin[]
  /** True if each regular column holds a single integer. */
  readonly isDiscrete: boolean
  /** The mark's position in columns from the left edge, so 2.5 is the middle of the third column. */
  readonly markAt: number | undefined
  readonly median: number | undefined
}

const maxBins = 14
/** Tukey's rule for extreme outliers: more than this many interquartile ranges beyond a quartile. */
const fenceWidth = 3

/**
 * Sorts numbers into columns with round boundaries. Outliers get one column at each end, so that they can't squeeze the
 * other values into a single column. Values that aren't finite are ignored.
 *
 * @param mark a value to locate on the axis, such as the correct answer
 */
export function histogram(values: readonly number[], mark?: number): Histogram {
  const sorted = values.filter(Number.isFinite).sort((a, b) => a - b)
  const median = medianOf(sorted)
  const inliers = withoutOutliers(sorted)
  if (mark !== undefined && isNear(mark, inliers)) inliers.push(mark)
  if (inliers.length === 0) return { bins: [], isDiscrete: false, markAt: undefined, median }

  const low = Math.min(...inliers)
  const high = Math.max(...inliers)
  const areIntegers = inliers.every(Number.isInteger)
  const step = Math.max(roundStep(high / maxBins - low / maxBins || Math.abs(low) / 10), areIntegers ? 1 : 0)
  const isDiscrete = areIntegers && step === 1
  // Rounding keeps 0.3 out of the column that ends at 3 × 0.1.
  const indexOf = (value: number): number => Math.floor(Number((value / step).toPrecision(12)))
  const edge = (i: number): number => Number(((indexOf(low) + i) * step).toPrecision(12))
  const size = Math.min(indexOf(high) - indexOf(low), maxBins) + 1
  const ranges = Array.from({ length: size }, (_, i) => {
    const from = edge(i)
    const to = edge(i + 1)
    return { from, to, label: isDiscrete ? formatNumber(from) : `${formatNumber(from)}–${formatNumber(to)}` }
  })
  const all = mark === undefined ? sorted : [...sorted, mark]
  if (all.some((value) => value < edge(0)))
    ranges.unshift({ from: -Infinity, to: edge(0), label: `< ${formatNumber(edge(0))}` })
  if (all.some((value) => value >= edge(size)))
    ranges.push({ from: edge(size), to: Infinity, label: `≥ ${formatNumber(edge(size))}` })
  const bins = ranges.map((range) => ({
    ...range,
    count: sorted.filter((value) => value >= range.from && value < range.to).length,
  }))
  return { bins, isDiscrete, median, markAt: mark === undefined ? undefined : positionOf(mark, bins, isDiscrete) }
}

/** Formats a number in at most about nine characters. */
export function formatNumber(value: number): string {
  const size = Math.abs(value)
  if (size >= 1e15 || (size > 0 && size < 1e-5)) return Number(value.toPrecision(2)).toExponential().replace('+', '')
  // Adding zero turns -0 into 0.
  return (value + 0).toLocaleString('en', {
    maximumSignificantDigits: 6,
    notation: size < 1e6 ? 'standard' : 'compact',
  })
}

/** Formats a number with its unit, such as `1,200 ms` or `90%`. */
export const numberText = (value: number, unit = ''): string =>
  formatNumber(value) + (unit === '' || unit === '%' ? unit : ` ${unit}`)

function medianOf(sorted: readonly number[]): number | undefined {
  const middle = (sorted.length - 1) / 2
  return sorted.length === 0 ? undefined : sorted[Math.floor(middle)]! / 2 + sorted[Math.ceil(middle)]! / 2
}

function withoutOutliers(sorted: readonly number[]): number[] {
  if (sorted.length < 3) return [...sorted]
  const quarter = Math.ceil((sorted.length - 1) / 4)
  const lower = sorted[quarter]!
  const upper = sorted.at(-1 - quarter)!
  // If most values are equal, the interquartile range is zero and every other value would be an outlier.
  const spread = upper - lower || Math.abs(lower) / 2 || 1
  return sorted.filter((value) => value >= lower - fenceWidth * spread && value <= upper + fenceWidth * spread)
}

/** Whether the axis can extend to the mark and still show the shape of the values. */
function isNear(mark: number, sorted: readonly number[]): boolean {
  if (sorted.length === 0) return true
  const low = sorted[0]!
  const high = sorted.at(-1)!
  return low === high || (mark >= low - 2 * (high - low) && mark <= high + 2 * (high - low))
}

/** Rounds up to 1, 2, or 5 times a power of ten. */
function roundStep(step: number): number {
  if (step < 1e-300) return 1
  const power = 10 ** Math.floor(Math.log10(step))
  return ([1, 2, 5].find((factor) => factor * power >= step) ?? 10) * power
}

function positionOf(mark: number, bins: readonly Bin[], isDiscrete: boolean): number {
  const index = bins.findIndex(({ to }) => mark < to)
  const { from, to } = bins[index]!
  return index + (isDiscrete || !Number.isFinite(to - from) ? 0.5 : (mark - from) / (to - from))
}
