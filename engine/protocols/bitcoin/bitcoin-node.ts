/**
 * The peer management of a Bitcoin node. It maintains a few outbound connections, accepts many inbound ones, gossips
 * addresses, and persists its address table. An attacker that captures all of its connections controls its view of the
 * network (an eclipse attack). The node is most exposed at a restart, when it replaces every connection.
 *
 * Based on Heilman et al., "Eclipse Attacks on Bitcoin's Peer-to-Peer Network", USENIX Security 2015, on bitcoind
 * 0.9.3, and on Bitcoin Core (src/net.cpp and net_processing.cpp). The node's address must be an IPv4 endpoint (see
 * `endpointBook`).
 *
 * We omit blocks and transactions, use the engine's connection layer, and replace DNS seeds with fixed addresses. A
 * node dials from its listening address, and saves its anchors whenever they change rather than at shutdown.
 */
import type { Address } from '../../core/address.ts'
import type { Command, Message } from '../../core/data.ts'
import type { Host, Protocol } from '../../core/host.ts'
import { RepeatingTimer } from '../../layers/repeating-timer.ts'
import type { AddressTable } from '../address-table/address-table.ts'
import { formatEndpoint, hostOf, isRoutable, type Ipv4Endpoint } from '../address-table/endpoint.ts'
import { bitcoinMisbehaviour, PeerScores } from '../peer-scores.ts'
import { reportMalformed } from '../rumor.ts'
import { AddressExchange } from './address-exchange.ts'
import { AnomalyDetector } from './anomaly-detector.ts'
import { bitcoind093, bitcoinTiming, checkBitcoinParameters, type BitcoinParameters } from './bitcoin-parameters.ts'
import { InboundSlots } from './inbound-slots.ts'
import { Links, type BitcoinLink } from './links.ts'
import { isBitcoinMessage, type BitcoinMessage } from './messages.ts'
import { bitcoinTable, type NodeTable, type TablePersistence } from './node-table.ts'
import { OutboundSlots } from './outbound-slots.ts'

export interface BitcoinNodeOptions<T extends NodeTable = AddressTable> {
  /** Default: {@link bitcoind093}. */
  readonly parameters?: BitcoinParameters
  /** Bootstrap addresses, used when the table is empty or none of its addresses respond. Default: none. */
  readonly seeds?: readonly Ipv4Endpoint[]
  /** Replaces Bitcoin's addrman with a custom address table. */
  readonly keeper?: TablePersistence<T>
}

/** Closes all connections and saves the table, as in a graceful shutdown. Crash the node after sending this. */
export interface Shutdown extends Command {
  readonly type: 'shutdown'
}

const tableKey = 'addresses'

export class BitcoinNode<T extends NodeTable = AddressTable> implements Protocol<BitcoinMessage, Shutdown> {
  readonly #host: Host<BitcoinMessage>
  readonly #parameters: BitcoinParameters
  readonly #seeds: readonly Ipv4Endpoint[]
  readonly #persistence: TablePersistence<T>
  readonly #links: Links
  readonly #incoming: InboundSlots
  readonly #scores = new PeerScores(bitcoinMisbehaviour)
  readonly #anomalies: AnomalyDetector | undefined
  readonly #refresh: RepeatingTimer
  readonly #save: RepeatingTimer
  readonly #announce: RepeatingTimer
  // Initialized in onStart, because they depend on stored data.
  #table!: T
  #outgoing!: OutboundSlots
  #exchange!: AddressExchange

  constructor(host: Host<BitcoinMessage>, options: BitcoinNodeOptions<T> = {}) {
    const { parameters = bitcoind093, seeds = [] } = options
    this.#host = host
    this.#parameters = checkBitcoinParameters(parameters)
    this.#seeds = seeds
    // The cast is safe because T is AddressTable unless the caller supplies a keeper.
    this.#persistence = options.keeper ?? (bitcoinTable(parameters.table) as unknown as TablePersistence<T>)
    this.#anomalies = parameters.detectsAnomalies ? new AnomalyDetector() : undefined
    this.#links = new Links(host, {
      canAccept: (peer) => isRoutable(peer) && !this.#isBanned(peer) && this.#incoming.canAccept(peer),
      opened: (link) => this.#onOpened(link),
      closed: (link, reason) => this.#onClosed(link, reason),
      failed: (peer, kind) => this.#outgoing.failed(peer, kind),
    })
    this.#incoming = new InboundSlots(this.#links, parameters)
    this.#refresh = new RepeatingTimer(host, 'refresh', { period: bitcoinTiming.refresh, timing: 'periodic' })
    this.#save = new RepeatingTimer(host, 'save', { period: bitcoinTiming.save, timing: 'periodic' })
    this.#announce = new RepeatingTimer(host, 'announce', { period: bitcoinTiming.announce, timing: 'poisson' })
  }

  /** The node's address table, exposed for inspection. */
  get table(): T {
    return this.#table
  }

  /** The open connections, oldest first. */
  get links(): readonly BitcoinLink[] {
    return this.#links.open
  }

  onStart(): void {
    const host = this.#host
    if (!isRoutable(host.address)) {
      throw new Error(`node address ${host.address} isn't a public endpoint; run the simulation with an endpointBook`)
    }
    this.#table = this.#persistence.open(host, host.storage.get(tableKey))
    const parts = [host, this.#parameters, this.#table, this.#links] as const
    this.#exchange = new AddressExchange(...parts)
    this.#outgoing = new OutboundSlots(...parts, this.#seeds, (peer) => this.#isBanned(peer))
    this.#outgoing.start()
    this.#refresh.start()
    this.#save.start()
    this.#announce.start()
  }

  onCommand(_shutdown: Shutdown): void {
    for (const { peer } of this.#links.open) this.#links.close(peer, 'shutdown')
    this.#storeTable()
  }

  onMessage(from: Address, packet: Message): void {
    const message = this.#links.onMessage(from, packet)
    if (message === undefined) return
    if (!isBitcoinMessage(message)) return this.#onMalformed(from, message)
    if (message.type === 'getaddr') return this.#exchange.onGetAddr(from)
    // A message that overtakes the end of the handshake opens the connection, which we may have closed right away.
    const link = this.#links.to(from)
    if (link === undefined) return
    const isTrusted = link.kind !== 'incoming' || !this.#isAlarmed()
    if (!this.#exchange.onAddr(from, message, isTrusted)) this.#onMalformed(from, message)
  }

  onTimer(name: string): void {
    if (this.#links.onTimer(name)) return
    if (name === 'refresh') {
      this.#refreshTimestamps()
      this.#refresh.next(true)
    } else if (name === 'save') {
      this.#storeTable()
      this.#save.next(true)
    } else if (name === 'announce') {
      this.#exchange.announce()
      this.#announce.next(true)
    } else {
      this.#outgoing.onTimer(name)
    }
  }

  #onOpened(link: BitcoinLink): void {
    const { peer, kind } = link
    if (kind === 'incoming' && !this.#incoming.admit(peer)) return
    this.#host.report('opened', { peer: formatEndpoint(peer), kind })
    this.#exchange.opened(link)
    if (kind !== 'incoming') return this.#outgoing.opened(peer, kind)
    if (!this.#parameters.incomingToTried || this.#isAlarmed()) return
    this.#table.add(peer, peer, this.#host.now)
    this.#table.good(peer)
  }

  #onClosed({ peer, kind, since }: BitcoinLink, reason: string): void {
    this.#host.report('closed', { peer: formatEndpoint(peer), kind, why: reason })
    const sentLargeAddr = this.#exchange.closed(peer)
    if (kind === 'incoming' && this.#anomalies?.onInboundClosed(since, this.#host.now, sentLargeAddr))
      this.#host.report('anomaly')
    if (kind === 'full-relay') this.#table.connected(peer)
    this.#outgoing.closed(kind)
  }

  #onMalformed(from: Address, message: Message): void {
    reportMalformed(this.#host, message)
    if (!this.#scores.penalize(hostOf(from), this.#parameters.offence, this.#host.now)) return
    this.#host.report('banned', { peer: formatEndpoint(from) })
    this.#links.close(from, 'banned')
  }

  /** Bitcoind 0.9.3 refreshes the timestamps of its outbound peers. Bitcoin Core does so only on disconnect. */
  #refreshTimestamps(): void {
    if (!this.#parameters.table.freshOnSuccess) return
    for (const { peer, kind } of this.#links.open) if (kind !== 'incoming') this.#table.connected(peer)
  }

  /** While anomaly detection suspects an attack, inbound peers can't modify the table. */
  #isAlarmed(): boolean {
    return this.#anomalies?.isAlarmed(this.#host.now) === true
  }

  #isBanned(peer: Address): boolean {
    return this.#scores.isGraylisted(hostOf(peer), this.#host.now)
  }

  #storeTable(): void {
    this.#host.storage.set(tableKey, this.#persistence.save(this.#table))
  }
}
