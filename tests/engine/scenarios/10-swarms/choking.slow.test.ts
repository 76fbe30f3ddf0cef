/** Tests how the `choking` scenario treats contributors and free riders. */
import { Run, type Data } from '@peerlab/engine'
import { creditRatio } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { act, finished, measured } from '../../../support/scenario-runs.ts'

const id = 'choking'

/** Returns the ratio of the free riders' mean download time to the contributors'. */
const freeRiderSlowdown = (seed: number, parameters = {}): number => {
  const run = finished(id, seed, parameters)
  return measured(run, 'ridersTime') / measured(run, 'giversTime')
}

test("free riders are slower under tit-for-tat, but not with the large view exploit or eMule's credit queue", () => {
  expect(freeRiderSlowdown(1)).toBeGreaterThan(1.05)
  expect(freeRiderSlowdown(1, { askAll: true })).toBeLessThan(1)
  expect(freeRiderSlowdown(1, { choker: 'credits' })).toBeLessThan(1)
})

test('live peers finish after the tracker crashes, and a restarted peer downloads the file again', () => {
  const small = { size: 12, pieces: 60, freeRiders: 0.2, duration: 200_000 }
  const crashes = [act(2000, 'crash', { node: 0 }), act(3000, 'crash', { node: 5 })]
  expect(finished(id, 3, small, crashes).world.measures()).toMatchObject({ complete: 9 })
  const restarted = finished(id, 3, small, [act(3000, 'crash', { node: 5 }), act(4000, 'restart', { node: 5 })])
  expect(restarted.world.measures()).toMatchObject({ givers: 1, riders: 1, complete: 10 })
})

test('reports and drops malformed messages', () => {
  const garbage: readonly Data[] = [
    { type: 'bitfield', pieces: 'all', opens: true },
    { type: 'have', pieces: [60] },
    { type: 'request', pieces: [0.5] },
    { type: 'piece', pieces: [1], data: 'bytes' },
    { type: 'piece', pieces: [1, 2, 3], data: new Uint8Array(1) },
    { type: 'peers', peers: [-1] },
    { type: 'peers', peers: [1e300] },
    { type: 'announce', event: 'paused', wanted: 1 },
    { type: 'noise' },
  ]
  let reported = 0
  const actions = garbage.map((message, i) => act(1000 + i, 'inject', { from: 2, to: 3, message }))
  const run = new Run(
    { scenario: id, seed: 1, parameters: { size: 12, pieces: 60 }, actions },
    { observe: () => [{ onReport: (_time, _node, event) => void (event === 'malformed' && reported++) }] },
  )
  run.finish()
  expect(reported).toBe(garbage.length)
  expect(run.world.measures()).toMatchObject({ complete: 10 })
})

describe('eMule credit ratio', () => {
  const mebibyte = 2 ** 20

  test('applies only after 1 MiB has been received and stays between 1 and 10', () => {
    expect(creditRatio(mebibyte - 1, 0)).toBe(1)
    expect(creditRatio(1000 * mebibyte, 0)).toBe(10)
    expect(creditRatio(10 * mebibyte, 1000 * mebibyte)).toBe(1)
  })

  test('the credit ratio is 2 × bytes received / bytes sent, up to a cap that grows with the bytes received', () => {
    expect(creditRatio(50 * mebibyte, 40 * mebibyte)).toBeCloseTo(2.5, 12)
    expect(creditRatio(62 * mebibyte, mebibyte)).toBeCloseTo(8, 12)
    expect(creditRatio(mebibyte + 8_598_323 / 2, 0)).toBeCloseTo(2.17, 12)
  })
})
