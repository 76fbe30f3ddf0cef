/** Tests a student's exported functions by calling them directly. */
import type { Data } from '../core/data.ts'
import type { Shape } from '../layers/message-schema.ts'
import { idToHex } from '../protocols/contact.ts'
import type { RunSpec } from '../scenarios/run.ts'
import type { Finding, Outcome, SubjectFactory } from './contract.ts'
import type { BitRows, DiagramCall } from './diagram/failure-diagram.ts'
import { asSentence, capitalize } from './format.ts'
import { show } from './subject/show.ts'
import { likelyCause } from './likely-cause.ts'
import { fieldsOf } from './queries.ts'
import type { SubjectFailure } from './subject/subject.ts'
import { findMismatch } from './well-formed.ts'
import { toFinding, type Violation } from './violation.ts'

/**
 * A test case for a function. `problemIn` describes what's wrong with a result, or returns undefined if it's correct.
 */
export interface Call {
  readonly name: string
  readonly args: readonly Data[]
  /** The shape of a valid result. `problemIn` only receives results that have it. */
  readonly returns?: Shape<unknown>
  problemIn(result: Data): string | Violation | Pick<Finding, 'happened' | 'cause'> | undefined
  /** A description of the correct result. */
  readonly expected: string
  /** Formats a result for the table of calls. It only receives results that fit `returns`. */
  readonly format?: (result: Data) => string
  /** IDs to draw in binary, by label, around the first bit in which they differ. */
  readonly bits?: { readonly [label: string]: Uint8Array }
}

/** Makes the calls in order and reports the first incorrect result. */
export async function judgeCalls(
  property: string,
  calls: readonly Call[],
  spec: RunSpec,
  subject: SubjectFactory,
): Promise<Outcome> {
  const code = await subject({ properties: [property] })
  const results: Data[] = []
  for (const { name, args, returns, problemIn, expected, bits } of calls) {
    const reply = code.call(name, args)
    if (!reply.ok)
      return {
        finding: { ...failedCall(name, reply.error, { property, expected }), spec, call: formatCall(name, args) },
      }
    const position = results.push(reply.value)
    const problem = (returns && checkShape(name, reply.value, returns)) ?? problemIn(reply.value)
    if (problem === undefined) continue
    const details = typeof problem === 'string' ? { happened: problem } : problem
    const shown = [...results.keys()].filter((i) => calls[i]!.name === name).slice(-maxShownCalls)
    const rows = shown.map((i) => toRow(calls[i]!, results[i]!, i + 1 < position))
    const figure = { kind: 'calls', calls: rows, ...(bits && { bits: toBitRows(bits) }) } as const
    const focus = { calls: { ...figure, position, total: calls.length } }
    const call = formatCall(name, args)
    return { finding: toFinding({ expected, ...details }, { property, spec, call, focus }) }
  }
  return {}
}

function checkShape(name: string, result: Data, shape: Shape<unknown>): Violation | undefined {
  const mismatch = findMismatch(result, shape, 'result')
  if (mismatch === undefined) return undefined
  const { expected, happened, path, wanted, actual } = mismatch
  const sentence = { should: `In ${name}(), \`${path}\` should be ${wanted}`, but: `it's ${actual}` }
  return { rule: 'output/result-shape', sentence, expected, happened }
}

const maxShownCalls = 4
const maxSpacedBytes = 12
const maxHexBytes = 64

function toRow(
  { name, args, expected, returns, format = showResult }: Call,
  result: Data,
  passed: boolean,
): DiagramCall {
  const actual = returns?.(result) === false ? show(result) : format(result)
  const shown = args.map(showArgument)
  return { call: `${name}(${shown.join(', ')})`, expected, actual, passed }
}

/** Labels and separates a few bytes, which would otherwise look like a decimal number. */
function showArgument(value: Data): string {
  if (!(value instanceof Uint8Array) || value.length > maxHexBytes) return showResult(value)
  if (value.length === 0 || value.length > maxSpacedBytes) return inCode(value)
  return `hex ${Array.from(value, (byte) => byte.toString(16).padStart(2, '0')).join(' ')}`
}

export function showResult(value: Data): string {
  const isContactList = Array.isArray(value) && fieldsOf(value[0])['id'] instanceof Uint8Array
  return isContactList || typeof value === 'string' ? inCode(value) : show(value)
}

function toBitRows(ids: NonNullable<Call['bits']>): BitRows {
  const rows = Object.entries(ids).map(([label, id]) => ({
    label,
    bits: Array.from(id, (byte) => byte.toString(2).padStart(8, '0')).join(''),
  }))
  const firstDifference = (rows[0]?.bits ?? '')
    .split('')
    .findIndex((bit, i) => rows.some(({ bits }) => bits[i] !== bit))
  const offset = 8 * Math.max(0, (firstDifference >> 3) - 1)
  return {
    rows: rows.map(({ label, bits }) => ({ label, bits: bits.slice(offset, offset + 16) })),
    offset,
    ...(firstDifference >= 0 && { firstDifference }),
  }
}

/** Builds the finding for a call that didn't return a usable value. */
export function failedCall(
  name: string,
  error: SubjectFailure,
  { property, expected = 'a result' }: Pick<Finding, 'property'> & Partial<Pick<Finding, 'expected'>>,
): Omit<Finding, 'spec'> {
  if (error.name === 'MissingExport') return missingExport(error)
  const kind = error.name === 'NotPlainData' ? 'failed' : 'crashed'
  const cause = error.invalid?.undefinedField === '' ? 'Is a return statement missing?' : likelyCause(error)
  const happened = describeCallError(name, error)
  const { but, note } = describeThrow(error)
  const sentence =
    kind === 'crashed'
      ? { should: `${name}() should return a result`, but }
      : { should: `${name}() should return plain data`, but: happened }
  const rule = kind === 'crashed' ? 'code/function-throws' : 'output/plain-data'
  return toFinding(
    {
      rule,
      sentence,
      expected,
      happened,
      cause,
      note: kind === 'crashed' ? note : undefined,
      comparison: kind === 'crashed' ? { expected, actual: `threw ${error.name}` } : undefined,
    },
    { kind, property, errorName: error.name },
  )
}

export function missingExport({ message }: SubjectFailure): Omit<Finding, 'spec'> {
  const sentence = { should: 'Your file should export everything that this task uses', but: 'an export is missing' }
  return toFinding(
    {
      rule: 'code/missing-export',
      sentence,
      note: capitalize(message),
      expected: 'the export to exist',
      happened: message,
    },
    { kind: 'missing', property: 'the file has the exports that the task requires' },
  )
}

/** Describes a call that threw or that returned something other than plain data, such as undefined. */
export function describeCallError(call: string, { name, message, invalid }: SubjectFailure): string {
  if (name !== 'NotPlainData') return `${call} threw ${name}: ${message}`
  if (invalid === undefined) return message
  // The advice in the error's message is about sending, so we leave it out.
  return invalid.undefinedField === '' ? `${call} returned undefined` : `${invalid.path} ${invalid.problem}`
}

const maxQuotedErrorLength = 64

/** Ends a headline about an exception. A message goes in the note if it's long or can't take a period. */
export function describeThrow({ name, message }: SubjectFailure): { readonly but: string; readonly note?: string } {
  // Safari ends some messages with a period, and the headline adds its own.
  const clause = message
    .replace(/(?<=\w)\.$/, '')
    .replace(' (cannot read property Symbol(Symbol.iterator))', '')
    // V8 prints this.#peers as this[#peers].
    .replace(/\[(#\w+)\]/g, '.$1')
  if (clause.length <= maxQuotedErrorLength && !/[.?!]$/.test(clause)) return { but: `it threw ${name}: ${clause}` }
  return { but: `it threw ${name}`, note: asSentence(`The error was: ${message}`) }
}

/** Labels byte arguments, because bare hex such as 8001 looks like a number. */
export function formatCall(name: string, args: readonly Data[]): string {
  const texts = args.map((arg) =>
    arg instanceof Uint8Array && arg.length > 0 ? `Uint8Array(${arg.length}) ${inCode(arg)}` : inCode(arg),
  )
  return `${name}(${texts.join(', ')})`
}

/** Abbreviates a check's own value: bytes and contacts appear as hex. It hides types, so use `show` for results. */
export function inCode(value: Data): string {
  if (value instanceof Uint8Array) return value.length === 0 ? 'no bytes' : idToHex(value)
  if (!Array.isArray(value))
    return value === undefined ? 'nothing' : typeof value === 'number' ? String(value) : JSON.stringify(value)
  const items = (value as readonly Data[]).map((item) => {
    const { id } = (item ?? {}) as { readonly id?: unknown }
    return id instanceof Uint8Array ? idToHex(id) : inCode(item)
  })
  return `[${(items.length > 6 ? [...items.slice(0, 5), `… ${items.length - 5} more`] : items).join(', ')}]`
}
