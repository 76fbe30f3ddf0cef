import {
  instrument,
  type Address,
  type Host,
  type Protocol,
} from '@peerlab/engine/lab'
import { Fetcher } from './fetcher.ts'
import { Publisher } from './publisher.ts'
import { SeenCache } from './seen-cache.ts'
import type { EdgeHost, EdgeMessage, EdgeOptions } from './types.ts'
import { WorkQueue } from './work-queue.ts'

/**
 * Your answers describe the original run, so they stay correct after you fix
 * the node.
 */
export function diagnosis() {
  return {
    // The seed at the top of your dashboard.
    seed: 1004,
    // Which of your nodes is affected?
    node: 'edge-b',
    // When did the trouble start, in seconds?
    startedAt: 38,
    // Your commands, separated by commas. README.md lists them.
    mitigation: 'ban client-3 at 55, restart edge-b at 55',
    // Why are the blocks late? README.md lists the options.
    cause: 'expensive-queries',
    // Which peer, client, or deploy triggers the problem?
    culprit: 'client-3',
    // What was the slow step's longest delay up to the alert, in ms?
    delayMs: 6800,
    // Which transaction had the node reached at the alert?
    lastTx: 25_832_505,
  }
}

/**
 * Downloads new blocks from peers, verifies them, and pushes them to clients.
 * It also serves the clients' queries.
 */
export class EdgeNode implements Protocol<EdgeMessage> {
  readonly #host: EdgeHost
  readonly #seen: SeenCache
  readonly #fetcher: Fetcher
  readonly #work: WorkQueue
  readonly #publisher: Publisher

  constructor(host: Host<EdgeMessage>, { clients, limits }: EdgeOptions) {
    this.#host = instrument(host)
    this.#seen = new SeenCache(limits['seen-cache'] ?? 32)
    this.#fetcher = new Fetcher(this.#host, limits['fetch-timeout'] ?? 4000)
    this.#work = new WorkQueue(this.#host, limits['query-queue'] ?? 40)
    this.#publisher = new Publisher(
      this.#host,
      clients,
      limits['send-window'] ?? 4,
    )
  }

  onStart(): void {
    this.#host.log('process started')
  }

  onMessage(from: Address, message: EdgeMessage): void {
    switch (message.type) {
      case 'announce':
        if (!this.#seen.has(message.height)) {
          this.#fetcher.onAnnounce(from, message.height)
        }
        break
      case 'block':
        if (!this.#fetcher.accept(from, message.block)) break
        this.#seen.add(message.block.height)
        this.#work.add({ type: 'verify', block: message.block })
        break
      case 'query':
        this.#work.add({
          type: 'lookup',
          client: from,
          id: message.id,
          depth: message.depth,
        })
        break
      case 'done':
        this.#host.observe('last tx', message.lastTx)
        if (message.job.type === 'verify') {
          this.#publisher.publish(message.job.block)
        }
        this.#work.onDone()
        break
      case 'sent':
        this.#publisher.onSent(message.peer)
        break
      default:
    }
  }

  onTimer(_name: string, height: number): void {
    this.#fetcher.onTimeout(height)
  }
}
