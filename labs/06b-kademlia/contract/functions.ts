import { deriveStream, firstDifference, type Address, type Data, type Random } from '@peerlab/engine'
import {
  closestContacts,
  commonPrefixLength,
  compareDistance,
  idToHex,
  randomIdAt,
  xorDistance,
  type Contact,
  type Id,
} from '@peerlab/engine/protocols'
import { expectCall, inCode, plural, show, type Call } from '@peerlab/engine/judging'

/**
 * Covers IDs that differ early, late, or not at all. Short IDs come first because their failures are easier to read.
 */
export function distanceCalls(seed: number): readonly Call[] {
  const random = deriveStream(seed, 'distance')
  const simple = ([2, 8, 32] as const).flatMap((bytes) => {
    const a = randomId(random, bytes)
    const b = randomId(random, bytes)
    return [xorCall(a, b), xorCall(a, a), ...compareCalls(a, b, randomId(random, bytes)), ...compareCalls(a, a, b)]
  })
  // The first differing byte must decide the result, compared as an unsigned value.
  const target = randomId(random, 20)
  const pairs = Array.from({ length: 20 }, (_, i) => {
    const near = randomIdAt(target, random.integer(160), random)
    return compareCalls(
      target,
      near,
      i % 4 === 0 ? randomId(random, 20) : randomIdAt(near, random.integer(160), random),
    )
  })
  return [...simple, ...pairs.flat()]
}

export function bucketCalls(seed: number): readonly Call[] {
  const random = deriveStream(seed, 'bucket')
  const a = randomId(random, 20)
  const prefixes = [0, 1, 7, 8, 9, 15, 16, 159, ...Array.from({ length: 20 }, () => random.integer(160))]
  return [...prefixes.map((prefix) => bucketCall(a, randomIdAt(a, prefix, random))), bucketCall(a, a)]
}

export function closestCalls(seed: number): readonly Call[] {
  const random = deriveStream(seed, 'closest')
  const randomContacts = (count: number): Contact[] =>
    random.sample(
      Array.from({ length: count }, (_, i) => ({ id: randomId(random, 8), address: i as Address })),
      count,
    )
  return [
    [3, 3],
    [6, 2],
    [2, 5],
    [0, 3],
    [40, 8],
    [100, 20],
    [3, 0],
  ].map(([count, wanted]) => closestCall(randomContacts(count!), randomId(random, 8), wanted!))
}

function xorCall(a: Id, b: Id): Call {
  return expectCall('kademlia/xor-distance', {
    name: 'xorDistance',
    args: [a, b],
    should: 'xorDistance() should return the bytewise XOR of two IDs',
    result: xorDistance(a, b),
    format: (result) => (result instanceof Uint8Array ? inCode(result) : show(result)),
    explain: (result) => (result instanceof Uint8Array ? undefined : { but: 'its result is not a Uint8Array' }),
  })
}

/** Tests both argument orders. */
function compareCalls(target: Id, a: Id, b: Id): readonly Call[] {
  return [compareCall(target, a, b), compareCall(target, b, a)]
}

function compareCall(target: Id, a: Id, b: Id): Call {
  const reference = Math.sign(compareDistance(target, a, b))
  const sign = (value: number): string => (value < 0 ? 'a negative number' : value > 0 ? 'a positive number' : '0')
  const meaning = reference < 0 ? 'a is closer' : reference > 0 ? 'b is closer' : 'a and b are equal'
  return expectCall('kademlia/compare-distance', {
    name: 'compareDistance',
    args: [target, a, b],
    bits: { 'a ^ target': xorDistance(target, a), 'b ^ target': xorDistance(target, b) },
    should: `compareDistance() should return ${sign(reference)} when ${meaning}`,
    described: sign(reference),
    accepts: (result) => typeof result === 'number' && Math.sign(result) === reference,
    explain: () => ({
      note:
        reference === 0
          ? undefined
          : `The distances first differ in byte ${commonPrefixLength(a, b) >> 3}, and that byte decides.`,
    }),
  })
}

function bucketCall(a: Id, b: Id): Call {
  const reference = commonPrefixLength(a, b)
  const first = reference >> 3
  const bits = [a, b].map((id) => (id[first] ?? 0).toString(2).padStart(8, '0')).join(' and ')
  const reason = reference === 8 * a.length ? 'the IDs are equal' : `byte ${first} is ${bits} in binary`
  return expectCall('kademlia/common-prefix', {
    name: 'commonPrefixLength',
    args: [a, b],
    bits: { a, b },
    should: `commonPrefixLength() should return ${reference}, because ${reason}`,
    described: String(reference),
    accepts: (result) => result === reference,
  })
}

function closestCall(contacts: readonly Contact[], target: Id, count: number): Call {
  const reference = closestContacts(contacts, target, count)
  const byDistance = closestContacts(contacts, target, contacts.length)
  const rank = (item: Data): number => byDistance.findIndex((contact) => firstDifference(contact, item) === undefined)
  const label = (item: Data): string => (rank(item) < 0 ? show(item) : idToHex(byDistance[rank(item)]!.id))
  return expectCall('kademlia/closest-contacts', {
    name: 'closestContacts',
    args: [contacts, target, count],
    should: `closestContacts() should return the closest ${reference.length} of ${contacts.length} contacts, closest first`,
    result: reference,
    format: (result) => (Array.isArray(result) ? `[${result.map(label).join(', ')}]` : show(result)),
    explain(result) {
      if (!Array.isArray(result)) return { but: 'its result is not an array' }
      const ranks = result.map(rank)
      if (ranks.includes(-1)) return { but: "it returned an item that isn't one of the given contacts" }
      if (ranks.length !== reference.length) return { but: `it returned ${plural(ranks.length, 'contact')}` }
      if (ranks.every((each, i) => each === contacts.length - 1 - i)) return { but: 'it put the farthest first' }
      return { but: `by distance, its contacts rank ${ranks.map((each) => each + 1).join(', ')}` }
    },
  })
}

function randomId(random: Random, bytes: number): Id {
  return Uint8Array.from({ length: bytes }, () => random.integer(256))
}
