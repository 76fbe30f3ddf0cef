import type { DemoProps } from './demo-props.ts'

/** The rows of `DemoPlayer`, in CSS pixels. */
const rows = { label: 30, chart: 64, cost: 24, control: 44, playback: 48 }
const runGap = 6
const controlGap = 8

/** Returns the CSS variables that size a demo's views, and that let its placeholder be as tall as the player. */
export function demoHeights(demo: { [Name in keyof DemoProps]: DemoProps[Name] | undefined }): Record<
  string,
  string | number
> {
  const { variants, headline, costs = [], controls = [], noPlayback } = demo
  const label = variants ? rows.label : 0
  const chart = headline ? rows.chart : 0
  const list = costs.length * rows.cost
  return {
    '--runs': variants?.length ?? 1,
    '--wide-height': `${demo.height ?? (variants ? 320 : 440)}px`,
    '--phone-height': `${demo.phoneHeight ?? (variants ? 240 : 400)}px`,
    '--wide-extras': stack(runGap, label, Math.max(chart, list)),
    '--phone-extras': stack(runGap, label, chart + list),
    '--controls-height': stack(controlGap, controls.length * rows.control, noPlayback ? 0 : rows.playback),
  }
}

function stack(gap: number, ...heights: readonly number[]): string {
  return `${heights.filter((height) => height > 0).reduce((sum, height) => sum + gap + height, 0)}px`
}
