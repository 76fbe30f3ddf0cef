/**
 * A multiaddr describes how to reach a peer, from the outermost protocol inward: `/ip4/192.0.2.7/tcp/4001/p2p/12D3…`.
 * Each component names a protocol, usually with a value, and is encapsulated by the components before it.
 *
 * libp2p/specs, addressing/README.md, and multiformats/multiaddr. As a simplification, we support only the protocols
 * that TCP and QUIC dialers need, and accept any base58 string as a peer ID.
 */
import { decodeVarint, encodeVarint } from '../../core/varint.ts'
import { protocolTable, type ProtocolEntry } from './values.ts'

export type MultiaddrProtocol = (typeof protocolTable)[number]['name']

export interface MultiaddrComponent {
  readonly protocol: MultiaddrProtocol
  /** Empty for a protocol that takes no value. */
  readonly value: string
}

/** A parsing or decoding error. */
export interface MultiaddrFault {
  /** The offset of the first invalid token, or the end of the input if a value is missing. */
  readonly at: number
  readonly reason: string
}

export function isMultiaddrFault(result: object): result is MultiaddrFault {
  return 'reason' in result
}

/** Parses a multiaddr string and returns its components or the first error. */
export function parseMultiaddr(text: string): MultiaddrComponent[] | MultiaddrFault {
  if (!text.startsWith('/')) return { at: 0, reason: 'it does not begin with /' }
  const tokens = text.slice(1).split('/')
  const components: MultiaddrComponent[] = []
  let at = 1
  for (let i = 0; i < tokens.length; i++) {
    const entry = protocolTable.find(({ name }) => name === tokens[i])
    if (entry === undefined) return { at, reason: `"${tokens[i]}" is not a protocol` }
    at += entry.name.length + 1
    const value = entry.size === 0 ? '' : tokens[++i]
    if (value === undefined) return { at: text.length, reason: `${entry.name} has no value` }
    if (entry.toBytes(value) === undefined) return { at, reason: `"${value}" is not a valid value for ${entry.name}` }
    if (entry.size !== 0) at += value.length + 1
    components.push({ protocol: entry.name, value })
  }
  return components
}

/** Like {@link parseMultiaddr}, but throws on invalid input. */
export function multiaddrOf(text: string): MultiaddrComponent[] {
  const components = parseMultiaddr(text)
  if (!isMultiaddrFault(components)) return components
  throw new RangeError(`invalid multiaddr "${text}" at offset ${components.at}: ${components.reason}`)
}

export function formatMultiaddr(components: readonly MultiaddrComponent[]): string {
  return components.map(({ protocol, value }) => (value === '' ? `/${protocol}` : `/${protocol}/${value}`)).join('')
}

/**
 * Encodes a multiaddr in the binary format. Each component is a varint protocol code, a varint length if the value's
 * size varies, and the value.
 */
export function encodeMultiaddr(components: readonly MultiaddrComponent[]): Uint8Array {
  return Uint8Array.from(
    components.flatMap(({ protocol, value }) => {
      const { code, size, toBytes } = entryOf(({ name }) => name === protocol)!
      const bytes = toBytes(value)
      if (bytes === undefined) throw new RangeError(`"${value}" is not a valid value for ${protocol}`)
      return [...encodeVarint(code), ...(size === undefined ? encodeVarint(bytes.length) : []), ...bytes]
    }),
  )
}

/** Decodes a binary multiaddr and returns its components or the first error. */
export function decodeMultiaddr(bytes: Uint8Array): MultiaddrComponent[] | MultiaddrFault {
  const components: MultiaddrComponent[] = []
  for (let at = 0; at < bytes.length;) {
    const code = decodeVarint(bytes, at)
    if (isMultiaddrFault(code)) return code
    const entry = entryOf((each) => each.code === code.value)
    if (entry === undefined) return { at, reason: `unknown protocol code ${code.value}` }
    const size = entry.size === undefined ? decodeVarint(bytes, code.end) : { value: entry.size, end: code.end }
    if (isMultiaddrFault(size)) return size
    at = size.end + size.value
    if (at > bytes.length) return { at: size.end, reason: `the ${entry.name} value is truncated` }
    const value = entry.toText(bytes.subarray(size.end, at))
    if (value === undefined) return { at: size.end, reason: `invalid ${entry.name} value` }
    components.push({ protocol: entry.name as MultiaddrProtocol, value })
  }
  return components
}

function entryOf(predicate: (entry: ProtocolEntry) => boolean): ProtocolEntry | undefined {
  return protocolTable.find(predicate)
}
