/** Runs reference solutions against third-party implementations, and tests their wire formats. */
import type { Address, Message, Protocol, SubstituteProtocol } from '@peerlab/engine'
import { LocalSubject, substituteWith } from '@peerlab/engine/judging'
import { expect, onTestFinished, test } from 'vitest'
import { toLabMessage, WireReader } from '../../../../../cli/simulate/live/interop/bittorrent-messages.ts'
import { encodeResponse, decodeRequest } from '../../../../../cli/simulate/live/interop/kad-messages.ts'
import { KademliaNode, kadProtocolId, startDhtNode } from '../../../../../cli/simulate/live/interop/kademlia-node.ts'
import { PeerBook } from '../../../../../cli/simulate/live/interop/peer-book.ts'
import { testBittorrentInterop } from '../../../../../cli/simulate/live/interop/lab-with-bittorrent.ts'
import { testGossipsubInterop } from '../../../../../cli/simulate/live/interop/lab-with-gossipsub.ts'
import { testWireInterop } from '../../../../../cli/simulate/live/interop/lab-with-wire.ts'
import { encodeFields, Fields } from '../../../../../cli/simulate/live/interop/protobuf.ts'
import { makeTorrent } from '../../../../../cli/simulate/live/interop/torrent.ts'
import { NodeStack } from '../../../../../cli/simulate/live/interop/interop-context.ts'
import * as gossip from '../../../../../solutions/03-gossip/gossip.ts'
import * as wire from '../../../../../solutions/06c-wire/wire.ts'
import * as swarm from '../../../../../solutions/10-swarm/tit-for-tat.ts'
import { runChecks } from './run-checks.ts'

test('the wire solution and js-libp2p ping and identify each other, whichever of them dials', async () => {
  const substitute = substituteWith(new LocalSubject({ ...wire }), { class: 'Libp2pNode' })
  const { passed, lines } = await runChecks(testWireInterop, substitute, { timeoutMs: 15_000 })
  expect(passed).toEqual(Array.from({ length: 10 }, () => true))
  const echoes = lines.flatMap((line) => /peer +stream (\d) +DATA +ping a0a1a2a3/.exec(line)?.[1] ?? [])
  expect(echoes).toEqual(['1', '2'])
  expect(lines).toContain('  protocols  /ipfs/id/1.0.0, /ipfs/ping/1.0.0')
})

test('a lab node can ping a js-libp2p peer without sending the deprecated Kademlia PING message', async () => {
  const stack = new NodeStack()
  onTestFinished(() => stack.stop())
  const peer = stack.use(await startDhtNode())
  await peer.unhandle(kadProtocolId)
  const reply = Promise.withResolvers<Message>()
  const substitute: SubstituteProtocol = (host) => ({
    onStart: () => host.send(1 as Address, { type: 'ping', requestId: 7 } as Message),
    onMessage: (_from, message) => reply.resolve(message),
  })
  const addresses = peer.getMultiaddrs().map((address) => address.decapsulate('/p2p').bytes)
  const contacts = [{ id: peer.peerId.toMultihash().bytes, addresses }]
  const onLine = (line: string) => line.endsWith("didn't respond") && reply.reject(new Error(line))
  stack.use(await KademliaNode.start({ substitute, contacts, onLine, onFailure: reply.reject }))
  expect(await reply.promise).toMatchObject({ type: 'pong', replyTo: 7 })
})

test.each([
  ['GET_VALUE', 1],
  ['GET_PROVIDERS', 3],
  ['FIND_NODE', 4],
])('the node answers a %s request with a response of the same type that lists closer peers', (_, type) => {
  const peers = new PeerBook()
  const peer = { id: Uint8Array.of(1), addresses: [] }
  const request = encodeFields([
    [1, type],
    [2, 'key'],
  ])
  expect(decodeRequest(request, peer, 0)).toMatchObject({ type: 'find-node' })
  const answer = { type: 'nodes', contacts: [{ address: peers.addressOf(peer) }] } as Message
  const response = new Fields(encodeResponse(request, answer, peers))
  expect({ type: response.number(1), closerPeers: response.all(8).length }).toEqual({ type, closerPeers: 1 })
})

test('the gossip solution exchanges messages with js-libp2p nodes in both directions', async () => {
  const substitute = substituteWith(new LocalSubject({ ...gossip }), { class: 'Gossip' })
  expect((await runChecks(testGossipsubInterop, substitute)).passed).toEqual([true, true, true])
})

test('the swarm solution downloads a file from BitTorrent peers and uploads it to a peer that has no pieces', async () => {
  const substitute = substituteWith(new LocalSubject({ ...swarm }), { class: 'TitForTat' })
  expect((await runChecks(testBittorrentInterop, substitute)).passed).toEqual([true, true])
})

test('rejects a corrupt BitTorrent piece and an oversized message', () => {
  const body = new Uint8Array(8 + 16_384)
  expect(() => toLabMessage({ id: 7, body }, makeTorrent(1), new Set())).toThrow('piece 0 is corrupt')
  const handshake = new Uint8Array(68)
  expect(() => [...new WireReader().push(Buffer.concat([handshake, Uint8Array.of(255, 0, 0, 0)]))]).toThrow(RangeError)
})

test("an interop test rejects with the error that the lab's code throws", async () => {
  const broken: Protocol = {
    onCommand() {
      throw new Error('not written yet')
    },
    onMessage() {},
  }
  await expect(runChecks(testGossipsubInterop, () => broken)).rejects.toThrow('not written yet')
})

test('round-trips protobuf fields and rejects truncated input', () => {
  const bytes = encodeFields([
    [1, 2 ** 40 + 5],
    [2, 'é'],
    [2, Uint8Array.of(0, 255)],
    [300, 0],
  ])
  const fields = new Fields(bytes)
  expect(fields.number(1)).toEqual(2 ** 40 + 5)
  expect(fields.number(300)).toBe(0)
  expect(fields.number(7)).toBe(0)
  expect(fields.all(2)).toEqual([new TextEncoder().encode('é'), Uint8Array.of(0, 255)])
  for (let length = 1; length < bytes.length; length++) {
    // A message that's cut between two fields is still valid.
    const isFieldBoundary = [7, 11, 15].includes(length)
    if (isFieldBoundary) expect(new Fields(bytes.subarray(0, length)).number(1)).toBe(2 ** 40 + 5)
    else expect(() => new Fields(bytes.subarray(0, length)), `${length} bytes`).toThrow(RangeError)
  }
})

test.each([
  ['a fixed32', '1d01020304'],
  ['a fixed64', '190102030405060708'],
  ['a negative int32', '18ffffffffffffffffff01'],
])('skips an unknown protobuf field that holds %s', (_, unknownField) => {
  expect(new Fields(Buffer.from(`${unknownField}0804`, 'hex')).number(1)).toBe(4)
})
