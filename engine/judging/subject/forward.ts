import type { Subject } from './subject.ts'

/** Returns a plain object that forwards every call, so that a wrapper can spread it and replace a few methods. */
export function forwardTo(subject: Subject): Subject {
  return {
    onNodeStart: (now, nodeOf) => subject.onNodeStart?.(now, nodeOf),
    create: (setup) => subject.create(setup),
    deliver: (node, event) => subject.deliver(node, event),
    remove: (node) => subject.remove(node),
    call: (name, args) => subject.call(name, args),
    ...(subject.inspect && { inspect: (node) => subject.inspect!(node) }),
    ...(subject.measure && { measure: (node) => subject.measure!(node) }),
  }
}
