/** The histogram's geometry must match its counts. */
import { expect, it } from 'vitest'
import { histogram, binScores } from '../../../../cli/class/outputs/histogram.ts'
import { range } from '../../support/class-data.ts'

/** Returns the numeric attributes of each matching element, with its text content as `text`. */
function elementsOf(svg: string, start: string): Record<string, number>[] {
  return Array.from(svg.matchAll(new RegExp(`<${start}([^>]*)>([^<]*)`, 'g')), ([, attributes, text]) => ({
    ...Object.fromEntries(
      Array.from(attributes!.matchAll(/(\w+)="([^"]*)"/g), ([, name, value]) => [name!, Number(value)]),
    ),
    text: Number.parseInt(text!),
  }))
}

it.each([[[4, 0, 1, 0, 0, 2, 0, 0, 0, 3]], [range(10).map(() => 0)]])(
  'the histogram for the counts %j has adjacent bars that fit inside the SVG view box',
  (counts) => {
    const svg = histogram(counts.flatMap((count, i) => range(count).map(() => i / 10))).text
    const [width, height] = /viewBox="0 0 (\d+) (\d+)"/.exec(svg)!.slice(1).map(Number) as [number, number]
    const [{ x1 = 0, x2 = 0, y1 = 0, y2 } = {}] = elementsOf(svg, 'line')
    expect(x1).toBeGreaterThan(0)
    expect(x1 + x2).toEqual(width)
    expect(y1).toBeLessThan(height)
    expect(y2).toEqual(y1)
    const step = (x2 - x1) / 10
    const bars = elementsOf(svg, 'rect')
    for (const [i, { x = 0, y = 0, width: barWidth = 0, height: size = 0 }] of bars.entries()) {
      expect(x + barWidth / 2).toEqual(x1 + (i + 0.5) * step)
      expect(y + size).toEqual(y1)
      expect(barWidth).toBeLessThan(step)
      expect(size).toBe((bars[0]!['height']! * counts[i]!) / 4)
    }
    // Counts go above the bars, and percentages go below the axis.
    const labels = elementsOf(svg, 'text(?= x)')
    expect(labels.map(({ x, text }) => [x, text])).toEqual(
      counts.flatMap((count, i) => (count === 0 ? [] : [[x1 + (i + 0.5) * step, count]])),
    )
    const tops = bars.filter((_, i) => counts[i]! > 0).map(({ y }) => y!)
    expect(labels.every(({ y = 0 }, i) => y > 10 && y < tops[i]!) && tops.every((top) => top < y1 - 20)).toBe(true)
    const ticks = elementsOf(svg, 'text class="soft"')
    expect(ticks.map(({ x, y = 0, text }) => [x, y > y1 && y < height, text])).toEqual(
      range(11).map((i) => [x1 + i * step, true, 10 * i]),
    )
    expect(svg).toContain(`80 to 90%: 0, 90 to 100%: ${counts[9]}"`)
  },
)

it('puts a score on a boundary in the higher bin', () => {
  expect(binScores([0, 0.0999, 0.1, 0.3, 0.1 + 0.2, 0.9, 1, 1.2, -0.1])).toEqual([3, 1, 0, 2, 0, 0, 0, 0, 0, 3])
})
