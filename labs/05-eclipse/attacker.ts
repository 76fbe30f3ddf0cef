import type { Address, Command, Host } from '@peerlab/engine/lab'

// For the arena: npx peerlab arena 05-eclipse

// ── Given ────────────────────────────────────────────────────────────────────

/** The attacker's budget and per-round limits. */
export interface Budget {
  readonly credits: number
  /** The price of a new netgroup, not including any addresses. */
  readonly group: number
  /** The price of each address in a netgroup. */
  readonly address: number
  /**
   * The maximum number of your addresses that can dial the victim per round.
   */
  readonly visits: number
  /** The maximum number of addresses that each connection can advertise. */
  readonly told: number
}

/**
 * A connection from one of your addresses to the victim. `tells` lists the real
 * or dead addresses to advertise.
 */
export type Visit = {
  readonly from: Address
  readonly tells: readonly Address[]
}

interface Question extends Command {
  readonly round: number
  /** The addresses that you bought, ordered by netgroup. */
  readonly addresses: readonly Address[]
}

// ── Yours: poison the victim's address table ─────────────────────────────────

export class Attacker {
  readonly #host: Host
  readonly #budget: Budget

  constructor(host: Host, budget: Budget) {
    this.#host = host
    this.#budget = budget
  }

  /** Given: dispatches the arena's requests to the methods below. */
  onCommand({ type, round, addresses }: Question): void {
    const answer = type === 'buy' ? this.buy() : this.visit(round, addresses)
    this.#host.report('answer', answer)
  }

  /**
   * Returns the number of addresses to buy in each netgroup. For example, [8,
   * 8] buys 16 addresses in two netgroups.
   */
  buy(): readonly number[] {
    const { credits, group, address } = this.#budget
    return [Math.floor((credits - group) / address)]
  }

  /**
   * Called once per round, starting at round 0. Returns the connections to make
   * and the addresses to advertise.
   */
  visit(round: number, addresses: readonly Address[]): readonly Visit[] {
    const { visits } = this.#budget
    const first = (round * visits) % addresses.length
    return addresses
      .slice(first, first + visits)
      .map((from) => ({ from, tells: [] }))
  }
}
