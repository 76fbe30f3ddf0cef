/** Runs the js-libp2p snippets from the slides against real local nodes. */
import { CID } from 'multiformats/cid'
import { expect, test, vi } from 'vitest'
import { find } from '../../../slides/06-libp2p/code/dht-find.ts'
import { startDhtNode } from '../../../slides/06-libp2p/code/dht-node.ts'
import { findProviders, provide } from '../../../slides/06-libp2p/code/dht-provide.ts'
import { dial } from '../../../slides/06-libp2p/code/dial.ts'
import { onMessage, publish, subscribe } from '../../../slides/06-libp2p/code/gossipsub.ts'
import { onIdentify } from '../../../slides/06-libp2p/code/identify.ts'
import { startNode } from '../../../slides/06-libp2p/code/node.ts'
import { ping } from '../../../slides/06-libp2p/code/ping.ts'
import { serveEcho, requestEcho } from '../../../slides/06-libp2p/code/protocol.ts'
import { startHidden, startRelay } from '../../../slides/07-nat/code/relay.ts'
import { addressOf, meshSizeOf, started } from '../../support/libp2p-nodes.ts'

const content = CID.parse('bafkreigh2akiscaildcqabsyg3dfr6chu3fgpregiymsck7e7aqa4s52zy')

test('dial.ts: a connection uses Noise and yamux', async () => {
  const [alice, bob] = await Promise.all([started(startNode()), started(startNode())])
  await expect(dial(alice, addressOf(bob))).resolves.toEqual({
    peer: bob.peerId.toString(),
    security: '/noise',
    multiplexer: '/yamux/1.0.0',
  })
})

test('identify.ts: a peer reports its protocols, listen addresses, and our observed address', async () => {
  const [alice, bob] = await Promise.all([started(startNode()), started(startNode())])
  const identified = new Promise<object>((resolve) => onIdentify(alice, resolve))
  await dial(alice, addressOf(bob))
  await expect(identified).resolves.toEqual({
    peer: bob.peerId.toString(),
    protocols: ['/ipfs/id/1.0.0', '/ipfs/ping/1.0.0'],
    listensOn: [
      addressOf(bob)
        .toString()
        .replace(/\/p2p\/\w+$/, ''),
    ],
    observed: expect.stringMatching(/^\/ip4\/127\.0\.0\.1\/tcp\/\d+/) as string,
  })
})

test('ping.ts: a ping returns the round-trip time in milliseconds', async () => {
  const [alice, bob] = await Promise.all([started(startNode()), started(startNode())])
  await expect(ping(alice, addressOf(bob))).resolves.toMatch(/^\d+ ms$/)
})

test('protocol.ts: the echo protocol responds with the data that it received', async () => {
  const [alice, bob] = await Promise.all([started(startNode()), started(startNode())])
  await serveEcho(bob)
  await expect(requestEcho(alice, addressOf(bob), 'Who is there?')).resolves.toBe('Who is there?')
})

test('gossipsub.ts: a message reaches a subscriber two hops away', async () => {
  const received: string[] = []
  const [alice, bob, carol] = await Promise.all([1, 2, 3].map(() => started(subscribe('blocks'))))
  onMessage(bob!, (text) => received.push(`bob: ${text}`))
  onMessage(carol!, (text) => received.push(`carol: ${text}`))
  await alice!.dial(addressOf(bob!))
  await bob!.dial(addressOf(carol!))
  await vi.waitFor(() => expect(meshSizeOf(bob!.services.pubsub, 'blocks')).toBe(2), { timeout: 5000 })
  await publish(alice!, 'blocks', 'block 1')
  await vi.waitFor(() => expect(received.toSorted()).toEqual(['bob: block 1', 'carol: block 1']))
})

test('dht-*.ts: a peer and a provider can be found through intermediate nodes', async () => {
  const nodes = await Promise.all(Array.from({ length: 4 }, () => started(startDhtNode())))
  const [first, , , last] = nodes
  for (const [i, node] of nodes.slice(1).entries()) await node.dial(addressOf(nodes[i]!))
  await vi.waitFor(async () => expect(await find(first!, last!.peerId)).toEqual([expect.stringContaining('/ip4/')]), {
    timeout: 10_000,
  })
  await provide(last!, content)
  await expect(findProviders(first!, content)).resolves.toEqual([last!.peerId.toString()])
})

test('relay.ts: an unreachable node can be dialed through its relay on a limited connection', async () => {
  const relay = await started(startRelay())
  const hidden = await started(startHidden(addressOf(relay)))
  const address = addressOf(hidden)
  expect(address.toString()).toBe(`${addressOf(relay).toString()}/p2p-circuit/p2p/${hidden.peerId.toString()}`)
  const dialer = await started(startHidden(addressOf(relay)))
  const connection = await dialer.dial(address)
  expect(connection.remotePeer.equals(hidden.peerId)).toBe(true)
  expect(connection.limits).toBeDefined()
})
