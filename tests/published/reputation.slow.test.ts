/**
 * EigenTrust (Kamvar, Schlosser, Garcia-Molina, WWW 2003) against a clique of 10 among 100 peers that trusts only itself,
 * while each of the others gives it 1 % of its trust. Its share is (1 - a) x / (a + (1 - a) x): what the others think of one
 * another does not count. Nothing here is random.
 */
import { test } from 'vitest'
import { measured, sharedRun } from '../support/scenario-runs.ts'
import { expectPublished } from './results.ts'

const source = 'Kamvar et al. 2003: t = (1 - a) Cᵀt + ap'

function shareOf(restart: number, rounds: number): number {
  const parameters = { size: 100, clique: 10, restart, duration: rounds * 1000 }
  return measured(sharedRun('reputation', 1, parameters), 'clique')
}

test.each([
  { restart: 0, rounds: 1000, published: 1 },
  { restart: 0.01, rounds: 400, published: 0.498 },
  { restart: 0.1, rounds: 100, published: 0.083 },
  { restart: 0.2, rounds: 100, published: 0.039 },
])('with a = $restart the clique ends with $published of all trust', ({ restart, rounds, published }) => {
  const quantity = `EigenTrust: trust of a clique that gets 1 %, a = ${restart}`
  expectPublished({ quantity, source, published, tolerance: 0.001 }, [shareOf(restart, rounds)])
})

test.each([
  { rounds: 10, published: 0.19 },
  { rounds: 50, published: 0.45 },
])('with a = 0 it has $published after $rounds rounds', ({ rounds, published }) => {
  const quantity = `EigenTrust: trust of a clique that gets 1 %, a = 0, after ${rounds} rounds`
  expectPublished({ quantity, source, published, tolerance: 0.006 }, [shareOf(0, rounds)])
})
