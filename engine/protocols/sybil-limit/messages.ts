import { isAddress, type Address } from '../../core/address.ts'
import type { Command, Message } from '../../core/data.ts'

/** An edge with its direction, by the two nodes that it joins. */
export type Edge = readonly [from: Address, to: Address]

export type SybilLimitMessage = Message &
  (
    | /** A key on a random route: it has come so many hops, this one included. */ {
        readonly type: 'route'
        readonly instance: number
        readonly hop: number
        readonly key: string
        readonly owner: Address
      }
    /** The route ended with the edge from this node to the sender. */
    | { readonly type: 'tail'; readonly instance: number; readonly key: string; readonly from: Address }
    /** The owner of this key asks to be accepted, and says where the key is registered. */
    | { readonly type: 'suspect'; readonly key: string; readonly tails: readonly Edge[] }
    /** Is this key registered with you, from this node? */
    | { readonly type: 'ask'; readonly key: string; readonly from: Address }
    | { readonly type: 'registered'; readonly key: string; readonly from: Address }
  )

/** Ask this verifier to be accepted. */
export interface Introduce extends Command {
  readonly type: 'introduce'
  readonly verifier: Address
}

const maxRoutes = 10_000

/** Peers lie: every field is checked. */
export function isSybilLimitMessage(message: Message): message is SybilLimitMessage {
  const { type, key, instance, hop, owner, from, tails } = message as unknown as { readonly [field: string]: unknown }
  if (typeof key !== 'string') return false
  const isInstance = Number.isInteger(instance) && (instance as number) >= 0 && (instance as number) < 2 * maxRoutes
  if (type === 'route') return isInstance && Number.isInteger(hop) && (hop as number) >= 1 && isAddress(owner)
  if (type === 'tail') return isInstance && isAddress(from)
  if (type === 'ask' || type === 'registered') return isAddress(from)
  return type === 'suspect' && Array.isArray(tails) && tails.length <= maxRoutes && tails.every(isEdge)
}

function isEdge(value: unknown): value is Edge {
  return Array.isArray(value) && value.length === 2 && isAddress(value[0]) && isAddress(value[1])
}
