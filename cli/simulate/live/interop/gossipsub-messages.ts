/**
 * Translates between the gossip lab's messages and GossipSub RPCs (`/meshsub/1.1.0`):
 * https://github.com/libp2p/specs/tree/master/pubsub
 *
 * `rumor` maps to a published message, `have` to IHAVE, and `want` to IWANT. As in Ethereum, messages are unsigned and
 * identified by a hash of their content. GossipSub has no hop count, so every incoming message gets the full TTL.
 */
import { sha256, type Data, type Message } from '@peerlab/engine'
import { encodeFields, Fields, type Field } from './protobuf.ts'

export const topic = 'peerlab'

const rpc = { subscription: 1, publish: 2, control: 3 } as const
const subscriptionField = { subscribe: 1, topic: 2 } as const
const messageField = { data: 2, topic: 4 } as const
const controlField = { ihave: 1, iwant: 2 } as const

/** The hop limit for incoming messages, which is also passed to the lab's code as an option. */
export const ttl = 8

/** Returns a message ID: the first 20 bytes of the data's SHA-256 hash, in hex. */
export function messageIdOf(data: Uint8Array): string {
  return sha256(data).subarray(0, 20).toHex()
}

/** The RPC that subscribes to our topic. */
export const subscribeRpc: Uint8Array = encodeFields([
  [
    rpc.subscription,
    encodeFields([
      [subscriptionField.subscribe, 1],
      [subscriptionField.topic, topic],
    ]),
  ],
])

/** Encodes a lab message as an RPC. Returns undefined for a message type that the lab doesn't define. */
export function encodeRpc(message: Message): Uint8Array | undefined {
  const { type, payload, ids = [] } = message as Message & { readonly payload?: Data; readonly ids?: readonly string[] }
  const idFields = (field: number): Field[] => ids.map((id): Field => [field, Buffer.from(id, 'hex')])
  const control = (field: number, fields: readonly Field[]): Uint8Array =>
    encodeFields([[rpc.control, encodeFields([[field, encodeFields(fields)]])]])
  if (type === 'have') return control(controlField.ihave, [[1, topic], ...idFields(2)])
  if (type === 'want') return control(controlField.iwant, idFields(1))
  if (type !== 'rumor' || typeof payload !== 'string') return undefined
  const messageFields: readonly Field[] = [
    [messageField.data, payload],
    [messageField.topic, topic],
  ]
  return encodeFields([[rpc.publish, encodeFields(messageFields)]])
}

/** Decodes an RPC into lab messages, ignoring GRAFT, PRUNE, and subscriptions, which the lab doesn't use. */
export function decodeRpc(bytes: Uint8Array): readonly Message[] {
  const fields = new Fields(bytes)
  const published = fields.all(rpc.publish).map((encoded) => {
    const data = new Fields(encoded).bytes(messageField.data)
    return { type: 'rumor', id: messageIdOf(data), payload: new TextDecoder().decode(data), ttl } as Message
  })
  const controlMessages = fields.all(rpc.control).flatMap((encoded) => {
    const control = new Fields(encoded)
    const decodeIds = (part: Uint8Array, field: number): readonly string[] =>
      new Fields(part).all(field).map((id) => id.toHex())
    return [
      ...control.all(controlField.ihave).map((part) => ({ type: 'have', ids: decodeIds(part, 2) }) as Message),
      ...control.all(controlField.iwant).map((part) => ({ type: 'want', ids: decodeIds(part, 1) }) as Message),
    ]
  })
  return [...published, ...controlMessages]
}
