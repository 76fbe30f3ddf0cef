import type { Run, RunSpec } from '@peerlab/engine'
import { scriptedNodes, type NodeState, type StateCollection } from '@peerlab/engine/judging'
import type { LoadedLab } from '../loaded-lab.ts'
import { Causality, type Moment } from './causality.ts'
import { actionsOf, errorOf, formatMs, inputOf, timersAfter, titleOf, type Action } from './describe-call.ts'
import { ValueFormatter } from './format-value.ts'
import { replay, type HandlerCall } from './replay.ts'
import { messagesOf, shortenIds } from './short-ids.ts'
import { capturedRows, diffRows, type StateRow } from './state-rows.ts'
import { Tracer, type CallTrace, type SourceLine, type SourceRange } from './tracer.ts'

/** One of a node's events, as listed in its timeline. */
export interface NodeStep extends Moment {
  readonly title: string
  readonly hasThrown: boolean
}

/** What a handler received and did, and the state that it left behind. */
export interface StepDetail {
  readonly input: StateRow | undefined
  readonly isMessage: boolean
  /** The event that sent the message or set the timer. */
  readonly cause: Moment | undefined
  readonly actions: readonly Action[]
  readonly logs: readonly string[]
  readonly error: string | undefined
  readonly isDown: boolean
  readonly state: { readonly [section in keyof NodeState | 'captured' | 'timers']: readonly StateRow[] }
  /** Identifies the version of the code that the line numbers refer to. */
  readonly sourceHash: string
  readonly handler: SourceRange | undefined
  readonly throwSite: SourceLine | undefined
}

/** The debugger position that a failure link specifies. A link may specify only a time. */
export interface StartHint {
  readonly time?: number | undefined
  readonly node?: number | undefined
  readonly event?: number | undefined
}

/** Stops a message storm or an endless timer loop. */
export const maxDebugEvents = 100_000

/**
 * One replay captures this many steps on either side of the requested step, so most requests don't need another replay.
 */
const snapshotRadius = 20

const empty: StateCollection = { kind: 'object', name: '', size: 0, entries: [] }

/**
 * Supplies the debugger's data for one run. Handler calls are recorded once, but state snapshots are taken on demand by
 * replaying the run, which is deterministic.
 */
export class DebugSession {
  readonly #spec: RunSpec
  readonly #sourceHash: string
  readonly #loadLab: (tracer: Tracer) => Promise<LoadedLab>
  readonly #causality: Causality
  readonly #calls = new Map<number, HandlerCall[]>()
  readonly #format: ValueFormatter
  #snapshots = { node: -1, byIndex: new Map<number, CallTrace | undefined>() }

  /**
   * @param lab a freshly loaded copy of the code
   * @param loadLab loads the debugger's copy afresh, so that module variables don't carry over between replays
   */
  constructor(
    spec: RunSpec,
    lab: LoadedLab,
    loadLab: (tracer: Tracer) => Promise<LoadedLab>,
    onSlice: (run: Run) => void,
  ) {
    this.#spec = spec
    this.#causality = new Causality(scriptedNodes(spec))
    this.#sourceHash = lab.code
    this.#loadLab = loadLab
    const onCall = (call: HandlerCall): boolean => {
      if (!this.#calls.has(call.node)) this.#calls.set(call.node, [])
      this.#calls.get(call.node)!.push(call)
      return false
    }
    const nodeOf = replay(spec, lab, { maxEvents: maxDebugEvents, observer: this.#causality, onCall, onSlice })
    this.#format = new ValueFormatter(nodeOf, shortenIds([...this.#calls.values()].flat().flatMap(messagesOf)))
  }

  /** The nodes that run the student's code. */
  get nodes(): number[] {
    return [...this.#calls.keys()].sort((a, b) => a - b)
  }

  /**
   * Finds the event at which to open the debugger: the latest event of the hinted node, or else of any node that runs
   * the student's code. If the hint has no time or node, returns the event that threw, or else the first event.
   */
  findStart({ time, node, event }: StartHint): Moment | undefined {
    const all = [...this.#calls.values()].flat().sort((a, b) => a.event - b.event)
    const calls = this.#calls.get(node ?? -1) ?? all
    const found =
      time === undefined && node === undefined
        ? (all.find(({ reply }) => !reply.ok) ?? all[0])
        : (calls.findLast((call) => call.time <= (time ?? Infinity) && call.event <= (event ?? Infinity)) ?? calls[0])
    return found && { node: found.node, event: found.event, time: found.time }
  }

  stepsOf(node: number): NodeStep[] {
    return (this.#calls.get(node) ?? []).map((call) => {
      const { event, time, reply } = call
      return { node, event, time, title: titleOf(call, this.#format), hasThrown: !reply.ok }
    })
  }

  /** @param index a position in `stepsOf(node)` */
  async detailOf(node: number, index: number, onSlice: (run: Run) => void): Promise<StepDetail> {
    const calls = this.#calls.get(node) ?? []
    const call = calls[index]
    if (call === undefined)
      throw new RangeError(`node ${node} has ${calls.length} events, so there's no event ${index}`)
    const { node: cachedNode, byIndex } = this.#snapshots
    if (cachedNode !== node || !byIndex.has(index) || !byIndex.has(index - 1)) await this.#capture(node, index, onSlice)
    const before = this.#snapshots.byIndex.get(index - 1)
    const after = this.#snapshots.byIndex.get(index)
    const format = this.#format
    const rows = (section: keyof NodeState): StateRow[] =>
      diffRows(before?.state?.[section], after?.state?.[section] ?? empty, format)
    const timers = (count: number): StateCollection => {
      const due = [...timersAfter(calls.slice(0, count))].sort(([, a], [, b]) => a - b)
      const entries = due.map(([name, time]) => [name, { kind: 'text', text: `due at ${formatMs(time)}` }] as const)
      return { ...empty, size: entries.length, entries }
    }
    const actions = actionsOf(call, this.#causality.sentBy(call.event), format)
    return {
      input: inputOf(call, format),
      isMessage: call.input?.kind === 'message',
      cause:
        call.input?.kind === 'message' || call.input?.kind === 'timer'
          ? this.#causality.causeOf(call.event)
          : undefined,
      actions: actions.map((action, i) => ({ ...action, site: after?.callSites?.[i] })),
      logs: call.logs.map((line) => format.text(line)),
      error: errorOf(call, format, after?.throwSite),
      isDown: call.input === undefined,
      sourceHash: this.#sourceHash,
      handler: after?.handler,
      throwSite: after?.throwSite,
      state: {
        captured: capturedRows(before?.callbacks, after?.callbacks ?? empty, format),
        fields: rows('fields').filter(({ text }) => text !== '(host)'),
        variables: rows('variables'),
        storage: rows('storage'),
        timers: diffRows(timers(index), timers(index + 1), format),
      },
    }
  }

  async #capture(node: number, index: number, onSlice: (run: Run) => void): Promise<void> {
    const tracer = new Tracer()
    const lab = await this.#loadLab(tracer)
    const byIndex = new Map<number, CallTrace | undefined>([[-1, undefined]])
    if (index <= snapshotRadius) tracer.tracedNode = node
    let count = 0
    const onCall = (call: HandlerCall): boolean => {
      if (call.node !== node) return false
      if (count >= index - snapshotRadius) {
        tracer.tracedNode = node
        const trace = tracer.traceCall(node, call.reply) ?? { state: lab.subject.inspect?.(node) }
        // A WebAssembly node loses its memory when it fails, so we show its state from before the call.
        const state = trace.state ?? (call.reply.ok ? undefined : byIndex.get(count - 1)?.state)
        // A crash erases everything but storage.
        byIndex.set(
          count,
          state && call.input === undefined ? { state: { ...state, fields: empty } } : { ...trace, state },
        )
      }
      return ++count > index + snapshotRadius
    }
    replay(this.#spec, lab, { maxEvents: maxDebugEvents, onCall, onSlice })
    this.#snapshots = { node, byIndex }
  }
}
