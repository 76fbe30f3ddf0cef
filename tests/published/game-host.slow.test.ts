/**
 * A match of 10 minutes with 8 players who stay for 30 minutes on average, whenever they came: the host leaves before the end
 * with probability 1 - e^(-1/3), and somebody leaves with 1 - e^(-8/3). There is no published count of lost hosts.
 */
import { test } from 'vitest'
import { finished, measured } from '../support/scenario-runs.ts'
import { expectProbability, seeds } from './results.ts'

const minute = 60_000
/** Few steps and states: who leaves does not depend on them. */
const parameters = {
  closesAt: 0,
  migrates: false,
  stay: 30 * minute,
  duration: 10 * minute,
  stepInterval: 10 * minute,
  stateInterval: 19_000,
  patience: 20_000,
}

test('28.3 % of the matches lose their host, and 93 % some player', () => {
  const matches = seeds(20_000, 1000).map((seed) => {
    const run = finished('game-host', seed, parameters)
    return { host: measured(run, 'hostsLeft') > 0 ? 1 : 0, player: measured(run, 'left') > 0 ? 1 : 0 } as const
  })
  const quantity = 'game: the host leaves a match of 10 min, players stay for 30'
  expectProbability(
    { quantity, source: '1 − e^(−1/3)', published: 0.2835 },
    matches.map(({ host }) => host),
  )
  expectProbability(
    { quantity: 'game: any of the 8 players leaves the match', source: '1 − e^(−8/3)', published: 0.9305 },
    matches.map(({ player }) => player),
  )
})
