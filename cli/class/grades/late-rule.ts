import { UsageError } from '../../shared/failure.ts'
import { dayMs } from '../roster/timestamps.ts'

/** A late penalty. Stored as JSON, so the field names must not change. */
export interface LateRule {
  /** The fraction of the earned points that is deducted per unit, from 0 to 1. Partial units are rounded up. */
  readonly share: number
  /** The length of a unit (a day or an hour), in ms. */
  readonly unit: number
  /** The maximum penalty, from 0 to 1. */
  readonly most: number
}

const units: { readonly [name: string]: number } = { day: dayMs, hour: 3_600_000 }

/** Parses the values of --late, such as `10%/day`, and --late-max, such as `50%`. */
export function parseLateRule(rule: string | undefined, max: string | undefined): LateRule | undefined {
  if (rule === undefined) {
    if (max === undefined) return undefined
    throw new UsageError('--late-max requires --late.', 'Add a penalty rate, such as --late 10%/day.')
  }
  const [, share, unit = ''] = /^(\d+(?:\.\d+)?)\s*%\s*\/\s*(day|hour)$/i.exec(rule.trim()) ?? []
  const percent = Number(share)
  if (!(percent >= 0 && percent <= 100))
    throw new UsageError(
      `Invalid rate "${rule}" for --late.`,
      'Use 0% to 100% per day or hour, such as --late 10%/day.',
    )
  return { share: percent / 100, unit: units[unit.toLowerCase()]!, most: max === undefined ? 1 : parseMaxPenalty(max) }
}

/** The inverse of {@link parseLateRule}. */
export function formatLateRule({ share, unit, most }: LateRule): { readonly rate: string; readonly max: string } {
  const percent = (part: number): string => `${Number((part * 100).toFixed(6))}%`
  return { rate: `${percent(share)}/${unit === dayMs ? 'day' : 'hour'}`, max: percent(most) }
}

function parseMaxPenalty(text: string): number {
  const [, percent] = /^(\d+(?:\.\d+)?)\s*%$/.exec(text.trim()) ?? []
  if (percent === undefined || Number(percent) > 100) {
    throw new UsageError(`Invalid percentage "${text}" for --late-max.`, 'Use 0% to 100%, such as --late-max 50%.')
  }
  return Number(percent) / 100
}

/** Returns the fraction of the points to deduct, from 0 to 1. */
export function latePenalty(lateMs: number, rule: LateRule | undefined): number {
  if (rule === undefined || lateMs <= 0) return 0
  // Round off floating-point error, because the gradebook would otherwise show 3 × 0.1 as 0.30000000000000004.
  return Math.min(rule.most, Number((Math.ceil(lateMs / rule.unit) * rule.share).toFixed(6)))
}
