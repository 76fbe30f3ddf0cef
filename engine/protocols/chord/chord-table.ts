/**
 * A Chord node's routing state: its predecessor, a successor list that tolerates crashes, and a finger table. Fingers
 * point halfway around the ring, a quarter of the way, an eighth, and so on, so each hop halves the remaining distance.
 *
 * Stoica et al., 2001, sections 4.3 and 5.2. As a simplification, we don't store fingers that would just point to the
 * successor.
 */
import { checkInteger } from '../../core/validation.ts'
import { sameContact, sameId, type Contact, type Id } from '../contact.ts'
import { addPowerOfTwo, compareIds, isBetween, isStrictlyBetween } from './ring-interval.ts'

/** One node's routing hints for a target ID. The target's owner is the first node at or after it on the ring. */
export interface ChordRoute {
  /** Nodes between this node and the target, closest to the target first. These are the next hops. */
  readonly closer: readonly Contact[]
  /** Nodes at or after the target, nearest first. The first live node is the owner unless we find a closer node. */
  readonly owners: readonly Contact[]
}

export class ChordTable {
  readonly self: Contact
  predecessor: Contact | undefined = undefined
  readonly #length: number
  /** The successor list, nearest first, excluding this node. Empty if this node doesn't know any other nodes. */
  #successors: readonly Contact[] = []
  /** Maps an exponent i to the owner of the ID `self + 2^i`. */
  readonly #fingers = new Map<number, Contact>()

  /** @param length the length of the successor list, 1 to 100 */
  constructor(self: Contact, length: number) {
    this.self = self
    this.#length = checkInteger('successors', length, { min: 1, max: 100 })
  }

  get successors(): readonly Contact[] {
    return this.#successors
  }

  /** The finger table, farthest first. */
  get fingers(): readonly Contact[] {
    return [...this.#fingers].sort(([a], [b]) => b - a).map(([, contact]) => contact)
  }

  /**
   * Replaces the successor list (nearest first), truncating it at the length limit or where it wraps around to this
   * node.
   */
  setSuccessors(contacts: readonly Contact[]): void {
    const successors: Contact[] = []
    for (const contact of contacts) {
      if (successors.length === this.#length || sameId(contact.id, this.self.id)) break
      if (!successors.some(({ id }) => sameId(id, contact.id))) successors.push(contact)
    }
    this.#successors = successors
  }

  setFinger(exponent: number, contact: Contact): void {
    if (!sameId(contact.id, this.self.id)) this.#fingers.set(exponent, contact)
  }

  /** Adopts `contact` as the predecessor if it's closer than the current one. */
  notify(contact: Contact): void {
    const { id } = this.self
    const nearer = this.predecessor === undefined || isStrictlyBetween(contact.id, this.predecessor.id, id)
    if (nearer && !sameId(contact.id, id)) this.predecessor = contact
  }

  /** Removes a failed contact. If that empties the successor list, the nearest finger becomes the successor. */
  remove(contact: Contact): void {
    if (this.predecessor !== undefined && sameContact(this.predecessor, contact)) this.predecessor = undefined
    for (const [exponent, finger] of this.#fingers) if (sameContact(finger, contact)) this.#fingers.delete(exponent)
    this.#successors = this.#successors.filter((each) => !sameContact(each, contact))
    if (this.#successors.length === 0) this.setSuccessors(this.fingers.slice(-1))
  }

  /** Returns this node's next hops and candidate owners for `target`. */
  route(target: Id): ChordRoute {
    const { self, predecessor } = this
    const isOwn = predecessor !== undefined && isBetween(target, predecessor.id, self.id)
    if (isOwn || this.#successors.length === 0) return { closer: [], owners: [self] }
    const isBefore = ({ id }: Contact): boolean => isStrictlyBetween(id, self.id, target)
    const closer = clockwiseFrom(target, [...this.fingers, ...this.#successors].filter(isBefore)).reverse()
    const owners = this.#successors.filter((contact) => !isBefore(contact))
    return { closer: closer.slice(0, this.#length), owners }
  }

  /**
   * Fills the table from a list of all nodes sorted by ID, as if the ring had already stabilized. This lets a
   * simulation skip the join phase.
   */
  fill(ring: readonly Contact[]): void {
    const ownIndex = indexOfOwner(ring, this.self.id)
    const owner = ring[ownIndex]
    const successor = ring[(ownIndex + 1) % ring.length]!
    if (owner === undefined || !sameId(owner.id, this.self.id)) {
      throw new RangeError('the ring does not contain the node itself; add its contact to the list')
    }
    const following = Array.from({ length: this.#length }, (_, i) => ring[(ownIndex + 1 + i) % ring.length]!)
    this.setSuccessors(following)
    if (this.#successors.length === 0) return
    this.predecessor = ring.at(ownIndex - 1)
    for (let exponent = 8 * this.self.id.length - 1; exponent >= 0; exponent--) {
      const start = addPowerOfTwo(this.self.id, exponent)
      if (isBetween(start, this.self.id, successor.id)) return
      this.setFinger(exponent, ownerIn(ring, start))
    }
  }
}

/** Deduplicates the contacts and sorts them clockwise, starting at `target` (inclusive). */
export function clockwiseFrom(target: Id, contacts: readonly Contact[]): Contact[] {
  const wrapsAround = ({ id }: Contact): number => (compareIds(id, target) < 0 ? 1 : 0) // 1 if the ID comes after the wraparound.
  return contacts
    .filter((contact, i) => contacts.findIndex((each) => sameContact(each, contact)) === i)
    .sort((a, b) => wrapsAround(a) - wrapsAround(b) || compareIds(a.id, b.id))
}

/** Returns the first node at or after `target`. `ring` must list all nodes, sorted by ID. */
export function ownerIn(ring: readonly Contact[], target: Id): Contact {
  return ring[indexOfOwner(ring, target)]!
}

function indexOfOwner(ring: readonly Contact[], target: Id): number {
  let low = 0
  for (let high = ring.length; low < high;) {
    const middle = (low + high) >> 1
    if (compareIds(ring[middle]!.id, target) < 0) low = middle + 1
    else high = middle
  }
  return low % ring.length
}
