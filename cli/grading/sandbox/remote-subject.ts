import type { SourceMapPayload } from 'node:module'
import { copyData, type Data } from '@peerlab/engine'
import {
  handlerNames,
  mapEffectStacks,
  maxDataSize,
  maxDepth,
  maxEffects,
  maxLookups,
  SubjectGone,
  type CallReply,
  type Effect,
  type FieldLookup,
  type NodeEvent,
  type NodeSetup,
  type NodeState,
  type Reply,
  type StateSize,
  type Subject,
  type SubjectFailure,
} from '@peerlab/engine/judging'
import { hideCounters } from '../../../compiler/runtime/hide-counters.ts'
import { EndlessLoop } from '../../../compiler/runtime/endless-loop.ts'
import { StorageUsage } from '../../../compiler/runtime/storage-usage.ts'
import { parseSize, parseState } from './parse-state.ts'
import { deserialize, serialize } from '../../../compiler/runtime/serialize.ts'
import { functionRealm, singleRealmFlag } from '../../../compiler/runtime/realms.ts'
import { findFrames, formatFrames } from '../../../compiler/runtime/source-positions.ts'
import type { TaskUsage } from '../../../compiler/runtime/task-usage.ts'

/** Sends a line to the sandbox and blocks until it responds. Returns undefined if the sandbox has exited. */
export type SandboxCaller = (line: string) => string | undefined

export interface RemoteOptions {
  readonly callSandbox: SandboxCaller
  /** The bundle's source map, which maps stack traces to the student's files. A module doesn't have one. */
  readonly sourceMap: SourceMapPayload | undefined
  /** Receives untrusted console output, which doesn't count toward a limit. */
  readonly onPrint: (text: string) => void
  readonly usage?: Omit<TaskUsage, 'reset'>
  /** Runs all nodes in one realm. */
  readonly together?: boolean
}

/** More than an intact sandbox prints in one call. */
const maxPrintedChars = 10_000

const emptyReply: Reply = { ok: true, effects: [] }

/**
 * Runs the code under test in a sandbox process. The sandbox's responses are untrusted, and a malformed response counts
 * as an error in that code.
 */
export class RemoteSubject implements Subject {
  readonly #options: RemoteOptions
  #hasBegun = false
  /** The nodes that exist in the sandbox. Removing a node that isn't in this set needs no round trip. */
  readonly #nodes = new Set<number>()
  readonly #storage = new StorageUsage((value) => serialize(value).length)

  constructor(options: RemoteOptions) {
    this.#options = options
  }

  /** Lowers the limit on steps per call, for all later runs in this sandbox. */
  limitSteps(steps: number): void {
    this.#request('limit', functionRealm, String(steps), () => emptyReply)
  }

  /** Loads the code once to check that it doesn't throw. */
  load(): CallReply {
    this.#begin(0)
    return this.#request('load', functionRealm, '', () => ({ ok: true, value: null }))
  }

  create(setup: NodeSetup): Reply {
    this.#begin(setup.stream[0] ?? 0)
    this.#nodes.add(setup.node)
    this.#storage.start(setup.node)
    return this.#request('create', setup.node, serialize(setup), parseReply, 'in the constructor')
  }

  deliver(node: number, event: NodeEvent): Reply {
    const read: typeof parseReply = (response, length) => {
      const reply = parseReply(response, length)
      if (reply.ok) this.#options.usage?.addOverwrite(this.#storage.add(node, reply.effects, length))
      return reply
    }
    const location = `in ${handlerNames[event.kind]}`
    const reply = this.#request(
      'deliver',
      node,
      serialize([node, event]),
      read,
      location,
      event.withStacks && parseTracing,
    )
    return event.withStacks ? mapEffectStacks(reply, (stack) => this.#mapStack(stack.slice(0, 8000))) : reply
  }

  remove(node: number): void {
    if (this.#nodes.delete(node)) this.#request('remove', node, String(node), () => emptyReply)
  }

  call(name: string, args: readonly Data[]): CallReply {
    this.#begin(0)
    const read = ({ value }: Readonly<Record<string, unknown>>): CallReply => ({
      ok: true,
      value: copyData(value as Data, `the result of ${name}`),
    })
    return this.#request('call', functionRealm, serialize([name, args]), read, `in ${name}`)
  }

  inspect(node: number): NodeState | undefined {
    return parseState(this.#readState('inspect', node))
  }

  measure(node: number): StateSize | undefined {
    return parseSize(this.#readState('measure', node))
  }

  /** Bypasses `#request`, because inspection must not add to the code's step count or console output. */
  #readState(operation: string, node: number): unknown {
    if (!this.#nodes.has(node)) return undefined
    const responseText = this.#send(`${operation} ${node} ${node}`, 'while its state was being inspected')
    try {
      return (deserialize(hideCounters(responseText)) as { readonly value?: unknown }).value
    } catch {
      return undefined
    }
  }

  /** Resets all realms on first use, so that no state carries over from an earlier run. */
  #begin(salt: number): void {
    if (this.#hasBegun) return
    this.#hasBegun = true
    this.#request('begin', salt, this.#options.together === true ? singleRealmFlag : '', () => emptyReply)
  }

  #request<R extends Reply | CallReply>(
    operation: string,
    node: number,
    text: string,
    read: (response: Readonly<Record<string, unknown>>, length: number) => R,
    location = 'at the top of the file',
    readTracing?: typeof parseTracing,
  ): R | { readonly ok: false; readonly error: SubjectFailure } {
    const responseText = this.#send(`${operation} ${node} ${text}`, location)
    try {
      const response = deserialize(responseText) as Readonly<Record<string, unknown>>
      if (typeof response['printed'] === 'string') {
        const printed = response['printed'].slice(0, maxPrintedChars)
        this.#options.usage?.addResponse(-`,"printed":${JSON.stringify(printed)}`.length)
        this.#options.onPrint(hideCounters(printed))
      }
      if (typeof response['steps'] === 'number') this.#options.usage?.addSteps(response['steps'])
      const tracing = readTracing?.(response, responseText.length)
      if (response['ok'] === true) return Object.assign(read(response, responseText.length), tracing)
      const error = this.#parseFailure(response['error'])
      if (error.name === 'EndlessLoop') throw new EndlessLoop(error, location)
      return { ok: false, error, ...tracing }
    } catch (error) {
      if (error instanceof SubjectGone) throw error
      return {
        ok: false,
        error: { name: 'Error', message: `the code returned something other than plain data: ${String(error)}` },
      }
    }
  }

  #send(line: string, location: string): string {
    try {
      const responseText = this.#options.callSandbox(line)
      if (responseText === undefined) throw new SubjectGone()
      this.#options.usage?.addResponse(responseText.length)
      return responseText
    } catch (error) {
      throw error instanceof SubjectGone ? new SubjectGone(error.offence, location) : error
    }
  }

  #parseFailure(error: unknown): SubjectFailure {
    const { name, message, stack, invalid } = error as Partial<Record<string, unknown>>
    return {
      name: toSingleLine(name, 100),
      message: hideCounters(toSingleLine(message, 2000)),
      ...(invalid !== undefined && { invalid: parseInvalidData(invalid) }),
      ...(typeof stack === 'string' ? { stack: this.#mapStack(stack.slice(0, 8000)) } : {}),
    }
  }

  /** Maps the student's frames to locations such as `gossip.ts:31:7`, and discards the rest of the untrusted text. */
  #mapStack(stack: string): string {
    const { sourceMap } = this.#options
    if (sourceMap === undefined) return /^ {4}at [\w./-]{1,200}:\d+:\d+$/m.exec(stack)?.[0] ?? ''
    return formatFrames(findFrames(stack, sourceMap))
  }
}

/** @param length The length of the serialized response. */
function parseReply({ effects, changed }: Readonly<Record<string, unknown>>, length: number): Reply {
  if (!Array.isArray(effects)) throw new TypeError('the response has no effects array')
  if (effects.length > maxEffects) throw new RangeError(`${effects.length} effects, over the limit of ${maxEffects}`)
  // We only call copyData for its error message, which identifies the invalid value.
  if (length > maxDataSize || !isPlain(effects, maxDepth))
    effects.forEach((effect, i) => copyData(effect as Data, `effect ${i}`))
  const reply = { ok: true, effects: effects as readonly Effect[] } as const
  return typeof changed === 'string' ? { ...reply, changed: toSingleLine(changed, 500) } : reply
}

/** Reads what `withStacks` adds to a reply, whether or not the handler threw. */
function parseTracing(
  { effects = [], lookups }: Readonly<Record<string, unknown>>,
  length: number,
): Pick<Reply, 'effects' | 'lookups'> {
  return {
    effects: parseReply({ effects }, length).effects ?? [],
    lookups: Array.isArray(lookups) ? lookups.slice(-maxLookups).filter(isLookup) : [],
  }
}

function isLookup(value: unknown): value is FieldLookup {
  const { field, key } = Object(value) as Partial<Record<string, unknown>>
  return typeof field === 'string' && (typeof key === 'string' || typeof key === 'number')
}

function parseInvalidData(invalid: unknown): SubjectFailure['invalid'] {
  const { path, problem, undefinedField } = Object(invalid) as Partial<Record<string, unknown>>
  return {
    path: toSingleLine(path, 1000),
    problem: toSingleLine(problem, 1000),
    ...(typeof undefinedField === 'string' && { undefinedField: toSingleLine(undefinedField, 100) }),
  }
}

/** Parsed JSON is plain data unless it contains an infinite number, a `__proto__` key, or too much nesting. */
function isPlain(value: unknown, depth: number): boolean {
  if (typeof value !== 'object' || value === null) return value !== Infinity && value !== -Infinity
  if (depth === 0) return false
  if (Array.isArray(value)) return value.every((item) => isPlain(item, depth - 1))
  if (value instanceof Uint8Array) return true
  for (const key in value) {
    if (key === '__proto__' || !isPlain((value as Readonly<Record<string, unknown>>)[key], depth - 1)) return false
  }
  return true
}

/** Truncates the text and joins its lines, so that student code can't inject lines into a report. */
function toSingleLine(value: unknown, length: number): string {
  const text = typeof value === 'string' ? value.replace(/\s*[\n\v\f\r\u0085\u2028\u2029]\s*/g, ' ') : 'Error'
  return text.length > length ? `${text.slice(0, length)} …` : text
}
