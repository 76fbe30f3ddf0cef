/** Tests the availability of content-addressed pages with expiring provider records, pinning, and caching. */
import { Run, Simulation, complete, type Host, type Message, type RunSpec } from '@peerlab/engine'
import { ContentNode, idOf } from '@peerlab/engine/protocols'
import { expect, test } from 'vitest'
import type { ProvidersHistory } from '../../../../engine/scenarios/14-storage/providers.ts'
import { act, finished, measured } from '../../../support/scenario-runs.ts'
import { recordEvents } from '../../../support/reports.ts'

const hour = 3_600_000
const runWith = (parameters: RunSpec['parameters'] = {}, actions: RunSpec['actions'] = []) =>
  finished('providers', 2, { size: 60, ...parameters }, actions)

const readsOf = (run: Run) => (run.world.history!() as ProvidersHistory).reads

test('stale provider records outlive the page until 48 hours after the last republish', () => {
  // The record is published at hours 0 and 22, and the publisher leaves at hour 30.
  for (const { time, result } of readsOf(runWith())) {
    expect(result).toBe(time < 30 ? 'page' : time < 70 ? 'misled' : 'nothing')
  }
})

test('a page becomes unreachable without republishing, even though its publisher is still online', () => {
  const run = runWith({ leaveAt: 0, republish: 0 })
  expect(run.world.measures()).toMatchObject({ copies: 1, records: 0 })
  expect(readsOf(run).at(-1)?.result).toBe('nothing')
  expect(measured(runWith({ leaveAt: 0 }), 'read')).toBe(1)
})

test("a pinned page stays available, and a cached page survives only while it's read often enough", () => {
  const pin = act(20 * hour, 'pin', { node: 5 })
  const noChurn = { session: 10_000 }
  expect(measured(runWith(noChurn, [pin]), 'read')).toBe(1)
  const unpinned = runWith(noChurn, [pin, act(40 * hour, 'unpin', { node: 5 })])
  expect(measured(unpinned, 'copies')).toBe(0)
  expect(measured(runWith({ ...noChurn, cache: 12 }), 'read')).toBe(1)
  expect(measured(runWith({ ...noChurn, cache: 12, readEvery: 20 }), 'read')).toBeLessThan(1)
})

test("pinned content survives a restart, but cached content doesn't", () => {
  const actions = [
    act(2 * hour, 'pin', { node: 5 }),
    act(2 * hour, 'read', { node: 6 }),
    ...[5, 6].map((node) => act(3 * hour, 'crash', { node })),
    ...[5, 6].map((node) => act(4 * hour, 'restart', { node })),
  ]
  const run = runWith({ session: 10_000, cache: 90, readEvery: 0, duration: 5 * hour }, actions)
  expect([5, 6].map((node) => run.world.state(node) === 'page')).toEqual([true, false])
})

test('a node accepts content with the right hash from any peer, and rejects mismatched content and malformed messages', () => {
  const name = idOf('the page')
  const simulation = new Simulation({
    seed: 1,
    topology: complete(2),
    protocol: (host: Host) =>
      new ContentNode(host, {
        dht: { id: idOf(`node ${host.address}`), refreshInterval: 0 },
        cache: 0,
        timeout: 100,
      }),
  })
  const events = recordEvents(simulation, 0)
  const page = new TextEncoder().encode('the page')
  const inject = (message: object): void => simulation.inject(1, 0, message as Message)
  simulation.command(1, { type: 'add', content: page } as Message)
  simulation.runUntil(1000)
  simulation.command(0, { type: 'pin', name } as Message)
  inject({ type: 'block', content: new TextEncoder().encode('another page') })
  inject({ type: 'block', content: 'the page' })
  inject({ type: 'want', name: 7 })
  simulation.runUntil(2000)
  expect(events.filter((event) => ['unwanted', 'malformed', 'read'].includes(event)).sort()).toEqual([
    'malformed',
    'malformed',
    'read',
    'unwanted',
  ])
})

test('throws if there are too few nodes to give each page its own publisher', () => {
  expect(() => runWith({ pages: 60 })).toThrow('Too many pages (60) for 60 nodes. Each page needs its own publisher')
})
