import { deriveStream, type Data, type Random } from '@peerlab/engine'
import {
  decodeMultiaddr,
  describeDialFailure,
  encodeMultiaddr,
  encodeVarint,
  formatMultiaddr,
  isMultiaddrFault,
  parseMultiaddr,
  planDial,
  protocolTable,
  type MultiaddrComponent,
  type MultiaddrFault,
  type MultiaddrProtocol,
} from '@peerlab/engine/protocols'
import { expectCall, fieldsOf, type Call } from '@peerlab/engine/judging'
import { explainComponents, explainEncoding, explainPlan, formatBytes, notBytes } from './diagnosis.ts'

type Stack = readonly MultiaddrProtocol[]

const hosts: Stack = ['ip4', 'ip6', 'dns', 'dns4']
const coreStacks: readonly Stack[] = [['tcp'], ['udp', 'quic-v1'], ['tcp', 'ws']]
const stretchStacks: readonly Stack[] = [
  ['tcp', 'wss'],
  ['tcp', 'tls', 'ws'],
]
const relayed: Stack = ['p2p', 'p2p-circuit', 'p2p']

export function parseCalls(seed: number): readonly Call[] {
  return validAddresses(deriveStream(seed, 'parse')).map(parseCall)
}

export function varintCalls(seed: number): readonly Call[] {
  const random = deriveStream(seed, 'varint')
  const numbers = [
    1,
    127,
    128,
    300,
    0,
    255,
    256,
    16_383,
    16_384,
    2 ** 32 + 300,
    ...Array.from({ length: 8 }, () => random.integer(2e9)),
  ]
  return numbers.flatMap((number) => {
    const bytes = encodeVarint(number)
    const before = randomBytes(random, random.integer(4))
    const all = Uint8Array.from([...before, ...bytes, ...randomBytes(random, 2)])
    const end = before.length + bytes.length
    return [
      expectCall('multiaddr/encode-varint', {
        name: 'encodeVarint',
        args: [number],
        should: `encodeVarint() should encode ${number} as ${formatBytes(bytes)}`,
        result: bytes,
        format: formatBytes,
        explain: (actual) => ({
          but: actual instanceof Uint8Array ? `it returned ${formatBytes(actual)}` : notBytes,
          note: 'Each byte (shown in hex) holds 7 bits, least significant first. Its top bit is set if another byte follows.',
        }),
      }),
      expectCall('multiaddr/decode-varint', {
        name: 'decodeVarint',
        args: [all, before.length],
        should: `decodeVarint() should read ${formatBytes(bytes)} (hex) at offset ${before.length} as ${number}, ending at ${end}`,
        result: { value: number, end },
      }),
    ]
  })
}

export function encodeCalls(seed: number): readonly Call[] {
  return validAddresses(deriveStream(seed, 'encode')).map((components) =>
    expectCall('multiaddr/encode', {
      name: 'encodeMultiaddr',
      args: [plain(components)],
      should: "encodeMultiaddr() should write each component's code, length (if needed), and value",
      result: encodeMultiaddr(components),
      format: formatBytes,
      explain: (actual) => explainEncoding(components, actual),
    }),
  )
}

export function decodeCalls(seed: number): readonly Call[] {
  return validAddresses(deriveStream(seed, 'decode')).map((components) => decodeCall(encodeMultiaddr(components)))
}

export function dialCalls(seed: number): readonly Call[] {
  const random = deriveStream(seed, 'dial')
  const undialable: readonly Stack[] = [
    ['ip4', 'udp'],
    ['ip4'],
    ['ip6', 'tcp', 'quic-v1'],
    ['tcp', 'ws'],
    ['dns', 'udp', 'ws', 'p2p'],
    ['ip4', 'tcp', 'p2p', 'p2p'],
    ['p2p', 'tcp'],
    ['ip4', 'tcp', 'udp', 'quic-v1'],
    // The required components, but in the wrong order.
    ['tcp', 'ip4'],
    ['ip4', 'p2p', 'tcp'],
  ]
  return [...validAddresses(random), ...undialable.map((stack) => valuesFor(stack, random))].map(dialCall)
}

export function relayCalls(seed: number): readonly Call[] {
  const random = deriveStream(seed, 'relay')
  const transportStacks = [...stretchStacks, ...coreStacks]
  const undialable: readonly Stack[] = [
    ['ip4', 'tcp', 'tls'],
    ['ip4', 'tcp', 'ws', 'tls'],
    ['ip4', 'tcp', 'tls', 'wss'],
    ['ip4', 'udp', 'tls', 'quic-v1'],
    ['ip4', 'tcp', 'p2p', 'p2p-circuit'],
    ['ip4', 'tcp', ...relayed, 'p2p'],
    ['ip4', 'tcp', ...relayed, 'p2p-circuit', 'p2p'],
    ['ip4', 'udp', 'wss', 'p2p'],
  ]
  const stacks = [
    ...stretchStacks.flatMap((transportStack) => hosts.map((host): Stack => [host, ...transportStack, 'p2p'])),
    ...transportStacks.map((transportStack): Stack => [random.pick(hosts), ...transportStack, ...relayed]),
    ...undialable,
  ]
  return stacks.map((stack) => dialCall(valuesFor(stack, random)))
}

export function badTextCalls(seed: number): readonly Call[] {
  const random = deriveStream(seed, 'bad text')
  const [valid, other] = [randomRelayedAddress(random), randomRelayedAddress(random)]
  const splitIndex = 1 + random.integer(valid.length - 1)
  const [before, after] = [valid.slice(0, splitIndex), valid.slice(splitIndex)].map(formatMultiaddr)
  const texts = [
    `${before}/pigeon${after}`,
    formatMultiaddr(other).slice(1),
    `${before}/ip4/${random.integer(256)}.0.2.256${after}`,
    `${before}/tcp/${65_536 + random.integer(9999)}${after}`,
    `${formatMultiaddr(valid)}/udp`,
    // The invalid token also appears earlier in a valid position, which defeats indexOf().
    `/dns/tcp${before}/tcp/tcp`,
    `${formatMultiaddr(other)}/p2p/0OIl`,
    `${before}/TCP/${1 + random.integer(9999)}`,
    `${before}/${after}`,
    `${formatMultiaddr(valid)}/`,
    '',
  ]
  return [parseCall(valid), ...texts.map((text) => componentsCall('parseMultiaddr', text, parseMultiaddr(text)))]
}

export function badBytesCalls(seed: number): readonly Call[] {
  const random = deriveStream(seed, 'bad bytes')
  const [valid, other] = [randomRelayedAddress(random), randomRelayedAddress(random)].map(encodeMultiaddr)
  const ip = randomBytes(random, 4)
  const corruptSuffixes: readonly (readonly number[])[] = [
    [302, 1].flatMap((code) => [...encodeVarint(code)]), // The code for udt, which isn't in our table.
    [4, ...ip.slice(1)],
    [54, 20, 97, 98],
    [54, 2, 97, 33],
    [0xa5],
    [54],
    [0x84, 0, ...ip], // A non-minimal encoding of 4.
    [0x84, 0x80, 0x80, 0x80, 0x10, ...ip], // 2^32 + 4, which overflows to 4 in 32 bits.
    [...Array<number>(10).fill(0x80), 1, ...ip],
    [6, 0, 0],
    [54, 0x83, 0, 97, 98, 99],
  ]
  const truncated = Array.from({ length: 4 }, () => other!.slice(0, 1 + random.integer(other!.length - 1)))
  const calls = [valid!, ...corruptSuffixes.map((bytes) => Uint8Array.from([...valid!, ...bytes])), ...truncated].map(
    decodeCall,
  )
  return [...calls, longVarintCall]
}

/** Inside a multiaddr, a ten-byte varint would be rejected anyway as an unknown code, so test the limit directly. */
const longVarintCall = expectCall('multiaddr/varint-too-long', {
  name: 'decodeVarint',
  args: [Uint8Array.from([...Array<number>(9).fill(0x80), 1]), 0],
  should: 'decodeVarint() should reject a varint of ten bytes, because at most nine are allowed',
  described: '{ at: 0, reason }',
  accepts: (result) => fieldsOf(result).at === 0,
})

function parseCall(components: readonly MultiaddrComponent[]): Call {
  return componentsCall('parseMultiaddr', formatMultiaddr(components), components)
}

function decodeCall(bytes: Uint8Array): Call {
  return componentsCall('decodeMultiaddr', bytes, decodeMultiaddr(bytes))
}

/** Expects either the correct components or an error at the correct offset. The error's wording isn't checked. */
function componentsCall(name: string, arg: Data, reference: readonly MultiaddrComponent[] | MultiaddrFault): Call {
  const isText = typeof arg === 'string'
  if (!isMultiaddrFault(reference)) {
    return expectCall(isText ? 'multiaddr/parse' : 'multiaddr/decode', {
      name,
      args: [arg],
      should: `${name}() should return the components ${reference.map(({ protocol }) => protocol).join(', ')}`,
      result: plain(reference),
      explain: (actual) => explainComponents(reference, actual),
    })
  }
  const { at, reason } = reference
  const unit = isText ? 'character' : 'byte'
  return expectCall(isText ? 'multiaddr/reject-bad-text' : 'multiaddr/reject-bad-bytes', {
    name,
    args: [arg],
    should: `${name}() should report an error at ${unit} ${at} (${reason})`,
    described: `{ at: ${at}, reason }`,
    accepts: (result) => fieldsOf(result).at === at && isExplanation(fieldsOf(result).reason),
    explain(actual) {
      if (Array.isArray(actual)) return { but: 'it accepted the address' }
      const reported = fieldsOf(actual).at
      if (reported === at) return { but: 'its error has no reason' }
      return typeof reported === 'number' ? { but: `it pointed at ${unit} ${reported}` } : undefined
    },
  })
}

function dialCall(components: readonly MultiaddrComponent[]): Call {
  const reference = planDial(components)
  const call = { name: 'planDial', args: [plain(components)] }
  const text = formatMultiaddr(components)
  if (typeof reference !== 'string') {
    return expectCall('multiaddr/plan-dial', {
      ...call,
      should: `planDial() should return the plan for ${text}`,
      result: { ...reference, host: { ...reference.host } },
      explain: (actual) => explainPlan(reference, actual),
    })
  }
  return expectCall('multiaddr/reject-undialable', {
    ...call,
    should: `planDial() should explain why ${text} can't be dialed (${describeDialFailure(reference)})`,
    described: 'a string with the reason',
    accepts: isExplanation,
    explain: (actual) => (fieldsOf(actual).host === undefined ? undefined : { but: 'it returned a plan' }),
  })
}

function isExplanation(value: unknown): boolean {
  return typeof value === 'string' && value !== ''
}

/**
 * Generates valid addresses, shortest first: several host and transport combinations, some with a peer ID, and one with
 * a long DNS name.
 */
function validAddresses(random: Random): readonly MultiaddrComponent[][] {
  const stacks = coreStacks.flatMap((transportStack) => hosts.map((host): Stack => [host, ...transportStack]))
  const withPeerId = stacks.map((stack): Stack => [...stack, 'p2p'])
  const long = [60, 50, 1 + random.integer(60)].map((length) => 'x'.repeat(length)).join('.')
  return [
    ...stacks.slice(0, 5).map((stack) => valuesFor(stack, random)),
    ...random.sample(withPeerId, 6).map((stack) => valuesFor(stack, random)),
    [{ protocol: 'dns', value: long }, ...valuesFor(['tcp'], random)],
    // Zero bytes trip up code that tests a byte for truthiness.
    [
      { protocol: 'ip4', value: '0.0.0.0' },
      { protocol: 'tcp', value: '256' },
    ],
  ]
}

function randomRelayedAddress(random: Random): readonly MultiaddrComponent[] {
  return valuesFor([random.pick(hosts), ...random.pick([...coreStacks, ...stretchStacks]), ...relayed], random)
}

function valuesFor(stack: Stack, random: Random): MultiaddrComponent[] {
  return stack.map((protocol) => ({ protocol, value: randomValue(protocol, random) }))
}

function randomValue(protocol: MultiaddrProtocol, random: Random): string {
  const { size, toText } = protocolTable.find(({ name }) => name === protocol)!
  if (protocol.startsWith('dns'))
    return `${random.pick(['bob', 'node-7', 'relay'])}.${random.pick(['example', 'test'])}`
  if (protocol === 'ip6')
    return toText(Uint8Array.of(32, 1, 13, 184, ...Array<number>(10).fill(0), ...randomBytes(random, 2)))!
  // Peer IDs are shortened to keep failure messages readable.
  return toText(Uint8Array.from(randomBytes(random, size ?? 6), (byte) => byte || 1))!
}

function randomBytes(random: Random, count: number): number[] {
  return Array.from({ length: count }, () => random.integer(256))
}

function plain(components: readonly MultiaddrComponent[]): Data {
  return components.map((component) => ({ ...component }))
}
