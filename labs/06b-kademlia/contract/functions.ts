import { deriveStream, firstDifference, type Address, type Data, type Random } from '@peerlab/engine'
import {
  closestContacts,
  commonPrefixLength,
  compareDistance,
  idToHex,
  randomIdAt,
  sameId,
  xorDistance,
  type Contact,
  type Id,
} from '@peerlab/engine/protocols'
import { expectCall, inCode, plural, show, type Call, type Slot, type SlotsFigure } from '@peerlab/engine/judging'
import { toRow } from './figures.ts'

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
    explain: (result) =>
      result instanceof Uint8Array
        ? { but: `it returned ${describeXor(a, b, result)}` }
        : { but: 'its result is not a Uint8Array' },
  })
}

function describeXor(a: Id, b: Id, result: Uint8Array): string {
  if (result.length !== a.length) return `${plural(result.length, 'byte')} instead of ${a.length}`
  const xor = xorDistance(a, b)
  const match = Object.entries({
    'all zeros': a.map(() => 0),
    '`a`, unchanged': a,
    'the bytewise OR': a.map((byte, i) => byte | b[i]!),
    'the bytewise AND': a.map((byte, i) => byte & b[i]!),
    'the bytewise difference': a.map((byte, i) => Math.abs(byte - b[i]!)),
    'a wrong first byte': xor.with(0, result[0]!),
    'a wrong last byte': xor.with(-1, result.at(-1)!),
  }).find(([, bytes]) => sameId(bytes, result))
  return match?.[0] ?? 'other bytes'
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
    explain: (result) => ({ note: reference === 0 ? undefined : explainComparison(target, a, b, result) }),
  })
}

function explainComparison(target: Id, a: Id, b: Id, result: Data): string | undefined {
  const first = commonPrefixLength(a, b) >> 3
  if (result === 0) return first === 0 ? undefined : `The distances are equal until byte ${first}.`
  // A bare sign matches by chance.
  if (result === 1 || result === -1) return undefined
  const differences = Array.from(target, (byte, i) => (a[i]! ^ byte) - (b[i]! ^ byte))
  const match = Object.entries({
    [`b's distance minus a's, at byte ${first}`]: -differences[first]!,
    [`a[${first}] - b[${first}], without the XOR`]: a[first]! - b[first]!,
    [`a ^ (target - b) ^ target at byte ${first}. Without parentheses, - binds tighter than ^`]:
      a[first]! ^ (target[first]! - b[first]!) ^ target[first]!,
    [`the difference at byte ${target.length - 1}, but byte ${first} decides`]: differences.at(-1),
    'the sum of the differences at every byte': differences.reduce((sum, each) => sum + each),
  }).find(([, value]) => value === result)
  return match && `That equals ${match[0]}.`
}

function bucketCall(a: Id, b: Id): Call {
  const reference = commonPrefixLength(a, b)
  const wholeBytes = reference >> 3
  const notes = new Map<unknown, string>([
    [reference + 24, 'That is 24 too many, as if a byte had 32 bits.'],
    [8 * a.length, 'That is the result for equal IDs.'],
  ])
  if (wholeBytes > 0) notes.set(wholeBytes + (reference % 8), 'That counts each equal byte as 1 bit instead of 8.')
  return expectCall('kademlia/common-prefix', {
    name: 'commonPrefixLength',
    args: [a, b],
    bits: { a, b },
    should: `commonPrefixLength() should count ${plural(reference, 'shared bit')}${sameId(a, b) ? ' for equal IDs' : ''}`,
    described: String(reference),
    accepts: (result) => result === reference,
    explain: (result) => ({ note: notes.get(result) }),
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
    should: `closestContacts() should return the ${reference.length} closest contacts in order`,
    result: reference,
    format: (result) => (Array.isArray(result) ? `[${result.map(label).join(', ')}]` : show(result)),
    explain(result) {
      if (!Array.isArray(result)) return { but: 'its result is not an array' }
      const ranks = result.map(rank)
      if (ranks.includes(-1)) return { but: "it returned an item that isn't one of the given contacts" }
      const firstFew = contacts.slice(0, count)
      const match = Object.entries({
        'put the farthest first': byDistance.toReversed().slice(0, count),
        [count < contacts.length ? `picked from only the input's first ${count}` : "kept the input's order"]: firstFew,
        [`sorted only the input's first ${count}`]: closestContacts(firstFew, target, count),
        'sorted them by ID, regardless of the target': closestContacts(contacts, new Uint8Array(target.length), count),
      }).find(([, selection]) => firstDifference(selection, result) === undefined)
      const otherwise = ranks.length === reference.length ? 'ranked them differently' : `returned ${ranks.length}`
      return {
        but: `it ${match?.[0] ?? otherwise}`,
        comparison: undefined,
        figure: drawRanks(contacts.map(rank), ranks, count),
      }
    },
  })
}

/** Ranks start at 0 for the closest contact. */
function drawRanks(input: readonly number[], result: readonly number[], count: number): SlotsFigure {
  const toSlot = (rank: number): Slot => ({ label: String(rank + 1) })
  const expected = input
    .slice(0, count)
    .map((_, rank): Slot => ({ ...toSlot(rank), ...(!result.includes(rank) && { emphasis: 'missing' }) }))
  const actual = result.map((rank, i): Slot => ({
    ...toSlot(rank),
    ...((rank !== i || i >= count) && { emphasis: 'wrong' }),
  }))
  const rows = [toRow('input', input.map(toSlot)), toRow('expected', expected), toRow('yours', actual)]
  return { kind: 'slots', name: 'Contacts by distance (1 is the closest)', rows }
}

function randomId(random: Random, bytes: number): Id {
  return Uint8Array.from({ length: bytes }, () => random.integer(256))
}
