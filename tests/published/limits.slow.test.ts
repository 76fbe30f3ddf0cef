/**
 * What bounds a network from outside. Names that change each day: Conficker C, 2009 (press and F-Secure's blog of that
 * spring; the count of queries from the blog of Bkis). Radio: Semtech's AN1200.13 for the time on air, Abramson, "The
 * ALOHA system", 1970, for the collisions. Rewards: Helium's improvement proposal 17, 2020.
 */
import { Run } from '@peerlab/engine'
import { framesPerHour, loraTimeOnAir, machinesBehind, rewardScale, shareThatMet } from '@peerlab/engine/measures'
import { test } from 'vitest'
import { expectExact, expectPublished, isFull, seeds } from './results.ts'

const conficker = { names: 50_000, tried: 500 }

test('one registered name in 50,000 reaches 1 % of the machines a day, and half of them after 69 days', () => {
  const daysForHalf = Array.from({ length: 100 }, (_, day) => day).find((day) => shareThatMet(conficker, 1, day) >= 0.5)
  expectExact(
    { quantity: 'one of 50,000 domain names, 500 tried a day', source: 'Conficker C 2009' },
    { share: shareThatMet(conficker, 1, 1).toFixed(4), daysForHalf },
    { share: '0.0100', daysForHalf: 69 },
  )
})

test('researchers who hold six names and see 13,841 queries have 231,000 machines before them, not 1.4 million', () => {
  expectPublished(
    {
      quantity: 'machines behind 13,841 queries for 6 names',
      source: 'Bkis 2009, corrected',
      published: 231_000,
      tolerance: 500,
    },
    [machinesBehind(conficker, 6, 13_841)],
  )
})

test('a LoRa frame of 51 bytes takes so long that a sensor may send twelve an hour, or 305', () => {
  const at = (spreadingFactor: number): object => {
    const timeOnAir = loraTimeOnAir({ spreadingFactor, bytes: 51 + 13 })
    return { ms: timeOnAir.toFixed(1), hourly: framesPerHour(timeOnAir, 0.01) }
  }
  for (const [factor, ms, hourly] of [
    [12, '2793.5', 12],
    [7, '118.0', 305],
  ] as const) {
    expectExact(
      {
        quantity: `LoRa, 125 kHz, SF${factor}, 51 bytes: time on air, and frames in 1 % of an hour`,
        source: 'AN1200.13',
      },
      at(factor),
      { ms, hourly },
    )
  }
})

test('a hundred sensors that each use 1 % of the time lose 86 % of their frames', () => {
  const duration = isFull ? 36_000_000 : 6_000_000
  const measured = seeds(10, 4).map((seed) => {
    const run = new Run({ scenario: 'radio', seed, parameters: { duration } })
    run.finish()
    return run.world.measures()['lost']!
  })
  expectPublished(
    {
      quantity: 'frames lost, 100 sensors at 1 % on one channel',
      source: '1 − e^(−2G)',
      published: 0.862,
      tolerance: 0.01,
    },
    measured,
  )
})

test('hotspots that stand close together are paid for what the place needs', () => {
  const [own, around] = [
    { hotspots: 61, limit: 4 },
    { hotspots: 106, limit: 49 },
  ]
  expectExact(
    { quantity: 'reward scale of one of 61 hotspots in a hexagon, and of 106 around it', source: 'HIP 17' },
    { own: rewardScale([own]).toFixed(3), both: rewardScale([own, around]).toFixed(3) },
    { own: '0.066', both: '0.030' },
  )
})
