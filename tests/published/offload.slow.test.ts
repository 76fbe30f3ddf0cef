/**
 * A CDN helped by its viewers. They come at random and each helps for a while, so that the number of helpers whom one finds
 * is Poisson distributed with the mean number a: nobody is there with probability e^-a. Akamai measured 70 to 80 % for its
 * NetSession (Zhao et al., IMC 2013).
 */
import { test } from 'vitest'
import { measured, sharedRun } from '../support/scenario-runs.ts'
import { expectPublished, seeds } from './results.ts'

const parameters = { size: 10_001, latency: 1, duration: 360_000_000 }

test.each([
  { helpers: 1, published: 0.632 },
  { helpers: 1.39, published: 0.75 },
  { helpers: 3, published: 0.95 },
])('with $helpers helpers at once on average, viewers serve $published of the downloads', ({ helpers, published }) => {
  const shares = seeds(4, 1).map((seed) => measured(sharedRun('offload', seed, { ...parameters, helpers }), 'offload'))
  const quantity = `peer-assisted CDN: downloads that viewers serve, ${helpers} helpers at once`
  expectPublished({ quantity, source: '1 − e^−a', published, tolerance: 0.01 }, shares)
})
