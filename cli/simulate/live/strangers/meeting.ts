import { setTimeout as sleep } from 'node:timers/promises'
import type { SubstituteProtocol } from '@peerlab/engine'

/** What a lab's file needs to meet nodes of js-libp2p. */
export interface Strangers {
  readonly substitute: SubstituteProtocol
  /** Stops the nodes in the end, however it ends. */
  readonly stack: NodeStack
  /** Gets a line for each thing that is said. */
  readonly onLine: (line: string) => void
  /** Rejects when the lab's code throws. */
  readonly failure: PromiseWithResolvers<never>
}

export interface Check {
  readonly title: string
  readonly passed: boolean
  /** What happened instead. */
  readonly happened?: string
}

export function peerCheck(title: string, passed: boolean, happened: string): Check {
  return passed ? { title, passed } : { title, passed, happened }
}

interface Node {
  stop(): Promise<void> | void
}

/** Nodes that are to be stopped. */
export class NodeStack {
  readonly #nodes: Node[] = []

  use<N extends Node>(node: N): N {
    this.#nodes.push(node)
    return node
  }

  async stop(): Promise<void> {
    await Promise.allSettled(this.#nodes.splice(0).map(async (node) => node.stop()))
  }
}

/** In ms. Real nodes act on heartbeats of a second. */
const patience = 15_000
const interval = 100

/** Asks again and again until there is an answer; undefined where there is none in time. */
export async function until<T>(ask: () => Promise<T | undefined>, limit = patience): Promise<T | undefined> {
  const end = performance.now() + limit
  while (performance.now() < end) {
    const answer = await Promise.race([ask(), sleep(end - performance.now(), undefined)])
    if (answer !== undefined) return answer
    await sleep(interval)
  }
  return undefined
}
