import {
  answerQuestion,
  keyedHash,
  type Address,
  type AskedTable,
  type Countermeasure,
  type Data,
  type Host,
  type TableOptions,
  type TableQuestion,
} from '@peerlab/engine/lab'

/** The group of an address: the first 16 bits of its IPv4 address. To have addresses in many groups is what costs. */
export function groupOf(address: Address): number {
  return Math.floor(address / 2 ** 32)
}

/** What is written to storage. */
interface Saved {
  readonly key: number
  readonly tried: readonly (readonly [place: number, address: Address])[]
  readonly heard: readonly (readonly [place: number, address: Address])[]
}

export class PeerTable implements AskedTable {
  /** Place → who stands there: addresses that a connection succeeded with. */
  readonly tried = new Map<number, Address>()
  /** Place → who stands there: addresses that somebody told of. */
  readonly heard = new Map<number, Address>()
  /** Together they cost two connections, and a few calls an hour. Twelve connections would take slots of others. */
  readonly countermeasures: readonly Countermeasure[] = ['testBeforeEvict', 'feelers', 'anchors']
  readonly #host: Host
  readonly #options: TableOptions
  /** Place of `tried` → who has answered, and waits for it. */
  readonly #waiting = new Map<number, Address>()
  /** The secret that places are calculated with. */
  #key = 0

  constructor(host: Host, options: TableOptions) {
    this.#host = host
    this.#options = options
  }

  onStart(): void {
    const saved = this.#host.storage.get('table') as Saved | undefined
    this.#key = saved?.key ?? this.#host.random.integer(2 ** 32)
    for (const [place, address] of saved?.tried ?? []) this.tried.set(place, address)
    for (const [place, address] of saved?.heard ?? []) this.heard.set(place, address)
  }

  onCommand(question: TableQuestion): void {
    answerQuestion(this, question, this.#host)
  }

  save(): void {
    const saved = { key: this.#key, tried: [...this.tried], heard: [...this.heard] }
    this.#host.storage.set('table', saved as unknown as Data)
  }

  hear(address: Address, source: Address): void {
    const { heard, heardPerGroup } = this.#options
    const place = this.#place(address, groupOf(source), heardPerGroup) % heard
    const isTried = this.tried.get(this.#triedPlace(address)) === address
    // Who is there stays until a call fails: what is told is free, however often.
    if (!isTried && !this.heard.has(place)) this.heard.set(place, address)
  }

  answered(address: Address): void {
    const place = this.#triedPlace(address)
    const incumbent = this.tried.get(place)
    if (incumbent === address) this.#waiting.delete(place)
    else if (incumbent === undefined) this.#settle(place, address)
    else this.#waiting.set(place, address)
  }

  failed(address: Address): void {
    this.#forget(address)
    const place = this.#triedPlace(address)
    const next = this.#waiting.get(place)
    if (this.tried.get(place) === address && next !== undefined) this.#settle(place, next)
  }

  choose(): Address | undefined {
    const { random } = this.#host
    const [first, second] = random.chance(0.5) ? [this.tried, this.heard] : [this.heard, this.tried]
    const addresses = [...(first.size > 0 ? first : second).values()]
    return addresses.length === 0 ? undefined : random.pick(addresses)
  }

  test(): Address | undefined {
    if (this.#waiting.size === 0) return undefined
    return this.tried.get(this.#host.random.pick([...this.#waiting.keys()]))
  }

  #settle(place: number, address: Address): void {
    this.tried.set(place, address)
    this.#waiting.delete(place)
    this.#forget(address)
  }

  /** Several peers may have told of it: it can stand at several places. */
  #forget(address: Address): void {
    for (const [place, other] of this.heard) if (other === address) this.heard.delete(place)
  }

  #triedPlace(address: Address): number {
    return this.#place(address, groupOf(address), this.#options.triedPerGroup) % this.#options.tried
  }

  /** A group has few numbers, and an address always has the same one of them. */
  #place(address: Address, group: number, perGroup: number): number {
    return keyedHash(this.#key, group, keyedHash(this.#key, address) % perGroup)
  }
}
