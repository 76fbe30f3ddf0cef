/**
 * An on-path attacker. In active mode, it runs a separate key exchange with each endpoint, then decrypts and
 * re-encrypts every message. It doesn't need to break a cipher or forge a signature, because it signs with its own
 * identity. In passive mode, it only sees ciphertext.
 *
 * It forwards between pairs of neighbors: the first and second, the third and fourth, and so on.
 */
import type { Address } from '../../core/address.ts'
import type { Command, Message } from '../../core/data.ts'
import { agreeOnKey, drawExchangeKeys } from '../../crypto/encryption.ts'
import type { Host, Protocol } from '../../core/host.ts'
import { drawKeyPair, type KeyPair } from '../../crypto/signatures.ts'
import { isRequest } from '../../layers/requests.ts'
import { helloOf, isChannelHello, isSealedText, type ChannelHello, type ChannelMessage } from './messages.ts'
import { sealText, unsealText, type ChannelEnd } from './secure-channel.ts'

export interface ManInTheMiddleOptions {
  /** If false, the attacker forwards every packet unchanged. */
  readonly isActive: boolean
}

/** Replaces the next plaintext that the attacker intercepts to or from the endpoint `end`. */
export interface AlterText extends Command {
  readonly type: 'alter'
  readonly end: Address
  readonly text: string
}

/** Reports `read` for each message that the attacker can decrypt, and `sealed` for all other messages. */
export class ManInTheMiddle implements Protocol<ChannelMessage, AlterText> {
  readonly #host: Host
  readonly #isActive: boolean
  #endpoints: readonly Address[] = []
  /** The ephemeral key pair and signed hello that the attacker uses with every endpoint. */
  #handshake: { readonly exchange: KeyPair; readonly hello: ChannelHello } | undefined
  /** The session key shared with each endpoint. */
  readonly #channels = new Map<Address, ChannelEnd>()
  #toAlter: AlterText | undefined

  constructor(host: Host, { isActive }: ManInTheMiddleOptions) {
    this.#host = host
    this.#isActive = isActive
  }

  onStart(): void {
    this.#endpoints = Array.from(this.#host.neighbors)
    if (!this.#isActive) return
    const exchange = drawExchangeKeys(this.#host.random)
    this.#handshake = { exchange, hello: helloOf(exchange.publicKey, drawKeyPair(this.#host.random)) }
  }

  onCommand(command: AlterText): void {
    this.#toAlter = command
  }

  onMessage(from: Address, message: Message): void {
    const other = this.#endpoints[this.#endpoints.indexOf(from) ^ 1]
    if (other === undefined) return this.#host.report('stray-packet', { from })
    this.#host.send(other, this.#intercept(from, other, message))
  }

  /** Returns the message to forward, which may have been modified. */
  #intercept(from: Address, to: Address, message: Message): Message {
    if (this.#handshake !== undefined && isChannelHello(message)) {
      const key = agreeOnKey(this.#handshake.exchange, message.exchangeKey)
      if (key !== undefined) this.#channels.set(from, { key, isDialer: isRequest(message) })
      return { ...message, ...this.#handshake.hello }
    }
    if (!isSealedText(message)) return message
    const sender = this.#channels.get(from)
    const receiver = this.#channels.get(to)
    const text = sender && unsealText(message.bytes, sender, message.count)
    if (text === undefined || receiver === undefined) {
      this.#host.report('sealed', { from, bytes: message.bytes.length })
      return message
    }
    this.#host.report('read', { from, count: message.count, text })
    const isAltered = this.#toAlter?.end === from || this.#toAlter?.end === to
    const forwardedText = isAltered ? this.#toAlter!.text : text
    if (isAltered) this.#toAlter = undefined
    const bytes = sealText(forwardedText, { ...receiver, isDialer: sender!.isDialer }, message.count)
    return { ...message, bytes } as Message
  }
}
