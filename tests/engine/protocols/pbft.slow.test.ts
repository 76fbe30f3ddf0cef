/** Tests PBFT's quorum sizes, fault tolerance, and view changes. */
import { deriveStream, type Run, type RunSpec, type Votings } from '@peerlab/engine'
import { quorumOf } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { expectBetween } from '../../support/expect-between.ts'
import { act, finished, measured } from '../../support/scenario-runs.ts'

const runWith = (parameters: RunSpec['parameters'], actions: RunSpec['actions'] = [], seed = 1) =>
  finished('byzantine', seed, { duration: 6000, ...parameters }, actions)

test.each([
  [1, 0, 1],
  [3, 0, 2],
  [4, 1, 3],
  [6, 1, 4],
  [7, 2, 5],
  [10, 3, 7],
])('%d replicas tolerate %d faults with a quorum of %d', (replicas, faults, quorum) => {
  expect(quorumOf(replicas)).toEqual({ faults, quorum })
  // Any two quorums must share an honest replica, and the honest replicas must form a quorum on their own.
  expect(2 * quorum - replicas).toBeGreaterThan(faults)
  expect(quorum).toBeLessThanOrEqual(replicas - faults)
})

describe.each(['two-stories', 'silent'])('with Byzantine behavior "%s"', (lie) => {
  test.each([
    [4, 1],
    [7, 2],
  ])('the honest replicas agree on every payment with %d replicas, %d of them Byzantine', (replicas, liars) => {
    const run = runWith({ replicas, liars, lie })
    expect(run.world.measures()).toMatchObject({ agreed: 6, split: 0 })
    expect(measured(run, 'views')).toBe(lie === 'silent' ? liars : 0)
  })
})

test('a group of only three replicas either diverges or stalls if its leader is Byzantine', () => {
  expect(runWith({ replicas: 3 }).world.measures()).toMatchObject({ agreed: 0, split: 6 })
  expect(runWith({ replicas: 3, quorum: 3, lie: 'silent' }).world.measures()).toMatchObject({
    agreed: 0,
    split: 0,
    delay: null,
  })
})

test('a Raft-style majority quorum tolerates two crashes among five replicas, but one Byzantine leader makes the logs diverge', () => {
  const majority = { replicas: 5, quorum: 3, interval: 3000, duration: 8000 }
  const crashes = [0, 3].map((node) => act(1500, 'crash', { node }))
  const crashed = runWith({ ...majority, liars: 0 }, crashes)
  for (const node of [1, 2, 4]) {
    expect((crashed.world.inspect(node) as { readonly log: readonly string[] }).log).toHaveLength(4)
  }
  expect(measured(runWith(majority), 'split')).toBeGreaterThan(0)
})

test('logs never conflict and eventually converge when replicas crash and restart at random times', () => {
  for (let seed = 1; seed <= 4; seed++) {
    const random = deriveStream(seed, 'crashes')
    const crashes = [1, 2, 3].flatMap((node, i) => {
      const time = 2500 * i + random.integer(2000)
      return [act(time, 'crash', { node }), act(time + 400 + random.integer(2000), 'restart', { node })]
    })
    const actions = crashes.sort((a, b) => a.time - b.time)
    const run = runWith({ liars: 0, interval: 3000, duration: 40_000 }, actions, seed)
    expect(run.world.measures()).toMatchObject({ agreed: 26, split: 0 })
  }
})

test('replicas prune votes at a stable checkpoint, and a new leader resumes from it', () => {
  const stored = (run: Run, node: number) =>
    run.session.simulation.nodes.storageOf(node).get('state') as unknown as Required<Votings> & {
      readonly log: string[]
    }
  const parameters = { liars: 0, latency: 1, timeout: 200, interval: 30, duration: 4000 }
  // After the first leader crashes, the quorum needs a replica that was down for more than one checkpoint interval.
  const actions = [act(500, 'crash', { node: 3 }), act(2900, 'restart', { node: 3 }), act(3000, 'crash', { node: 0 })]
  const run = runWith(parameters, actions)
  expect(run.world.measures()).toMatchObject({ split: 0, views: 1 })
  for (const node of [1, 2, 3]) {
    const { log, accepted, prepared, checkpoint } = stored(run, node)
    expectBetween(log.length, 260, 268)
    expect(checkpoint.sequence).toBe(200)
    expect(accepted.length + prepared.length).toBe(2 * (log.length - checkpoint.sequence))
  }
})
