/**
 * Checks the models of external limits against their sources:
 *
 * - Generated domains: Conficker C, from the press and F-Secure's blog in spring 2009, with query counts from Bkis.
 * - Radio: Semtech AN1200.13 for time on air, and Abramson, "The ALOHA system", 1970, for collisions.
 * - Rewards: Helium Improvement Proposal 17, 2020.
 */
import {
  framesPerHour,
  loraTimeOnAir,
  estimateBotnetSize,
  rewardScale,
  rendezvousFraction,
} from '@peerlab/engine/measures'
import { test } from 'vitest'
import { finished } from '../support/scenario-runs.ts'
import { expectExact, expectPublished, isFull, seeds } from './results.ts'

const conficker = { names: 50_000, tried: 500 }

test("registering one of a botnet's 50,000 domains reaches 1% of the infected machines per day, and half of them in 69 days", () => {
  const daysForHalf = Array.from({ length: 100 }, (_, day) => day).find(
    (day) => rendezvousFraction(conficker, 1, day) >= 0.5,
  )
  expectExact(
    { quantity: 'reach of one domain out of 50,000, with 500 tried per day', source: 'Conficker C 2009' },
    { share: rendezvousFraction(conficker, 1, 1).toFixed(4), daysForHalf },
    { share: '0.0100', daysForHalf: 69 },
  )
})

test('13,841 queries to six sinkholes imply 231,000 infected machines, not 1.4 million', () => {
  expectPublished(
    {
      quantity: 'botnet size implied by 13,841 queries to 6 sinkholes',
      source: 'Bkis 2009, corrected',
      published: 231_000,
      tolerance: 500,
    },
    [estimateBotnetSize(conficker, 6, 13_841)],
  )
})

test('a 1% duty cycle allows 12 LoRa frames of 51 bytes per hour at SF12, and 305 at SF7', () => {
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
        quantity: `LoRa, 125 kHz, SF${factor}, 51 bytes: time on air and frames per hour at a 1% duty cycle`,
        source: 'AN1200.13',
      },
      at(factor),
      { ms, hourly },
    )
  }
})

test('100 sensors with a 1% duty cycle lose 86% of their frames on one channel', () => {
  const duration = isFull ? 36_000_000 : 6_000_000
  const measured = seeds(10, 4).map((seed) => finished('radio', seed, { duration }).world.measures()['lost']!)
  expectPublished(
    {
      quantity: 'frame loss for 100 sensors at a 1% duty cycle on one channel',
      source: '1 − e^(−2G)',
      published: 0.862,
      tolerance: 0.01,
    },
    measured,
  )
})

test('rewardScale() matches the HIP 17 example for a crowded hexagon', () => {
  const own = { hotspots: 61, limit: 4 }
  const around = { hotspots: 106, limit: 49 }
  expectExact(
    { quantity: 'reward scale with 61 hotspots in a hexagon and 106 in its parent', source: 'HIP 17' },
    { own: rewardScale([own]).toFixed(3), both: rewardScale([own, around]).toFixed(3) },
    { own: '0.066', both: '0.030' },
  )
})
