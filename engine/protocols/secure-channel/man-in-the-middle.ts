/**
 * A router on the way between two ends who believe that they talk to each other. It agrees on a key with each of them, reads
 * what the one says, and encrypts it again for the other. It breaks no cipher and forges no signature: it signs with an
 * identity of its own. Or it only listens, and has nothing but encrypted bytes.
 *
 * Its neighbors are pairs, each the two ends of one way: the first and the second, the third and the fourth, and so on.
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
  /** Without it, it passes on all as it is. */
  readonly isActive: boolean
}

/** The next text that it reads from or to this end becomes another one. */
export interface AlterText extends Command {
  readonly type: 'alter'
  readonly end: Address
  readonly text: string
}

/** Reports `read` with each text that it can read, and `sealed` for what it cannot. */
export class ManInTheMiddle implements Protocol<ChannelMessage, AlterText> {
  readonly #host: Host
  readonly #isActive: boolean
  #ends: readonly Address[] = []
  /** One half of a key for everybody, and what it says of it. */
  #own: { readonly exchange: KeyPair; readonly hello: ChannelHello } | undefined
  /** The key with each end. */
  readonly #channels = new Map<Address, ChannelEnd>()
  #toAlter: AlterText | undefined

  constructor(host: Host, { isActive }: ManInTheMiddleOptions) {
    this.#host = host
    this.#isActive = isActive
  }

  onStart(): void {
    this.#ends = Array.from(this.#host.neighbors)
    if (!this.#isActive) return
    const exchange = drawExchangeKeys(this.#host.random)
    this.#own = { exchange, hello: helloOf(exchange.publicKey, drawKeyPair(this.#host.random)) }
  }

  onCommand(command: AlterText): void {
    this.#toAlter = command
  }

  onMessage(from: Address, message: Message): void {
    const other = this.#ends[this.#ends.indexOf(from) ^ 1]
    if (other === undefined) return this.#host.report('stray-packet', { from })
    this.#host.send(other, this.#passed(from, other, message))
  }

  /** What the other end gets. */
  #passed(from: Address, to: Address, message: Message): Message {
    if (this.#own !== undefined && isChannelHello(message)) {
      const key = agreeOnKey(this.#own.exchange, message.exchangeKey)
      if (key !== undefined) this.#channels.set(from, { key, isDialer: isRequest(message) })
      return { ...message, ...this.#own.hello }
    }
    if (!isSealedText(message)) return message
    const [sender, receiver] = [this.#channels.get(from), this.#channels.get(to)]
    const text = sender && unsealText(message.bytes, sender, message.count)
    if (text === undefined || receiver === undefined) {
      this.#host.report('sealed', { from, bytes: message.bytes.length })
      return message
    }
    this.#host.report('read', { from, count: message.count, text })
    const isAltered = this.#toAlter?.end === from || this.#toAlter?.end === to
    const said = isAltered ? this.#toAlter!.text : text
    if (isAltered) this.#toAlter = undefined
    const bytes = sealText(said, { ...receiver, isDialer: sender!.isDialer }, message.count)
    return { ...message, bytes } as Message
  }
}
