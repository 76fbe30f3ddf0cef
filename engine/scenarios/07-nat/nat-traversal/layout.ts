/** The network layout of the `nat-traversal` scenario: its nodes, their addresses, and their NATs. */
import type { NatSite, Site } from '../../../core/internet.ts'
import type { NatBehavior, NatOptions } from '../../../core/nat.ts'
import type { NatPair } from '../../../measures/nat-pairs.ts'

/** Node names, by index. */
export const names = ['relay', 'alice', 'bob', 'STUN 1', 'STUN 2', 'stranger'] as const
export const relay = 0
export const alice = 1
export const bob = 2
export const stun = 3
export const partner = 4
export const stranger = 5
/** Addresses from the ranges reserved for documentation (RFC 5737). */
export const outsideIps = [
  '192.0.2.1',
  '198.51.100.1',
  '203.0.113.1',
  '192.0.2.11',
  '192.0.2.12',
  '192.0.2.66',
] as const
const insideIps = ['', '10.0.0.2', '192.168.1.2'] as const
export const port = 4001

/**
 * Mapping-filtering pairs (RFC 4787). EI is endpoint-independent, AD is address-dependent, and APD is
 * address-and-port-dependent.
 */
export const natKinds = [
  'none',
  ...['EI', 'AD', 'APD'].flatMap((mapping) => ['EI', 'AD', 'APD'].map((f) => `${mapping}-${f}`)),
]
/** The names from RFC 3489, and descriptions of the five combinations that it left unnamed. */
export const natNames = {
  none: 'no NAT',
  'EI-EI': 'full cone',
  'EI-AD': 'restricted cone',
  'EI-APD': 'port-restricted cone',
  'AD-EI': 'new port per host, no filter',
  'AD-AD': 'new port per host, filters by host',
  'AD-APD': 'new port per host, filters by port',
  'APD-EI': 'new port per endpoint, no filter',
  'APD-AD': 'new port per endpoint, filters by host',
  'APD-APD': 'symmetric',
}

const behaviors = {
  EI: 'endpoint-independent',
  AD: 'address-dependent',
  APD: 'address-and-port-dependent',
} as const satisfies { readonly [short: string]: NatBehavior }

/** Expands one of {@link natKinds} into its mapping and filtering behavior. Returns undefined for `none`. */
export function natOfKind(kind: string): NatPair {
  if (kind === 'none') return undefined
  const [mapping, filtering] = kind.split('-') as [keyof typeof behaviors, keyof typeof behaviors]
  return { mapping: behaviors[mapping], filtering: behaviors[filtering] }
}

/** @param natOf returns a node's NAT behavior */
export function buildNatLayout(natOf: (node: number) => NatPair, options: NatOptions) {
  const boxes: NatSite[] = []
  const boxOf = new Map<number, number>()
  const sites = names.map((_, node): Site => {
    const nat = natOf(node)
    if (nat === undefined) return { ip: outsideIps[node]!, port }
    boxOf.set(node, boxes.push({ ...options, ...nat, ip: outsideIps[node]! }) - 1)
    return { ip: insideIps[node]!, port, nat: boxOf.get(node)! }
  })
  return { sites, boxes, boxOf }
}
