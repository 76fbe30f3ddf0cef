/**
 * An urn with 90 decoys and 10 real copies. 10,000 times somebody takes a copy at random and puts one more of its kind in,
 * unless it is a decoy and noticed. Liang, Kumar, Xi, Ross, "Pollution in P2P file sharing systems", INFOCOM 2005, found
 * such titles in Kazaa; the urn is a model of its own, computed by Monte Carlo.
 */
import { test } from 'vitest'
import { measured, sharedRun } from '../support/scenario-runs.ts'
import { expectPublished, seeds } from './results.ts'

const parameters = { size: 10_101, copies: 100, downloads: 10_000, latency: 1, interval: 100, duration: 36_000_000 }

test.each([
  { notices: 0, published: 0.9, tolerance: 0.01 },
  { notices: 0.3, published: 0.63, tolerance: 0.03 },
  { notices: 0.5, published: 0.29, tolerance: 0.02 },
  { notices: 0.9, published: 0.02, tolerance: 0.01 },
])('if $notices of the people check, $published of the copies are decoys', ({ notices, published, tolerance }) => {
  const quantity = `pollution: decoys after 10,000 downloads, ${100 * notices} % check`
  const shares = seeds(200, 3).map((seed) =>
    measured(sharedRun('pollution', seed, { ...parameters, notices }), 'polluted'),
  )
  expectPublished({ quantity, source: 'Monte Carlo on an urn', published, tolerance }, shares)
})
