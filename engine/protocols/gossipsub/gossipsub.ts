/**
 * GossipSub v1.1. Each node pushes messages to a few peers, its mesh, for low latency at low cost. To repair gaps, it
 * announces recent message IDs to other peers on every heartbeat. It also scores its peers, and ignores the worst ones.
 *
 * This follows v1.0 and v1.1 of https://github.com/libp2p/specs/tree/master/pubsub/gossipsub, and go-libp2p-pubsub
 * where the spec is silent. See also Vyzovitis et al.: "GossipSub: attack-resilient message propagation in the Filecoin
 * and ETH2.0 networks", 2020. The `idontwant` option adds v1.2.
 * Simplifications: each control message is its own datagram, with no protobuf or streams (see ControlChannel). Topology
 * neighbors count as outbound peers, and any other node that sends SUBSCRIBE becomes an inbound peer. Messages aren't
 * signed, and there are no explicit peering agreements.
 */
import type { Address } from '../../core/address.ts'
import { checkText } from '../../core/validation.ts'
import type { Host, Protocol } from '../../core/host.ts'
import type { Message } from '../../core/data.ts'
import { RepeatingTimer } from '../../layers/repeating-timer.ts'
import { reportMalformed } from '../rumor.ts'
import { ControlChannel } from './control-channel.ts'
import { Fanout } from './fanout.ts'
import { LazyGossip } from './lazy-gossip.ts'
import { Mesh } from './mesh.ts'
import { MessageCache } from './message-cache.ts'
import { defaultTopic, isGossipSubMessage, maxNameLength } from './messages.ts'
import type { Control, GossipSubCommand, GossipSubMessage, Prune } from './messages.ts'
import { Outbox } from './outbox.ts'
import { completeParameters, type GossipSubOptions, type GossipSubParameters } from './parameters.ts'
import { PeerScore } from './peer-score.ts'
import { Peers } from './peers.ts'
import { Router } from './router.ts'
import type { ScoreTerms } from './score-terms.ts'
import { sendTimer } from './send-queue.ts'

export class GossipSub implements Protocol<GossipSubMessage, GossipSubCommand> {
  readonly #host: Host<GossipSubMessage>
  readonly #parameters: GossipSubParameters
  readonly #initialTopics: readonly string[]
  readonly #channel: ControlChannel
  readonly #peers: Peers
  readonly #score: PeerScore
  readonly #mesh: Mesh
  readonly #fanout: Fanout
  readonly #cache: MessageCache
  readonly #gossip: LazyGossip
  readonly #outbox: Outbox
  readonly #router: Router
  readonly #heartbeat: RepeatingTimer
  readonly #decay: RepeatingTimer | undefined
  #heartbeats = 0

  constructor(host: Host<GossipSubMessage>, options: GossipSubOptions = {}) {
    const { topics = [defaultTopic], timing = 'periodic', scoring } = options
    this.#parameters = completeParameters(options)
    this.#host = host
    this.#initialTopics = topics
    this.#score = new PeerScore(host, scoring)
    this.#channel = new ControlChannel(host)
    this.#peers = new Peers(host, this.#channel, (peer) => this.#score.connect(peer), this.#onClose.bind(this))
    this.#mesh = new Mesh(host, this.#parameters, this.#channel, this.#peers, this.#score)
    this.#fanout = new Fanout(host, this.#parameters, this.#peers, this.#score)
    this.#cache = new MessageCache(this.#parameters.historyLength, this.#parameters.historyGossip)
    this.#outbox = new Outbox(host, options)
    this.#gossip = new LazyGossip(this.#outbox.host, this.#parameters, this.#peers, this.#score, this.#cache)
    const parts = { cache: this.#cache, peers: this.#peers, mesh: this.#mesh, fanout: this.#fanout, score: this.#score }
    this.#router = new Router(this.#outbox, this.#parameters, parts, options)
    this.#heartbeat = new RepeatingTimer(host, 'heartbeat', { period: this.#parameters.heartbeatInterval, timing })
    if (scoring) this.#decay = new RepeatingTimer(host, 'decay', { period: scoring.decayInterval, timing })
  }

  /** The topics that this node is subscribed to. */
  get topics(): readonly string[] {
    return this.#mesh.topics
  }

  /** Returns the mesh peers for a topic, or an empty array if this node isn't subscribed. */
  meshOf(topic: string): readonly Address[] {
    return [...(this.#mesh.of(topic) ?? [])]
  }

  /** Returns the fanout peers for a topic that this node publishes to without subscribing. */
  fanoutOf(topic: string): readonly Address[] {
    return [...(this.#fanout.of(topic) ?? [])]
  }

  scoreOf(peer: Address): number {
    return this.#score.of(peer)
  }

  /** Returns a peer's score by term, or undefined if the peer isn't scored. */
  scoreTermsOf(peer: Address): ScoreTerms | undefined {
    return this.#score.termsOf(peer)
  }

  /** The number of bytes in the send queue, which is 0 without the `uploadRate` option. */
  get queuedBytes(): number {
    return this.#outbox.queue?.bytes ?? 0
  }

  /** Opens an outbound connection, unless the peer is already connected. */
  dial(peer: Address): void {
    this.#peers.dial(peer)
  }

  onStart(): void {
    for (const topic of this.#initialTopics) this.#mesh.join(topic, [])
    this.#peers.start(this.topics)
    this.#heartbeat.start()
    this.#decay?.start()
  }

  onCommand(command: GossipSubCommand): void {
    if (command.type === 'publish') this.#router.publish(command)
    else if (command.type === 'subscribe') this.#subscribe(command.topic)
    else if (this.#mesh.of(command.topic) !== undefined) {
      this.#mesh.leave(command.topic)
      this.#peers.announce(this.topics)
    }
  }

  onMessage(from: Address, message: Message): void {
    if (!isGossipSubMessage(message)) reportMalformed(this.#host, message)
    else if (this.#score.of(from) < this.#score.thresholds.graylist) this.#host.report('graylisted', { peer: from })
    else if (this.#peers.recordActivity(from, message.type === 'subscribe')) this.#onPeerMessage(from, message)
  }

  onTimer(name: string): void {
    if (name === sendTimer) this.#outbox.queue!.drain()
    else if (name === 'decay') {
      this.#score.decay()
      this.#decay!.next(true)
    } else if (name === 'heartbeat') {
      this.#onHeartbeat()
      this.#heartbeat.next(true)
    } else this.#router.onValidated(name)
  }

  #subscribe(topic: string): void {
    checkText('topic', topic, maxNameLength)
    if (this.#mesh.of(topic) !== undefined) return
    this.#peers.announce([...this.topics, topic])
    this.#mesh.join(topic, this.#fanout.take(topic))
  }

  #onPeerMessage(from: Address, message: GossipSubMessage): void {
    switch (message.type) {
      case 'publish':
        this.#gossip.fulfillPromise(message.id)
        return this.#router.onPublication(from, message)
      case 'idontwant':
        return this.#outbox.onIDontWant(from, message)
      case 'ihave':
        if (this.#mesh.of(message.topic) === undefined) return
        return this.#gossip.onIHave(from, message, (id) => this.#router.hasSeen(id))
      case 'iwant':
        return this.#gossip.onIWant(from, message)
      case 'ack':
        return this.#channel.onAck(from, message.number)
      default:
        if (this.#channel.accept(from, message)) this.#onControl(from, message)
    }
  }

  #onControl(from: Address, message: Control): void {
    if (message.type === 'graft') this.#mesh.onGraft(from, message.topic)
    else if (message.type === 'prune') this.#onPrune(from, message)
    else {
      this.#peers.onSubscribe(from, message)
      for (const topic of this.topics) if (!this.#peers.isIn(topic, from)) this.#mesh.drop(from, topic)
    }
  }

  /** Accepts peer exchange only if the sender's score meets the `acceptPx` threshold. */
  #onPrune(from: Address, { topic, backoff, peers }: Prune): void {
    if (this.#mesh.of(topic) === undefined) return
    const isTrusted = this.#score.of(from) >= this.#score.thresholds.acceptPx
    this.#mesh.onPrune(from, topic, backoff)
    if (isTrusted) for (const peer of this.#host.random.sample(peers, this.#parameters.prunePeers)) this.dial(peer)
  }

  #onClose(peer: Address): void {
    // This must come first, because leaving the mesh changes the score that decides whether the counters are retained.
    this.#score.disconnect(peer)
    this.#mesh.drop(peer)
  }

  #onHeartbeat(): void {
    this.#mesh.expireBackoffs()
    this.#router.expireSeen()
    this.#gossip.startHeartbeat()
    this.#outbox.unwanted?.heartbeat()
    const graftOpportunistically = ++this.#heartbeats % this.#parameters.opportunisticGraftTicks === 0
    for (const topic of this.topics) {
      this.#mesh.maintain(topic, graftOpportunistically)
      this.#gossip.emitGossip(topic, this.#mesh.of(topic)!)
    }
    this.#fanout.maintain()
    for (const topic of this.#fanout.topics) this.#gossip.emitGossip(topic, this.#fanout.of(topic)!)
    this.#cache.shift()
    this.#peers.heartbeat((peer) => this.#mesh.has(peer))
  }
}
