/** A server and eight users who download one song. Every machine has the same upload bandwidth. */
import { complete, constantLatency, sha256, star, type Millis } from '@peerlab/engine'
import { Download, randomFile } from '@peerlab/engine/protocols'
import { LiveNetwork, type MovingPacket } from '@peerlab/ui/figures'

export const names = ['server', 'Ana', 'Ben', 'Cleo', 'Dev', 'Eli', 'Fay', 'Gus', 'Hal']
export const server = 0
export const pieceCount = 8

const pieceLength = 20_000
const uploadMsPerPiece = 500

export interface User {
  readonly node: number
  /** Each piece's sender, and how long the user had waited when it arrived. */
  readonly pieces: Map<number, { readonly from: number; readonly waitMs: Millis }>
  waitMs: Millis
}

export class SongSwarm extends LiveNetwork {
  readonly users: readonly User[] = names.slice(1).map((_, i) => ({ node: i + 1, pieces: new Map(), waitMs: 0 }))
  hasFinishedWithoutServer = false

  constructor(usersUpload: boolean) {
    const song = randomFile({ seed: 1, pieceLength, pieces: pieceCount })
    const hashes = song.map((piece) => sha256(piece))
    super({
      seed: 1,
      topology: usersUpload ? complete(names.length) : star(names.length),
      latency: constantLatency(1),
      bandwidth: () => ({ up: (1000 * pieceLength) / uploadMsPerPiece, down: Infinity }),
      protocol: (host, node) => {
        const download = new Download(host, { hashes, pieces: node === server ? song : [], timeout: 4500, period: 50 })
        return {
          onStart: () => download.onStart(),
          onTimer: () => download.onTimer(),
          // The simulated uplink keeps sending its queue after a crash, but a machine that's off shouldn't.
          onMessage: (from, message) => {
            if (this.simulation.isUp(from)) download.onMessage(from, message)
          },
        }
      },
    })
    for (const { node } of this.users) this.simulation.crash(node)
    this.simulation.observe({
      onReport: (_time, node, event, detail) => {
        if (event === 'piece') this.#record(this.users[node - 1]!, detail as { piece: number; peer: number })
      },
    })
  }

  get waiting(): User[] {
    return this.users.filter(({ node, pieces }) => this.simulation.isUp(node) && pieces.size < pieceCount)
  }

  /** The pieces being uploaded. One that's still in its sender's queue has a negative `progress`. */
  get uploads(): MovingPacket[] {
    return this.packets
      .filter(({ from, message }) => message.type === 'piece' && this.simulation.isUp(from))
      .map((packet) => ({ ...packet, progress: 1 - (packet.arrival - this.simulation.now) / uploadMsPerPiece }))
  }

  override get isIdle(): boolean {
    return this.uploads.length === 0 && !this.waiting.some((user) => this.#hasSupplier(user))
  }

  toggle(node: number): void {
    if (!this.simulation.crash(node)) this.simulation.restart(node)
  }

  override advance(millis: Millis): void {
    for (const user of this.waiting) user.waitMs += millis
    super.advance(millis)
  }

  /** Runs until no user can get another piece. */
  settle(): void {
    while (!this.isIdle) this.advance(50)
  }

  #hasSupplier({ node, pieces }: User): boolean {
    return this.simulation.topology
      .neighborList(node)
      .filter((peer) => this.simulation.isUp(peer))
      .some((peer) => peer === server || [...this.users[peer - 1]!.pieces.keys()].some((piece) => !pieces.has(piece)))
  }

  #record({ pieces, waitMs }: User, { piece, peer }: { piece: number; peer: number }): void {
    // A restarted node reports its stored pieces again.
    if (pieces.has(piece)) return
    pieces.set(piece, { from: peer, waitMs })
    this.hasFinishedWithoutServer ||= pieces.size === pieceCount && !this.simulation.isUp(server)
  }
}
