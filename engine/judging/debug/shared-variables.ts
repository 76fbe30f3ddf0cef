import { isCollection } from '../history/find-item.ts'
import type { StateValue } from '../subject/node-state.ts'
import type { NodeSetup, Subject } from '../subject/subject.ts'

/**
 * Names the module-level variables and static fields that a run changed, or returns undefined if there are none.
 *
 * @param used the subject after a run in which all nodes shared one realm
 * @param fresh an unused subject with the same code
 */
export function describeSharedVariables(used: Subject, fresh: Subject, setup: NodeSetup): string | undefined {
  // Two subjects can share a sandbox, in which case using the second one resets the first.
  const current = used.inspect?.(setup.node)?.variables.entries ?? []
  if (!fresh.create(setup).ok) return undefined
  const initial = new Map(fresh.inspect?.(setup.node)?.variables.entries)
  const changed = current
    .filter(([name, value]) => initial.has(name) && differs(initial.get(name)!, value))
    .flatMap(([name]) => (typeof name === 'string' && /^[\p{ID_Continue}$]+$/u.test(name) ? name : []))
  if (changed.length === 0) return undefined
  return (
    `The nodes in this run share module-level and static variables, and they changed ${changed.slice(0, 3).join(', ')}. ` +
    "Keep each node's state in its own instance."
  )
}

/** Snapshots can be truncated at different points, so this only compares the entries that both have. */
function differs(a: StateValue, b: StateValue): boolean {
  if (!isCollection(a) || !isCollection(b)) return JSON.stringify(a) !== JSON.stringify(b)
  const common = a.entries.slice(0, b.entries.length)
  return a.size !== b.size || common.some(([, value], i) => differs(value, b.entries[i]![1]))
}
