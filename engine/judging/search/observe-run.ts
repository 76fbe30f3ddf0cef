import type { Millis } from '../../core/time.ts'
import type { Evidence } from '../evidence.ts'
import type { Effect, NodeEvent, Subject } from '../subject/subject.ts'

export interface HandlerCall {
  readonly node: number
  readonly time: Millis
  readonly event: NodeEvent
  readonly effects: readonly Effect[]
}

/** A run, along with the writes and timers that its trace doesn't show. */
export interface ObservedRun<E extends Evidence = Evidence> {
  readonly evidence: E
  readonly calls: readonly HandlerCall[]
}

export function observeRun<E extends Evidence>(subject: Subject, run: (subject: Subject) => E): ObservedRun<E> {
  const calls: HandlerCall[] = []
  const evidence = run({
    onNodeStart: (now, nodeOf) => subject.onNodeStart?.(now, nodeOf),
    create: (setup) => subject.create(setup),
    remove: (node) => subject.remove(node),
    call: (name, args) => subject.call(name, args),
    inspect: (node) => subject.inspect?.(node),
    measure: (node) => subject.measure?.(node),
    deliver(node, event) {
      const reply = subject.deliver(node, event)
      if (reply.ok) calls.push({ node, time: event.now, event, effects: reply.effects })
      return reply
    },
  })
  return { evidence, calls }
}
