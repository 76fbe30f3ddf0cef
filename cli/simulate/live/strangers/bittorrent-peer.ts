import { once } from 'node:events'
import { createServer, type AddressInfo, type Server } from 'node:net'
import Wire from 'bittorrent-protocol'
import { blockLength, type Torrent } from './torrent.ts'

/** A peer that speaks through the protocol package of WebTorrent: it serves everybody, and takes what it lacks. */
export class BittorrentPeer {
  readonly pieces: Set<number>
  readonly #torrent: Torrent
  readonly #server: Server
  readonly #wires = new Set<Wire>()

  /** @param pieces those that it has from the start */
  static async start(torrent: Torrent, pieces: Iterable<number>): Promise<BittorrentPeer> {
    const peer = new BittorrentPeer(torrent, pieces)
    await once(peer.#server.listen(0, '127.0.0.1'), 'listening')
    return peer
  }

  private constructor(torrent: Torrent, pieces: Iterable<number>) {
    this.#torrent = torrent
    this.pieces = new Set(pieces)
    this.#server = createServer((socket) => {
      const wire = new Wire()
      socket.on('error', () => wire.destroy())
      socket.pipe(wire).pipe(socket)
      this.#serve(wire)
    })
  }

  get port(): number {
    return (this.#server.address() as AddressInfo).port
  }

  stop(): void {
    for (const wire of this.#wires) wire.destroy()
    this.#server.close()
  }

  #serve(wire: Wire): void {
    const { pieces, infoHash } = this.#torrent
    this.#wires.add(wire)
    wire.on('error', () => wire.destroy())
    wire.on('handshake', () => {
      wire.handshake(infoHash, Buffer.from('-PL0100-a real peer.').toString('hex'))
      const bits = new Uint8Array(Math.ceil(pieces.length / 8))
      for (const piece of this.pieces) bits[piece >> 3]! |= 128 >> (piece & 7)
      wire.bitfield(bits)
    })
    wire.on('interested', () => wire.unchoke())
    wire.on(
      'request',
      (piece: number, _offset: number, _length: number, answer: (e: null, block: Uint8Array) => void) =>
        answer(null, pieces[piece]!),
    )
    for (const event of ['bitfield', 'have', 'unchoke']) wire.on(event, () => this.#ask(wire))
  }

  /** One piece at a time. */
  #ask(wire: Wire): void {
    const wanted = [...this.#torrent.pieces.keys()].find(
      (piece) => !this.pieces.has(piece) && wire.peerPieces.get(piece),
    )
    if (wanted === undefined) return
    if (!wire.amInterested) wire.interested()
    if (wire.peerChoking) return
    this.pieces.add(wanted)
    wire.request(wanted, 0, blockLength, (error) => {
      if (error !== null) this.pieces.delete(wanted)
      else for (const other of this.#wires) other.have(wanted)
      this.#ask(wire)
    })
  }
}
