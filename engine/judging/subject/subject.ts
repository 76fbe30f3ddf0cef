import type { Command, Data, InvalidData, Message } from '../../core/data.ts'
import type { NodeLookup } from '../../core/substitute.ts'
import type { Millis } from '../../core/time.ts'
import type { NodeState, StateSize } from './node-state.ts'

/**
 * The interface to the code under test, which exports protocol classes or plain functions. Only plain data crosses it,
 * so the code can run in this realm, a worker, or another process, and the checks never hold an object that it created.
 */
export interface Subject {
  /**
   * A simulation calls this before `create`, so that console output can be labeled. `nodeOf` maps an address to its
   * node index or to -1, and lab code never sees it. A wrapper around another `Subject` should forward this call.
   */
  onNodeStart?(now: Millis, nodeOf: NodeLookup | undefined): void
  /** Creates a node from an exported class. */
  create(setup: NodeSetup): Reply
  /** Runs a node's handler for one event to completion. */
  deliver(node: number, event: NodeEvent): Reply
  /** Discards a node and its in-memory state, as a crash would. */
  remove(node: number): void
  /** Calls an exported function. */
  call(name: string, args: readonly Data[]): CallReply
  /**
   * Takes a snapshot of a node's state, without running its getters or affecting the run. Returns undefined if the node
   * doesn't exist, for example after a crash.
   */
  inspect?(node: number): NodeState | undefined
  /** Measures a node's state. It's much cheaper than `inspect`, and returns undefined in the same cases. */
  measure?(node: number): StateSize | undefined
}

export interface NodeSetup {
  /** The name of the exported class. */
  readonly class: string
  /** Identifies the node in later calls. */
  readonly node: number
  readonly address: number
  readonly neighbors: readonly number[]
  /** The initial state of the node's random number generator, as four 32-bit words. */
  readonly stream: readonly number[]
  /** The initial contents of the node's storage. */
  readonly storage: readonly (readonly [key: string, value: Data])[]
  /** The constructor's second argument, after the host. */
  readonly options: Data
}

export type NodeEvent = {
  /** Asks for a `stack` on the handler's effects, for its `lookups`, and for its effects even if it throws. */
  readonly withStacks?: true
} & (
  | { readonly kind: 'start'; readonly now: Millis }
  | { readonly kind: 'command'; readonly now: Millis; readonly command: Command }
  | { readonly kind: 'message'; readonly now: Millis; readonly from: number; readonly message: Message }
  | { readonly kind: 'timer'; readonly now: Millis; readonly name: string; readonly payload?: Data }
)

export const handlerNames = { start: 'onStart', command: 'onCommand', message: 'onMessage', timer: 'onTimer' } as const

/** A call that a handler made to its host. */
export type Effect = {
  /** The stack trace of the call, if the event asked for it. */
  readonly stack?: string
} & (
  | { readonly do: 'send'; readonly to: number; readonly message: Message }
  | { readonly do: 'set-timer'; readonly name: string; readonly delay: Millis; readonly payload?: Data }
  | { readonly do: 'cancel-timer'; readonly name: string }
  | { readonly do: 'report'; readonly event: string; readonly detail?: Data }
  | { readonly do: 'store'; readonly key: string; readonly value: Data }
  | { readonly do: 'forget'; readonly key: string }
)

export interface SubjectFailure {
  readonly name: string
  readonly message: string
  /** Set if the code sent, stored, or returned something other than plain data. */
  readonly invalid?: InvalidData | undefined
  /** The stack trace, if one is available. */
  readonly stack?: string
}

/** A call to `has`, `get`, or `delete` on a Map or a Set in one of a node's fields. */
export interface FieldLookup {
  readonly field: string
  readonly key: string | number
  readonly isDeletion?: boolean
}

export const maxLookups = 50

export type Reply = {
  /** The handler's latest lookups, oldest first, if the event asked for them. */
  readonly lookups?: readonly FieldLookup[]
} & (
  | {
      readonly ok: true
      readonly effects: readonly Effect[]
      /** Set if the handler mutated the message it received, as in `.ttl: 4 → 3`. */
      readonly changed?: string
    }
  | { readonly ok: false; readonly error: SubjectFailure; readonly effects?: readonly Effect[] }
)

export type CallReply =
  | { readonly ok: true; readonly value: Data }
  | { readonly ok: false; readonly error: SubjectFailure }

/** The maximum number of effects per handler call. We treat more than this as an infinite loop. */
export const maxEffects = 10_000

/** Rewrites the stack traces of a reply's effects, for example to apply a source map. */
export function mapEffectStacks(reply: Reply, map: (stack: string) => string): Reply {
  if (reply.effects === undefined) return reply
  const effects = reply.effects.map((effect) => ({
    ...effect,
    stack: typeof effect?.stack === 'string' ? map(effect.stack) : '',
  }))
  return { ...reply, effects }
}
