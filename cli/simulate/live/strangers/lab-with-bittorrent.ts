import { connect, type Socket } from 'node:net'
import type { Data, Message } from '@peerlab/engine'
import { BittorrentPeer } from './bittorrent-peer.ts'
import { bytesOf, handshake, interested, messageOf, WireReader } from './bittorrent-messages.ts'
import { LabNode } from './lab-node.ts'
import { peerCheck, until, type Check, type Strangers } from './meeting.ts'
import { makeTorrent } from './torrent.ts'

const pieces = 24

/** Has the file of the swarm lab take a file from peers of BitTorrent, and give it to one that has nothing. */
export async function meetBittorrent({ substitute, stack, onLine, failure }: Strangers): Promise<readonly Check[]> {
  const torrent = makeTorrent(pieces)
  const all = Array.from(torrent.pieces.keys())
  const beginnings = [all.slice(0, 16), all.slice(8), []]
  const peers = await Promise.all(beginnings.map(async (has) => stack.use(await BittorrentPeer.start(torrent, has))))
  const newcomer = peers.at(-1)!
  const got = new Set<number>()
  const sockets: Socket[] = []
  const told = peers.map(() => new Set<number>())
  const node = new LabNode({
    substitute,
    neighbors: peers.length,
    options: { pieces, isSeed: false, slots: 2, round: 500, uploadTime: 5 },
    onSend(to, message) {
      const bytes = bytesOf(message, torrent, told[to - 1]!)
      if (bytes.length > 0) sockets[to]?.write(bytes)
      if (message.type !== 'have') onLine(`your node → peer ${to}: ${inWords(message)}`)
    },
    onReport(event, detail) {
      if (event === 'piece') got.add((detail as { readonly piece: number }).piece)
    },
    onFailure: failure.reject,
  })
  stack.use(node)
  for (const [i, { port }] of peers.entries()) {
    const socket = connect(port, '127.0.0.1')
    const reader = new WireReader()
    const has = new Set<number>()
    stack.use({ stop: () => void socket.destroy() })
    socket.on('error', () => socket.destroy())
    socket.on('data', (data: Uint8Array) => {
      for (const each of reader.push(data)) {
        const message = messageOf(each, torrent, has)
        if (message === undefined) continue
        if (message.type === 'have') socket.write(interested)
        else onLine(`peer ${i + 1} → your node: ${inWords(message)}`)
        node.receive(i + 1, message)
      }
    })
    socket.write(handshake(torrent, '-PL0100-from the lab'))
    sockets[i + 1] = socket
  }
  const isDone = (): boolean => got.size === pieces && newcomer.pieces.size === pieces
  await Promise.race([until(async () => isDone() || undefined), failure.promise])
  return [
    peerCheck(
      'your node gets the whole file from peers of BitTorrent',
      got.size === pieces,
      `it got ${got.size} of ${pieces} pieces`,
    ),
    peerCheck(
      'a peer that had nothing gets the whole file from your node',
      newcomer.pieces.size === pieces,
      `it got ${newcomer.pieces.size} of ${pieces} pieces`,
    ),
  ]
}

function inWords(message: Message): string {
  const { type, piece } = message as Message & { readonly piece?: Data }
  return piece === undefined ? type : `${type} ${JSON.stringify(piece)}`
}
