/** Reads a node's fields around one handler call, and finds out when each of them last changed. */
import { storageName, type NodeState, type StateValue } from '../subject/node-state.ts'
import type { HandlerCall, NodeHistory } from './node-history.ts'

export interface FieldHistory {
  readonly name: string
  readonly before: StateValue
  readonly after: StateValue
  /** The last earlier call that changed the field, or else the node's start. Undefined if that's too long ago. */
  readonly lastChange: HandlerCall | undefined
}

/** Snapshots are slow, so we only look back as far as both of these limits allow. */
const maxSnapshots = 300
const maxSnapshotChars = 5e5

/**
 * Returns no fields if the state is unreadable, or if other nodes may have had a part in it.
 *
 * @param limit The most snapshots to take. Two are enough if `lastChange` isn't needed.
 */
export async function readFields(
  history: NodeHistory,
  call: HandlerCall,
  limit = maxSnapshots,
): Promise<FieldHistory[]> {
  const calls = history.calls.slice(0, history.calls.indexOf(call) + 1)
  // A restart is compared with the state before the crash, which shows what the node lost.
  const startedAt = calls.slice(0, -1).findLastIndex(({ input }) => input.kind === 'start')
  const lifetime = calls.slice(Math.max(0, startedAt))
  const [latest] = (await history.statesAfter([call])) ?? []
  if (latest === undefined) return []
  const affordable = Math.floor(maxSnapshotChars / JSON.stringify(latest).length)
  const recent = lifetime.slice(-Math.max(2, Math.min(limit, affordable)))
  const states = await history.statesAfter(recent)
  // Nodes can share module-level variables, and then repeating one node's events doesn't reproduce its state.
  if (states?.every(({ variables }) => isSameState(variables, latest.variables)) !== true) return []

  const earlier = states.slice(0, -1).map(listFields)
  const start = recent.length === lifetime.length ? lifetime[0] : undefined
  return [...listFields(latest)].map(([name, after]) => {
    const before = earlier.at(-1)?.get(name)
    if (before === undefined) return { name, before: after, after, lastChange: undefined }
    const differedAt = earlier.findLastIndex((fields) => !isSameState(fields.get(name), before))
    return { name, before, after, lastChange: differedAt < 0 ? start : recent[differedAt + 1] }
  })
}

function listFields({ fields, storage }: NodeState): Map<string, StateValue> {
  const named = fields.entries.flatMap(([name, value]) => (typeof name === 'string' ? [[name, value] as const] : []))
  return new Map([...named, [storageName, storage]])
}

export function isSameState(a: StateValue | undefined, b: StateValue | undefined): boolean {
  return JSON.stringify(a) === JSON.stringify(b)
}
