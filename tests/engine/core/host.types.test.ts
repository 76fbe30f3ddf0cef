/** What users have written compiles, and runs as a node without a cast. That it compiles is held by `npm run types`. */
import { complete, Simulation, type Host, type Message, type Protocol, type ProtocolFactory } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { Gossip } from '../../../solutions/03-gossip/gossip.ts'
import type { Address, Command } from '../../../engine/lab.ts'

interface Rumor extends Message {
  readonly type: 'rumor'
  readonly text: string
}

interface Publish extends Command {
  readonly type: 'publish'
  readonly text: string
}

/** Names its messages and its commands, as lab files do. */
class Teller implements Protocol<Rumor, Publish> {
  readonly #host: Host<Rumor>

  constructor(host: Host<Rumor>) {
    this.#host = host
  }

  onCommand({ text }: Publish): void {
    for (const peer of Array.from(this.#host.neighbors)) this.#host.send(peer, { type: 'rumor', text })
  }

  onMessage(_from: Address, { text }: Rumor): void {
    this.#host.report('heard', text)
  }
}

/** Names its messages only, and still takes commands. */
class Listener implements Protocol<Rumor> {
  onCommand(_command: Publish): void {}
  onMessage(_from: Address, _rumor: Rumor): void {}
}

const gossip = { fanout: 2, ttl: 4, repairInterval: 0, repairRounds: 0 }

/** As factories had to be written when `never` stood for any message. */
const withNever = (host: Host<never>): Protocol<never, never> =>
  new Teller(host as unknown as Host<Rumor>) as unknown as Protocol<never, never>

const factories: readonly ProtocolFactory[] = [
  (host) => new Teller(host),
  (host) => new Gossip(host, gossip),
  () => new Listener(),
  withNever,
]

test('a protocol that names its messages and commands is a node like any other', () => {
  const heard: number[] = []
  const simulation = new Simulation({
    seed: 1,
    topology: complete(factories.length),
    protocol: (host, node) => factories[node]!(host),
  })
  simulation.observe({ onReport: (_time, node, event) => void (event === 'heard' && heard.push(node)) })
  simulation.command<Publish>(0, { type: 'publish', text: 'news' })
  simulation.command(3, { type: 'publish', text: 'news' })
  simulation.inject<Rumor>(0, 3, { type: 'rumor', text: 'forged' })
  simulation.run()
  expect(heard).toEqual([3, 0, 3])
})
