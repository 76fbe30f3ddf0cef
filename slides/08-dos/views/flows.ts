import type { Recording } from '../../../recording/recording.ts'

const windowMs = 500

/**
 * Returns how fast a cumulative byte count is growing at the given time, in bytes per second.
 *
 * @param since extends the window back to this time, in ms
 */
export function rateAt(recording: Recording, metric: string, time: number, since = time): number {
  const from = Math.max(0, Math.min(since, time - windowMs))
  const increase = (recording.between(metric, time) ?? 0) - (recording.between(metric, from) ?? 0)
  return time === from ? 0 : (1000 * increase) / (time - from)
}

/** Returns the SVG path of a curved band between two vertical edges. */
export function band(x1: number, y1: number, w1: number, x2: number, y2: number, w2: number): string {
  const middle = (x1 + x2) / 2
  const top = -0.5
  const bottom = 0.5
  const point = (x: number, y: number): string => `${x.toFixed(1)} ${y.toFixed(2)}`
  const curve = (toX: number, fromY: number, toY: number): string =>
    `C${point(middle, fromY)} ${point(middle, toY)} ${point(toX, toY)}`
  return [
    `M${point(x1, y1 + top * w1)}`,
    curve(x2, y1 + top * w1, y2 + top * w2),
    `L${point(x2, y2 + bottom * w2)}`,
    curve(x1, y2 + bottom * w2, y1 + bottom * w1),
    'Z',
  ].join('')
}
