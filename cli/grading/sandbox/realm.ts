/**
 * The runtime that shares a realm with student code. The realm has no access to the process, files, clock, or
 * randomness. Only strings and bytes cross its boundary, so code that tampers with the realm can only harm itself.
 *
 * This file is bundled into a script that evaluates to {@link begin}.
 */
import type { Data } from '@peerlab/engine'
import { explainMissingGlobal, LocalSubject, type NodeEvent, type NodeSetup } from '@peerlab/engine/judging'
import { endCall, meter, prepareRealm } from '../../../compiler/runtime/call-meter.ts'
import { deserialize, serialize } from '../../../compiler/runtime/serialize.ts'
import type { HostCodecs } from './host-codecs.ts'
import { createTextCodecs } from './text-codecs.ts'

let subject: LocalSubject | undefined
let hostCodecs: HostCodecs

/** Called once, before the student's code loads. `stepLimit` can only lower the limit. */
export function begin(codecs: HostCodecs, stepLimit = Infinity): typeof handle {
  meter.maxSteps = Math.min(meter.maxSteps, stepLimit)
  hostCodecs = codecs
  return handle
}

/** An exception from the host process belongs to the host's realm, so we must not let student code catch it. */
function callHost<T>(call: (host: HostCodecs) => T): T {
  try {
    return call(hostCodecs)
  } catch {
    throw new RangeError("couldn't convert the bytes, or the stack overflowed")
  }
}

/** Handles a serialized request and returns a serialized response. */
function handle(operation: string, text: string, thrown?: unknown): string {
  try {
    const response = execute(operation, text, thrown)
    return serializeResponse(meter.error === undefined ? response : errorResponse(toFailure(meter.error)))
  } catch (error) {
    // Reading an error's properties can run getters, which can also exceed the step limit.
    if (meter.error === undefined) throw error
    return serializeResponse(errorResponse({ name: meter.error.name, message: meter.error.message }))
  } finally {
    endCall()
  }
}

/** Mutates `response`, because object spread is slow in a new realm. */
function serializeResponse(response: { steps?: number; printed?: string }): string {
  response.steps = meter.steps
  if (meter.printed !== '') response.printed = meter.printed
  return serialize(response)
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
      return subject!.create(deserialize(text) as NodeSetup)
    case 'deliver': {
      // Array destructuring would use an iterator. See lockBuiltins.
      const { 0: node, 1: event } = deserialize(text) as [number, NodeEvent]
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
      const { 0: name, 1: args } = deserialize(text) as [string, readonly Data[]]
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

Object.assign(globalThis, createTextCodecs(callHost))
prepareRealm()
