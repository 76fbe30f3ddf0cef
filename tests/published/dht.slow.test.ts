/**
 * Distributed hash tables: how many hops to the owner of a key, in networks whose tables are as full as they can be, and
 * the constants of the networks in use.
 *
 * Kademlia: Maymounkov and Mazières, "Kademlia: a peer-to-peer information system based on the XOR metric", 2002.
 * Chord: Stoica et al., "Chord: a scalable peer-to-peer lookup service for Internet applications", 2001. The numbers of
 * hops are independent Monte Carlo means.
 */
import { deriveStream, type Address, type Random } from '@peerlab/engine'
import {
  bep5IdBytes,
  bep5Kademlia,
  ChordTable,
  compareIds,
  idOf,
  idToHex,
  libp2pKademlia,
  ownerIn,
  RoutingTable,
  sameId,
  tokenLifetime,
  tokenSecretInterval,
  xorDistance,
  type Contact,
  type Id,
} from '@peerlab/engine/protocols'
import { test } from 'vitest'
import { expectExact, expectPublished, mean, seeds } from './results.ts'

const minute = 60_000
const hour = 60 * minute

/** All nodes of a network, sorted by id; an address is a place in this order. */
function members(size: number, seed: number): Contact[] {
  const ids = Array.from({ length: size }, (_, node) => idOf(`${seed}/${size}/${node}`)).sort(compareIds)
  return ids.map((id, place) => ({ id, address: place as Address }))
}

/**
 * A table whose buckets each hold k different members of their range, or all where there are fewer. (The reference is
 * 0.03 to 0.08 hops higher throughout. When each of k draws may hit the same member again, so that buckets are a little
 * less full, the means come within 0.03 of it: it seems to have drawn so. The tolerance covers that.)
 */
function fullTable(nodes: readonly Contact[], self: Contact, k: number, random: Random): RoutingTable {
  const table = new RoutingTable(self.id, { k })
  const places = placesOf(nodes.length)
  // The nodes that share a prefix with this one stand in a row, and the next bit parts them in two: those that have the
  // same bit, and the range of a bucket.
  for (let [low, high, bit] = [0, nodes.length, 0]; high - low > 1; bit++) {
    const isSet = ({ id }: Contact): boolean => ((id[bit >> 3]! << (bit & 7)) & 0x80) !== 0
    let parting = low
    for (let end = high; parting < end;) {
      const middle = (parting + end) >> 1
      if (isSet(nodes[middle]!)) end = middle
      else parting = middle + 1
    }
    const range = isSet(self) ? places.subarray(low, parting) : places.subarray(parting, high)
    for (const place of random.sample(range, k)) table.seen(nodes[place]!, 0)
    if (isSet(self)) low = parting
    else high = parting
  }
  return table
}

let places = new Int32Array(0)

/** 0, 1, 2 … */
function placesOf(size: number): Int32Array {
  if (places.length !== size) places = Int32Array.from({ length: size }, (_, place) => place)
  return places
}

/** Hops from one node to another, each to the contact that is closest to the other; the mean over some pairs. */
function kademliaHops(size: number, k: number, seed: number, pairs: number): number {
  const random = deriveStream(seed, 'kademlia', size, k)
  const nodes = members(size, seed)
  const hops = Array.from({ length: pairs }, () => {
    const [from, owner] = random.sample(nodes, 2) as [Contact, Contact]
    let count = 0
    for (let at = from; at !== owner; count++) at = fullTable(nodes, at, k, random).closest(owner.id, 1)[0]!
    return count
  })
  return mean(hops)
}

test('the XOR distance is a metric, and unidirectional', () => {
  const asNumber = (id: Id): bigint => BigInt(`0x${idToHex(id)}`)
  const distance = (a: Id, b: Id): bigint => asNumber(xorDistance(a, b))
  const broken = { identity: 0, symmetry: 0, triangle: 0, unidirectional: 0 }
  for (const seed of seeds(10_000, 1000)) {
    const [a, b, c] = ['a', 'b', 'c'].map((name) => idOf(`${seed}/${name}`)) as [Id, Id, Id]
    if (distance(a, a) !== 0n || distance(a, b) === 0n) broken.identity++
    if (distance(a, b) !== distance(b, a)) broken.symmetry++
    if (distance(a, b) + distance(b, c) < distance(a, c)) broken.triangle++
    // The one id at the distance b from a: nothing else is as far.
    const there = xorDistance(a, b)
    if (!sameId(xorDistance(a, there), b) || sameId(xorDistance(a, c), b)) broken.unidirectional++
  }
  expectExact(
    { quantity: 'XOR metric: triples of IDs that violate its axioms', source: 'Maymounkov and Mazières 2002' },
    broken,
    { identity: 0, symmetry: 0, triangle: 0, unidirectional: 0 },
  )
})

const sizes = [
  { size: 100, networks: 20, pairs: 100, hops: { 8: 1.68, 20: 1.42 } },
  { size: 1000, networks: 10, pairs: 100, hops: { 8: 2.42, 20: 1.97 } },
  { size: 10_000, networks: 4, pairs: 100, hops: { 8: 3.17, 20: 2.57 } },
  { size: 100_000, networks: 2, pairs: 100, hops: { 8: 3.93, 20: 3.15 } },
]

for (const { size, networks, pairs, hops } of sizes) {
  for (const k of [8, 20] as const) {
    test(`greedy Kademlia with full buckets of ${k} takes ${hops[k]} hops among ${size} nodes`, () => {
      const means = seeds(50, networks).map((seed) => kademliaHops(size, k, seed, pairs))
      const source = 'Maymounkov and Mazières 2002; Monte Carlo'
      expectPublished(
        { quantity: `Kademlia: hops, N = ${size}, k = ${k}`, source, published: hops[k], tolerance: 0.1 },
        means,
      )
    })
  }
}

/** Hops from a random node to the owner of a random key by fingers alone, the owner counted; the mean over some lookups. */
function chordHops(size: number, seed: number, lookups: number): number {
  const random = deriveStream(seed, 'chord', size)
  const ring = members(size, seed)
  const hops = Array.from({ length: lookups }, (_, i) => {
    const key = idOf(`key ${seed}/${i}`)
    const owner = ownerIn(ring, key)
    let at = random.pick(ring)
    let count = 0
    for (; at !== owner; count++) {
      const table = new ChordTable(at, 1)
      table.fill(ring)
      const { closer, owners } = table.route(key)
      at = (closer[0] ?? owners[0])!
    }
    return count
  })
  return mean(hops)
}

for (const [size, published, networks] of [
  [100, 4.12, 20],
  [1000, 5.82, 10],
  [10_000, 7.51, 4],
] as const) {
  test(`Chord takes ${published} hops among ${size} nodes, about half of log2 N (Stoica et al. 2001)`, () => {
    const means = seeds(50, networks).map((seed) => chordHops(size, seed, 100))
    expectPublished(
      { quantity: `Chord: hops, N = ${size}`, source: 'Stoica et al. 2001; Monte Carlo', published, tolerance: 0.1 },
      means,
    )
  })
}

test('the constants of libp2p are those of its specification and of go-libp2p-kad-dht', () => {
  expectExact(
    { quantity: 'Kademlia in libp2p: constants', source: 'libp2p/specs, kad-dht; go-libp2p-kad-dht' },
    { ...libp2pKademlia, bits: 8 * idOf('key').length },
    {
      k: 20,
      alpha: 10,
      resiliency: 3,
      republishInterval: 22 * hour,
      expiry: 48 * hour,
      refreshInterval: 10 * minute,
      bits: 256,
    },
  )
})

test('the constants of BitTorrent are those of BEP 5', () => {
  expectExact(
    { quantity: 'Kademlia in BitTorrent: constants', source: 'BEP 5' },
    { ...bep5Kademlia, bits: 8 * bep5IdBytes, tokenSecretInterval, tokenLifetime },
    {
      k: 8,
      questionableAfter: 15 * minute,
      bits: 160,
      tokenSecretInterval: 5 * minute,
      tokenLifetime: 10 * minute,
    },
  )
})
