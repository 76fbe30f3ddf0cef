/**
 * What the gossip lab says in the RPCs of GossipSub, `/meshsub/1.1.0`:
 * https://github.com/libp2p/specs/tree/master/pubsub
 *
 * A rumor is a message, "I have these" is an IHAVE, and "send me these" an IWANT. Messages are those of Ethereum: nobody signs
 * them, and their name is the hash of what they say. They count no hops, so each comes with as many as the lab's own.
 */
import { sha256, type Data, type Message } from '@peerlab/engine'
import { encodeFields, Fields, type Field } from './protobuf.ts'

export const topic = 'peerlab'

const rpc = { subscription: 1, publish: 2, control: 3 } as const
const subscriptionField = { subscribe: 1, topic: 2 } as const
const messageField = { data: 2, topic: 4 } as const
const controlField = { ihave: 1, iwant: 2 } as const

/** How many hops a message goes at most, here and in the lab's options. */
export const ttl = 8

/** The name of a message, in hexadecimal digits: 20 bytes of a hash. */
export function idOf(data: Uint8Array): string {
  return Buffer.from(sha256(data).subarray(0, 20)).toString('hex')
}

/** "I want the messages of this topic." */
export const subscription: Uint8Array = encodeFields([
  [
    rpc.subscription,
    encodeFields([
      [subscriptionField.subscribe, 1],
      [subscriptionField.topic, topic],
    ]),
  ],
])

/** Undefined for a message that the lab does not have. */
export function rpcOf(message: Message): Uint8Array | undefined {
  const { type, payload, ids = [] } = message as Message & { readonly payload?: Data; readonly ids?: readonly string[] }
  const names = (field: number): Field[] => ids.map((id): Field => [field, Buffer.from(id, 'hex')])
  const control = (field: number, fields: readonly Field[]): Uint8Array =>
    encodeFields([[rpc.control, encodeFields([[field, encodeFields(fields)]])]])
  if (type === 'have') return control(controlField.ihave, [[1, topic], ...names(2)])
  if (type === 'want') return control(controlField.iwant, names(1))
  if (type !== 'rumor' || typeof payload !== 'string') return undefined
  const sent: readonly Field[] = [
    [messageField.data, payload],
    [messageField.topic, topic],
  ]
  return encodeFields([[rpc.publish, encodeFields(sent)]])
}

/** What an RPC says to the lab's code: GRAFT, PRUNE and subscriptions have no meaning there. */
export function messagesOf(bytes: Uint8Array): readonly Message[] {
  const fields = new Fields(bytes)
  const published = fields.all(rpc.publish).map((each) => {
    const data = new Fields(each).bytes(messageField.data)
    return { type: 'rumor', id: idOf(data), payload: new TextDecoder().decode(data), ttl } as Message
  })
  const named = fields.all(rpc.control).flatMap((each) => {
    const control = new Fields(each)
    const idsOf = (part: Uint8Array, field: number): readonly string[] =>
      new Fields(part).all(field).map((id) => Buffer.from(id).toString('hex'))
    return [
      ...control.all(controlField.ihave).map((part) => ({ type: 'have', ids: idsOf(part, 2) }) as Message),
      ...control.all(controlField.iwant).map((part) => ({ type: 'want', ids: idsOf(part, 1) }) as Message),
    ]
  })
  return [...published, ...named]
}
