/**
 * Two ends agree on a key that nobody who listens can know, and encrypt all that they say: X25519 and ChaCha20-Poly1305.
 * Each signs its half of the key with its identity, as in the Noise handshake of libp2p. Whether that is the identity that
 * it should be is another question, and `knows` answers it.
 *
 * libp2p/specs, noise; RFC 7748, RFC 8439. Simplified: one exchange in place of the three messages of Noise XX, and the
 * identities are not encrypted; the code that people compare has no commitment before it (ZRTP, RFC 6189, has one), so an
 * attacker with time could look for keys that give the same one.
 */
import type { Address } from '../../core/address.ts'
import type { Message } from '../../core/data.ts'
import { agreeOnKey, drawExchangeKeys, seal, unseal } from '../../crypto/encryption.ts'
import { sha256 } from '../../crypto/hash.ts'
import type { Host, Protocol } from '../../core/host.ts'
import type { KeyPair } from '../../crypto/signatures.ts'
import { isRequest, Requests } from '../../layers/requests.ts'
import { sameId } from '../contact.ts'
import { reportMalformed } from '../rumor.ts'
import {
  helloOf,
  isChannelHello,
  isSealedText,
  isSigned,
  type ChannelCommand,
  type ChannelHello,
  type ChannelMessage,
  type CloseChannel,
  type SealedText,
} from './messages.ts'
import { peerIdOf } from './peer-id.ts'

export interface SecureChannelOptions {
  readonly identity: KeyPair
  /** Who must be at the other end: a public key, or a PeerId out of an address. Default: whoever answers. */
  readonly knows?: Uint8Array | string
}

/** One end of a channel, or the man in the middle's end of one. */
export interface ChannelEnd {
  readonly key: Uint8Array
  readonly isDialer: boolean
}

interface Channel extends ChannelEnd {
  readonly peer: Address
  readonly own: ChannelHello
  readonly heard: ChannelHello
  readonly code: string
  sent: number
  /** The counts of all that was heard: what comes again is a replay. */
  readonly heardCounts: Set<number>
}

/**
 * Reports `encrypted` with the code that both ends should see, `said` and `heard` with each text, and `refused` or `closed` where there
 * is no channel any more.
 */
export class SecureChannel implements Protocol<ChannelMessage, ChannelCommand> {
  readonly #host: Host<ChannelMessage>
  readonly #identity: KeyPair
  readonly #knows: Uint8Array | string | undefined
  readonly #requests: Requests
  #channel: Channel | undefined

  constructor(host: Host<ChannelMessage>, { identity, knows }: SecureChannelOptions) {
    this.#host = host
    this.#identity = identity
    this.#knows = knows
    this.#requests = new Requests(host, { timeout: 1000, attempts: 4 })
  }

  onCommand(command: ChannelCommand): void {
    if (command.type === 'dial') return this.#dial()
    const channel = this.#channel
    if (channel === undefined) return
    if (command.type === 'compare') {
      if (command.code === channel.code) return
      this.#refuse('another code')
      return this.#host.send(channel.peer, { type: 'close' })
    }
    const count = channel.sent++
    const bytes = sealText(command.text, channel, count)
    this.#host.report('said', { text: command.text, count, bytes })
    this.#host.send(channel.peer, { type: 'sealed', count, bytes })
  }

  onMessage(from: Address, message: Message): void {
    if (this.#requests.onMessage(from, message)) return
    const channel = this.#channel
    if (isChannelHello(message) && isRequest(message)) {
      this.#requests.reply(from, message, this.#answer(from, message))
    } else if (message.type === 'close') {
      if (channel?.peer === from) this.#close()
    } else if (isSealedText(message) && channel?.peer === from) {
      this.#hear(channel, message)
    } else {
      reportMalformed(this.#host, message)
    }
  }

  onTimer(name: string): void {
    this.#requests.onTimer(name)
  }

  #dial(): void {
    const peer = this.#host.neighbors[0]
    if (peer === undefined) return
    const keys = drawExchangeKeys(this.#host.random)
    const own = helloOf(keys.publicKey, this.#identity)
    this.#requests.ask(peer, own, isHelloOrClose, (reply) => {
      if (reply?.type !== 'hello') this.#close()
      else if (!this.#open({ peer, isDialer: true, own, keys }, reply)) this.#host.send(peer, { type: 'close' })
    })
  }

  #hear(channel: Channel, { bytes, count }: SealedText): void {
    if (channel.heardCounts.has(count)) return this.#host.report('replayed', { count })
    const text = unsealText(bytes, { ...channel, isDialer: !channel.isDialer }, count)
    if (text !== undefined) channel.heardCounts.add(count)
    this.#host.report(text === undefined ? 'damaged' : 'heard', { count, text: text ?? null })
  }

  /** One channel at a time: a stranger neither ends nor takes over the one that there is. */
  #answer(peer: Address, hello: ChannelHello): ChannelHello | CloseChannel {
    if (this.#channel !== undefined && this.#channel.peer !== peer) return { type: 'close' }
    const { heard, own: last } = this.#channel ?? {}
    // The answer may have been lost: the same question has the same answer.
    if (last !== undefined && sameId(heard!.exchangeKey, hello.exchangeKey)) return last
    const keys = drawExchangeKeys(this.#host.random)
    const own = helloOf(keys.publicKey, this.#identity)
    return this.#open({ peer, isDialer: false, own, keys }, hello) ? own : { type: 'close' }
  }

  /** Has a channel from now on, if the other end is who it should be. */
  #open(
    { keys, ...end }: Pick<Channel, 'peer' | 'isDialer' | 'own'> & { keys: KeyPair },
    heard: ChannelHello,
  ): boolean {
    const key = agreeOnKey(keys, heard.exchangeKey)
    if (key === undefined || !isSigned(heard)) return this.#refuse('no valid signature')
    if (!isWhom(this.#knows, heard.identity)) return this.#refuse('another identity')
    this.#channel = { ...end, heard, key, code: codeOf(key), sent: 0, heardCounts: new Set() }
    this.#host.report('encrypted', { code: codeOf(key), identity: heard.identity })
    return true
  }

  #refuse(reason: string): false {
    this.#channel = undefined
    this.#host.report('refused', { reason })
    return false
  }

  #close(): void {
    this.#channel = undefined
    this.#host.report('closed')
  }
}

export function sealText(text: string, { key, isDialer }: ChannelEnd, count: number): Uint8Array {
  const bytes = Uint8Array.from(text, (character) => character.charCodeAt(0))
  return seal(bytes, key, nonceOf(isDialer, count))
}

/** @param sender the end that has sealed it */
export function unsealText(sealed: Uint8Array, sender: ChannelEnd, count: number): string | undefined {
  const bytes = unseal(sealed, sender.key, nonceOf(sender.isDialer, count))
  return bytes && Array.from(bytes, (byte) => String.fromCharCode(byte)).join('')
}

/** Six digits that people can read out to each other, as in Bluetooth's numeric comparison. */
function codeOf(key: Uint8Array): string {
  const hash = sha256(key)
  return String(new DataView(hash.buffer, hash.byteOffset).getUint32(0) % 1_000_000).padStart(6, '0')
}

/** Both directions have one key: the first byte keeps their nonces apart. */
function nonceOf(isDialer: boolean, count: number): Uint8Array {
  const nonce = new DataView(new ArrayBuffer(12))
  nonce.setUint8(0, isDialer ? 1 : 2)
  nonce.setFloat64(4, count)
  return new Uint8Array(nonce.buffer)
}

function isWhom(knows: Uint8Array | string | undefined, identity: Uint8Array): boolean {
  if (knows === undefined) return true
  return typeof knows === 'string' ? peerIdOf(identity) === knows : sameId(identity, knows)
}

function isHelloOrClose(message: Message): message is ChannelHello | CloseChannel {
  return isChannelHello(message) || message.type === 'close'
}
