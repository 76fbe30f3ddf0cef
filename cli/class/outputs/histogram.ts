import { html, type Markup } from '../../../shared/html.ts'

const binCount = 10
const width = 900
const height = 220
const left = 10
const top = 26
const bottom = 34

/** Counts the scores in bins of 10%. Each bin excludes its upper bound, except that the last one includes 100%. */
export function binScores(shares: readonly number[]): number[] {
  const counts = Array.from({ length: binCount }, () => 0)
  for (const share of shares) counts[Math.min(binCount - 1, Math.max(0, Math.floor(share * binCount + 1e-9)))]!++
  return counts
}

/** Renders an SVG bar chart. Its accessible label contains the same counts as the bars. */
export function histogram(shares: readonly number[]): Markup {
  const counts = binScores(shares)
  const maxCount = Math.max(1, ...counts)
  const step = (width - 2 * left) / binCount
  const plotHeight = height - top - bottom
  const ariaLabel = counts.map((count, i) => `${i * 10} to ${(i + 1) * 10}%: ${count}`).join(', ')
  return html`<figure>
    <svg class="histogram" viewBox="0 0 ${width} ${height}" role="img" aria-label="${ariaLabel}">
      <line class="axis" x1="${left}" x2="${width - left}" y1="${height - bottom}" y2="${height - bottom}" />
      ${counts.map((count, i) => bar(left + i * step, step, (count / maxCount) * plotHeight, count, i))}
      <text class="soft" x="${width - left}" y="${height - 8}" text-anchor="end">100%</text>
    </svg>
    <figcaption>Number of students by score, as a percentage of the maximum points.</figcaption>
  </figure>`
}

function bar(x: number, step: number, size: number, count: number, binIndex: number): Markup {
  const y = height - bottom - size
  const label = count === 0 ? null : html`<text x="${x + step / 2}" y="${y - 7}" text-anchor="middle">${count}</text>`
  return html`<rect class="bar" x="${x + 3}" y="${y}" width="${step - 6}" height="${size}" />${label}
    <text class="soft" x="${x}" y="${height - 8}">${binIndex * 10}</text> `
}
