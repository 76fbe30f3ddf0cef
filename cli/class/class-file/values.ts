/** Parses the values in a class file. Each function throws an error that has the line and the fix. */
import { homedir } from 'node:os'
import { dirname, resolve } from 'node:path'
import { toLabId } from '../../grading/lab/manifest.ts'
import { parseRevision, revisionsOf, type Revisions } from '../../grading/lab/revisions.ts'
import { CliError } from '../../shared/failure.ts'
import { quote, type YamlValue } from '../../shared/yaml-file.ts'
import { parseLabList } from '../parse-options.ts'
import type { Student } from '../roster/student.ts'
import { dayMs, interpretDate, type DateOptions } from '../roster/timestamps.ts'
import { parseLateRule, type LateRule } from '../grades/late-rule.ts'

/** A file that the class file refers to. */
export interface FileReference {
  /** Absolute. */
  readonly path: string
  readonly source: YamlValue
}

/** Adds a value's line to an error from code that the flags use too. */
export function locateError(source: YamlValue, error: CliError): CliError {
  const { exitCode, message, fix = '' } = error
  return new CliError(exitCode, source.error(message, fix).message, fix, error)
}

export function withLine<Result>(source: YamlValue, action: () => Result): Result {
  try {
    return action()
  } catch (error) {
    throw error instanceof CliError ? locateError(source, error) : error
  }
}

/** Validates a value with a flag's parser, but words the error for the file. */
export function readChecked(
  value: YamlValue,
  check: (text: string) => unknown,
  { noun, fix }: { readonly noun: string; readonly fix: string },
): string {
  const text = value.text()
  try {
    check(text)
  } catch {
    throw value.error(`Invalid ${noun} ${quote(text)}.`, fix)
  }
  return text
}

/** A relative path starts at the class file's directory, and `~` is the home directory. */
export function readPath(source: YamlValue, classFile: string): FileReference {
  const path = source
    .text()
    .replaceAll('\\', '/')
    .replace(/^~(?=\/|$)/, homedir)
  return { path: resolve(dirname(classFile), path), source }
}

/** Reads the value of `grades` or `answers`, which is a path or a list of them. */
export function readScoreFiles(value: YamlValue, classFile: string): FileReference[] {
  const files = value.list().map((item) => readPath(item, classFile))
  if (files.length > 0) return files
  throw value.error('The list of files is empty.', "Name at least one CSV file. It doesn't have to exist yet.")
}

/** Accepts `17.5` and `17,5`. Returns NaN for anything else, including negative numbers. */
export function parseDecimal(text: string): number {
  return /^\d+(?:[.,]\d+)?$/.test(text) ? Number(text.replace(',', '.')) : NaN
}

export function readWeight(value: YamlValue): number {
  const weight = parseDecimal(value.text().replace(/\s*%$/, ''))
  if (Number.isFinite(weight)) return weight
  throw value.error(`Invalid weight ${quote(value.text())}.`, 'Use a number from 0 up, such as weight: 25')
}

export function readMaximum(value: YamlValue): number {
  const max = parseDecimal(value.text())
  if (max > 0) return max
  throw value.error(`Invalid maximum ${quote(value.text())}.`, 'Use a number above 0, such as outOf: 20')
}

/** Returns the lab IDs in course order. */
export function readLabs(value: YamlValue): string[] {
  const manifests = value.list().flatMap((item) => {
    const text = item.text()
    return withLine(item, () => parseLabList(text))
  })
  if (manifests.length === 0) throw value.error('The list of labs is empty.', 'Name at least one, such as [03-gossip].')
  return [...new Set(manifests.map(({ id }) => id))].sort()
}

export function readDeadline(value: YamlValue, options: DateOptions): number {
  const timestamp = interpretDate(value.text(), { ...options, isDeadline: true })
  if (typeof timestamp === 'number') return timestamp
  throw value.error(
    `Invalid date: ${timestamp.message}.`,
    'Write 2027-02-08 for the end of that day, or add a time: 2027-02-08 18:00, or 2027-02-08 18:00+01:00.',
  )
}

const extensionUnitsMs: { readonly [initial: string]: number } = { h: dayMs / 24, d: dayMs, w: 7 * dayMs }

export function readExtension(value: YamlValue, options: DateOptions): NonNullable<Student['extension']> {
  const text = value.text()
  const [, count, unit = 'd'] =
    /^\+?(\d{1,3}(?:[.,]\d+)?)\s*(h|hours?|d|days?|w|weeks?)?$/.exec(text.toLowerCase()) ?? []
  if (count !== undefined) {
    const by = parseDecimal(count) * extensionUnitsMs[unit[0]!]!
    return unit.startsWith('h') ? { by, isExact: true } : { by }
  }
  const until = interpretDate(text, { ...options, isDeadline: true })
  if (typeof until === 'number') return { until }
  throw value.error(
    `Invalid extension ${quote(text)}.`,
    'Use a duration, such as 2 days or 12 hours, or the new deadline, such as 2027-02-17.',
  )
}

/**
 * Accepts `none`, a rate, or `{ rate, max }`. The class's may have `freeDays` too, which `readRules` reads.
 *
 * @param inherited for an assignment, the class's rule, which supplies the part that it leaves out
 */
export function readLateRule(value: YamlValue, inherited?: LateRule | null): LateRule | null {
  const example = 'Write it like this: late: { rate: 10%/day, max: 50% }'
  if (!value.isMapping && value.text() === 'none') return null
  const fields: Partial<Record<'rate' | 'max' | 'freeDays', YamlValue>> = value.isMapping
    ? value.fields(['rate', 'max', 'freeDays'], example)
    : { rate: value }
  const { rate, max, freeDays } = fields
  if (freeDays !== undefined && inherited !== undefined) {
    throw freeDays.error(
      `"freeDays" is each student's budget for the whole term, so an assignment can't have its own.`,
      'Move it to the "late" at the top of the file. To give more time here, change "due" or add "extensions".',
    )
  }
  if (freeDays !== undefined && rate === undefined && max === undefined) return null
  const parseRate = (text: string): LateRule => parseLateRule(text, undefined)!
  const parseMax = (text: string): number => parseLateRule('0%/day', text)!.most
  const rateHelp = { noun: 'rate', fix: 'Use 0% to 100% per day or hour, such as rate: 10%/day' }
  const maxHelp = { noun: 'maximum penalty', fix: 'Use 0% to 100%, such as max: 50%' }
  const rule = rate === undefined ? inherited : parseRate(readChecked(rate, parseRate, rateHelp))
  if (!rule) throw value.error('The late penalty has no "rate".', example)
  return { ...rule, most: max === undefined ? (inherited?.most ?? 1) : parseMax(readChecked(max, parseMax, maxHelp)) }
}

/** Returns the mapping in the form of --columns, which the file may use too. */
export function readColumns(value: YamlValue): string {
  if (!value.isMapping) return value.text()
  return readEntries(value, 'columns: { id: Student No }')
    .map(([field, header]) => `${field}=${header.isEmpty ? '' : header.text()}`)
    .join(',')
}

export function readRevisions(value: YamlValue | undefined): Revisions {
  const listed = readEntries(value, 'revisions: { 16g-on-call: 1 }')
  if (listed.length === 0) return {}
  const choices = Object.entries(revisionsOf()).map(([lab, latest]) => `${lab} (1 to ${latest})`)
  const help = { noun: 'revision', fix: `These labs have revisions: ${choices.join(', ')}.` }
  const entries = listed.map(([name, revision]) => {
    const lab = toLabId(name)
    return `${lab}=${readChecked(revision, (text) => parseRevision(`${lab}=${text}`), help)}`
  })
  return withLine(value!, () => parseRevision(entries.join()))
}

export type Entries = readonly (readonly [key: string, value: YamlValue])[]

/** Treats a missing or empty value as an empty mapping. */
export function readEntries(value: YamlValue | undefined, example: string): Entries {
  if (value === undefined || value.isEmpty) return []
  const entries = value.entries(`Write it like this: ${example}`)
  for (const [key, entry] of entries) {
    if (entry.isEmpty && /:\S/.test(key))
      throw entry.error(`${quote(key)} needs a space after the colon.`, `Write ${quote(key.replace(':', ': '))}.`)
  }
  return entries
}
