/**
 * The initial state of a Kademlia network: node IDs, routing tables, and Byzantine behavior. Everything is derived from
 * the seed.
 */
import type { Address } from '../../core/address.ts'
import type { Message } from '../../core/data.ts'
import { deriveStream } from '../../core/random.ts'
import { pass, replace, type Rule } from '../../core/rules.ts'
import { compareIds } from '../../protocols/chord/ring-interval.ts'
import { idOf, type Contact, type Id } from '../../protocols/contact.ts'
import type { KademliaRequest, Nodes } from '../../protocols/kademlia/kademlia-messages.ts'
import { commonPrefixLength, compareDistance } from '../../protocols/kademlia/xor-distance.ts'

/**
 * Returns the network's contacts, indexed by node. Nodes are numbered in ID order, so adjacent nodes share long
 * prefixes.
 */
export function kademliaContacts(seed: number, size: number, idBytes: number): readonly Contact[] {
  const ids = Array.from({ length: size }, (_, node) => idOf(`node ${seed}/${node}`, idBytes)).sort(compareIds)
  return ids.map((id, node) => ({ id, address: node as Address }))
}

/** Derives the ID of the key with this number from the run's seed. */
export function keyOf(seed: number, key: number, idBytes: number): Id {
  return idOf(`key ${seed}/${key}`, idBytes)
}

/**
 * Returns the contacts of a saturated routing table, as in a long-running network. Each bucket gets up to k random
 * nodes from its range, and the farthest bucket comes first.
 */
export function fullTable(contacts: readonly Contact[], node: number, k: number, seed: number): Contact[] {
  const random = deriveStream(seed, 'table', node)
  const self = contacts[node]!.id
  const known: Contact[] = []
  // The nodes that share an ID prefix with this node form a contiguous range. The next bit splits that range into the
  // nodes that still match and the nodes that belong in this bit's bucket.
  let low = 0
  let high = contacts.length
  for (let bit = 0; high - low > 1; bit++) {
    const split = splitIndex(contacts, low, high, bit)
    const isSet = isBitSet(self, bit)
    known.push(...random.sample(isSet ? contacts.slice(low, split) : contacts.slice(split, high), k))
    if (isSet) low = split
    else high = split
  }
  return known
}

/** The way that Byzantine nodes corrupt their responses. */
export type Lie = 'ghosts' | 'namesakes' | 'garbage'

/**
 * Makes nodes Byzantine by rewriting their `nodes` responses in transit.
 *
 * - `garbage` makes every response malformed.
 * - `ghosts` keeps responses well-formed but adds fake contacts with IDs right next to the target: one at an unused
 *   address, one at another node's address, and one at the requester's address. It also adds the requester's real
 *   contact.
 * - `namesakes` adds the closest node's ID with a wrong address, and its address with a wrong ID. An implementation
 *   that deduplicates by only the ID or only the address will never query the real node.
 */
export class ByzantineResponseRule implements Rule {
  readonly name = 'lie'
  readonly #contacts: readonly Contact[]
  readonly #byzantineNodes: ReadonlySet<number>
  readonly #lie: Lie
  /** The target of each request to a Byzantine node, keyed by request ID. */
  readonly #targets = new Map<number, Id>()
  #garbageCount = 0

  constructor(contacts: readonly Contact[], byzantineNodes: ReadonlySet<number>, lie: Lie) {
    this.#contacts = contacts
    this.#byzantineNodes = byzantineNodes
    this.#lie = lie
  }

  judge({ from, to, message }: { readonly from: number; readonly to: number; readonly message: Message }) {
    if (message.type === 'find-node' && this.#byzantineNodes.has(to)) {
      const { requestId, target } = message as KademliaRequest & { readonly target: Id }
      this.#targets.set(requestId, target)
    }
    if (message.type !== 'nodes' || !this.#byzantineNodes.has(from)) return pass
    return replace(
      this.#lie === 'garbage' ? this.#garbage(message as Reply) : this.#addFakeContacts(message as Reply, to),
    )
  }

  #addFakeContacts(reply: Reply, requester: number): Message {
    const target = this.#targets.get(reply.replyTo)
    const known: readonly Contact[] = Array.isArray(reply.contacts) ? (reply.contacts as readonly Contact[]) : []
    if (target === undefined) return reply
    const fakeContacts = this.#lie === 'ghosts' ? this.#ghosts(target, requester) : this.#namesakes(target, requester)
    return { ...reply, contacts: [...fakeContacts, ...known] } as Message
  }

  #namesakes(target: Id, requester: number): Contact[] {
    const others = this.#contacts.filter((_, node) => node !== requester)
    const { id, address } = others.reduce((a, b) => (compareDistance(target, a.id, b.id) < 0 ? a : b))
    return [
      { id, address: this.#contacts.length as Address },
      { id: adjacentId(target, 1), address },
    ]
  }

  #ghosts(target: Id, requester: number): Contact[] {
    const far = this.#contacts.reduce((a, b) => (compareDistance(target, a.id, b.id) > 0 ? a : b))
    const self = this.#contacts[requester]!
    const unusedAddress = this.#contacts.length as Address
    return [
      self,
      { id: adjacentId(target, 1), address: unusedAddress },
      { id: adjacentId(target, 2), address: far.address },
      { id: adjacentId(target, 3), address: self.address },
    ]
  }

  /** Cycles through different ways to corrupt a response. */
  #garbage(reply: Reply): Message {
    const { sender } = reply
    const [first, second] = this.#contacts as [Contact, Contact]
    const corruptions = [
      { contacts: null },
      { contacts: { length: 1 } },
      { contacts: [null] },
      { contacts: [{ id: first.id.subarray(1), address: 0 }] },
      { contacts: [{ id: Array.from(first.id), address: 0 }] },
      { contacts: [{ id: first.id, address: -1 }] },
      { contacts: [{ id: second.id, address: 0.5 }] },
      { contacts: [{ id: second.id }] },
      { sender: sender.subarray(1) },
      { sender: null },
      { type: 'pong' },
    ]
    return { ...reply, ...corruptions[this.#garbageCount++ % corruptions.length] } as Message
  }
}

type Reply = Nodes & { readonly replyTo: number; readonly sender: Id }

/** Binary-searches contacts sorted by ID for the first one with this bit set. Returns `high` if there's none. */
function splitIndex(contacts: readonly Contact[], from: number, high: number, bit: number): number {
  let low = from
  for (let end = high; low < end;) {
    const middle = (low + end) >> 1
    if (isBitSet(contacts[middle]!.id, bit)) end = middle
    else low = middle + 1
  }
  return low
}

function isBitSet(id: Id, bit: number): boolean {
  return ((id[bit >> 3]! << (bit & 7)) & 0x80) !== 0
}

/** Returns an ID that differs from the target only in its last byte. */
function adjacentId(target: Id, difference: number): Id {
  const id = target.slice()
  id[id.length - 1] = id.at(-1)! ^ difference
  return id
}

/**
 * Returns the length of the prefix that `id` shares with the target, divided by the length of the prefix that `goal`
 * shares with the target.
 */
export function progressTo(target: Id, goal: Id, id: Id): number {
  const bits = commonPrefixLength(target, goal)
  return bits === 0 ? 1 : Math.min(commonPrefixLength(target, id) / bits, 1)
}
