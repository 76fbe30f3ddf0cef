/**
 * Measures how often a reader gets the latest version of a record when a fraction q of a large network serves a stale
 * one. Eight nodes store the record, so at least one is honest with probability 1 − q⁸. The storage rules come from BEP
 * 44 ("Storing arbitrary data in the DHT") and IPNS ("IPNS Record and Protocol", specs.ipfs.tech).
 */
import { deriveStream } from '@peerlab/engine'
import { bep44Records, ipnsRecords, maxSaltBytes } from '@peerlab/engine/protocols'
import { test } from 'vitest'
import { finished } from '../support/scenario-runs.ts'
import { expectExact, expectProbability, seeds } from './results.ts'

const stores = 8

/** Returns 1 if a reader gets version 2 after the owner has published two versions. */
function findsNewest(q: number, answers: number, seed: number): 0 | 1 {
  const draw = deriveStream(seed, 'network', String(q))
  const liars = Array.from({ length: stores }, () => draw.chance(q)).filter(Boolean).length
  const parameters = { stores, liars, answers, readers: 1, updateInterval: 1000, duration: 2400 }
  return finished('records', seed, parameters).world.measures()['newest'] === 1 ? 1 : 0
}

for (const q of [0.5, 0.9]) {
  for (const [answers, published] of [
    [stores, 1 - q ** stores],
    [1, 1 - q],
  ] as const) {
    test(`a reader that waits for ${answers} responses gets the latest version with probability 1 − q^${answers} for q = ${q}`, () => {
      expectProbability(
        {
          quantity: `latest version found in ${answers} of 8 responses, q = ${q}`,
          source: '1 − q^responses',
          published,
        },
        seeds(1000, 60).map((seed) => findsNewest(q, answers, seed)),
      )
    })
  }
}

test('record limits and lifetimes match the BEP 44 and IPNS specs', () => {
  const hour = 3_600_000
  expectExact(
    { quantity: 'BitTorrent signed records', source: 'BEP 44' },
    { ...bep44Records, maxSaltBytes },
    { maxValueBytes: 1000, maxSaltBytes: 64, lifetime: 2 * hour, announceInterval: hour },
  )
  expectExact({ quantity: 'IPNS signed records', source: 'ipfs/specs, ipns-record.md' }, ipnsRecords, {
    maxValueBytes: 10 * 1024,
    lifetime: 48 * hour,
    cacheTime: 5 * 60_000,
  })
})
