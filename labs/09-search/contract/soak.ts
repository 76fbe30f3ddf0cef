/** Soak tests for node 0, which has no items. The workload sends messages from the addresses of its offline neighbors. */
import type { Data, RunSpec } from '@peerlab/engine'
import {
  clockSoak,
  growthSoak,
  neverReported,
  offline,
  Schedule,
  volumeSoak,
  type Draw,
  type RepeatStep,
} from '@peerlab/engine/judging'
import {
  answersChecks,
  endsAtTtl,
  followsLinks,
  forwardsWalker,
  reportsOnce,
  sendsHit,
  startsWalkers,
} from './properties.ts'
import { cachesReplicas, evictsOldReplica, routesHitBack } from './replication.ts'
import { givesUpInTime } from './timeout.ts'

const receive = (message: Data, delay = 0, from = '$n%7+1'): RepeatStep => ['inject', { from, to: 0, message }, delay]
const walk = (id: string, item = 'opera', steps: Data = 1): Data => ({ type: 'walk', id, item, asker: 7, steps })
const hit = (id: string, item = 'song 1'): Data => ({ type: 'hit', id, item, holders: [5] })
const check = (id: string, steps: Data = 4): Data => ({ type: 'check', id, item: 'song 1', steps })
/** A real walker moves on between its checks. The steps stay below 200, because large ones cost points only in `walk`. */
const nextCheck = (walkers: number): RepeatStep => receive(check('s0', `$n/${walkers}+4`))

/** The scenario numbers its searches, so operation `$n` starts the search `s$n`. */
const search: RepeatStep = ['search-rare', { node: 0 }]

/** A run with no active search ends at its last action, so we append a no-op that lets the last message arrive. */
function delivered(...steps: readonly RepeatStep[]): readonly RepeatStep[] {
  return [...steps, ['crash', { node: 1 }, (steps.at(-1)![2] ?? 0) + 5]]
}

// The limits in the README.
const remembers = { count: 1000, time: 600_000 }
const maxActiveSearches = 300

const hour = 3_600_000
const day = 86_400_000

/** Keeps one search active for 25 days. Each check has its own phase, so that the gaps count as idle time. */
function longSearch(): Schedule {
  const schedule = new Schedule().add({ operation: [search], times: 1, every: 0, n: 0, by: 1 })
  const note = () => 'This test keeps one search alive for a long time. Each check shows that a walker is still out'
  while (schedule.now < 25 * day) schedule.wait(4 * hour).run([nextCheck(1)], 1, 1, note)
  return schedule.add({ operation: [receive(hit('s0'))], times: 1, every: 0, n: 0, by: 1 })
}

/** A later walker from another neighbor must not change the reverse path, and only the first hit may follow it. */
function probePath(id: string, delay = 0): readonly RepeatStep[] {
  const hits = [2, 4].map((gap) => receive(hit(id, 'opera'), delay + gap))
  return delivered(receive(walk(id), delay, '$n+1%7+1'), ...hits)
}

export function soak(draw: Draw) {
  const network = (parameters: { readonly [name: string]: Data }): RunSpec => ({
    scenario: 'search',
    seed: draw.seed('soak'),
    parameters: { size: 8, degree: 7, items: 1, walkers: 1, searches: 0, latency: 1, duration: 4000, ...parameters },
    actions: [offline(1, 7)],
  })
  // With this check interval, no walker checks back, and `options.patience` is 1540 ms.
  const longWalks = { spec: network({ checkEvery: 1024 }), every: 4, settle: 4000 }
  const walkers = { ...longWalks, unit: 'walkers', operation: delivered(receive(walk('x$n', 'opera', '$n%1000+1'))) }
  const searches = { ...longWalks, unit: 'searches' }
  const overlapMs = maxActiveSearches * searches.every - 3
  // Every search receives a `check` message. Even-numbered searches then receive two hits, and the other searches time
  // out.
  const timeouts = {
    ...searches,
    operation: [search, receive(check('s$n'), 500), receive(hit('s$n/2*2'), overlapMs)],
    every: 8,
    properties: [startsWalkers, givesUpInTime, answersChecks, reportsOnce],
  }
  const replace = delivered(
    receive(walk('a$n', 'item $n')),
    receive(walk('b$n', 'item $n+1'), 3),
    receive(hit('b$n', 'item $n+1'), 6),
    receive(walk('c$n', 'item $n'), 9),
  )
  const replicas = new Schedule().run(replace, 300, 20)
  replicas.add({ operation: delivered(receive(walk('d$n', 'item 300'))), times: 1100, every: 4, n: 0, by: 1 })
  replicas.wait(26 * day).run(replace, 3, 20, () => 'The node had been idle for 26 days.')
  return {
    walk: [
      volumeSoak({
        ...walkers,
        spec: network({ checkEvery: 1024, steps: 100_000 }),
        operation: delivered(receive(walk('x$n', 'opera', '$n*64+1'))),
        operations: 1100,
        properties: [forwardsWalker, followsLinks],
      }),
    ],
    hit: [
      volumeSoak({
        ...searches,
        operation: delivered(search, receive(hit('s$n'), overlapMs), receive(hit('s$n/2'), overlapMs + 2)),
        operations: 1100,
        properties: [startsWalkers, reportsOnce],
      }),
    ],
    ttl: [
      volumeSoak({
        ...walkers,
        spec: network({ checkEvery: 1024, steps: 300 }),
        operations: 320,
        properties: [forwardsWalker, endsAtTtl],
      }),
    ],
    check: [
      {
        ...longWalks,
        spec: network({ checkEvery: 1024, walkers: 6 }),
        unit: 'checks',
        phases: new Schedule()
          .add({ operation: [search], times: 1, every: 0, n: 0, by: 1 })
          .run(delivered(nextCheck(6)), 1100, 4).phases,
        properties: [answersChecks],
      },
    ],
    'give-up': [
      volumeSoak({ ...timeouts, operations: 1100 }),
      clockSoak({ ...timeouts, every: 400, settle: 4000, burst: 8 }),
      {
        spec: network({ checkEvery: 1024, latency: 10_000, duration: 60_000 }),
        unit: 'checks',
        settle: 0,
        phases: longSearch().phases,
        properties: [
          neverReported('a search stays active while checks keep arriving', 'not-found'),
          answersChecks,
          reportsOnce,
        ],
      },
    ],
    'bad-input': [
      growthSoak({
        ...longWalks,
        unit: 'groups of useless messages',
        operation: delivered(receive(walk('x$n', 'opera', 0)), receive(check('y$n')), receive(hit('z$n'))),
        operations: 150,
        rule: 'a node to store nothing about a malformed message, or about a check or hit for a search that it never saw',
        properties: [answersChecks, reportsOnce],
      }),
    ],
    'way-back': [
      volumeSoak({
        ...searches,
        spec: network({ copying: 1e-9 }),
        operation: delivered(receive(walk('x$n'))),
        operations: 1500,
        remembers: { ...remembers, probe: probePath('x$n') },
        properties: [routesHitBack, reportsOnce],
      }),
      // The waits overlap, so a periodic cleanup can't fall between them.
      {
        ...searches,
        spec: network({ copying: 1e-9, checkEvery: 1024 }),
        phases: new Schedule().run(
          [receive(walk('x$n')), ...probePath('x$n', remembers.time - 1000)],
          12,
          remembers.time / 2,
          () => 'This test uses each reverse path just before its 10 minutes are up.',
        ).phases,
        properties: [routesHitBack, reportsOnce],
      },
    ],
    copies: [
      {
        ...searches,
        spec: network({ copying: 1 }),
        unit: 'operations',
        phases: replicas.phases,
        properties: [sendsHit, routesHitBack, cachesReplicas, evictsOldReplica],
      },
    ],
  }
}
