import {
  agreeOnKey,
  drawBytes,
  drawExchangeKeys,
  Requests,
  seal,
  unseal,
  type Address,
  type Command,
  type Host,
  type KeyPair,
  type Message,
  type Protocol,
} from '@peerlab/engine/lab'

// ── Given: what goes over the wire ──────────────────────────────────────────────────────────────────────────────────

/** Every cell has so many bytes, on every link. */
export const cellBytes = 514
/** What a layer adds: a public key (32), a nonce (12), a command (1), an address (6), and what `seal` adds (16). */
export const layerBytes = 67

/** `pass`: give what is inside to the next relay. `ask`: it is a question for a site. `answer`: it is on its way back. */
export type LayerCommand = 'pass' | 'ask' | 'answer'

/** What a relay finds when it opens a layer. */
export interface Layer {
  readonly command: LayerCommand
  readonly address: Address
  readonly inside: Uint8Array
}

/** What a layer is made with: the client's public key for a relay, the secret that both have, and a nonce. */
export interface LayerKey {
  readonly publicKey: Uint8Array
  readonly secret: Uint8Array
  /** 12 bytes that are used only once. */
  readonly nonce: Uint8Array
}

/** A relay on a path. */
export interface Hop extends LayerKey {
  readonly address: Address
}

export interface Cell extends Message {
  readonly type: 'cell'
  readonly bytes: Uint8Array
}

export type OnionCommand = Command &
  ({ readonly type: 'ask'; readonly site: Address; readonly text: string } | { readonly type: 'renew' })

export interface OnionOptions {
  /** All relays that there are. */
  readonly relays: readonly { readonly address: Address; readonly publicKey: Uint8Array }[]
  /** This node's own keys, if it is a relay. */
  readonly keys: KeyPair | null
  /** How many relays a path has. */
  readonly hops: number
}

// ── Yours: layers ───────────────────────────────────────────────────────────────────────────────────────────────────

/** A question for a site in a layer for each hop. The first hop opens the outermost one. */
export function wrap(text: string, site: Address, hops: readonly Hop[]): Uint8Array {
  let layer: Layer = { command: 'ask', address: site, inside: textBytes(text, cellBytes - hops.length * layerBytes) }
  for (const hop of hops.slice(1).reverse()) {
    layer = { command: 'pass', address: hop.address, inside: addLayer(layer, hop) }
  }
  return addLayer(layer, hops[0]!)
}

/** Opens the outermost layer of a cell, or returns null if it was not made with this secret. */
export function peel(cell: Uint8Array, secret: Uint8Array): Layer | null {
  for (let end = cell.length; end >= layerBytes; end -= layerBytes) {
    const text = unseal(cell.subarray(44, end), secret, nonceOf(cell))
    if (text !== undefined) return layerOf(text)
  }
  return null
}

// ── Yours: a client and a relay ─────────────────────────────────────────────────────────────────────────────────────

type PathHop = Omit<Hop, 'nonce'>

/** What a relay remembers of a path. */
interface Passage extends Omit<LayerKey, 'nonce'> {
  /** Who gave it the cell, and to whom it gave it. */
  readonly from: Address
  readonly to: Address
  /** How many bytes of a cell were layers here. */
  readonly bytes: number
}

export class OnionNode implements Protocol<Message, OnionCommand> {
  readonly #host: Host
  readonly #options: OnionOptions
  readonly #requests: Requests
  /** The client's path for its next question, and all that it has had, by the public key of their first hop. */
  #path: readonly PathHop[] | undefined
  readonly #paths = new Map<string, readonly PathHop[]>()
  /** The relay's: by the public key that a cell begins with when it comes, and by the next one, when it goes on. */
  readonly #passages = new Map<string, Passage>()
  readonly #behind = new Map<string, Passage>()
  readonly #seen = new Set<string>()

  constructor(host: Host, options: OnionOptions) {
    this.#host = host
    this.#options = options
    this.#requests = new Requests(host)
  }

  onCommand(command: OnionCommand): void {
    if (command.type === 'renew') this.#path = undefined
    else this.#ask(command.site, command.text)
  }

  onTimer(name: string): void {
    this.#requests.onTimer(name)
  }

  onMessage(from: Address, message: Message): void {
    if (this.#requests.onMessage(from, message)) return
    if (!isCell(message)) return this.#host.report('malformed', { type: String(message.type) })
    const nonce = nonceOf(message.bytes).join()
    if (this.#seen.has(nonce)) return this.#host.report('refused', { reason: 'replayed' })
    if (this.#handle(from, message.bytes)) this.#seen.add(nonce)
    else this.#host.report('refused', { reason: 'damaged' })
  }

  /** The relays of a new path, the first one first. */
  #chooseRelays(): Address[] {
    const { random, storage } = this.#host
    const relays = this.#options.relays.map(({ address }) => address)
    const guard = (storage.get('guard') as Address | undefined) ?? random.pick(relays)
    storage.set('guard', guard)
    const others = relays.filter((relay) => relay !== guard)
    return [guard, ...random.sample(others, this.#options.hops - 1)]
  }

  /** Sends layers to somebody, in a cell of the right size. */
  #send(to: Address, layers: Uint8Array): void {
    const filler = drawBytes(this.#host.random, cellBytes - layers.length)
    this.#host.send(to, { type: 'cell', bytes: joined(layers, filler) } as Cell)
  }

  /** A relay adds its layer to what goes back to the client. */
  #sendBack({ publicKey, secret, from, bytes }: Passage, inside: Uint8Array): void {
    const layer: Layer = { command: 'answer', address: from, inside: inside.subarray(0, bytes - layerBytes) }
    this.#send(from, addLayer(layer, { publicKey, secret, nonce: drawBytes(this.#host.random, 12) }))
  }

  /** A client opens the layers of all relays on its path; what is inside then is the answer. */
  #openAnswer(path: readonly PathHop[], cell: Uint8Array): string | undefined {
    let inside: Uint8Array | undefined = cell
    for (const { secret } of path) inside = inside && peel(inside, secret)?.inside
    return inside && textOf(inside)
  }

  // ── Given: who sends what to whom ─────────────────────────────────────────────────────────────────────────────────

  #ask(site: Address, text: string): void {
    const { random } = this.#host
    if (this.#path === undefined) {
      this.#path = this.#chooseRelays().map((address) => {
        const relay = this.#options.relays.find((each) => each.address === address)!
        const own = drawExchangeKeys(random)
        return { address, publicKey: own.publicKey, secret: agreeOnKey(own, relay.publicKey)! }
      })
      this.#paths.set(this.#path[0]!.publicKey.join(), this.#path)
    }
    const hops = this.#path.map((hop) => ({ ...hop, nonce: drawBytes(random, 12) }))
    this.#send(hops[0]!.address, wrap(text, site, hops))
  }

  /** Whether the cell was made for this node: for the client that asked, or for a relay, there or back. */
  #handle(from: Address, cell: Uint8Array): boolean {
    const name = publicKeyOf(cell).join()
    const path = this.#paths.get(name)
    if (path !== undefined) {
      const text = this.#openAnswer(path, cell)
      if (text !== undefined) this.#host.report('answered', { text })
      return text !== undefined
    }
    const passage = this.#behind.get(name)
    if (passage?.to !== from) return this.#passOn(from, cell)
    this.#sendBack(passage, cell)
    return true
  }

  #passOn(from: Address, cell: Uint8Array): boolean {
    const { keys } = this.#options
    const publicKey = publicKeyOf(cell)
    const secret = this.#passages.get(publicKey.join())?.secret ?? (keys && agreeOnKey(keys, publicKey))
    const layer = secret ? peel(cell, secret) : null
    if (!secret || layer === null || layer.command === 'answer') return false
    const { command, address: to, inside } = layer
    const passage: Passage = { publicKey, secret, from, to, bytes: inside.length + layerBytes }
    this.#passages.set(publicKey.join(), passage)
    if (command === 'pass') {
      this.#behind.set(publicKeyOf(inside).join(), passage)
      this.#send(to, inside)
    } else {
      this.#requests.ask(to, { type: 'question', text: textOf(inside) }, isAnswer, (answer) => {
        if (answer !== undefined) this.#sendBack(passage, textBytes(answer.text, inside.length))
      })
    }
    return true
  }
}

// ── Given: small helpers ────────────────────────────────────────────────────────────────────────────────────────────

/** One layer around something: the key and the nonce can be read, the rest only with the secret. */
function addLayer({ command, address, inside }: Layer, { publicKey, secret, nonce }: LayerKey): Uint8Array {
  const text = joined(Uint8Array.of(commands.indexOf(command)), addressBytes(address), inside)
  return joined(publicKey, nonce, seal(text, secret, nonce))
}

/** What `addLayer` has sealed, once it is unsealed. */
function layerOf(text: Uint8Array): Layer {
  const address = text.subarray(1, 7).reduce((sum, byte) => sum * 256 + byte, 0) as Address
  return { command: commands[text[0]!] ?? 'answer', address, inside: text.subarray(7) }
}

const commands: readonly LayerCommand[] = ['pass', 'ask', 'answer']

/** The first 32 bytes of a cell: the client's public key for whoever opens it. */
function publicKeyOf(cell: Uint8Array): Uint8Array {
  return cell.subarray(0, 32)
}

/** The next 12 bytes. Each layer has its own. */
function nonceOf(cell: Uint8Array): Uint8Array {
  return cell.subarray(32, 44)
}

function joined(...parts: readonly Uint8Array[]): Uint8Array {
  return Uint8Array.from(parts.flatMap((part) => [...part]))
}

/** A text of ASCII in so many bytes, with zeros behind it. */
function textBytes(text: string, bytes: number): Uint8Array {
  return Uint8Array.from({ length: bytes }, (_, i) => (i < text.length ? text.charCodeAt(i) : 0))
}

function textOf(bytes: Uint8Array): string {
  const end = bytes.indexOf(0)
  return String.fromCharCode(...(end < 0 ? bytes : bytes.subarray(0, end)))
}

function addressBytes(address: Address): Uint8Array {
  const bytes = new Uint8Array(6)
  for (let i = 5, rest: number = address; i >= 0; i--, rest = Math.floor(rest / 256)) bytes[i] = rest % 256
  return bytes
}

function isCell(message: Message): message is Cell {
  const { type, bytes } = message as Partial<Cell>
  return type === 'cell' && bytes instanceof Uint8Array && bytes.length === cellBytes
}

function isAnswer(message: Message): message is Message & { readonly text: string } {
  return message.type === 'answer' && typeof (message as { readonly text?: unknown }).text === 'string'
}
