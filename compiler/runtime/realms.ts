/** The number of nodes that get their own realm. */
const privateRealmCount = 64

/** The number of realms that the remaining nodes share. */
const sharedRealmCount = 2

/** The payload of a `begin` request that puts all nodes in one realm. */
export const singleRealmFlag = 'together'

/** The realm for direct function calls, which don't belong to a node. */
export const functionRealm = -1

/**
 * The realms of one run, which keep its nodes from sharing memory. A realm costs two milliseconds and some memory, so
 * in large runs the remaining nodes share a few realms, depending on the seed.
 */
export class Realms<Realm> {
  readonly #realms = new Map<number, Realm>()
  readonly #salt: number
  readonly #together: boolean

  /**
   * @param salt A 32-bit word derived from the seed.
   * @param together Puts all nodes in one realm.
   */
  constructor(salt: number, together: boolean) {
    this.#salt = salt
    this.#together = together
  }

  get(node: number): Realm | undefined {
    return this.#realms.get(this.#idOf(node))
  }

  set(node: number, realm: Realm): void {
    this.#realms.set(this.#idOf(node), realm)
  }

  /** Discards a crashed node's realm, to reset its module variables too. Returns false if the realm is shared. */
  discard(node: number): boolean {
    const id = this.#idOf(node)
    if (id < privateRealmCount) this.#realms.delete(id)
    return id < privateRealmCount
  }

  #idOf(node: number): number {
    if (this.#together) return privateRealmCount
    if (node < privateRealmCount) return node
    return privateRealmCount + ((Math.imul(node ^ this.#salt, 0x9e3779b1) >>> 15) % sharedRealmCount)
  }
}
