/**
 * Onion routing: a client wraps what it asks in a layer of encryption for each relay on its path, and each relay opens one.
 * So the first relay knows who asks, the last one knows what and where, and none knows both. The answer comes back on the
 * same path, and each relay adds a layer, which only the client can open.
 *
 * Dingledine, Mathewson, Syverson 2004, "Tor: The Second-Generation Onion Router"; tor-spec. Simplified: the client's keys
 * travel in the cells, where Tor first agrees on keys with each relay in turn, with fresh keys on both sides; a question and
 * an answer fit into one cell each; links are not encrypted once more; a relay forgets its paths only when it restarts.
 */
import type { Address } from '../../core/address.ts'
import type { Message } from '../../core/data.ts'
import { agreeOnKey, drawExchangeKeys } from '../../crypto/encryption.ts'
import { concatBytes } from '../../crypto/hash.ts'
import type { Host, Protocol } from '../../core/host.ts'
import { drawBytes } from '../../core/random.ts'
import type { KeyPair } from '../../crypto/signatures.ts'
import type { Millis } from '../../core/time.ts'
import { Requests } from '../../layers/requests.ts'
import { idToHex } from '../contact.ts'
import { reportMalformed } from '../rumor.ts'
import {
  addLayer,
  cellBytes,
  layerBytes,
  nonceOf,
  peel,
  publicKeyOf,
  textBytes,
  textOf,
  wrap,
  type Hop,
  type LayerKey,
} from './layers.ts'
import { isCell, isSiteAnswer, type Cell, type OnionCommand } from './messages.ts'
import { PathChoice, type PathChoiceOptions } from './path-choice.ts'

/** A relay as the directory lists it. */
export interface RelayEntry {
  readonly address: Address
  /** For X25519. */
  readonly publicKey: Uint8Array
}

export interface OnionOptions extends Omit<PathChoiceOptions, 'relays'> {
  /** All relays, as Tor's directory lists them. */
  readonly relays: readonly RelayEntry[]
  /** This node's own keys, if it is a relay. */
  readonly keys?: KeyPair | null
  /** A client draws a new path after this time. Default: 10 minutes (MaxCircuitDirtiness of Tor). */
  readonly pathLifetime?: Millis
  /** A client that has no answer after this time draws a new path. Default 5000. */
  readonly patience?: Millis
}

const pathLifetime: Millis = 600_000

/** A client's way to the exit. */
interface Path {
  readonly hops: readonly Omit<Hop, 'nonce'>[]
  readonly until: Millis
}

/** What a relay knows of a path: whom it gets cells from, and whom it gives them to. */
interface Passage extends Omit<LayerKey, 'nonce'> {
  readonly from: Address
  readonly to: Address
  /** How many bytes of a cell are layers here; answers have the same sizes. */
  readonly bytes: number
}

/**
 * Client and relay in one. Reports `answered` and `unanswered` as a client, and `refused` for cells that it has seen before or
 * cannot open.
 */
export class OnionNode implements Protocol<Message, OnionCommand> {
  readonly #host: Host
  readonly #options: OnionOptions
  readonly #choice: PathChoice
  readonly #requests: Requests
  /** The client's path for its next question; older ones may still bring an answer. */
  #path: Path | undefined
  readonly #paths = new Map<string, Path>()
  /** The relay's, by the public key that cells begin with before it and behind it. */
  readonly #passages = new Map<string, Passage>()
  readonly #behind = new Map<string, Passage>()
  readonly #seen = new Set<string>()

  constructor(host: Host, options: OnionOptions) {
    this.#host = host
    this.#options = options
    this.#choice = new PathChoice(host, { ...options, relays: options.relays.map(({ address }) => address) })
    this.#requests = new Requests(host)
  }

  onCommand(command: OnionCommand): void {
    if (command.type === 'renew') this.#path = undefined
    else this.#ask(command.site, command.text)
  }

  onMessage(from: Address, message: Message): void {
    if (this.#requests.onMessage(from, message)) return
    if (!isCell(message)) return reportMalformed(this.#host, message)
    const nonce = idToHex(nonceOf(message.bytes))
    if (this.#seen.has(nonce)) return this.#host.report('refused', { reason: 'replayed' })
    if (!this.#handle(from, message.bytes)) return this.#host.report('refused', { reason: 'damaged' })
    this.#seen.add(nonce)
  }

  onTimer(name: string): void {
    if (this.#requests.onTimer(name)) return
    this.#path = undefined
    this.#choice.note(false)
    this.#host.report('unanswered')
  }

  #ask(site: Address, text: string): void {
    if (this.#path === undefined || this.#path.until <= this.#host.now) this.#path = this.#drawPath()
    const hops = this.#path.hops.map((hop) => ({ ...hop, nonce: this.#drawNonce() }))
    this.#send(hops[0]!.address, wrap(text, site, hops))
    this.#host.setTimer('answer', this.#options.patience ?? 5000)
  }

  #drawPath(): Path {
    const { random, now } = this.#host
    const hops = this.#choice.draw().map((address) => {
      const relay = this.#options.relays.find((each) => each.address === address)!
      const own = drawExchangeKeys(random)
      return { address, publicKey: own.publicKey, secret: agreeOnKey(own, relay.publicKey)! }
    })
    const path = { hops, until: now + (this.#options.pathLifetime ?? pathLifetime) }
    this.#paths.set(idToHex(hops[0]!.publicKey), path)
    return path
  }

  /** False for what no client and no relay has made for this node. */
  #handle(from: Address, bytes: Uint8Array): boolean {
    const name = idToHex(publicKeyOf(bytes))
    const path = this.#paths.get(name)
    if (path?.hops[0]!.address === from) return this.#hear(path, bytes)
    const passage = this.#behind.get(name)
    if (passage?.to !== from) return this.#passOn(from, name, bytes)
    this.#passBack(passage, bytes)
    return true
  }

  /** The client opens what each relay has added. */
  #hear({ hops }: Path, bytes: Uint8Array): boolean {
    let inside = bytes
    for (const { secret } of hops) {
      const layer = peel(inside, secret)
      // The first relay could send the client's own question back.
      if (layer?.command !== 'answer') return false
      inside = layer.inside
    }
    this.#choice.note(true)
    this.#host.cancelTimer('answer')
    this.#host.report('answered', { text: textOf(inside) })
    return true
  }

  #passOn(from: Address, name: string, bytes: Uint8Array): boolean {
    const { keys } = this.#options
    // What a relay has in common with a client, whoever that is.
    const secret = this.#passages.get(name)?.secret ?? (keys && agreeOnKey(keys, publicKeyOf(bytes)))
    const layer = secret ? peel(bytes, secret) : null
    if (!secret || layer === null || layer.command === 'answer') return false
    const { command, address: to, inside } = layer
    const passage = { publicKey: publicKeyOf(bytes), secret, from, to, bytes: inside.length + layerBytes }
    this.#passages.set(name, passage)
    if (command === 'pass') {
      this.#behind.set(idToHex(publicKeyOf(inside)), passage)
      this.#send(to, inside)
      return true
    }
    this.#requests.ask(to, { type: 'question', text: textOf(inside) }, isSiteAnswer, (answer) => {
      if (answer !== undefined) this.#passBack(passage, textBytes(answer.text, inside.length))
    })
    return true
  }

  /** Adds the layer of this relay to an answer, or to what the relay behind it has made of it. */
  #passBack(passage: Passage, inside: Uint8Array): void {
    const { from, bytes } = passage
    const layer = { command: 'answer', address: from, inside: inside.subarray(0, bytes - layerBytes) } as const
    this.#send(from, addLayer(layer, { ...passage, nonce: this.#drawNonce() }))
  }

  #drawNonce(): Uint8Array {
    return drawBytes(this.#host.random, 12)
  }

  /** Fills the cell up, so that its size does not tell how many layers are gone. */
  #send(to: Address, layers: Uint8Array): void {
    const filler = drawBytes(this.#host.random, cellBytes - layers.length)
    const cell: Cell = { type: 'cell', bytes: concatBytes(layers, filler) }
    this.#host.send(to, cell)
  }
}
