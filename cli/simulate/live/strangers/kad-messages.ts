/**
 * What the Kademlia lab says in the messages of libp2p's DHT, `/ipfs/kad/1.0.0`:
 * https://github.com/libp2p/specs/tree/master/kad-dht#rpc-messages
 *
 * libp2p asks for a key, and compares hashes of keys; the lab asks for the hash. So whoever translates a question has to know
 * its key. libp2p has no names of requests either: a reply comes on the stream of its question.
 */
import type { Data, Message } from '@peerlab/engine'
import { nameOf, placeOf, type Peer, type PeerBook } from './peer-book.ts'
import { encodeFields, Fields, type Field } from './protobuf.ts'

/** Numbers of the fields in a message of the DHT, and in a peer that it names. */
const field = { type: 1, key: 2, closer: 8 } as const
const peerField = { id: 1, addresses: 2 } as const
const types = { getValue: 1, getProviders: 3, findNode: 4, ping: 5 } as const

/** A node that has no record for the key answers all of these requests with the closest peers that it knows. */
const lookupTypes: readonly number[] = [types.getValue, types.getProviders, types.findNode]

/** A question that a peer asks, as the lab's code gets it. */
export function questionOf(bytes: Uint8Array, from: Peer, requestId: number): Message | undefined {
  const message = new Fields(bytes)
  const sender = placeOf(from.id)
  const type = message.number(field.type)
  // The spec allows answering PING for backward compatibility, but not sending it.
  if (type === types.ping) return { type: 'ping', requestId, sender } as Message
  if (!lookupTypes.includes(type)) return undefined // The lab's node can't store records.
  return { type: 'find-node', requestId, sender, target: placeOf(message.bytes(field.key)) } as Message
}

/** The answer of the lab's code, as the peer that asked gets it. */
export function bytesOfAnswer(request: Uint8Array, answer: Message, peers: PeerBook): Uint8Array {
  const { contacts = [] } = answer as Message & { readonly contacts?: readonly { readonly address: number }[] }
  const closer = contacts.flatMap(({ address }): Field[] => {
    const peer = peers.at(address)
    if (peer === undefined) return []
    const addresses = peer.addresses.map((each): Field => [peerField.addresses, each])
    return [[field.closer, encodeFields([[peerField.id, peer.id], ...addresses])]]
  })
  return encodeFields([[field.type, new Fields(request).number(field.type)], ...closer])
}

/** Encodes a FIND_NODE request, the only kind that we send. The lab's pings use libp2p's ping protocol instead. */
export function findNodeRequest(key: Uint8Array): Uint8Array {
  return encodeFields([
    [field.type, types.findNode],
    [field.key, key],
  ])
}

/** A peer's answer, as the lab's code gets it. */
export function answerOf(bytes: Uint8Array, from: Peer, replyTo: number, peers: PeerBook): Message {
  const sender = placeOf(from.id)
  const contacts = new Fields(bytes).all(field.closer).flatMap((each): Data[] => {
    const peer = new Fields(each)
    const [id, addresses] = [peer.bytes(peerField.id), peer.all(peerField.addresses)]
    const address = id.length === 0 || addresses.length === 0 ? undefined : peers.addressOf({ id, addresses })
    return address === undefined ? [] : [{ id: placeOf(id), address }]
  })
  return { type: 'nodes', replyTo, sender, contacts } as Message
}

/** The end of a peer's name: the beginnings are all the same. */
export function shortName(peer: Pick<Peer, 'id'>): string {
  return `…${nameOf(peer).slice(-6)}`
}
