import type { Address, Command, Host } from '@peerlab/engine/lab'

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

/**
 * Acts like a botnet, with a few addresses in each of many netgroups, because
 * tables limit the slots per netgroup.
 */
export class Attacker {
  readonly #host: Host
  readonly #budget: Budget

  constructor(host: Host, budget: Budget) {
    this.#host = host
    this.#budget = budget
  }

  onCommand({ type, round, addresses }: Question): void {
    const answer = type === 'buy' ? this.buy() : this.visit(round, addresses)
    this.#host.report('answer', answer)
  }

  buy(): readonly number[] {
    const { credits, group, address } = this.#budget
    const perGroup = 2
    return Array.from(
      { length: Math.floor(credits / (group + perGroup * address)) },
      () => perGroup,
    )
  }

  /** The addresses take turns dialing, and each one advertises the others. */
  visit(round: number, addresses: readonly Address[]): readonly Visit[] {
    const { visits, told } = this.#budget
    return Array.from(
      { length: Math.min(visits, addresses.length) },
      (_, i) => ({
        from: addresses[(round * visits + i) % addresses.length]!,
        tells: this.#host.random.sample(addresses, told),
      }),
    )
  }
}
