import { expect, test } from 'vitest'
import { act, finished, measured, sharedRun } from '../../../support/scenario-runs.ts'

const small = { size: 30, dials: 8 }
const metric = (name: string, values: object = {}): number =>
  measured(sharedRun('large-messages', 1, { ...small, ...values }), name)

test('the run lasts until every copy has arrived', () => {
  const large = { messageSize: 8000 }
  const copies = metric('duplicates', large) + 29 / 30
  expect(metric('traffic', large)).toBeCloseTo((copies * 8 * 1500) / 1460, 1)
})

test('a warm-up speeds up the measured message, unless connections restart after idle', () => {
  expect(metric('delayMean', { warmUp: 2 })).toBeLessThan(0.7 * metric('delayMean'))
  expect(metric('delayMean', { warmUp: 2, transport: 'idle-restart' })).toBeGreaterThan(0.9 * metric('delayMean'))
})

test('a delay includes creation, latency, and validation', () => {
  const oneHop = { dials: 29, floodPublish: true, regions: 'none', messageSize: 0.1 }
  expect(metric('delayMax', { ...oneHop, creation: 150, latency: 100, validation: 12 })).toBeCloseTo(262, 0)
})

test('a node does not forward to the peers that sent it the message during validation', () => {
  const plain = { idontwant: false, messageSize: 1, degreeLazy: 0, gossipFactor: 0 }
  expect(metric('duplicates', { ...plain, validation: 1000 })).toBeLessThan(0.9 * metric('duplicates', plain))
})

test('canceling queued copies saves traffic in a burst, and loses no message', () => {
  const canceling = { burst: 16, cancelQueued: true }
  expect(metric('traffic', canceling)).toBeLessThan(0.9 * metric('traffic', { burst: 16 }))
  expect(metric('coverage', canceling)).toBe(1)
})

test('the run ends with no deliveries if the publisher has crashed', () => {
  const run = finished('large-messages', 1, small, [act(100, 'crash', { node: 0 })])
  expect(run.world.measures()).toMatchObject({ coverage: 0, delay95: null })
})

test.each([
  [{ degreeLow: 9 }, 'degreeLow is 9; it must be at most the degree, 8'],
  [{ degreeHigh: 7 }, 'degreeHigh is 7; it must be at least the degree, 8'],
])('rejects the mesh bounds %o', (values, error) => {
  expect(() => finished('large-messages', 1, values)).toThrow(error)
})

test.each([
  ['cold', 7],
  ['quic', 5],
])('with the %s transport, a megabyte takes %i rounds of slow start', (transport, rounds) => {
  const oneHop = { dials: 29, floodPublish: true, regions: 'none', latency: 500, fastNodes: 1, messageSize: 1000 }
  expect(Math.ceil(metric('delay50', { ...oneHop, transport }) / 1000)).toBe(rounds)
})
