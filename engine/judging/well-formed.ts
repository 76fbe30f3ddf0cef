/** Validates the output of student code, so that other checks don't mistake a wrong type for wrong behavior. */
import type { Message } from '../core/data.ts'
import { address, bytes, flag, oneOf, record, type Fields, type Shape } from '../layers/message-schema.ts'
import { unwrap } from '../measures/why.ts'
import type { Evidence } from './evidence.ts'
import { ms } from './format.ts'
import type { Property } from './property.ts'
import { fieldsOf } from './queries.ts'
import { show } from './subject/show.ts'
import type { Violation } from './violation.ts'

/** The shapes of a lab's output. Extra fields are always allowed. */
export interface OutputShapes {
  /** The fields of each message type, such as `schema.kinds`. */
  readonly messages?: { readonly [type: string]: Fields }
  /** Fails a message whose type isn't in `messages`. By default, such a message isn't checked. */
  readonly rejectsOtherTypes?: boolean
  /** Allows other types, but names one as a possible cause if the run fails. It's ignored with `rejectsOtherTypes`. */
  readonly suspectsOtherTypes?: boolean
  /** The fields of each report's detail, or one shape for the whole detail. Other reports aren't checked. */
  readonly reports?: { readonly [name: string]: Fields | Shape<unknown> }
}

/** The part of a value that doesn't fit a shape. */
interface Mismatch extends Pick<Violation, 'expected' | 'happened'> {
  /** Such as `result[2].id`. */
  readonly path: string
  /** Describes the part's shape, as in `a Uint8Array`. */
  readonly wanted: string
  /** The part, formatted with `show`. */
  readonly actual: string
}

/** A message or a report, as a noun and as what the node did. */
interface OutputText {
  readonly name: string
  readonly action: string
}

const builtInDescriptions = new Map<Shape<unknown>, string>([
  [address, 'an address (an integer from 0 to 2^48 - 1)'],
  [flag, 'true or false'],
  [bytes, 'a Uint8Array'],
])

/**
 * Finds the innermost part of a value that doesn't fit a shape, or returns undefined if the value fits.
 *
 * @param path What to call the value. For `result`, `happened` reads like `result[2].id is "7"`.
 */
export function findMismatch(value: unknown, shape: Shape<unknown>, path: string): Mismatch | undefined {
  if (shape(value)) return undefined
  for (const [key, part, partShape] of partsOf(value, shape)) {
    const mismatch = findMismatch(part, partShape, path + key)
    if (mismatch !== undefined) return mismatch
  }
  const wanted = describeShape(shape)
  const actual = show(value)
  return { path, wanted, actual, expected: `${path} to be ${wanted}`, happened: `${path} is ${actual}` }
}

/**
 * Returns a sentence that says which rule a message breaks, or undefined if it's valid.
 *
 * @param kinds The fields of each message type, such as `schema.kinds`.
 */
export function describeMalformed(message: unknown, kinds: { readonly [type: string]: Fields }): string | undefined {
  const { type } = fieldsOf(message)
  if (typeof type !== 'string' || !Object.hasOwn(kinds, type)) return 'The protocol has no such type.'
  const mismatch = findMismatch(message, record(kinds[type]!), 'message')
  return mismatch && `Its \`${withoutRoot(mismatch.path)}\` must be ${mismatch.wanted}.`
}

function withoutRoot(path: string): string {
  return path.replace(/^\w+\./, '')
}

function partsOf(
  value: unknown,
  { item, fields = {}, unlessNull }: Shape<unknown>,
): [string, unknown, Shape<unknown>][] {
  if (unlessNull !== undefined) return partsOf(value, unlessNull)
  if (Array.isArray(value)) return item === undefined ? [] : value.map((each, i) => [`[${i}]`, each, item])
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return []
  return Object.entries(fields).map(([name, shape]) => [`.${name}`, fieldsOf(value)[name], shape])
}

function describeShape(shape: Shape<unknown>): string {
  if (shape.unlessNull !== undefined) return `null or ${describeShape(shape.unlessNull)}`
  if (shape.fields !== undefined) return `an object of the form { ${Object.keys(shape.fields).join(', ')} }`
  return shape.description ?? builtInDescriptions.get(shape) ?? 'in the format that the task describes'
}

/**
 * Builds a property that validates the messages and reports of the code under test. List it before any property that
 * reads their fields. It skips injected messages and the output of built-in nodes.
 */
export function wellFormed({
  messages = {},
  reports = {},
  rejectsOtherTypes = false,
  suspectsOtherTypes = false,
}: OutputShapes): Property {
  const messageShapes = shapesByName(messages)
  const reportShapes = shapesByName(reports)
  const knownType = record({ type: oneOf(Object.keys(messages)) })

  function checkMessages(evidence: Evidence): Violation | undefined {
    for (const { from, to, message, cause } of evidence.sent) {
      const shape = messageShapes.get(message.type) ?? (rejectsOtherTypes ? knownType : undefined)
      const mismatch = shape && findMismatch(message, shape, 'message')
      if (mismatch && isLabHandler(evidence, from, cause))
        return {
          ...violationAt(
            evidence,
            cause,
            { name: `${message.type} message`, action: `sent ${show(message)}` },
            mismatch,
          ),
          rule: 'output/message-shape',
          packet: { to, message },
        }
    }
    return undefined
  }

  function checkReports(evidence: Evidence): Violation | undefined {
    for (const { node, event: name, detail, cause } of evidence.trace.reports) {
      const shape = reportShapes.get(name)
      const mismatch = shape && findMismatch(detail, shape, 'detail')
      if (mismatch && isLabHandler(evidence, node, cause))
        return {
          ...violationAt(
            evidence,
            cause,
            { name: `'${name}' report`, action: `reported '${name}' with ${show(detail)}` },
            mismatch,
          ),
          rule: 'output/report-shape',
          report: { event: name, detail },
        }
    }
    return undefined
  }

  return {
    title: 'messages and reports have the documented fields and types',
    check(evidence) {
      const inMessage = checkMessages(evidence)
      const inReport = checkReports(evidence)
      return (inReport?.at ?? Infinity) < (inMessage?.at ?? Infinity) ? inReport : inMessage
    },
    suspect(evidence) {
      if (!suspectsOtherTypes || rejectsOtherTypes) return undefined
      const odd = evidence.sent.find(
        ({ from, message, cause }) => !messageShapes.has(message.type) && isLabHandler(evidence, from, cause),
      )
      return (
        odd &&
        `At ${ms(odd.time)} node ${odd.from} sent ${show(odd.message)}. The protocol has no such message type, so is it a typo?`
      )
    },
  }
}

function shapesByName(declared: NonNullable<OutputShapes['reports']>): Map<string, Shape<unknown>> {
  return new Map(
    Object.entries(declared).map(([name, each]) => [name, typeof each === 'function' ? each : record(each)]),
  )
}

function isLabHandler({ trace, labNodes }: Evidence, node: number, event: number): boolean {
  return labNodes?.has(node) !== false && event > 0 && trace.event(event).node === node
}

/** Quotes the incoming message too, because a handler that doesn't validate its input may have copied the bad value. */
function violationAt({ trace }: Evidence, at: number, { name, action }: OutputText, mismatch: Mismatch): Violation {
  const { expected, happened, path, wanted, actual } = mismatch
  const { time, node, kind, subject } = trace.event(at)
  const [, field = ''] = path.split(/[.[]/)
  const handled = kind === 'message' ? unwrap(subject as Message) : subject
  const input = kind === 'message' ? ` It was handling ${show(handled)}.` : ''
  return {
    sentence: {
      should: `In node ${node}'s ${name}, \`${withoutRoot(path)}\` should be ${wanted}`,
      but: `it's ${actual}`,
    },
    // A missing field may be there under another name.
    note: actual === 'undefined' ? `Node ${node} ${action}.` : describeCopy(handled, field, actual),
    mark: `invalid ${field || 'detail'}`,
    fields: [field],
    expected,
    happened: `at ${ms(time)} node ${node} ${action}, where ${happened}.${input}`,
    at,
  }
}

function describeCopy(input: unknown, field: string, actual: string): string | undefined {
  return show(fieldsOf(input)[field]) === actual ? `The handler's input had the same \`${field}\`.` : undefined
}
