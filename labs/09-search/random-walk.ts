import type {
  Address,
  Command,
  Host,
  Message,
  Millis,
  Protocol,
} from '@peerlab/engine/lab'

// ── Provided: messages and options ───────────────────────────────────────────

/** The command that starts a search for an item. */
export interface Search extends Command {
  readonly type: 'search'
  /** Identifies the search. It's unique across the network. */
  readonly id: string
  readonly item: string
}

/** The fields shared by all of a walker's messages. */
export interface Walker {
  /** The search ID. */
  readonly id: string
  readonly item: string
  /** The number of steps taken so far, including this one. Starts at 1. */
  readonly steps: number
}

/** Moves a walker to the next node. */
export interface Walk extends Message, Walker {
  readonly type: 'walk'
  /** The requester, which is the node that started the search. */
  readonly asker: Address
}

/**
 * Asks the requester whether to continue. The walker's state travels in the
 * message, so no reply ends the walk.
 */
export interface Check extends Message, Walker {
  readonly type: 'check'
}

/** The requester's reply to a check while the search is still active. */
export interface GoOn extends Message, Walker {
  readonly type: 'go-on'
}

/** Announces that the nodes in `holders` have the item. */
export interface Hit extends Message {
  readonly type: 'hit'
  readonly id: string
  readonly item: string
  readonly holders: readonly Address[]
}

export type RandomWalkMessage = Walk | Check | GoOn | Hit

export interface RandomWalkOptions {
  /** The names of the items that this node stores permanently. */
  readonly items: readonly string[]
  /** The number of walkers per search. */
  readonly walkers: number
  /** The maximum number of steps per walker. */
  readonly ttl: number
  /** The number of steps between a walker's checks with the requester. */
  readonly checkEvery: number
  /** The search timeout in ms. Each check restarts it. */
  readonly patience: Millis
  /**
   * The probability that a node on the return path caches the item. At 0, hits
   * go directly to the requester.
   */
  readonly copying: number
}

// ── Your code: the protocol ──────────────────────────────────────────────────

export class RandomWalk implements Protocol<RandomWalkMessage, Search> {
  readonly #host: Host<RandomWalkMessage>
  readonly #options: RandomWalkOptions

  constructor(host: Host<RandomWalkMessage>, options: RandomWalkOptions) {
    this.#host = host
    this.#options = options
  }

  onCommand(search: Search): void {
    // TODO: Start options.walkers walkers, each at a random neighbor.
  }

  onMessage(from: Address, message: RandomWalkMessage): void {
    // TODO: Validate the message, and then handle walk, check, go-on, and hit.
  }

  onTimer(name: string): void {
    // TODO: Report that the search has timed out.
  }
}
