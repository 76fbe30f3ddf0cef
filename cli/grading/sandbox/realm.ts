/**
 * The runtime that shares a realm with student code. The realm has no access to the process, files, clock, or
 * randomness. Only strings and bytes cross its boundary, so code that tampers with the realm can only harm itself.
 *
 * This file is bundled into a script that evaluates to {@link begin}.
 */
import 'fast-text-encoding'
import type { Data } from '@peerlab/engine'
import {
  ConsoleBudget,
  explainMissingGlobal,
  LocalSubject,
  type NodeEvent,
  type NodeSetup,
} from '@peerlab/engine/judging'
import { stepCounterName } from './step-name.ts'
import { restrictGlobals } from '../../../compiler/labs/restrict-globals.ts'
import type { HostBase64 } from './host-base64.ts'
import { allocateDecoded, type Base64Codec } from './base64.ts'
import { lockBuiltins } from './lock-builtins.ts'
import { deserialize, serialize } from './serialize.ts'

/**
 * The limit on loop iterations and function calls per handler. The reference solutions need less than 1% of this limit.
 */
let maxSteps = 100_000_000

/** Thrown when the code exceeds the step limit. */
class EndlessLoop extends Error {
  override readonly name = 'EndlessLoop'
}

const consoleBudget = new ConsoleBudget()
let subject: LocalSubject | undefined
let printed = ''
let steps = 0
let stepLimitError: EndlessLoop | undefined

let hostCodec: HostBase64

/** Called once, before the student's code loads. `stepLimit` can only lower the limit. */
export function begin(codec: HostBase64, stepLimit = Infinity): typeof handle {
  maxSteps = Math.min(maxSteps, stepLimit)
  hostCodec = codec
  return handle
}

const base64: Base64Codec = {
  encode: (bytes) => callHost(() => hostCodec.encode(bytes)),
  decode(text) {
    const bytes = allocateDecoded(text)
    callHost(() => hostCodec.decodeInto(text, bytes))
    return bytes
  },
}

/** An exception from the host process belongs to the host's realm, so we must not let student code catch it. */
function callHost<T>(call: () => T): T {
  try {
    return call()
  } catch {
    throw new RangeError("couldn't convert the bytes, or the stack overflowed")
  }
}

/** Handles a serialized request and returns a serialized response. */
function handle(operation: string, text: string, thrown?: unknown): string {
  try {
    const response = execute(operation, text, thrown)
    return serializeResponse(stepLimitError === undefined ? response : errorResponse(toFailure(stepLimitError)))
  } catch (error) {
    // Reading an error's properties can run getters, which can also exceed the step limit.
    if (stepLimitError === undefined) throw error
    return serializeResponse(errorResponse({ name: stepLimitError.name, message: stepLimitError.message }))
  } finally {
    printed = ''
    consoleBudget.beginCall()
    steps = 0
    stepLimitError = undefined
  }
}

/** Mutates `response`, because object spread is slow in a new realm. */
function serializeResponse(response: { steps?: number; printed?: string }): string {
  response.steps = steps
  if (printed !== '') response.printed = printed
  return serialize(response, base64)
}

/** Once the limit is exceeded, every later call throws too, so the code can't continue by catching the error. */
function step(): void {
  if (++steps <= maxSteps) return
  stepLimitError ??= new EndlessLoop(`exceeded ${maxSteps / 1e6} million steps`)
  throw stepLimitError
}

function execute(operation: string, text: string, thrown: unknown): object {
  switch (operation) {
    case 'loaded':
      subject = new LocalSubject((globalThis as { readonly lab?: Readonly<Record<string, unknown>> }).lab ?? {})
      return { ok: true, effects: [] }
    case 'load':
      return { ok: true, value: null }
    case 'threw':
      return errorResponse(toFailure(thrown))
    case 'create':
      return subject!.create(deserialize(text, base64) as NodeSetup)
    case 'deliver': {
      // Array destructuring would use an iterator. See lockBuiltins.
      const { 0: node, 1: event } = deserialize(text, base64) as [number, NodeEvent]
      return subject!.deliver(node, event)
    }
    case 'remove':
      subject!.remove(Number(text))
      return { ok: true, effects: [] }
    case 'inspect':
      return { ok: true, value: subject!.inspect(Number(text)) ?? null }
    case 'measure':
      return { ok: true, value: subject!.measure(Number(text)) ?? null }
    case 'call': {
      const { 0: name, 1: args } = deserialize(text, base64) as [string, readonly Data[]]
      return subject!.call(name, args)
    }
    default:
      throw new RangeError(`unknown operation ${operation}`)
  }
}

function errorResponse(error: object): object {
  return { ok: false, error }
}

function toFailure(error: unknown): object {
  if (!(error instanceof Error)) return { name: 'Error', message: `the code threw a value that isn't an Error` }
  const { name, message, stack } = error
  return { name: String(name), message: explainMissingGlobal(String(message)), stack: String(stack) }
}

restrictGlobals((text) => (printed += `${text}\n`), consoleBudget, step)
lockBuiltins()
Object.defineProperty(globalThis, stepCounterName, { value: step })
// For the body of a `with` statement. See count-steps.ts.
Object.defineProperty(Boolean.prototype, stepCounterName, { value: step })
