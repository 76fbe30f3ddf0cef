import type { Address } from '../../core/address.ts'
import { copyData, NotPlainData, type Command, type Data, type Message } from '../../core/data.ts'
import type { Host, Protocol } from '../../core/host.ts'
import { findMutation } from './find-mutation.ts'
import { measureState, snapshotState, type InspectedNode } from './inspect-state.ts'
import { explainMissingGlobal } from './missing-globals.ts'
import { show } from './show.ts'
import type { NodeState, StateCollection, StateSize } from './node-state.ts'
import { SubjectHost } from './subject-host.ts'
import {
  handlerNames,
  type CallReply,
  type Effect,
  type FieldLookup,
  type NodeEvent,
  type NodeSetup,
  type Reply,
  type Subject,
  type SubjectFailure,
} from './subject.ts'
import { watchLookups } from './watch-lookups.ts'

/** A handler may have thrown because it was sending in an infinite loop. */
const maxEffectsBeforeThrow = 8

class MissingExport extends Error {
  override readonly name = 'MissingExport'
}

interface LocalNode {
  readonly host: SubjectHost
  readonly protocol: Partial<Protocol<Message, Command>>
}

/** Lets a debugger observe a {@link LocalSubject}. It affects neither the replies nor the result of `measure`. */
export interface SubjectProbe {
  /** Returns the variables that a function or an object's methods have captured. Snapshots include them. */
  readonly variablesOf: (object: object) => readonly (readonly [name: string, value: unknown])[]
  /** Called just before a handler runs. */
  readonly onHandler: (node: number, handler: object) => void
  /** Called during each call to the host, while the caller is still on the stack. */
  readonly onEffect: (node: number, effect: Effect) => void
}

/** Runs a module's exports in the current realm. It's easy to debug, but provides no isolation. */
export class LocalSubject implements Subject {
  readonly #exports: { readonly [name: string]: unknown }
  readonly #nodes = new Map<number, LocalNode>()
  readonly #probe: SubjectProbe | undefined

  constructor(exports: { readonly [name: string]: unknown }, probe?: SubjectProbe) {
    this.#exports = exports
    this.#probe = probe
  }

  create(setup: NodeSetup): Reply {
    return catchFailure(() => {
      const host = new SubjectHost(setup, this.#probe?.onEffect)
      const Class = this.#getExport<new (host: Host, options: Data) => Partial<Protocol<Message, Command>>>(
        setup.class,
        'class',
      )
      this.#nodes.set(setup.node, { host, protocol: new Class(host, copyData(setup.options, 'options')) })
      return { ok: true, effects: [] }
    })
  }

  deliver(node: number, event: NodeEvent): Reply {
    const received = event.kind === 'message' ? event.message : undefined
    const effects: Effect[] = []
    const lookups: FieldLookup[] = []
    const reply = catchFailure((): Reply => {
      const { host, protocol } = this.#nodes.get(node)!
      // Give the handler a copy, so that mutations can't affect other nodes and we can detect them.
      const copy = received === undefined ? undefined : copyData(received, 'message')
      const handler = this.#probe && protocol[handlerNames[event.kind]]
      if (typeof handler === 'function') this.#probe?.onHandler(node, handler)
      const handle = (): unknown => dispatch(protocol, event, copy)
      if (event.withStacks)
        host.collect(event.now, () => watchLookups(protocol, lookups, handle), captureStack, effects)
      else host.collect(event.now, handle, undefined, effects)
      const changed = findMutation(received, copy)
      return changed === undefined ? { ok: true, effects } : { ok: true, effects, changed }
    })
    if (!event.withStacks) return reply
    return { ...reply, lookups, effects: reply.ok ? effects : effects.slice(0, maxEffectsBeforeThrow) }
  }

  remove(node: number): void {
    this.#nodes.delete(node)
  }

  call(name: string, args: readonly Data[]): CallReply {
    return catchFailure(() => {
      const value = this.#getExport<(...args: readonly Data[]) => Data>(
        name,
        'function',
      )(...copyData(args, 'arguments'))
      return { ok: true, value: copyData(value, `the result of ${name}`) }
    })
  }

  inspect(node: number): NodeState | undefined {
    const inspected = this.#toInspected(node)
    return inspected && snapshotState(inspected)
  }

  /** Takes a snapshot of any object that holds a node's data. Returns undefined if the node doesn't exist. */
  inspectValue(node: number, value: object): StateCollection | undefined {
    const inspected = this.#toInspected(node)
    return inspected && snapshotState({ ...inspected, storage: {} }, value).fields
  }

  measure(node: number): StateSize | undefined {
    const inspected = this.#toInspected(node)
    return inspected && measureState(inspected)
  }

  /** @internal Returns the node's instance of the student's class. */
  protocolOf(node: number): Partial<Protocol<Message, Command>> | undefined {
    return this.#nodes.get(node)?.protocol
  }

  #toInspected(node: number): InspectedNode | undefined {
    const found = this.#nodes.get(node)
    if (found === undefined) return undefined
    const { host, protocol } = found
    const runtime = new Map<unknown, string>()
    runtime.set(host, '(host)').set(host.random, '(host.random)').set(host.storage, '(host.storage)')
    return { protocol, storage: host.readStorage(), runtime, capturedBy: this.#probe?.variablesOf }
  }

  #getExport<T>(name: string, kind: 'class' | 'function'): T {
    const value = this.#exports[name]
    if (typeof value === 'function') return value as T
    if (value !== undefined) throw new MissingExport(`the export ${name} must be a ${kind}, but it's ${show(value)}`)
    const names = Object.keys(this.#exports)
    const actualExports = names.length === 0 ? 'it has no exports' : `it exports ${names.join(', ')}`
    throw new MissingExport(`the file must export a ${kind} named ${name}, but ${actualExports}`)
  }
}

function captureStack(): string {
  return String(new Error().stack)
}

/** @param message The copy to pass to the handler instead of `event.message`. */
function dispatch(protocol: Partial<Protocol<Message, Command>>, event: NodeEvent, message?: Message): unknown {
  switch (event.kind) {
    case 'start':
      return protocol.onStart?.()
    case 'command':
      return requireHandler(protocol, 'onCommand')(event.command)
    case 'message':
      return requireHandler(protocol, 'onMessage')(event.from as Address, message!)
    case 'timer':
      return requireHandler(protocol, 'onTimer')(event.name, event.payload)
  }
}

function requireHandler<K extends 'onCommand' | 'onMessage' | 'onTimer'>(
  protocol: Partial<Protocol<Message, Command>>,
  name: K,
) {
  const handler = protocol[name]
  if (typeof handler !== 'function') throw new TypeError(`the class has no ${name} method`)
  return handler.bind(protocol) as NonNullable<Protocol<Message, Command>[K]>
}

function catchFailure<R extends Reply | CallReply>(
  run: () => R,
): R | { readonly ok: false; readonly error: SubjectFailure } {
  takePendingPromise() // Promises from the file's top level have already settled.
  try {
    const reply = run()
    const pending = takePendingPromise()
    return pending === undefined ? reply : { ok: false, error: pending }
  } catch (error) {
    return { ok: false, error: takePendingPromise() ?? toFailure(error) }
  }
}

/** The lab compiler makes the code store an error in this global wherever it waits for a promise. */
const pendingPromiseKey = 'peerlab:pendingPromise'

// oxlint-disable-next-line no-restricted-globals -- Only lab code writes that key, so it doesn't vary by machine.
const realm = globalThis

function takePendingPromise(): SubjectFailure | undefined {
  const error: unknown = Reflect.get(realm, pendingPromiseKey)
  if (error === undefined) return undefined
  Reflect.set(realm, pendingPromiseKey, undefined)
  const message = 'the code left a promise pending. Lab code must be synchronous, so remove async and await, or then()'
  return { ...toFailure(error), name: 'TypeError', message }
}

/** Converts any thrown value to plain strings, so that no object from student code crosses the boundary. */
function toFailure(error: unknown): SubjectFailure {
  if (!(error instanceof Error))
    return { name: 'Error', message: `the code threw a value that isn't an Error: ${show(error)}` }
  const { name, message, stack } = error
  return {
    name: String(name),
    message: explainMissingGlobal(String(message)),
    ...(error instanceof NotPlainData && { invalid: error.invalid }),
    ...(stack === undefined ? {} : { stack: String(stack) }),
  }
}
