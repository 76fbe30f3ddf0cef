import { peerCheck, until, type Check, type Strangers } from './meeting.ts'
import { KademliaNode, startDhtNode } from './kademlia-node.ts'
import type { Peer } from './peer-book.ts'

type DhtNode = Awaited<ReturnType<typeof startDhtNode>>

/** How many nodes of js-libp2p there are. */
const count = 8

/** Has the file of the Kademlia lab find a node of js-libp2p, and be asked by one that knows nobody else. */
export async function meetKademlia({ substitute, stack, onLine, failure }: Strangers): Promise<readonly Check[]> {
  const nodes = await Promise.all(Array.from({ length: count }, async () => stack.use(await startDhtNode())))
  // Each knows the one before it, and learns of the others.
  for (const [i, node] of nodes.slice(1).entries()) await node.dial(nodes[i]!.getMultiaddrs())
  const [first, target] = [nodes[0]!, nodes.at(-1)!]
  await until(async () => (await found(first, target)) !== undefined)
  const own = stack.use(
    await KademliaNode.start({ substitute, contacts: [peerOf(first)], onLine, onFailure: failure.reject }),
  )
  const { id } = peerOf(target)
  const closest = await Promise.race([until(async () => own.lookUp(id)), failure.promise])
  const newcomer = stack.use(await startDhtNode())
  await newcomer.dial(own.libp2p.getMultiaddrs())
  const address = await Promise.race([until(async () => found(newcomer, target)), failure.promise])
  return [
    peerCheck(
      `your node finds one of ${count} nodes of js-libp2p through others`,
      closest !== undefined && Buffer.compare(closest[0]?.id ?? Buffer.alloc(0), id) === 0,
      closest === undefined ? 'its lookup did not end' : 'it found a different one as the closest',
    ),
    peerCheck(
      'a node of js-libp2p that knows only yours finds the same one',
      address !== undefined,
      'your node did not help it get there',
    ),
  ]
}

async function found(from: DhtNode, { peerId }: DhtNode): Promise<object | undefined> {
  return from.peerRouting.findPeer(peerId, { signal: AbortSignal.timeout(2000) }).catch(() => undefined)
}

function peerOf(node: DhtNode): Peer {
  const addresses = node.getMultiaddrs().map((address) => address.decapsulate('/p2p').bytes)
  return { id: node.peerId.toMultihash().bytes, addresses }
}
