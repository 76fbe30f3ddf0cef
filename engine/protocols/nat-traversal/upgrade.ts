import type { Address } from '../../core/address.ts'
import type { Message } from '../../core/data.ts'
import { checkInteger, checkNumber } from '../../core/validation.ts'
import type { Host } from '../../core/host.ts'
import { maxMillis, type Millis } from '../../core/time.ts'
import { reportMalformed } from '../rumor.ts'
import { drawToken } from '../../layers/relay/fields.ts'
import type { Prober } from './prober.ts'
import { isPunchConnect, isPunchSync, type PunchConnect, type PunchSync } from './punch-messages.ts'

export interface UpgradeOptions {
  /** Maximum hole-punching attempts, from 1 to 100. Defaults to 3 (DCUtR). */
  readonly attempts?: number
  /** How long each attempt keeps probing. Must be positive. Defaults to 5000 ms (go-libp2p). */
  readonly attemptDuration?: Millis
  /** Initial CONNECT timeout, doubled for each of the two retries. Must be positive. Defaults to 1000 ms. */
  readonly connectTimeout?: Millis
  /** Caps the addresses that a peer can advertise, which limits reflection attacks. From 1 to 8. Defaults to 3. */
  readonly maxAddresses?: number
}

/** The upgrade's interface to the circuit that it runs over. */
export interface UpgradeChannel {
  readonly timer: string
  readonly send: (message: PunchConnect | PunchSync) => void
  /** Our own candidate addresses. */
  readonly addresses: () => Address[]
  readonly onFailed: (reason: string) => void
}

/** Maximum CONNECT transmissions per attempt. */
const connectTries = 3

/**
 * Runs DCUtR (relay/DCUtR.md in libp2p/specs) on one circuit: CONNECT, CONNECT, SYNC, and then both peers start probing
 * simultaneously. The initiator measures the round-trip time through the relay and waits half of it after sending SYNC,
 * which is how long SYNC takes to arrive. After three failed attempts, the peers stay on the circuit.
 *
 * Our circuits carry datagrams and can lose packets. We retransmit CONNECT, but a lost SYNC wastes the attempt.
 */
export class Upgrade {
  readonly #host: Host
  readonly #options: Required<UpgradeOptions>
  readonly #prober: Prober
  readonly #channel: UpgradeChannel
  #phase: 'idle' | 'connecting' | 'synchronizing' | 'waiting' | 'punching' | 'over' = 'idle'
  #isInitiator = false
  #attempt = 0
  /** The nonce of each punch so far, so that a duplicate CONNECT or SYNC can't use up another attempt. */
  readonly #punches = new Set<number>()
  #tries = 0
  #nonce = -1 // Never matches a valid nonce.
  #sentAt = 0
  #roundTrip: Millis | undefined

  constructor(host: Host, options: UpgradeOptions, prober: Prober, channel: UpgradeChannel) {
    this.#host = host
    const time = (name: string, value: Millis): Millis =>
      checkNumber(name, value, { min: 0.001, max: maxMillis / 1000 })
    this.#options = {
      attempts: checkInteger('attempts', options.attempts ?? 3, { min: 1, max: 100 }),
      attemptDuration: time('attemptDuration', options.attemptDuration ?? 5000),
      connectTimeout: time('connectTimeout', options.connectTimeout ?? 1000),
      maxAddresses: checkInteger('maxAddresses', options.maxAddresses ?? 3, { min: 1, max: 8 }),
    }
    this.#prober = prober
    this.#channel = channel
  }

  /** The current attempt number, starting at 1. */
  get attempt(): number {
    return this.#attempt
  }

  /** The round-trip time through the relay. Only the initiator measures it. */
  get roundTrip(): Millis | undefined {
    return this.#roundTrip
  }

  get isOver(): boolean {
    return this.#phase === 'over'
  }

  /**
   * Starts the upgrade. The inbound peer initiates, because the dial it just received proves that the circuit works.
   */
  begin(): void {
    this.#isInitiator = true
    this.#nextAttempt()
  }

  /** Makes the outbound peer wait for the initiator, for as long as the remaining attempts could take. */
  wait(): void {
    const { attempts, attemptDuration, connectTimeout } = this.#options
    this.#prober.pause()
    this.#phase = 'waiting'
    const attemptsLeft = attempts - this.#attempt + 1
    this.#host.setTimer(this.#channel.timer, attemptsLeft * (attemptDuration + connectTimeout * (1 << connectTries)))
  }

  /** Called when we connect directly or the circuit closes. */
  end(): void {
    this.#phase = 'over'
    this.#host.cancelTimer(this.#channel.timer)
  }

  onMessage(message: Message): void {
    const { maxAddresses, attempts } = this.#options
    if (isPunchConnect(message, maxAddresses) && message.attempt <= attempts) {
      if (this.#isInitiator) this.#onConnectReply(message)
      else this.#onConnect(message)
    } else if (isPunchSync(message)) this.#onSync(message)
    else reportMalformed(this.#host, message)
  }

  onTimer(): void {
    if (this.#phase === 'connecting' && this.#tries < connectTries) this.#connect()
    else if (this.#phase === 'synchronizing') this.#punch()
    else if (this.#isInitiator) this.#nextAttempt()
    else if (this.#phase === 'punching' && this.#attempt < this.#options.attempts) this.wait()
    else this.#fail()
  }

  #nextAttempt(): void {
    this.#prober.pause()
    if (this.#attempt >= this.#options.attempts) return this.#fail()
    this.#attempt++
    this.#tries = 0
    this.#connect()
  }

  #connect(): void {
    this.#phase = 'connecting'
    this.#tries++
    this.#nonce = drawToken(this.#host.random)
    this.#sentAt = this.#host.now
    this.#sendConnect()
    this.#host.setTimer(this.#channel.timer, this.#options.connectTimeout * (1 << (this.#tries - 1)))
  }

  #onConnectReply({ nonce, token, addresses }: PunchConnect): void {
    if (this.#phase !== 'connecting' || nonce !== this.#nonce) return
    this.#roundTrip = this.#host.now - this.#sentAt
    this.#prober.setRemote(token, addresses)
    this.#phase = 'synchronizing'
    this.#channel.send({ type: 'punch-sync', nonce })
    this.#host.setTimer(this.#channel.timer, this.#roundTrip / 2)
  }

  #onConnect({ attempt, nonce, token, addresses }: PunchConnect): void {
    if (this.#phase === 'over' || this.#punches.has(nonce) || this.#punches.size >= this.#options.attempts) return
    this.#attempt = attempt
    this.#nonce = nonce
    this.#prober.setRemote(token, addresses)
    this.#sendConnect()
    this.wait()
  }

  #onSync({ nonce }: PunchSync): void {
    if (this.#phase === 'waiting' && nonce === this.#nonce && !this.#punches.has(nonce)) this.#punch()
  }

  #punch(): void {
    this.#phase = 'punching'
    this.#punches.add(this.#nonce)
    this.#prober.start()
    this.#host.setTimer(this.#channel.timer, this.#options.attemptDuration)
  }

  #fail(): void {
    this.#prober.pause()
    this.end()
    this.#channel.onFailed(this.#punches.size > 0 ? 'no probe was answered' : 'no answer over the circuit')
  }

  #sendConnect(): void {
    const attempt = this.#attempt
    const nonce = this.#nonce
    this.#channel.send({
      type: 'punch-connect',
      attempt,
      nonce,
      token: this.#prober.token,
      addresses: this.#channel.addresses(),
    })
  }
}
