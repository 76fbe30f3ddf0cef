import type { Millis } from '../../core/time.ts'
import type { Evidence } from '../evidence.ts'
import { forwardTo } from '../subject/forward.ts'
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
    ...forwardTo(subject),
    deliver(node, event) {
      const reply = subject.deliver(node, event)
      if (reply.ok) calls.push({ node, time: event.now, event, effects: reply.effects })
      return reply
    },
  })
  return { evidence, calls }
}
