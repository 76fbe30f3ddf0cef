/**
 * What the swarm lab says in BitTorrent's wire protocol (https://www.bittorrent.org/beps/bep_0003.html). The lab sends the
 * names of pieces; on the wire go their bytes as well. Peers there serve only who is {@link interested}: the lab's serve
 * everybody who lacks something.
 */
import type { Message } from '@peerlab/engine'
import { blockLength, type Torrent } from './torrent.ts'

const ids = { choke: 0, unchoke: 1, interested: 2, have: 4, bitfield: 5, request: 6, piece: 7 } as const

/** A message that came. */
export interface WireMessage {
  readonly id: number
  readonly body: Uint8Array
}

const protocolName = 'BitTorrent protocol'

/** Comes first, in both directions. */
export function handshake({ infoHash }: Torrent, peerId: string): Uint8Array {
  const name = new TextEncoder().encode(protocolName)
  return Buffer.concat([
    Uint8Array.of(name.length),
    name,
    new Uint8Array(8),
    Buffer.from(infoHash, 'hex'),
    Buffer.from(peerId),
  ])
}

/** How long a handshake is, in bytes. */
export const handshakeLength = 1 + protocolName.length + 8 + 20 + 20

/** "You have something that I lack." */
export const interested: Uint8Array = frame(ids.interested)

/** Of a message of the lab, as bytes. @param told the pieces that this peer has heard of already */
export function bytesOf(message: Message, torrent: Torrent, told: Set<number>): Uint8Array {
  const {
    type,
    piece = 0,
    pieces = [],
  } = message as Message & { readonly piece?: number; readonly pieces?: readonly number[] }
  if (type === 'choke' || type === 'unchoke') return frame(ids[type])
  if (type === 'request') return frame(ids.request, words(piece, 0, blockLength))
  if (type === 'piece') return frame(ids.piece, Buffer.concat([words(piece, 0), torrent.pieces[piece]!]))
  const fresh = pieces.filter((each) => !told.has(each))
  for (const each of fresh) told.add(each)
  return Buffer.concat(fresh.map((each) => frame(ids.have, words(each))))
}

/**
 * What came, as the lab's code gets it; undefined for what it has no use for. Throws a RangeError for a piece with the wrong
 * contents.
 *
 * @param has the pieces that this peer has said it has; a `have` adds one
 */
export function messageOf({ id, body }: WireMessage, { pieces }: Torrent, has: Set<number>): Message | undefined {
  const view = new DataView(body.buffer, body.byteOffset, body.length)
  if (id === ids.choke || id === ids.unchoke) return { type: id === ids.choke ? 'choke' : 'unchoke' }
  if (id === ids.request) return { type: 'request', piece: view.getUint32(0) } as Message
  if (id === ids.piece) {
    const piece = view.getUint32(0)
    if (Buffer.compare(body.subarray(8), pieces[piece] ?? new Uint8Array(0)) !== 0)
      throw new RangeError(`piece ${piece} came with the wrong contents`)
    return { type: 'piece', piece } as Message
  }
  if (id === ids.have) has.add(view.getUint32(0))
  else if (id === ids.bitfield) {
    for (const piece of pieces.keys()) if ((body[piece >> 3]! & (128 >> (piece & 7))) !== 0) has.add(piece)
  } else return undefined
  return { type: 'have', pieces: [...has] } as Message
}

/** Cuts what comes over a connection into messages, after the handshake. */
export class WireReader {
  #rest: Uint8Array = new Uint8Array(0)
  #isGreeted = false;

  *push(chunk: Uint8Array): Generator<WireMessage> {
    this.#rest = Buffer.concat([this.#rest, chunk])
    if (!this.#isGreeted) {
      if (this.#rest.length < handshakeLength) return
      this.#isGreeted = true
      this.#rest = this.#rest.subarray(handshakeLength)
    }
    while (this.#rest.length >= 4) {
      const length = new DataView(this.#rest.buffer, this.#rest.byteOffset).getUint32(0)
      if (length > 2 * blockLength) throw new RangeError(`a message of ${length} bytes`)
      if (this.#rest.length < 4 + length) return
      const message = this.#rest.subarray(4, 4 + length)
      this.#rest = this.#rest.subarray(4 + length)
      // An empty one keeps the connection alive.
      if (length > 0) yield { id: message[0]!, body: message.subarray(1) }
    }
  }
}

function frame(id: number, body: Uint8Array = new Uint8Array(0)): Uint8Array {
  return Buffer.concat([words(1 + body.length), Uint8Array.of(id), body])
}

function words(...values: readonly number[]): Uint8Array {
  const bytes = new DataView(new ArrayBuffer(4 * values.length))
  values.forEach((value, i) => bytes.setUint32(4 * i, value))
  return new Uint8Array(bytes.buffer)
}
