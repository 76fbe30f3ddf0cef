/** Reads the values of a beat's run, and puts them into captions. */
import { findScenario } from '@peerlab/engine'
import { coloredTones } from '../../../recording/tones.ts'
import { placeholderPattern, type ResultColumn } from '../../../recording/beats.ts'
import type { BeatRun, BeatValues } from '../../player/beat-runs.ts'
import { formatValue } from '../../../recording/demo-steps.ts'

const anyTone = coloredTones.join('|')
const emphasis = new RegExp(String.raw`(\[[^\]]+\]\((?:${anyTone})\)|\*\*.+?\*\*)`)
const emphasisParts = new RegExp(String.raw`^(?:\[(.+)\]\((${anyTone})\)|\*\*(.+)\*\*)$`)

export interface Reading {
  /** NaN if the value is text or missing. */
  readonly number: number
  readonly text: string
  readonly isMissing: boolean
  readonly isShare: boolean
}

export interface CaptionPart {
  readonly text: string
  readonly tone?: string
}

/** Reads a value of the last of `runs`. */
export function readValue(column: ResultColumn, runs: readonly BeatRun[], values: BeatValues = {}): Reading {
  const run = runs.at(-1)!
  const name = column.value
  const { measures, parameters } = findScenario(run.spec.scenario)
  const derive = values[name]
  const metric = derive ? undefined : measures.find((each) => each.name === name)
  const value = derive
    ? derive(run, runs)
    : metric
      ? run.metric(name)
      : formatValue(parameters[name], run.parameter(name))
  if (typeof value === 'string') return { number: NaN, text: value, isMissing: false, isShare: false }
  const unit = column.unit ?? ['share', 'ms'].find((each) => each === metric?.unit) ?? ''
  const isMissing = !Number.isFinite(value)
  return {
    number: isMissing ? NaN : value,
    text: isMissing ? (column.missing ?? '–') : formatQuantity(value, unit),
    isMissing,
    isShare: unit === 'share',
  }
}

/** Formats a number for the back row. A share that isn't exactly 0 or 1 never rounds to 0% or 100%. */
export function formatQuantity(value: number, unit: string): string {
  if (unit === 'share') {
    if (value > 0.99 && value < 1) return `${Math.floor(1000 * value) / 10}%`
    return `${Math.abs(value) < 0.01 ? Number((100 * value).toPrecision(1)) : Math.round(100 * value)}%`
  }
  const [name, scale] = unit === 'ms' ? timeUnitFor(value) : [unit, 1]
  const scaled = value / scale
  const digits =
    Math.abs(scaled) < 1 ? { maximumSignificantDigits: 2 } : { maximumFractionDigits: Math.abs(scaled) < 10 ? 1 : 0 }
  return scaled.toLocaleString('en', digits) + (/^\p{L}/u.test(name) ? ` ${name}` : name)
}

export function timeUnitFor(durationMs: number): readonly [name: string, ms: number] {
  if (durationMs >= 172_800_000) return ['days', 86_400_000]
  if (durationMs >= 7_200_000) return ['h', 3_600_000]
  if (durationMs >= 300_000) return ['min', 60_000]
  return durationMs >= 1000 ? ['s', 1000] : ['ms', 1]
}

/**
 * Splits a caption into its bold opening and the rest, and fills in its placeholders.
 *
 * @param read returns a value's text. `beat` counts from 1, and is undefined for the current beat.
 */
export function renderCaption(
  caption: string,
  read: (name: string, beat: number | undefined) => string,
): { readonly lead: string; readonly parts: readonly CaptionPart[] } {
  const fill = (text: string): string =>
    text.replace(placeholderPattern, (_, name: string, beat?: string) =>
      read(name, beat === undefined ? undefined : Number(beat)),
    )
  const [, lead = '', rest = ''] = /^(?:\*\*(.+?)\*\*)?(.*)$/s.exec(caption)!
  const parts = rest.split(emphasis).map((part): CaptionPart => {
    const [, toned, tone = 'ink', bold] = emphasisParts.exec(part) ?? []
    const emphasized = toned ?? bold
    return emphasized === undefined ? { text: fill(part) } : { text: fill(emphasized), tone }
  })
  return { lead: fill(lead), parts }
}
