/**
 * How often the newest version of a signed record is found, where a share q of a large network gives out an old one: the
 * record is kept by eight nodes of it, and 1 − q⁸ is the chance that one of them is honest. The rules for who keeps what are
 * those of BEP 44, "Storing arbitrary data in the DHT", and of IPNS ("IPNS Record and Protocol", specs.ipfs.tech).
 */
import { deriveStream, Run } from '@peerlab/engine'
import { bep44Records, ipnsRecords, maxSaltBytes } from '@peerlab/engine/protocols'
import { test } from 'vitest'
import { expectExact, expectProbability, seeds } from './results.ts'

const stores = 8

/** Whether one reader finds the second version, after the owner has signed two. */
function findsNewest(q: number, answers: number, seed: number): 0 | 1 {
  const draw = deriveStream(seed, 'network', String(q))
  const liars = Array.from({ length: stores }, () => draw.chance(q)).filter(Boolean).length
  const parameters = { stores, liars, answers, readers: 1, updateInterval: 1000, duration: 2400 }
  const run = new Run({ scenario: 'records', seed, parameters })
  run.finish()
  return run.world.measures()['newest'] === 1 ? 1 : 0
}

for (const q of [0.5, 0.9]) {
  for (const [answers, published] of [
    [stores, 1 - q ** stores],
    [1, 1 - q],
  ] as const) {
    test(`the newest version is among ${answers} answers as often as one of them is honest, q = ${q}`, () => {
      expectProbability(
        { quantity: `newest version found in ${answers} of 8 answers, q = ${q}`, source: '1 − q^answers', published },
        seeds(1000, 60).map((seed) => findsNewest(q, answers, seed)),
      )
    })
  }
}

test('a record of BitTorrent lives for two hours, one of IPNS for two days', () => {
  const hour = 3_600_000
  expectExact(
    { quantity: 'signed records of BitTorrent', source: 'BEP 44' },
    { ...bep44Records, maxSaltBytes },
    { maxValueBytes: 1000, maxSaltBytes: 64, lifetime: 2 * hour, announceInterval: hour },
  )
  expectExact({ quantity: 'signed records of IPNS', source: 'ipfs/specs, ipns-record.md' }, ipnsRecords, {
    maxValueBytes: 10 * 1024,
    lifetime: 48 * hour,
    cacheTime: 5 * 60_000,
  })
})
