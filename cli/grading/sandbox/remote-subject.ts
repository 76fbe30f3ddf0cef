import { SourceMap, type SourceMapPayload } from 'node:module'
import { copyData, type Data } from '@peerlab/engine'
import {
  maxDataSize,
  maxDepth,
  maxEffects,
  SubjectGone,
  type CallReply,
  type Effect,
  type NodeEvent,
  type NodeSetup,
  type Reply,
  type Subject,
  type SubjectFailure,
} from '@peerlab/engine/judging'
import { ChannelAbused } from './line-channel.ts'
import { fromText, toText } from './plain-text.ts'
import { functionRealm, together } from './realms.ts'

/** Says a line to the process that runs the code and waits for its answer: undefined when that process is gone. */
export type Ask = (line: string) => string | undefined

export interface RemoteOptions {
  readonly ask: Ask
  /** Of the bundle, so that a stack names the student's own lines. */
  readonly sourceMap: SourceMapPayload
  /** Takes what the code printed: untrusted text. */
  readonly onPrint: (text: string) => void
  /** Takes how many steps an answer took. */
  readonly onSteps?: (steps: number) => void
  /** All nodes live in one realm. */
  readonly together?: boolean
}

/** The code has taken more steps than any answer needs. */
export class EndlessLoop extends SubjectGone {}

const nothing: Reply = { ok: true, effects: [] }

const handlers = { start: 'onStart', command: 'onCommand', message: 'onMessage', timer: 'onTimer' }

/** A subject in another process. Its answers may be anything: what is no answer counts as an error of the code. */
export class RemoteSubject implements Subject {
  readonly #options: RemoteOptions
  #isBegun = false
  /** The nodes that were created. Removing any other node needs no round trip. */
  readonly #nodes = new Set<number>()

  constructor(options: RemoteOptions) {
    this.#options = options
  }

  /** Has the code loaded once: whether it can be at all. */
  load(): CallReply {
    this.#begin(0)
    return this.#attempt('load', functionRealm, '', () => ({ ok: true, value: null }))
  }

  create(setup: NodeSetup): Reply {
    this.#begin(setup.stream[0] ?? 0)
    this.#nodes.add(setup.node)
    return this.#attempt('create', setup.node, toText(setup), replyOf, 'in the constructor')
  }

  deliver(node: number, event: NodeEvent): Reply {
    return this.#attempt('deliver', node, toText([node, event]), replyOf, `in ${handlers[event.kind]}`)
  }

  remove(node: number): void {
    if (this.#nodes.delete(node)) this.#attempt('remove', node, String(node), () => nothing)
  }

  call(name: string, args: readonly Data[]): CallReply {
    this.#begin(0)
    const read = ({ value }: Readonly<Record<string, unknown>>): CallReply => ({
      ok: true,
      value: copyData(value as Data, `the result of ${name}`),
    })
    return this.#attempt('call', functionRealm, toText([name, args]), read, `in ${name}`)
  }

  /** Nothing of an earlier run is left: all realms are new. */
  #begin(salt: number): void {
    if (this.#isBegun) return
    this.#isBegun = true
    this.#attempt('begin', salt, this.#options.together === true ? together : '', () => nothing)
  }

  #attempt<R extends Reply | CallReply>(
    what: string,
    node: number,
    text: string,
    read: (answer: Readonly<Record<string, unknown>>, length: number) => R,
    place = 'at the top of the file',
  ): R | { readonly ok: false; readonly error: SubjectFailure } {
    const said = this.#ask(`${what} ${node} ${text}`, place)
    try {
      const answer = fromText(said) as Readonly<Record<string, unknown>>
      if (typeof answer['printed'] === 'string') this.#options.onPrint(answer['printed'])
      if (typeof answer['steps'] === 'number') this.#options.onSteps?.(answer['steps'])
      if (answer['ok'] === true) return read(answer, said.length)
      const error = this.#failureOf(answer['error'])
      if (error.name === 'EndlessLoop') throw new EndlessLoop(`${error.message}${placeOf(error)}`, place)
      return { ok: false, error }
    } catch (error) {
      if (error instanceof SubjectGone) throw error
      return {
        ok: false,
        error: { name: 'Error', message: `the result of the code is not plain data: ${String(error)}` },
      }
    }
  }

  #ask(line: string, place: string): string {
    try {
      const said = this.#options.ask(line)
      if (said !== undefined) return said
    } catch (error) {
      if (error instanceof ChannelAbused) throw new SubjectGone(error.message, place)
      throw error
    }
    throw new SubjectGone(undefined, place)
  }

  #failureOf(error: unknown): SubjectFailure {
    const { name, message, stack } = error as Partial<Record<string, unknown>>
    return {
      name: shortened(name, 100),
      message: shortened(message, 2000),
      ...(typeof stack === 'string' ? { stack: this.#inSources(stack.slice(0, 8000)) } : {}),
    }
  }

  /** The places of a stack, where the student wrote them: `gossip.ts:31:7`. All else in it is a text of anybody's. */
  #inSources(stack: string): string {
    const map = new SourceMap(this.#options.sourceMap)
    return [...stack.matchAll(/lab\.js:(\d+):(\d+)/g)]
      .map(([, line, column]) => map.findEntry(Number(line) - 1, Number(column) - 1))
      .filter((entry) => 'originalSource' in entry)
      .map((entry) => `    at ${entry.originalSource}:${entry.originalLine + 1}:${entry.originalColumn + 1}`)
      .join('\n')
  }
}

/** @param length of the answer's text */
function replyOf({ effects, changed }: Readonly<Record<string, unknown>>, length: number): Reply {
  if (!Array.isArray(effects)) throw new TypeError('it answered without effects')
  if (effects.length > maxEffects) throw new RangeError(`${effects.length} effects, over the limit of ${maxEffects}`)
  // The copy is only made for its error, which says what is wrong and where.
  if (length > maxDataSize || !isPlain(effects, maxDepth))
    effects.forEach((effect, i) => copyData(effect as Data, `effect ${i}`))
  const reply = { ok: true, effects: effects as readonly Effect[] } as const
  return typeof changed === 'string' ? { ...reply, changed: shortened(changed, 500) } : reply
}

/** Parsed JSON is plain data, unless it has an infinite number, too many levels, or a key `__proto__`. */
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

/** The student's line at which it was thrown: `, at gossip.ts:31`. */
export function placeOf({ stack = '' }: SubjectFailure): string {
  const [, place] = /^ {4}at (.+):\d+$/m.exec(stack) ?? []
  return place === undefined ? '' : `, at ${place}`
}

/** One line: a text of the code's must not add lines to a report. */
function shortened(value: unknown, length: number): string {
  const text = typeof value === 'string' ? value.replace(/\s*[\n\v\f\r\u0085\u2028\u2029]\s*/g, ' ') : 'Error'
  return text.length > length ? `${text.slice(0, length)} …` : text
}
