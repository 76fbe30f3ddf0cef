/**
 * Files in pieces. When coding loses to copies: R. Rodrigues, B. Liskov, "High availability in DHTs: erasure coding vs.
 * replication", IPTPS 2005; the shares are binomial. Durability, and what repair moves: Storj Labs, "Storj: a decentralized
 * cloud storage network framework", v3, 2018, the tables on erasure codes and on erasure parameters. The last row of repair has
 * the default of Storj's satellites (storj/storj, satellite/metainfo/config.go, 2026: 29/35/80/110) in the paper's formula.
 */
import { fragmentAvailability, poissonDurability, repairTraffic } from '@peerlab/engine/measures'
import { expect, test } from 'vitest'
import { finished, measured } from '../support/scenario-runs.ts'
import { expectProbability, expectPublished, isFull, seeds } from './results.ts'

test.each([
  { away: 0.2, copies: 0.04, pieces: 0.0015 },
  { away: 0.4, copies: 0.16, pieces: 0.142 },
])('2 copies and 8 of 16 pieces, where $away of the disks are away', ({ away, ...published }) => {
  const runs = seeds(20, 1).map((seed) => finished('coding', seed, { away, size: 360, files: 40, duration: 12_000 }))
  for (const [way, words] of [
    ['copies', '2 copies'],
    ['pieces', '8 of 16 pieces'],
  ] as const) {
    const values = runs.flatMap((run) => {
      const reads = measured(run, 'reads')
      const failed = Math.round(reads * measured(run, way))
      return Array.from({ length: reads }, (_, i) => (i < failed ? 1 : 0))
    })
    const quantity = `unavailable files, ${words}, ${away} of the disks offline`
    expectProbability(
      { quantity, source: 'binomial, as Rodrigues, Liskov 2005', published: published[way], seeds: runs.length },
      values,
    )
  }
})

test.each([
  { copies: 2, needed: 8, published: 0.415 },
  { copies: 3, needed: 10, published: 0.619 },
])('$copies copies win where more than $published of the disks are away', ({ copies, needed, published }) => {
  const total = copies * needed
  let [low, high] = [0.01, 0.99]
  while (high - low > 1e-6) {
    const away = (low + high) / 2
    if (fragmentAvailability(needed, total, 1 - away) > fragmentAvailability(1, copies, 1 - away)) low = away
    else high = away
  }
  const quantity = `share of disks offline at which ${copies} copies lose as much as ${needed} of ${total} pieces`
  expectPublished({ quantity, source: 'binomial, as Rodrigues, Liskov 2005', published, tolerance: 0.001 }, [low])
})

test('durability by the formula of Storj’s paper, which is not that of disks that leave on their own', () => {
  for (const [needed, total, published, tolerance] of [
    [1, 2, 0.982477, 5e-7],
    [4, 8, 0.998589, 5e-7],
    [20, 40, 0.9999999981, 1e-10],
  ] as const) {
    const quantity = `durability of ${needed} of ${total} pieces, Poisson, a tenth is lost`
    expectPublished({ quantity, source: 'Storj 2018', published, tolerance }, [
      poissonDurability({ needed, total }, 0.1),
    ])
  }
  expect(fragmentAvailability(1, 2, 0.9)).toBeCloseTo(0.99, 12)
})

test.each([
  { needed: 20, total: 40, repairAt: 25, months: 12, published: 0.31 },
  { needed: 30, total: 70, repairAt: 40, months: 6, published: 0.6 },
  { needed: 20, total: 40, repairAt: 35, months: 1, published: 9.36 },
  { needed: 29, total: 80, repairAt: 35, months: 12, published: 0.26 },
])('repair of $needed of $total at $repairAt, life of $months months', ({ months, published, ...code }) => {
  const month = 50_000
  const lifetime = months * month
  // From one repair to the next.
  const cycle = (code.total - code.repairAt + code.needed) / code.needed / repairTraffic({ ...code, lifetime })
  const values = seeds(18, 2).map((seed) => {
    const duration = (isFull ? 40 : 8) * cycle
    const timing = { lifetime, checkInterval: cycle / 40, duration, away: cycle / 1000, latency: 1 }
    const run = finished('repair', seed, { ...code, ...timing, size: code.total + 6 })
    const { repairs } = run.world.history!() as unknown as { readonly repairs: readonly { readonly time: number }[] }
    return measured(run, 'moved') / (repairs.at(-1)!.time / month)
  })
  const quantity = `monthly repair traffic, as a share of the file: ${code.needed} of ${code.total}, at ${code.repairAt}, life ${months} months`
  expectPublished({ quantity, source: 'Storj 2018', published, tolerance: 0.05 * published }, values)
})
