import { GossipNode, startGossipsubNode } from './gossip-node.ts'
import { topic } from './gossipsub-messages.ts'
import { interopCheck, pollUntil, type InteropCheck, type InteropContext } from './interop-context.ts'

// The js-libp2p nodes form chains of this length, and only the lab's node connects one chain to another.
const chainCount = 3
const chainLength = 2
const nodeCount = chainCount * chainLength

/** GossipSub's heartbeat interval. */
const heartbeatMs = 1000

const labPayload = 'hello from your node'
const libp2pPayload = 'hello from js-libp2p'

/** Tests that the gossip lab's code can publish to js-libp2p nodes, and can deliver and forward one of their messages. */
export async function testGossipsubInterop({
  substitute,
  stack,
  onLine,
  failure,
  timeoutMs,
}: InteropContext): Promise<readonly InteropCheck[]> {
  const nodes = await Promise.all(Array.from({ length: nodeCount }, async () => stack.use(await startGossipsubNode())))
  const received = nodes.map(() => new Set<string>())
  for (const [i, { services }] of nodes.entries()) {
    services.pubsub.addEventListener('message', ({ detail }) => received[i]!.add(new TextDecoder().decode(detail.data)))
  }
  for (const [i, node] of nodes.entries()) if (i % chainLength > 0) await node.dial(nodes[i - 1]!.getMultiaddrs())
  // A chain of nodes doesn't forward messages until its mesh has formed, which would look like a bug in the lab's code.
  await pollUntil(async () => nodes.every(({ services }) => meshSize(services.pubsub) > 0) || undefined)
  const delivered = new Set<string>()
  const labNode = stack.use(
    await GossipNode.start({
      substitute,
      neighbors: nodes.filter((_, i) => i % chainLength === 0).map((node) => node.getMultiaddrs()),
      onLine,
      onDelivered: (text) => delivered.add(text),
      onFailure: failure.reject,
    }),
  )
  labNode.publish(labPayload)
  const receiverCount = (): number => received.filter((texts) => texts.has(labPayload)).length
  await Promise.race([pollUntil(async () => receiverCount() === nodeCount || undefined, timeoutMs), failure.promise])
  // The mesh takes a few heartbeats to settle, and a new peer can miss messages until then, so keep publishing.
  const last = nodes.at(-1)!.services.pubsub
  let published = 0
  const hasMessage = (texts: ReadonlySet<string>): boolean => [...texts].some((text) => text.startsWith(libp2pPayload))
  const behindLabNode = received.slice(0, -chainLength)
  const isDone = (): boolean => hasMessage(delivered) && behindLabNode.every(hasMessage)
  const publishAnother = async (): Promise<true | undefined> => {
    await last.publish(topic, new TextEncoder().encode(`${libp2pPayload}, ${++published}`))
    return pollUntil(async () => isDone() || undefined, heartbeatMs)
  }
  await Promise.race([pollUntil(publishAnother, timeoutMs), failure.promise])
  return [
    interopCheck(
      `a message from your node reaches all ${nodeCount} js-libp2p nodes`,
      receiverCount() === nodeCount,
      `it reached ${receiverCount()}`,
    ),
    interopCheck(
      "your node delivers a message from a js-libp2p node that isn't its neighbor",
      hasMessage(delivered),
      "it didn't report a delivery",
    ),
    interopCheck(
      `your node forwards that message to the ${behindLabNode.length} js-libp2p nodes that have no other path to it`,
      behindLabNode.every(hasMessage),
      `it reached ${behindLabNode.filter(hasMessage).length}`,
    ),
  ]
}

function meshSize(pubsub: object): number {
  return (pubsub as { getMeshPeers(topic: string): readonly string[] }).getMeshPeers(topic).length
}
