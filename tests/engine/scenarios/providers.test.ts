/** Pages that are named by their hash, and who has them: records that expire, pins, and readers who keep what they read. */
import { Run, Simulation, complete, type Host, type Message, type RunSpec } from '@peerlab/engine'
import { ContentNode, idOf } from '@peerlab/engine/protocols'
import { expect, test } from 'vitest'
import { act, finished, measured } from '../../support/scenario-runs.ts'

const hour = 3_600_000
const runWith = (parameters: RunSpec['parameters'] = {}, actions: RunSpec['actions'] = []) =>
  finished('providers', 2, { size: 60, ...parameters }, actions)

interface Read {
  readonly time: number
  readonly result: 'page' | 'misled' | 'nothing'
}

const readsOf = (run: Run): readonly Read[] => (run.world.history!() as unknown as { readonly reads: Read[] }).reads

test('records outlive the page by the rest of their 48 hours, and lead nowhere', () => {
  // Published at 0 and at 22 h; the author leaves at 30 h.
  for (const { time, result } of readsOf(runWith())) {
    expect(result).toBe(time < 30 ? 'page' : time < 70 ? 'misled' : 'nothing')
  }
})

test('a page that is not published again is lost to readers, though its author has it', () => {
  const run = runWith({ leaveAt: 0, republish: 0 })
  expect(run.world.measures()).toMatchObject({ copies: 1, records: 0 })
  expect(readsOf(run).at(-1)?.result).toBe('nothing')
  expect(measured(runWith({ leaveAt: 0 }), 'read')).toBe(1)
})

test('a pinned page stays, and one that readers keep lives on while it is read', () => {
  const pin = act(20 * hour, 'pin', { node: 5 })
  const stays = { session: 10_000 }
  expect(measured(runWith(stays, [pin]), 'read')).toBe(1)
  const unpinned = runWith(stays, [pin, act(40 * hour, 'unpin', { node: 5 })])
  expect(measured(unpinned, 'copies')).toBe(0)
  expect(measured(runWith({ ...stays, cache: 12 }), 'read')).toBe(1)
  expect(measured(runWith({ ...stays, cache: 12, readEvery: 20 }), 'read')).toBeLessThan(1)
})

test('pinned content is there again after a restart, and what a reader kept for a while is not', () => {
  const actions = [
    act(2 * hour, 'pin', { node: 5 }),
    act(2 * hour, 'read', { node: 6 }),
    ...[5, 6].map((node) => act(3 * hour, 'crash', { node })),
    ...[5, 6].map((node) => act(4 * hour, 'restart', { node })),
  ]
  const run = runWith({ session: 10_000, cache: 90, readEvery: 0, duration: 5 * hour }, actions)
  expect([5, 6].map((node) => run.world.state(node) === 'page')).toEqual([true, false])
})

test('a reader takes the page from anybody, and nothing else in its place', () => {
  const name = idOf('the page')
  const events: string[] = []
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
  simulation.observe({ onReport: (_time, node, event) => void (node === 0 && events.push(event)) })
  const page = new TextEncoder().encode('the page')
  const say = (message: object): void => simulation.inject(1, 0, message as Message)
  simulation.command(1, { type: 'add', content: page } as Message)
  simulation.runUntil(1000)
  simulation.command(0, { type: 'pin', name } as Message)
  say({ type: 'block', content: new TextEncoder().encode('another page') })
  say({ type: 'block', content: 'the page' })
  say({ type: 'want', name: 7 })
  simulation.runUntil(2000)
  expect(events.filter((event) => ['unwanted', 'malformed', 'read'].includes(event)).sort()).toEqual([
    'malformed',
    'malformed',
    'read',
    'unwanted',
  ])
})

test('more pages than authors are refused in words', () => {
  expect(() => runWith({ pages: 60 })).toThrow('pages is 60 in a network of 60 nodes; each needs an author')
})
