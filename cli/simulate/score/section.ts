import type { Millis } from '@peerlab/engine'
import type { Scoring } from '@peerlab/engine/protocols'
import { UsageError } from '../../shared/failure.ts'
import { didYouMean } from '../../shared/suggest.ts'
import { note, type Remark } from './remark.ts'
import { formatTime } from './wording.ts'

/** The settings that turn a fade time into a decay factor. */
export type DecayClock = Pick<Scoring, 'decayInterval' | 'decayToZero'>

const units: { readonly [unit: string]: Millis } = {
  ns: 1e-6,
  us: 1e-3,
  µs: 1e-3,
  ms: 1,
  s: 1000,
  m: 60_000,
  h: 3_600_000,
}
const durationPart = /(\d+(?:\.\d+)?) ?(ns|us|µs|ms|s|m|h)/g
const durationField = /(?:Interval|Quantum|Window|Activation|Backoff|Time|TTL|retainScore|graftFloodThreshold)$/
const week: Millis = 604_800_000

/** Parses a duration in Go's notation, such as `1m30s`. Returns NaN for any other text. */
export function parseDuration(text: string): Millis {
  if (text === '' || text.replace(durationPart, '') !== '') return NaN
  return [...text.matchAll(durationPart)].reduce((sum, [, count, unit]) => sum + Number(count) * units[unit!]!, 0)
}

/** Reads a duration in Go's notation, or as serde writes it. Returns NaN for any other value. */
function readDuration(value: unknown): Millis {
  if (typeof value === 'string') return parseDuration(value)
  const { secs, nanos = 0, ...others } = (value ?? {}) as Record<string, unknown>
  if (typeof secs !== 'number' || typeof nanos !== 'number' || Object.keys(others).length > 0) return NaN
  return secs < 0 || nanos < 0 ? NaN : secs * 1000 + nanos / 1e6
}

/** Returns the fields of a JSON object. Go writes an empty map as null. */
export function entriesOf(path: string, value: unknown): [key: string, value: unknown][] {
  if (value === undefined || value === null) return []
  if (typeof value === 'object' && !Array.isArray(value)) return Object.entries(value)
  throw new UsageError(
    `${path || 'The top level'} isn't a JSON object.`,
    'To see the format, run: npx peerlab score --example',
  )
}

/** One object of a configuration file. Its field names can be spelled as in JavaScript, Go, or Rust. */
export class Section {
  readonly #prefix: string
  readonly #fields = new Map<string, { readonly key: string; readonly value: unknown }>()

  /** Throws a UsageError for a field that's repeated or isn't one of `names` or `aliases`. */
  constructor(path: string, object: unknown, names: readonly string[], aliases: Readonly<Record<string, string>> = {}) {
    this.#prefix = path === '' ? '' : `${path}.`
    for (const [key, value] of entriesOf(path, object)) {
      const spelling = Object.hasOwn(aliases, key) ? aliases[key]! : key.replaceAll('_', '')
      const name = names.find((each) => each.toLowerCase() === spelling.toLowerCase())
      if (name === undefined)
        throw new UsageError(
          `Unknown field ${this.#prefix}${key}.${didYouMean(key, names)}`,
          `Use one of: ${names.join(', ')}.`,
        )
      if (this.#fields.has(name)) throw new UsageError(`${this.#prefix}${key} is set twice.`, 'Remove one of them.')
      this.#fields.set(name, { key, value })
    }
  }

  get(name: string): unknown {
    return this.#fields.get(name)?.value
  }

  /** Returns those of the names that the file sets, as the user spelled them. */
  present(names: readonly string[]): string[] {
    return names.flatMap((name) => this.#fields.get(name)?.key ?? [])
  }

  /** Reads each field of `defaults` as a number. Durations become milliseconds, and fade times become decay factors. */
  numbers<Name extends string>(defaults: Readonly<Record<Name, number>>, clock?: DecayClock): Record<Name, number> {
    const entries = Object.entries(defaults).map(([name, value]) => {
      if (!this.#fields.has(name)) return [name, value]
      return [name, clock && name.endsWith('Decay') ? this.#decay(name, clock) : this.#number(name)]
    })
    return Object.fromEntries(entries) as Record<Name, number>
  }

  /** Throws a UsageError that quotes the field as the user wrote it, unless the condition holds. */
  check(name: string, condition: boolean, requirement: string): void {
    if (condition) return
    const { key = name, value } = this.#fields.get(name) ?? {}
    throw new UsageError(
      `${this.#prefix}${key} is ${JSON.stringify(value) ?? 'missing'}.`,
      `It must be ${requirement}.`,
    )
  }

  /** Notes a duration that's valid, but so short that the user may have meant seconds. */
  noteIfShorter(name: string, usualMin: Millis): Remark[] {
    const field = this.#fields.get(name)
    if (field === undefined) return []
    const time = this.#number(name)
    if (time === 0 || time >= usualMin) return []
    const reading = `${this.#prefix}${field.key} is only ${formatTime(time)}.`
    return [note('short-duration', reading, `If you meant seconds, write "${time}s".`)]
  }

  #decay(name: string, { decayInterval, decayToZero }: DecayClock): number {
    const value = this.get(name)
    if (typeof value === 'number') return this.#number(name)
    const time = readDuration(typeof value === 'string' ? value.replace(/^fades in /, '') : value)
    this.check(
      name,
      time >= decayInterval,
      `a factor such as 0.99, or a fade time such as "1h" that's at least decayInterval (${formatTime(decayInterval)})`,
    )
    return decayToZero ** (decayInterval / time)
  }

  #number(name: string): number {
    const { key, value } = this.#fields.get(name)!
    if (!durationField.test(name)) {
      this.check(name, Number.isFinite(value), 'a number')
      return value as number
    }
    const withUnit = 'a duration with its unit, such as "12s" or "500ms"'
    if (typeof value !== 'number') {
      const millis = readDuration(value)
      this.check(name, Number.isFinite(millis), withUnit)
      return millis
    }
    const isGoName = /^[A-Z]/.test(key)
    const millis = isGoName ? value / 1e6 : value
    const isPlausible =
      millis === 0 || (millis >= 1 && (isGoName || millis <= (name.endsWith('Window') ? 600_000 : week)))
    this.check(
      name,
      isPlausible,
      `${withUnit}. Under this spelling, a plain number means ${isGoName ? 'nanoseconds' : 'milliseconds'}`,
    )
    return millis
  }
}
