/** Tests signing, storing, and reading BEP 44 mutable records. */
import { hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js'
import { deriveStream, drawKeyPair } from '@peerlab/engine'
import {
  bep44Records,
  ipnsRecords,
  verifyRecord,
  recordRefusals,
  RecordStore,
  signRecord,
  type SignedRecord,
} from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { act, finished, measured, sharedRun, statesOf } from '../../support/scenario-runs.ts'

const hour = 3_600_000
const keys = drawKeyPair(deriveStream(1, 'owner'))
const version = (sequence: number, text = '5:hello', salt = ''): SignedRecord =>
  signRecord(keys, { salt: utf8ToBytes(salt), sequence, value: utf8ToBytes(text) })

test.each([
  [
    '',
    '305ac8aeb6c9c151fa120f120ea2cfb923564e11552d06a5d856091e5e853cff1260d3f39e4999684aa92eb73ffd136e6f4f3ecbfda0ce53a1608ecd7ae21f01',
  ],
  [
    'foobar',
    '6834284b6b24c3204eb2fea824d82f88883a3d95e8b4a21b8c0ded553d17d17ddf9a8a7104b1258f30bed3787e6cb896fca78c58f8e03b5f18f14951a87d9a08',
  ],
])('verifies the BEP 44 test vector with salt "%s"', (salt, signature) => {
  const record: SignedRecord = {
    publicKey: hexToBytes('77ff84905a91936367c01360803104f92432fcd904a43511876df5cdf3e7e548'),
    salt: utf8ToBytes(salt),
    sequence: 1,
    value: utf8ToBytes('12:Hello World!'),
    signature: hexToBytes(signature),
  }
  expect(verifyRecord(record)).toBe(true)
  expect(verifyRecord({ ...record, sequence: 2 })).toBe(false)
  expect(verifyRecord({ ...record, salt: utf8ToBytes('other') })).toBe(false)
})

test('verifyRecord() returns false for a forged 1 MB record without throwing', () => {
  expect(verifyRecord({ ...version(1), value: new Uint8Array(1_000_000) })).toBe(false)
})

describe('RecordStore', () => {
  const storedSequence = (store: RecordStore, now = 0): number | undefined => store.get(version(1), now)?.sequence

  test('rejects stale, forged, and oversized records, and a different value with the same sequence number', () => {
    const store = new RecordStore(bep44Records)
    const second = version(2)
    const third = version(3)
    expect(store.put(second, 0)).toBe('stored')
    expect(store.put(version(1), 0)).toBe(recordRefusals.outdated)
    expect(store.put(version(2, '5:other'), 0)).toBe(recordRefusals.outdated)
    expect(store.put({ ...third, signature: second.signature }, 0)).toBe(recordRefusals.forged)
    expect(store.put(version(3, '.'.repeat(1001)), 0)).toBe(recordRefusals.tooLong)
    expect(store.put(version(1, '5:hello', 's'.repeat(65)), 0)).toBe(recordRefusals.saltTooLong)
    expect(store.put(version(1, '5:hello', 's'.repeat(64)), 0)).toBe('stored')
    expect(storedSequence(store)).toBe(2)
    expect(store.put(version(3, '.'.repeat(1000)), 0)).toBe('stored')
    expect(storedSequence(store)).toBe(3)
  })

  test('a compare-and-swap replaces a record only if the "cas" value matches the stored sequence number', () => {
    const store = new RecordStore(bep44Records)
    expect(store.put(version(1), 0, 7)).toBe('stored') // The compare-and-swap value, cas, is ignored for a new record.
    expect(store.put(version(3), 0, 2)).toBe(recordRefusals.conflict)
    expect(store.put(version(3), 0, 1)).toBe('stored')
  })

  test('expires a record 2 hours (BEP 44) or 48 hours (IPNS) after it was last published', () => {
    for (const [rules, hours] of [
      [bep44Records, 2],
      [ipnsRecords, 48],
    ] as const) {
      const store = new RecordStore(rules)
      store.put(version(1), 0)
      expect(store.put(version(1), hour)).toBe('stored') // Republishing only resets the expiry.
      expect(storedSequence(store, (hours + 1) * hour - 1)).toBe(1)
      expect(storedSequence(store, (hours + 1) * hour)).toBeUndefined()
      expect(store.put(version(1), (hours + 1) * hour)).toBe('stored')
    }
  })
})

describe('records scenario', () => {
  const share = (parameters: { readonly [name: string]: number | string }): number =>
    measured(sharedRun('records', 1, parameters), 'newest')

  test("readers that wait for all responses get a record's latest version even if half of the nodes serve a stale version", () => {
    const run = finished('records', 1)
    expect(run.world.measures()).toMatchObject({ newest: 1, expected: 1, old: 0 })
    expect(measured(run, 'first')).toBeGreaterThan(0.35)
    expect(measured(run, 'first')).toBeLessThan(0.65)
  })

  test('a reader that uses one response gets the latest version only from an honest node, but never accepts a forged record', () => {
    expect(Math.abs(share({ answers: 1, liars: 6 }) - 0.25)).toBeLessThan(0.12)
    const run = finished('records', 1, { answers: 1, liars: 6, lie: 'forged' })
    expect(measured(run, 'old')).toBe(0)
  })

  test('readers reject a validly signed record that has the right owner but the wrong salt', () => {
    const run = finished('records', 1, { readers: 5, liars: 8, lie: 'other-record' })
    expect(run.world.measures()).toMatchObject({ newest: 0, old: 0 })
  })

  test('every honest storage node rejects forged and replayed versions', () => {
    const quiet = { readers: 3, liars: 2, updateInterval: 5000, duration: 4900 }
    const run = finished('records', 1, quiet, [act(1000, 'forge', { node: 9 }), act(1200, 'replay', { node: 9 })])
    // Version 1 is still the latest here, so replaying it only extends its lifetime.
    expect(measured(run, 'refused')).toBe(6)
    const later = finished('records', 1, { ...quiet, updateInterval: 800 }, [act(2000, 'replay', { node: 9 })])
    expect(measured(later, 'refused')).toBe(6)
    expect(statesOf(run)).toEqual(statesOf(finished('records', 1, quiet)))
  })

  test('a record expires two hours after its last republish, and IPNS readers serve a cached version for 5 minutes', () => {
    const ownerCrash = [act(1.5 * hour, 'crash', { node: 0 })]
    const found = (hours: number): unknown => {
      const run = finished(
        'records',
        1,
        { readers: 1, liars: 0, updateInterval: 10 * hour, duration: hours * hour + 1000 },
        [...ownerCrash, act(hours * hour, 'read', { node: 9 })],
      )
      return (run.world.inspect(9) as { readonly read: { readonly found: unknown } }).read.found
    }
    expect(found(2.4)).toBe(1)
    expect(found(3.6)).toBeNull()
    expect(share({ rules: 'ipns' })).toBe(0)
    expect(share({ rules: 'ipns', updateInterval: 600_000, duration: 1_800_000, readers: 5 })).toBeGreaterThan(0.5)
  })
})
