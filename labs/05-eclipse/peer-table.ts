import {
  answerQuestion,
  keyedHash,
  type Address,
  type AskedTable,
  type Countermeasure,
  type Host,
  type TableOptions,
  type TableQuestion,
} from '@peerlab/engine/lab'

// ── Given ────────────────────────────────────────────────────────────────────

/**
 * Returns the netgroup, the first 16 bits of the IPv4 address. Addresses in
 * many netgroups are expensive to get.
 */
export function groupOf(address: Address): number {
  return Math.floor(address / 2 ** 32)
}

// ── Yours: storing addresses and selecting peers ─────────────────────────────

/** Stores the addresses that a node knows, and chooses which ones it dials. */
export class PeerTable implements AskedTable {
  /** Addresses that the node has connected to, by slot. */
  readonly tried = new Map<number, Address>()
  /** Unverified addresses that peers have advertised, by slot. */
  readonly heard = new Map<number, Address>()
  // TODO (stretch): Choose three extra defenses. Each one has a cost.
  readonly countermeasures: readonly Countermeasure[] = []
  readonly #host: Host
  readonly #options: TableOptions
  #count = { tried: 0, heard: 0 }

  constructor(host: Host, options: TableOptions) {
    this.#host = host
    this.#options = options
  }

  /** Called when the node starts or restarts. */
  onStart(): void {
    // TODO: This restores only part of the table.
    const saved = this.#host.storage.get('tried') as Address[] | undefined
    for (const address of saved ?? []) this.answered(address)
  }

  /** Given: dispatches the node's requests to the methods below. */
  onCommand(question: TableQuestion): void {
    answerQuestion(this, question, this.#host)
  }

  /** Called periodically and before shutdown. */
  save(): void {
    this.#host.storage.set('tried', [...this.tried.values()])
  }

  /** Called when `source` advertises an address, which may be bogus. */
  hear(address: Address, source: Address): void {
    // TODO: A peer that advertises enough addresses evicts all the others.
    this.heard.set(this.#count.heard % this.#options.heard, address)
    this.#count.heard++
  }

  /** Called when an inbound or outbound connection succeeds. */
  answered(address: Address): void {
    // TODO: A peer that reconnects often enough takes every slot.
    this.tried.set(this.#count.tried % this.#options.tried, address)
    this.#count.tried++
  }

  /** Called when a dial to this address fails. */
  failed(address: Address): void {
    // TODO: Dead addresses stay forever.
  }

  /** Returns the next address to dial, or undefined if the table is empty. */
  choose(): Address | undefined {
    // TODO: An honest newcomer never gets a chance.
    const map = this.tried.size > 0 ? this.tried : this.heard
    if (map.size === 0) return undefined
    return this.#host.random.pick([...map.values()])
  }

  /** Returns an address that needs a liveness test, if there is one. */
  test(): Address | undefined {
    // TODO (stretch)
    return undefined
  }
}
