import type { Address } from '../../core/address.ts'
import { copyData, type Data, type Message, type NotPlainData } from '../../core/data.ts'
import type { Millis } from '../../core/time.ts'
import { describe } from '../../core/validation.ts'
import { measureState, snapshotState, type InspectedNode } from '../subject/inspect-state.ts'
import { stateLimits, type NodeState, type StateSize } from '../subject/node-state.ts'
import { Placeholder } from '../subject/read-object.ts'
import { SubjectHost } from '../subject/subject-host.ts'
import type { CallReply, NodeEvent, NodeSetup, Reply, Subject, SubjectFailure } from '../subject/subject.ts'
import { Exchange } from './exchange.ts'
import { stackAt } from './failures.ts'
import type { Guest } from './instance-pool.ts'
import { encodeText } from './platform.ts'
import { decodeState, decodeValue, encodeValue } from './values.ts'
import type { WasmProgram } from './wasm-program.ts'

export interface WasmSubjectOptions {
  /** Receives a call's console output, without a final newline, before that call returns. It's untrusted. */
  readonly onPrint?: (text: string) => void
  /** Receives the number of steps that each call took. */
  readonly onSteps?: (steps: number) => void
}

interface WasmNode {
  readonly guest: Guest
  readonly host: SubjectHost
  /** A failure leaves the memory in an unknown state, so the node repeats it for every later event. */
  failure: SubjectFailure | undefined
}

/** Runs a WebAssembly module in this thread, with a separate memory for each node and limits on steps and memory. */
export class WasmSubject implements Subject {
  readonly #program: WasmProgram
  readonly #options: WasmSubjectOptions
  readonly #nodes = new Map<number, WasmNode>()
  /** Handles direct function calls, which don't belong to a node. */
  #functionGuest: Guest | undefined
  #grownPages = 0

  constructor(program: WasmProgram, options: WasmSubjectOptions = {}) {
    this.#program = program
    this.#options = options
  }

  create(setup: NodeSetup): Reply {
    const { node: index, address, neighbors, stream, storage, options } = setup
    this.remove(index)
    const node: WasmNode = { guest: this.#newGuest(), host: new SubjectHost(setup), failure: undefined }
    this.#nodes.set(index, node)
    const words = stream.slice(0, 4).map((word) => word >>> 0)
    const request = { kind: 'create', class: setup.class, address, neighbors, stream: words, storage, options }
    node.failure = this.#handle(node.guest, exchangeFor(request))
    return node.failure === undefined ? { ok: true, effects: [] } : { ok: false, error: node.failure }
  }

  deliver(index: number, event: NodeEvent): Reply {
    const node = this.#nodes.get(index)
    if (node === undefined) return { ok: false, error: { name: 'Error', message: `node ${index} doesn't exist` } }
    const { guest, host } = node
    const { kind, ...fields } = event
    let effect: unknown
    const exchange = exchangeFor({ kind, ...fields }, event.now, (text) =>
      applyEffect(host, (effect = decodeValue(text))),
    )
    const captureStack = event.withStacks && ((): string => callSiteOf(effect))
    const effects = host.collect(event.now, () => void (node.failure ??= this.#handle(guest, exchange)), captureStack)
    return node.failure === undefined ? { ok: true, effects } : { ok: false, error: node.failure }
  }

  remove(index: number): void {
    const node = this.#nodes.get(index)
    if (node !== undefined) this.#release(node.guest)
    this.#nodes.delete(index)
  }

  call(name: string, args: readonly Data[]): CallReply {
    const exchange = exchangeFor({ kind: 'call', name, args })
    const error = this.#handle((this.#functionGuest ??= this.#newGuest()), exchange)
    if (error !== undefined) return { ok: false, error }
    try {
      const value = exchange.result === undefined ? undefined : decodeValue(exchange.result)
      return { ok: true, value: copyData(value as Data, `the result of ${name}`) }
    } catch (problem) {
      const error = problem as NotPlainData
      return { ok: false, error: { name: error.name, message: error.message, invalid: error.invalid } }
    }
  }

  inspect(index: number): NodeState | undefined {
    const inspected = this.#toInspected(index)
    return inspected && snapshotState(inspected)
  }

  measure(index: number): StateSize | undefined {
    const inspected = this.#toInspected(index)
    if (inspected?.protocol === tooLarge) return { entries: stateLimits.measuredEntries, bytes: 0 }
    return inspected && measureState(inspected)
  }

  /** Removes every node, so that the program's next subject can reuse their instances. */
  dispose(): void {
    for (const index of this.#nodes.keys()) this.remove(index)
    if (this.#functionGuest !== undefined) this.#release(this.#functionGuest)
  }

  #newGuest(): Guest {
    return { pages: this.#program.pool.initialPages }
  }

  /** Resets the guest to the program's initial state. */
  #release(guest: Guest): void {
    const { pool } = this.#program
    pool.release(guest)
    this.#grownPages -= guest.pages - pool.initialPages
    guest.pages = pool.initialPages
  }

  #handle(guest: Guest, exchange: Exchange): SubjectFailure | undefined {
    const previousPages = guest.pages
    const failure = this.#program.handle(guest, exchange, this.#grownPages)
    this.#grownPages += guest.pages - previousPages
    if (failure !== undefined) this.#release(guest)
    const { printed, steps } = exchange
    if (printed !== undefined) this.#options.onPrint?.(printed)
    this.#options.onSteps?.(steps)
    return failure
  }

  #toInspected(index: number): InspectedNode | undefined {
    const node = this.#nodes.get(index)
    if (node === undefined || node.failure !== undefined) return undefined
    return { protocol: this.#readFields(node), storage: node.host.readStorage(), runtime: new Map() }
  }

  /** Asks a copy of the node, because even reading its state allocates memory and can reorder a Go map. */
  #readFields({ guest, host }: WasmNode): object {
    const { pool } = this.#program
    const copy = pool.clone(guest)
    const exchange = exchangeFor({ kind: 'inspect' }, host.now)
    const error = this.#program.handle(copy, exchange, 0)
    pool.release(copy)
    if (error?.name === 'EndlessLoop' || error?.name === 'OutOfMemory') return tooLarge
    if (error !== undefined) return unavailable(`${error.name}: ${error.message}`)
    try {
      const state = decodeState(exchange.result ?? '{}')
      const isStruct = typeof state === 'object' && state !== null && !(state instanceof Placeholder)
      return isStruct ? state : state === null ? {} : { state }
    } catch (problem) {
      return unavailable((problem as Error).message)
    }
  }
}

function exchangeFor(request: object, now?: Millis, onEffect?: (text: string) => void): Exchange {
  return new Exchange(encodeText(encodeValue(request)), now, onEffect)
}

function callSiteOf(effect: unknown): string {
  const { file, line } = Object(effect) as Readonly<Record<string, unknown>>
  return stackAt(file, line).stack ?? ''
}

function unavailable(reason: string): object {
  return { state: new Placeholder(`(not available: ${reason})`) }
}

/** The fields of a node that reached a limit while listing them. If they counted as empty, the worst leaks would pass. */
const tooLarge = unavailable('the state is too large to list')

/** The host validates every field, just as it does for calls from TypeScript. */
function applyEffect(host: SubjectHost, effect: unknown): void {
  const fields = Object(effect) as Readonly<Record<string, unknown>>
  switch (fields['do']) {
    case 'send':
      return host.send(fields['to'] as Address, fields['message'] as Message)
    case 'set-timer':
      return host.setTimer(fields['name'] as string, fields['delay'] as Millis, fields['payload'] as Data | undefined)
    case 'cancel-timer':
      return host.cancelTimer(fields['name'] as string)
    case 'report':
      return host.report(fields['event'] as string, fields['detail'] as Data | undefined)
    case 'store':
      return host.storage.set(fields['key'] as string, fields['value'] as Data)
    case 'forget':
      if (typeof fields['key'] !== 'string') throw new TypeError('forget: the key must be a string')
      return host.storage.delete(fields['key'])
    default:
      throw new TypeError(`the module emitted an unknown effect, ${describe(fields['do'])}`)
  }
}
