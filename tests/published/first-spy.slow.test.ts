/**
 * What spies learn of authors, and what hides it. Fanti and Viswanath, "Deanonymization in the Bitcoin P2P network", NIPS
 * 2017: the first to speak is taken for the author. BIP 156 and Fanti et al., "Dandelion++", 2018: a stem before a message
 * spreads. The numbers follow from these models: those of one listener and of stems were computed once with a program of
 * their own, and that of members who spy on a flood is p / (1 - p) · ln(1 / p).
 */
import { test } from 'vitest'
import { measured, sharedRun } from '../support/scenario-runs.ts'
import { expectPublished, isFull, onlyInFull, seeds } from './results.ts'

/** With more messages in a run, the floods of the first ones would cost more than new networks do. */
function authorsFound(parameters: { readonly [name: string]: unknown }, sampled: number): number[] {
  const isStem = parameters['spreading'] === 'dandelion'
  const given = { interval: 0, messages: isStem ? 2 : 10, latency: 100, embargo: 10_000, ...parameters }
  return seeds(isStem ? 1500 : 600, sampled).map((seed) => measured(sharedRun('first-spy', seed, given), 'named'))
}

test.each([
  [8, 0.285],
  [4, 0.436],
  [16, 0.186],
])('a listener with a link to everybody finds the author: with %d links a node, %d of them', (degree, published) => {
  const quantity = `first spy: sources identified by one listener, 2,000 nodes, degree ${degree}`
  if (degree !== 8 && !isFull) return onlyInFull(quantity)
  const source = 'model of Fanti and Viswanath 2017'
  expectPublished({ quantity, source, published, tolerance: 0.015 }, authorsFound({ size: 2001, degree }, 16))
})

test.each([
  [0.1, 'flooding', 0.256],
  [0.1, 'dandelion', 0.102],
  [0.2, 'flooding', 0.402],
  [0.2, 'dandelion', 0.19],
  [0.3, 'flooding', 0.516],
  [0.3, 'dandelion', 0.3],
] as const)('where %d of the members spy, %s lets them find %d of the authors', (share, spreading, published) => {
  const quantity = `first spy: sources identified by ${100 * share} % of 1,000 nodes, ${spreading}`
  if (share !== 0.1 && !isFull) return onlyInFull(quantity)
  const members = { size: 1000, spies: 'members', links: 'outgoing', share, spreading }
  expectPublished(
    {
      quantity,
      source: spreading === 'flooding' ? 'p / (1 - p) · ln(1 / p)' : 'model of BIP 156',
      published,
      tolerance: 0.02,
    },
    authorsFound(members, 24),
  )
})
