import type { Replay } from '../debug/replay-failure.ts'
import type { SubjectOperation } from '../debug/subject-recorder.ts'
import type { NodeState } from '../subject/node-state.ts'
import type { Effect, NodeEvent, Subject } from '../subject/subject.ts'

/** One call of a node's handler. */
export interface HandlerCall {
  /** The event's position in the trace. */
  readonly event: number
  readonly input: NodeEvent
}

/** Keeps the snapshots of one pass well below the grader's limit on replies. */
const maxSnapshotChars = 8e6

/** Answers questions about one node's past by feeding its recorded inputs to a fresh instance of the code. */
export class NodeHistory {
  /** Oldest first. */
  readonly calls: readonly HandlerCall[]
  readonly #node: number
  readonly #steps: readonly { readonly event: number; readonly operation: SubjectOperation }[]
  readonly #createSubject: () => Promise<Subject>

  constructor(
    { operations, events }: Pick<Replay, 'operations' | 'events'>,
    node: number,
    createSubject: () => Promise<Subject>,
  ) {
    this.#node = node
    this.#createSubject = createSubject
    this.#steps = operations.flatMap((operation, i) =>
      operation.kind !== 'call' && operation.node === node ? { operation, event: events[i]! } : [],
    )
    this.calls = this.#steps.flatMap(({ operation, event }) =>
      operation.kind === 'deliver' ? { event, input: operation.event } : [],
    )
  }

  /** Returns the state after each of these calls, oldest first, or undefined if it's unreadable or too large. */
  async statesAfter(calls: readonly HandlerCall[]): Promise<NodeState[] | undefined> {
    const subject = await this.#createSubject()
    const states: NodeState[] = []
    let chars = 0
    for (const input of this.#inputsFor(subject)) {
      if (states.length === calls.length) break
      subject.deliver(this.#node, input)
      if (input !== calls[states.length]!.input) continue
      const state = subject.inspect?.(this.#node)
      if (state === undefined || chars > maxSnapshotChars) return undefined
      chars += JSON.stringify(state).length
      states.push(state)
    }
    return states
  }

  /** Returns a call's effects, with stack traces. */
  async traceEffects(call: HandlerCall): Promise<readonly Effect[]> {
    const subject = await this.#createSubject()
    for (const input of this.#inputsFor(subject)) {
      if (input === call.input) break
      subject.deliver(this.#node, input)
    }
    const reply = subject.deliver(this.#node, { ...call.input, withStacks: true })
    return reply.ok ? reply.effects : []
  }

  /** Yields the node's inputs, and starts or restarts the node where the run did. */
  *#inputsFor(subject: Subject): Generator<NodeEvent> {
    for (const { operation } of this.#steps) {
      if (operation.kind === 'create') subject.create(operation.setup)
      else if (operation.kind === 'deliver') yield operation.event
      else subject.remove(this.#node)
    }
  }
}
