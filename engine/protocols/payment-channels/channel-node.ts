/**
 * Payments over channels. Two nodes that have locked money together move it between them as often as they like, and the
 * chain sees nothing of it. A payment to a stranger goes from channel to channel, and each hop offers the next one the money
 * on the same condition: show the secret to this hash. Only the payee has it. It shows it to take the money, and so everybody
 * before gets theirs: all hops pay, or none.
 *
 * The Lightning Network's BOLTs 2, 4 and 7; Poon and Dryja, 2016. Simplified: no fees, no reserve; the route is readable,
 * where an onion hides it; both ends believe each other, where signed transactions make sure; neighbors never go away, so
 * that no contract has to be settled on the chain. A contract that is not fulfilled in time is void.
 */
import type { Address } from '../../core/address.ts'
import type { Message } from '../../core/data.ts'
import { sha256 } from '../../crypto/hash.ts'
import type { Host, Protocol } from '../../core/host.ts'
import { drawBytes } from '../../core/random.ts'
import type { Millis } from '../../core/time.ts'
import { idToHex } from '../contact.ts'
import { reportMalformed } from '../rumor.ts'
import { findRoute, type ChannelGraph } from './find-route.ts'
import { isHtlcMessage, maxHops, type HtlcCommand, type HtlcMessage } from './messages.ts'

export interface ChannelNodeOptions {
  readonly graph: ChannelGraph
  /** What this node can send to each of its neighbors. */
  readonly balances: ReadonlyMap<Address, number>
  /** Routes that a payer tries, from 1. */
  readonly attempts: number
  /** How much longer a contract lasts for each hop that comes after it: cltv_expiry_delta, in time and not in blocks. */
  readonly expiryDelta: Millis
}

/** Money that was offered to a neighbor, and for whom: undefined for the node's own payment. */
interface Offer {
  readonly hash: Uint8Array
  readonly from: Address | undefined
  readonly to: Address
  readonly amount: number
}

interface OwnPayment {
  readonly to: Address
  readonly amount: number
  readonly hash: Uint8Array
  /** Channels that could not pass it on. */
  readonly closed: Set<string>
  attemptsLeft: number
}

export class ChannelNode implements Protocol<HtlcMessage, HtlcCommand> {
  readonly #host: Host<HtlcMessage>
  readonly #options: ChannelNodeOptions
  readonly #balances: Map<Address, number>
  /** These three are by hash. */
  readonly #invoices = new Map<string, { readonly secret: Uint8Array; readonly amount: number }>()
  readonly #offers = new Map<string, Offer>()
  readonly #payments = new Map<string, OwnPayment>()
  #isFrozen = false

  constructor(host: Host<HtlcMessage>, options: ChannelNodeOptions) {
    this.#host = host
    this.#options = options
    this.#balances = new Map(options.balances)
  }

  onCommand(command: HtlcCommand): void {
    if (command.type === 'freeze') {
      this.#isFrozen = command.isFrozen
    } else if (command.type === 'invoice') {
      const secret = drawBytes(this.#host.random, 32)
      const hash = sha256(secret)
      this.#invoices.set(idToHex(hash), { secret, amount: command.amount ?? 0 })
      this.#host.report('invoice', { hash })
    } else {
      const { to, amount, hash } = command
      const payment = { to, amount, hash, closed: new Set<string>(), attemptsLeft: this.#options.attempts }
      this.#payments.set(idToHex(hash), payment)
      this.#try(payment)
    }
  }

  onMessage(from: Address, message: Message): void {
    if (!isHtlcMessage(message)) return reportMalformed(this.#host as Host, message)
    if (message.type === 'update-add-htlc') return this.#takeOffer(from, message)
    const isSecret = message.type === 'update-fulfill-htlc'
    const hash = isSecret ? sha256(message.secret) : message.hash
    const offer = this.#offers.get(idToHex(hash))
    if (offer?.to !== from) return // void already, or never made
    this.#host.cancelTimer(idToHex(hash))
    if (isSecret) this.#settle(offer, message.secret)
    else this.#takeBack(offer, message.channel)
  }

  /** Nobody has shown the secret in time. */
  onTimer(name: string): void {
    const offer = this.#offers.get(name)!
    this.#host.report('expired', { to: offer.to })
    this.#takeBack(offer, [this.#host.address, offer.to])
  }

  #takeOffer(from: Address, { amount, hash, route }: HtlcMessage & { readonly type: 'update-add-htlc' }): void {
    if (this.#isFrozen) return
    if (!this.#balances.has(from)) return this.#host.report('stranger', { from }) // it could not pay
    const [next, ...rest] = route
    const invoice = this.#invoices.get(idToHex(hash))
    // Each hop could keep a part of the money.
    if (next === undefined && invoice !== undefined && amount >= invoice.amount) {
      this.#invoices.delete(idToHex(hash))
      this.#add(from, amount)
      return this.#host.send(from, { type: 'update-fulfill-htlc', secret: invoice.secret })
    }
    if (next !== undefined && this.#offer({ hash, from, to: next, amount }, rest)) return
    this.#host.send(from, { type: 'update-fail-htlc', hash, channel: [this.#host.address, next ?? from] })
  }

  /** False where the node has not enough money on its side of the channel, or has an offer with this hash. */
  #offer(offer: Offer, route: readonly Address[]): boolean {
    const { hash, to, amount } = offer
    const name = idToHex(hash)
    if ((this.#balances.get(to) ?? 0) < amount || this.#offers.has(name)) return false
    this.#add(to, -amount)
    this.#offers.set(name, offer)
    // The next hop's contract must end before this one, or it could pay and not be paid.
    this.#host.setTimer(name, (route.length + 1) * this.#options.expiryDelta)
    this.#host.send(to, { type: 'update-add-htlc', amount, hash, route })
    return true
  }

  #settle({ hash, from, amount }: Offer, secret: Uint8Array): void {
    this.#offers.delete(idToHex(hash))
    if (from === undefined) return this.#end(hash, 'paid')
    this.#add(from, amount)
    this.#host.send(from, { type: 'update-fulfill-htlc', secret })
  }

  #takeBack({ hash, from, to, amount }: Offer, channel: readonly Address[]): void {
    this.#offers.delete(idToHex(hash))
    this.#add(to, amount)
    if (from !== undefined) return this.#host.send(from, { type: 'update-fail-htlc', hash, channel })
    const payment = this.#payments.get(idToHex(hash))!
    payment.closed.add(channel.join())
    this.#host.report('stopped', { hash, channel })
    this.#try(payment)
  }

  /** Over a shortest route of channels that have not failed. Of its own ones a node knows whether there is enough in them. */
  #try(payment: OwnPayment): void {
    const { to, amount, hash, closed } = payment
    const from = this.#host.address
    const isOpen = (a: Address, b: Address): boolean =>
      !closed.has([a, b].join()) && (a !== from || this.#balances.get(b)! >= amount)
    const route = findRoute(this.#options.graph, { from, to, isOpen }, this.#host.random)
    if (payment.attemptsLeft-- === 0 || route === undefined || route.length > maxHops) return this.#end(hash, 'unpaid')
    this.#host.report('attempt', { hash, route })
    if (!this.#offer({ hash, from: undefined, to: route[0]!, amount }, route.slice(1))) this.#end(hash, 'unpaid')
  }

  #end(hash: Uint8Array, how: 'paid' | 'unpaid'): void {
    this.#payments.delete(idToHex(hash))
    this.#host.report(how, { hash })
  }

  #add(peer: Address, amount: number): void {
    const balance = this.#balances.get(peer)! + amount
    this.#balances.set(peer, balance)
    this.#host.report('balance', { peer, balance })
  }
}
