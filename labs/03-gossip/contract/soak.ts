/** Soak tests for one node. Its neighbors are offline, and the workload sends messages from their addresses. */
import type { Data, RunSpec } from '@peerlab/engine'
import {
  clockSoak,
  growthSoak,
  offline,
  retentionSoak,
  Schedule,
  volumeSoak,
  type Draw,
  type RepeatStep,
} from '@peerlab/engine/judging'
import {
  countsHops,
  deliversFirstCopies,
  deliversOnce,
  dropsDuplicates,
  neverEchoes,
  respectsFanout,
} from './properties.ts'
import { announcesForRepairRounds, announcesInNextRound } from './repair-properties.ts'
import { requestsMissingRumors, servesRequestedRumors } from './request-properties.ts'

const receive = (message: Data, delay = 0): RepeatStep => ['inject', { from: '$n%7+1', to: 0, message }, delay]
const rumor = (id: string): Data => ({ type: 'rumor', id, payload: id, ttl: 2 })

// TTL and fanout are later tasks, so a student who hasn't reached them must still pass the soak tests in `once`.
const push = [deliversFirstCopies, deliversOnce, dropsDuplicates, neverEchoes]
const repair = [
  ...push,
  countsHops,
  respectsFanout,
  announcesForRepairRounds,
  announcesInNextRound,
  requestsMissingRumors,
  servesRequestedRumors,
]

const hour = 3_600_000

/** The limits in the README. */
const remembers = { count: 2000, time: 600_000 }

const once = { times: 1, every: 1, n: 0, by: -1, note: () => 'That message listed 300 IDs, and each one counts' }

export function soak(draw: Draw) {
  const network = (repairRounds: number): RunSpec => ({
    scenario: 'gossip',
    seed: draw.seed('soak'),
    parameters: { size: 8, topology: 'complete', fanout: 1, rumors: 0, latency: 0, repairRounds },
    actions: [offline(1, 7)],
  })
  const rumors = { unit: 'rumors', operation: [receive(rumor('r$n'))], every: 2, settle: 6000 }
  const pushOnly = { ...rumors, spec: network(0), properties: push }
  const withRepair = { ...rumors, spec: network(3), properties: repair }
  const ids = ['r$n']
  const answers = { ...remembers, probe: [receive({ type: 'want', ids }), receive({ type: 'have', ids })] }
  const batch = (prefix: string) => Array.from({ length: 300 }, (_, i) => `${prefix}${i}`)
  return {
    once: [
      retentionSoak({ ...pushOnly, remembers, uptime: 25 * hour }),
      volumeSoak({ ...pushOnly, operations: 5200, remembers }),
      growthSoak({
        ...pushOnly,
        unit: 'duplicates',
        operation: [receive(rumor('r0'))],
        operations: 1100,
        rule: 'a duplicate to change nothing',
      }),
    ],
    'bad-input': [
      growthSoak({
        ...pushOnly,
        unit: 'malformed messages',
        operation: [receive({ type: 'rumor', id: 'r$n', payload: 0, ttl: 0 })],
        operations: 300,
        rule: 'a malformed message to be reported and otherwise ignored',
      }),
    ],
    repair: [
      {
        ...withRepair,
        phases: new Schedule().run(rumors.operation, 300, 1).add({
          ...once,
          operation: [receive({ type: 'want', ids: batch('r') }), receive({ type: 'have', ids: batch('x') })],
        }).phases,
      },
      volumeSoak({ ...withRepair, every: 0.5, operations: 2100, remembers: answers }),
      retentionSoak({ ...withRepair, remembers: answers, uptime: 2.5 * hour }),
      {
        ...withRepair,
        unit: 'messages',
        phases: new Schedule()
          .run(rumors.operation, 1, 1)
          .run(
            [receive({ type: 'want', ids: ['r0'] })],
            1100,
            10,
            () => 'This test requests the same rumor over and over.',
          ).phases,
      },
    ],
    restart: [clockSoak({ ...withRepair, every: 400, burst: 10 })],
  }
}
