import {
  defineScenario,
  nodeActions,
  topologyFromEdges,
  uniformLatency,
  worldOf,
  type Address,
  type Host,
  type MessageOf,
  type Protocol,
} from '@peerlab/engine'
// The solution is also the protocol that the demos run. "peerlab class new" gives students the starter in its place.
import { Relay, type relayMessages } from '../solutions/new-module/relay.ts'

type RelayMessage = MessageOf<typeof relayMessages.kinds>

const postsPerServer = 5

/** The CLI, the slides, and the lab all use this definition. Try it with `npx peerlab run new-module --seed 7`. */
export const scenario = defineScenario({
  id: 'new-module',
  title: 'New module',
  summary: 'Servers publish posts, and relays forward them to apps. What do the apps miss when a relay fails?',
  parameters: {
    relays: { type: 'integer', min: 1, max: 10, default: 1, label: 'relays', unit: 'nodes' },
    servers: { type: 'integer', min: 1, max: 200, default: 12, label: 'servers', unit: 'nodes' },
    apps: { type: 'integer', min: 1, max: 50, default: 4, label: 'apps', unit: 'nodes' },
    copies: { type: 'integer', min: 1, max: 5, default: 1, label: 'copies of each post', unit: 'times' },
  },
  substituteParameters: {}, // lets a student's lab code replace the relay
  actions: nodeActions,
  states: [
    { id: 'relay', label: 'relay', tone: 'special' },
    { id: 'server', label: 'server', tone: 'second' },
    { id: 'behind', label: 'app with missing posts', tone: 'idle' },
    { id: 'complete', label: 'app with every post', tone: 'good' },
    { id: 'down', label: 'crashed', tone: 'dead' },
  ],
  measures: [
    { name: 'seen', unit: 'share', of: 'posts', label: 'posts seen by the apps' },
    { name: 'messages', unit: 'messages', label: 'messages' },
  ],
  presentation: {
    headline: 'seen',
    costs: ['messages'],
    controls: ['relays', 'servers'],
    click: 'crash',
    doubleClick: 'restart',
    messages: [
      { type: 'post', label: 'post', tone: 'good' },
      { type: 'subscribe', label: 'subscribe', tone: 'special' },
    ],
    marks: [],
  },
  create({ parameters: { relays, servers, apps, copies }, simulate }) {
    const size = relays + servers + apps
    const links = Array.from({ length: relays }, (_, relay) =>
      Array.from({ length: servers + apps }, (_, i) => [relay, relays + i] as const),
    )
    const simulation = simulate({
      topology: topologyFromEdges(size, links.flat()),
      latency: uniformLatency(20, 80), // one-way, in ms
      protocol(host, node, _incarnation, lab) {
        if (node < relays) return lab?.({}) ?? new Relay(host)
        return node < relays + servers ? new Server(host, node, copies) : new App(host)
      },
    })
    const postCount = servers * postsPerServer
    const seen = new Array<number>(size).fill(0)
    const sum = (): number => seen.reduce((total, count) => total + count, 0)
    return worldOf(simulation, 'posts seen by the apps', {
      on: { seen: (node) => void seen[node]!++ },
      measures: { seen: () => sum() / (postCount * apps), messages: () => simulation.packets.sent },
      state(node) {
        if (node < relays) return 'relay'
        if (node < relays + servers) return 'server'
        return seen[node]! < postCount ? 'behind' : 'complete'
      },
      inspect: (node) => ({ seen: seen[node]! }),
    })
  },
})

/** Publishes one post per second to every relay. */
class Server implements Protocol<RelayMessage> {
  readonly #host: Host<RelayMessage>
  readonly #author: number
  readonly #copies: number
  #number = 0

  constructor(host: Host<RelayMessage>, author: number, copies: number) {
    this.#host = host
    this.#author = author
    this.#copies = copies
  }

  onStart(): void {
    this.#host.setTimer('post', 500 + 1000 * this.#host.random.next())
  }

  onMessage(): void {
    // Servers don't receive messages in this scenario.
  }

  onTimer(): void {
    const post: RelayMessage = { type: 'post', author: this.#author, number: ++this.#number }
    for (const relay of Array.from(this.#host.neighbors))
      for (let i = 0; i < this.#copies; i++) this.#host.send(relay, post)
    if (this.#number < postsPerServer) this.#host.setTimer('post', 1000)
  }
}

/** Subscribes to every relay, and reports each post the first time it arrives. */
class App implements Protocol<RelayMessage> {
  readonly #host: Host<RelayMessage>
  readonly #seenPosts = new Set<string>()

  constructor(host: Host<RelayMessage>) {
    this.#host = host
  }

  onStart(): void {
    for (const relay of Array.from(this.#host.neighbors)) this.#host.send(relay, { type: 'subscribe' })
  }

  onMessage(_from: Address, message: RelayMessage): void {
    const post = message.type === 'post' ? `${message.author}/${message.number}` : undefined
    if (post === undefined || this.#seenPosts.has(post)) return
    this.#seenPosts.add(post)
    this.#host.report('seen', { post })
  }
}
