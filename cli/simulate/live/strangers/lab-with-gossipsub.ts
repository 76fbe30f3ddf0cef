import { GossipNode, startGossipsubNode } from './gossip-node.ts'
import { topic } from './gossipsub-messages.ts'
import { peerCheck, until, type Check, type Strangers } from './meeting.ts'

/** How many nodes of js-libp2p there are, and how many of them are neighbors of the lab's node. */
const [count, neighbors] = [6, 3]

/** Of GossipSub, in ms. */
const heartbeat = 1000

const [fromLab, fromStranger] = ['hello from your node', 'hello from js-libp2p']

/** Has the file of the gossip lab spread a text among nodes of js-libp2p, and hear one of theirs. */
export async function meetGossipsub({ substitute, stack, onLine, failure }: Strangers): Promise<readonly Check[]> {
  const nodes = await Promise.all(Array.from({ length: count }, async () => stack.use(await startGossipsubNode())))
  const heard = nodes.map(() => new Set<string>())
  for (const [i, { services }] of nodes.entries()) {
    services.pubsub.addEventListener('message', ({ detail }) => heard[i]!.add(new TextDecoder().decode(detail.data)))
  }
  for (const [i, node] of nodes.slice(1).entries()) await node.dial(nodes[i]!.getMultiaddrs())
  const delivered = new Set<string>()
  const own = stack.use(
    await GossipNode.start({
      substitute,
      neighbors: nodes.slice(0, neighbors).map((node) => node.getMultiaddrs()),
      onLine,
      onDelivered: (text) => delivered.add(text),
      onFailure: failure.reject,
    }),
  )
  // Meshes form on heartbeats.
  const isReady = (): boolean => nodes.every(({ services }) => services.pubsub.getSubscribers(topic).length > 0)
  await until(async () => isReady() || undefined)
  own.publish(fromLab)
  const listeners = (): number => heard.filter((texts) => texts.has(fromLab)).length
  await Promise.race([until(async () => listeners() === count || undefined), failure.promise])
  // The mesh changes for some heartbeats: what is published meanwhile may pass a newcomer by.
  const last = nodes.at(-1)!.services.pubsub
  let published = 0
  const isDelivered = (): boolean => [...delivered].some((text) => text.startsWith(fromStranger))
  const publishAnother = async (): Promise<true | undefined> => {
    await last.publish(topic, new TextEncoder().encode(`${fromStranger}, ${++published}`))
    return (await until(async () => isDelivered() || undefined, heartbeat)) && true
  }
  await Promise.race([until(publishAnother), failure.promise])
  return [
    peerCheck(
      `messages from your node reach all ${count} nodes of js-libp2p`,
      listeners() === count,
      `it reached ${listeners()}`,
    ),
    peerCheck(
      'your node reports a message from a node of js-libp2p that is not its neighbor',
      isDelivered(),
      'it reported nothing',
    ),
  ]
}
