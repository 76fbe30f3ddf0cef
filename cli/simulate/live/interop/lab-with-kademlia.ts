import { interopCheck, pollUntil, type InteropCheck, type InteropContext } from './interop-context.ts'
import { KademliaNode, startDhtNode } from './kademlia-node.ts'
import type { Peer } from './peer-book.ts'

type DhtNode = Awaited<ReturnType<typeof startDhtNode>>

/** Number of js-libp2p nodes. */
const nodeCount = 8

/** Tests that the Kademlia lab's code can find a js-libp2p node and act as the only bootstrap peer for another. */
export async function testKademliaInterop({
  substitute,
  stack,
  onLine,
  failure,
}: InteropContext): Promise<readonly InteropCheck[]> {
  const nodes = await Promise.all(Array.from({ length: nodeCount }, async () => stack.use(await startDhtNode())))
  // Each node bootstraps from the previous one and then discovers the rest.
  for (const [i, node] of nodes.slice(1).entries()) await node.dial(nodes[i]!.getMultiaddrs())
  const first = nodes[0]!
  const target = nodes.at(-1)!
  await pollUntil(async () => (await tryFindPeer(first, target)) !== undefined)
  const labNode = stack.use(
    await KademliaNode.start({ substitute, contacts: [toPeer(first)], onLine, onFailure: failure.reject }),
  )
  const { id } = toPeer(target)
  const closest = await Promise.race([pollUntil(async () => labNode.lookUp(id)), failure.promise])
  // The bootstrap peer knows every node, so a lookup could return the target after one query without ever contacting
  // the target.
  const isFound = closest !== undefined && Buffer.compare(closest[0]?.id ?? Buffer.alloc(0), id) === 0
  const isReached = labNode.queried.has(id.toHex())
  const newcomer = stack.use(await startDhtNode())
  await newcomer.dial(labNode.libp2p.getMultiaddrs())
  const address = await Promise.race([pollUntil(async () => tryFindPeer(newcomer, target)), failure.promise])
  return [
    interopCheck(
      `your node's lookup finds a target among ${nodeCount} js-libp2p nodes`,
      isFound && isReached,
      closest === undefined
        ? 'the lookup timed out'
        : isFound
          ? 'the lookup returned the target without querying it'
          : 'the lookup returned a different node as the closest',
    ),
    interopCheck(
      'a js-libp2p node that bootstraps from your node finds the same target',
      address !== undefined && labNode.recommended.has(id.toHex()),
      "your node's responses didn't include the target",
    ),
  ]
}

async function tryFindPeer(from: DhtNode, { peerId }: DhtNode): Promise<object | undefined> {
  return from.peerRouting.findPeer(peerId, { signal: AbortSignal.timeout(2000) }).catch(() => undefined)
}

function toPeer(node: DhtNode): Peer {
  const addresses = node.getMultiaddrs().map((address) => address.decapsulate('/p2p').bytes)
  return { id: node.peerId.toMultihash().bytes, addresses }
}
