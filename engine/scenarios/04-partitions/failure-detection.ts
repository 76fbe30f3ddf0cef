import { exp } from '../../core/deterministic-math.ts'
import { uniformLatency } from '../../core/latency.ts'
import { deriveStream } from '../../core/random.ts'
import { delay, loss, pass } from '../../core/rules.ts'
import type { Millis } from '../../core/time.ts'
import { complete } from '../../core/topologies.ts'
import { logistic } from '../../measures/formulas.ts'
import { History } from '../../measures/history.ts'
import type { MemberStatus } from '../../protocols/swim/messages.ts'
import { Swim } from '../../protocols/swim/swim.ts'
import { defineScenario } from '../../framework/define-scenario.ts'
import { nodeActions, nodeParameter } from '../../framework/node-actions.ts'
import { overTime } from '../shared/over-time.ts'
import { ratio } from '../shared/ratio.ts'
import { worldOf } from '../../framework/world-of.ts'

const parameters = {
  size: { type: 'integer', min: 3, max: 500, default: 24, label: 'size', unit: 'nodes' },
  failure: {
    type: 'choice',
    options: ['crash', 'slow', 'none'],
    default: 'crash',
    label: 'failure',
    description: 'Whether the failure to detect is a real crash or only slowness.',
  },
  failureAt: { type: 'number', min: 0, max: 600_000, default: 2000, label: 'failure at', unit: 'ms' },
  slowness: { type: 'number', min: 0, max: 60_000, default: 1500, label: "slow node's delay", unit: 'ms' },
  period: { type: 'number', min: 50, max: 60_000, default: 1000, label: 'probe interval', unit: 'ms' },
  helpers: { type: 'integer', min: 0, max: 20, default: 3, label: 'indirect probes', unit: 'nodes' },
  suspicion: { type: 'number', min: 0, max: 10, default: 1, label: 'suspicion timeout', unit: '× ln n periods' },
  latency: { type: 'number', min: 0, max: 10_000, default: 40, label: 'mean latency', unit: 'ms' },
  loss: { type: 'number', min: 0, max: 1, default: 0, label: 'packet loss' },
  duration: { type: 'number', min: 1, max: 600_000, default: 12_000, label: 'duration', unit: 'ms' },
} as const

/**
 * In a large group, a given member is probed in each period with probability 1 - 1/e, so detecting a crash takes 1.58
 * periods on average regardless of group size (Das et al. 2002, section 3.1).
 */
const expectedPeriods = 1 / (1 - exp(-1))

/**
 * Demonstrates SWIM. A slow node gets suspected just like a crashed one, and it also suspects healthy nodes because
 * their acks appear late. The suspicion timeout determines whether these nodes are wrongly declared dead.
 */
export const failureDetection = defineScenario({
  id: 'failure-detection',
  title: 'Failure detection',
  summary: 'A node stops responding. How fast does SWIM detect it, and how often is a slow node wrongly declared dead?',
  parameters,
  actions: {
    ...nodeActions,
    slow: { label: 'toggle slowdown', parameters: { node: nodeParameter('node') } },
  },
  states: [
    { id: 'alive', label: 'is up and not suspected', tone: 'good' },
    { id: 'suspected', label: 'is up but suspected', tone: 'special' },
    { id: 'false-alarm', label: 'is up but declared dead', tone: 'bad' },
    { id: 'down', label: 'is down', tone: 'dead' },
  ],
  measures: [
    { name: 'aware', unit: 'share', label: 'nodes aware of the latest failure' },
    { name: 'detection', unit: 'periods', label: 'periods to first detection' },
    {
      name: 'expected',
      unit: 'periods',
      label: 'expected without latency',
      expects: 'detection',
      assumes: { latency: 0 },
    },
    { name: 'falseAlarms', unit: 'alarms', label: 'false positives' },
    { name: 'load', unit: 'messages', label: 'messages per node per period' },
  ],
  presentation: {
    costs: ['detection', 'falseAlarms', 'load'],
    controls: ['failure', 'suspicion'],
    doubleClick: 'slow',
    messages: [
      { type: 'ping', label: 'ping: direct probe', tone: 'second' },
      { type: 'ack', label: 'ack: probe response', tone: 'good' },
      { type: 'ping-req', label: 'ping-req: indirect probe', tone: 'special' },
    ],
  },
  create({ parameters: values, seed, simulate }) {
    const { size, period, helpers, suspicion, latency, slowness, failure, failureAt } = values
    const slow = new Set<number>()
    /** For each node, the members that have marked that node as suspect or failed. */
    const doubts = Array.from({ length: size }, () => new Map<number, MemberStatus>())
    const failures: Failure[] = []
    /** The fraction of other members that consider the most recently failed node suspect or failed. */
    let aware = new History()
    let falseAlarms = 0
    let periods = 0

    const simulation = simulate({
      topology: complete(size),
      latency: uniformLatency(latency / 2, latency * 1.5),
      protocol: (host) => new Swim(host, { period, timing: 'periodic', helpers, suspicion }),
    })
    const late = delay(slowness)
    simulation.addRule({ name: 'slow node', judge: ({ from }) => (slow.has(from) ? late : pass) })
    if (values.loss > 0) simulation.addRule(loss(values.loss))
    simulation.observe({
      onEvent(_number, _time, kind, _node, _peer, subject) {
        if (kind === 'timer' && subject === 'period') periods++
      },
    })

    const state = (node: number): string => {
      const statuses = [...doubts[node]!.values()]
      if (statuses.includes('failed')) return 'false-alarm'
      return statuses.length > 0 ? 'suspected' : 'alive'
    }
    const recordAwareness = (about: number): void => {
      const others = Array.from(doubts.keys()).filter((node) => node !== about && simulation.isUp(node))
      aware.note(simulation.now, others.length === 0 ? 0 : doubts[about]!.size / others.length)
    }
    const fail = (node: number): void => {
      failures.push({ node, time: simulation.now })
      aware = new History()
      recordAwareness(node)
    }
    const slowDown = (node: number): void =>
      simulation.control('slow', () => {
        if (slow.delete(node)) return
        slow.add(node)
        fail(node)
      })
    /** Creates a handler that records one node's new status for a member. */
    const onStatus =
      (status: MemberStatus) =>
      (node: number, { member }: { readonly member: number }, time: Millis): void => {
        const about = doubts[member]
        if (about === undefined) return // not a real node
        if (status === 'failed' && simulation.isUp(member) && state(member) !== 'false-alarm') falseAlarms++
        if (status === 'alive') about.delete(node)
        else about.set(node, status)
        const latest = failures.findLast((each) => each.node === member)
        if (latest !== undefined && status !== 'alive') latest.noticed ??= time
        if (member === failures.at(-1)?.node) recordAwareness(member)
      }

    if (failure !== 'none') {
      const node = deriveStream(seed, 'failure').integer(size)
      simulation.schedule(failureAt, failure, () => void (failure === 'slow' ? slowDown(node) : simulation.crash(node)))
    }
    return worldOf(simulation, 'nodes that suspect it', {
      actions: { slow: ({ node }) => slowDown(node!) },
      on: { alive: onStatus('alive'), suspect: onStatus('suspect'), failed: onStatus('failed') },
      onCrash(node) {
        for (const by of doubts) by.delete(node) // a crash erases the node's suspicions
        fail(node)
      },
      measures: {
        aware: () => aware.latest ?? null,
        detection() {
          // Count whole periods, as the paper does. The failed probe happened in the last period.
          const noticed = failures.filter((each) => each.noticed !== undefined)
          const waited = noticed.reduce((sum, each) => sum + Math.floor((each.noticed! - each.time) / period), 0)
          return ratio(waited, noticed.length)
        },
        expected: () => expectedPeriods,
        falseAlarms: () => falseAlarms,
        load: () => ratio(simulation.packets.sent, periods),
      },
      state,
      /** Lists the members that suspect this node, and the members that it suspects. */
      inspect: (node) => ({
        isSlow: slow.has(node),
        doubtedBy: Array.from(doubts[node]!, ([by, status]) => ({ node: by, status })),
        doubts: doubts.flatMap((by, member) => (by.has(node) ? [{ node: member, status: by.get(node)! }] : [])),
      }),
      measured: (points) => aware.points(points, simulation.now),
      /** The paper's epidemic model, starting at first detection. Each node has two contacts per period. */
      formula(points) {
        const noticed = failures.at(-1)?.noticed
        if (noticed === undefined) return null
        const share = (time: Millis): number => logistic(1 / (size - 1), 2 / period, time - noticed)
        return { label: 'epidemic', points: overTime(points, [noticed, simulation.now], share) }
      },
    })
  },
})

/** A node crash or slowdown. */
interface Failure {
  readonly node: number
  readonly time: Millis
  /** When another member first suspected the node. */
  noticed?: Millis
}
