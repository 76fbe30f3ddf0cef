import { deriveStream } from '@peerlab/engine'
import { describe, expect, test } from 'vitest'
import {
  endpointBook,
  endpointOf,
  formatEndpoint,
  groupOf,
  hostOf,
  isRoutable,
  pack,
  parseEndpoint,
  portOf,
  randomEndpoint,
  subnetOf,
} from '../../../../engine/protocols/address-table/endpoint.ts'
import { cases, fc } from '../../../support/fast-check.ts'
import { plainData } from '../../../support/plain-data.ts'

const octet = fc.nat(255)
const port = fc.integer({ min: 1, max: 65_535 })

describe('parsing endpoints', () => {
  test('a parsed endpoint exposes its host, port, netgroup, and subnet, and formatEndpoint() restores the original string', async () => {
    await fc.assert(
      fc.property(fc.tuple(octet, octet, octet, octet), port, (octets, port) => {
        const text = `${octets.join('.')}:${port}`
        const endpoint = parseEndpoint(text)!
        expect(formatEndpoint(endpoint)).toBe(text)
        const [a, b, c, d] = octets
        expect(hostOf(endpoint)).toBe(((a * 256 + b) * 256 + c) * 256 + d)
        expect(portOf(endpoint)).toEqual(port)
        expect(groupOf(endpoint)).toEqual(a * 256 + b)
        expect(subnetOf(endpoint)).toEqual((a * 256 + b) * 256 + c)
        expect(pack(hostOf(endpoint), portOf(endpoint))).toBe(endpoint)
        expect(Number.isSafeInteger(endpoint) && endpoint < 2 ** 48).toBe(true)
      }),
      cases(300),
    )
  })

  test.each([
    ['an octet above 255', '1.2.3.256:8333'],
    ['three octets', '1.2.3:8333'],
    ['five octets', '1.2.3.4.5:8333'],
    ['an empty octet', '1..3.4:8333'],
    ['a leading zero, which some parsers read as octal', '1.2.3.04:8333'],
    ['a negative octet', '1.2.3.-4:8333'],
    ['a hexadecimal octet', '1.2.3.0x4:8333'],
    ['a missing port', '1.2.3.4'],
    ['an empty port', '1.2.3.4:'],
    ['port 0', '1.2.3.4:0'],
    ['a port above 65535', '1.2.3.4:65536'],
    ['a 20-digit port', '1.2.3.4:99999999999999999999'],
    ['surrounding whitespace', ' 1.2.3.4:8333 '],
    ['a trailing newline', '1.2.3.4:8333\n'],
    ['non-ASCII digits', '1.2.3.٤:8333'],
    ['IPv6', '[::1]:8333'],
    ['a hostname', 'example.org:8333'],
    ['an empty string', ''],
  ])('rejects %s', (_what, text) => {
    expect(parseEndpoint(text)).toBeUndefined()
    expect(() => endpointOf(text)).toThrow('use the form 203.0.113.7:8333')
  })

  test('accepts only canonical endpoint strings when given arbitrary data', async () => {
    await fc.assert(
      fc.property(plainData, (value) => {
        const endpoint = parseEndpoint(value)
        if (endpoint !== undefined) expect(formatEndpoint(endpoint)).toBe(value)
      }),
      cases(300),
    )
  })
})

describe('isRoutable', () => {
  test.each([
    ['local and loopback addresses', '0.1.2.3', '127.0.0.1'],
    ['private networks', '10.0.0.1', '172.16.0.1', '172.31.255.255', '192.168.255.1'],
    ['link-local addresses', '169.254.7.7'],
    ['carrier-grade NAT addresses', '100.64.0.1', '100.127.255.254'],
    ['benchmarking ranges', '198.18.0.1', '198.19.255.1'],
    ['documentation ranges', '192.0.2.1', '198.51.100.1', '203.0.113.255'],
    ['the broadcast address', '255.255.255.255'],
  ])('rejects %s', (_what, ...hosts) => {
    for (const host of hosts) expect(isRoutable(endpointOf(`${host}:8333`)), host).toBe(false)
  })

  test('accepts addresses just outside the unroutable ranges, and addresses in the reserved range 240.0.0.0/4', () => {
    for (const host of [
      '1.0.0.0',
      '9.255.255.255',
      '11.0.0.0',
      '126.255.255.255',
      '128.0.0.0',
      '172.15.255.255',
      '172.32.0.0',
      '192.167.255.255',
      '192.169.0.0',
      '169.253.255.255',
      '100.63.255.255',
      '100.128.0.0',
      '198.17.255.255',
      '198.20.0.0',
      '192.0.3.0',
      '252.1.2.3',
      '255.255.255.254',
    ])
      expect(isRoutable(endpointOf(`${host}:8333`)), host).toBe(true)
  })
})

test('randomEndpoint returns routable unicast endpoints with the requested port', () => {
  const random = deriveStream(1, 'endpoints')
  for (let i = 0; i < 1000; i++) {
    const endpoint = randomEndpoint(random, 8333)
    expect(isRoutable(endpoint)).toBe(true)
    expect(portOf(endpoint)).toBe(8333)
    expect(hostOf(endpoint)).toBeLessThan(224 * 2 ** 24)
  }
})

describe('endpointBook', () => {
  const endpoints = ['1.2.3.4:8333', '1.2.3.4:8334', '5.6.7.8:8333'].map(endpointOf)

  test('maps between nodes and endpoints, and returns -1 for an unknown endpoint', () => {
    const book = endpointBook(endpoints)
    expect(endpoints.map((_, node) => book.nodeOf(book.addressOf(node)))).toEqual([0, 1, 2])
    expect(book.nodeOf(endpointOf('9.9.9.9:8333'))).toBe(-1)
    expect(Array.from(book.addressesOf(Int32Array.of(2, 0)))).toEqual([endpoints[2], endpoints[0]])
  })

  test('throws if two nodes have the same endpoint', () => {
    expect(() => endpointBook([...endpoints, endpoints[0]!])).toThrow('two nodes share the endpoint 1.2.3.4:8333')
  })
})
