import type { Address } from '../core/address.ts'
import { uniformLatency } from '../core/latency.ts'
import type { Millis } from '../core/time.ts'
import { star } from '../core/topologies.ts'
import { expectedScores } from '../measures/score-forecast.ts'
import { ShareGiver, ShareJudge, type Betray } from '../protocols/scored-exchange.ts'
import { defineScenario } from './define-scenario.ts'
import { nodeActions, nodeParameter } from './shared/node-actions.ts'
import { ratio } from './shared/ratio.ts'
import { thinned } from './shared/thinned.ts'
import { worldOf } from './shared/world-of.ts'

const parameters = {
  size: { type: 'integer', min: 4, max: 200, default: 24, label: 'size', unit: 'nodes' },
  traitors: { type: 'integer', min: 0, max: 22, default: 2, label: 'traitors', unit: 'nodes' },
  decay: { type: 'number', min: 0, max: 1, default: 0.9, label: 'score left after one second' },
  cap: { type: 'number', min: 0, max: 10_000, default: 100, label: 'maximum score', unit: 'points' },
  threshold: { type: 'number', min: -10_000, max: -1, default: -100, label: 'ignored below', unit: 'points' },
  reward: { type: 'number', min: 0, max: 1000, default: 1, label: 'points for a good message', unit: 'points' },
  penalty: { type: 'number', min: 0, max: 1000, default: 20, label: 'penalty for a bad message', unit: 'points' },
  accidents: { type: 'number', min: 0, max: 1, default: 0.06, label: 'messages bad by accident' },
  period: { type: 'number', min: 50, max: 60_000, default: 500, label: 'time between two messages', unit: 'ms' },
  betrayal: { type: 'number', min: 0, max: 600_000, default: 20_000, label: 'the betrayal starts at', unit: 'ms' },
  blows: { type: 'integer', min: 1, max: 1000, default: 4, label: 'bad messages in a row', unit: 'shares' },
  rests: { type: 'integer', min: 0, max: 1000, default: 0, label: 'good ones in between', unit: 'shares' },
  latency: { type: 'number', min: 0, max: 10_000, default: 40, label: 'mean latency', unit: 'ms' },
  duration: { type: 'number', min: 1, max: 600_000, default: 60_000, label: 'ends at', unit: 'ms' },
} as const

const judge = 0

/** How often all scores fade: the default of PeerScores, and the heartbeat of GossipSub. */
const decayInterval: Millis = 1000

/** What a node shows: the judge the scores of all others, each of them its own. */
export type PeerScoringLook =
  | { readonly scores: readonly { readonly node: number; readonly score: number; readonly state: string }[] }
  | { readonly score: number; readonly restarts: number }

/** What the judge says of a peer. */
interface ReportOfPeer {
  readonly peer: number
}

export const peerScoring = defineScenario({
  id: 'peer-scoring',
  title: 'Peer scoring',
  summary:
    'A peer sends good messages for a long time, then bad ones: how fast is it ignored, and who is ignored by mistake?',
  parameters,
  actions: {
    betray: { label: 'betray, or behave again', parameters: { node: { ...nodeParameter('node'), default: 1 } } },
    ...nodeActions,
  },
  states: [
    { id: 'trusted', label: 'is trusted', tone: 'a' },
    { id: 'judge', label: 'keeps the scores', tone: 'c' },
    { id: 'traitor', label: 'sends bad messages, and is trusted', tone: 'b' },
    { id: 'caught', label: 'sends bad messages, and is ignored', tone: 'idle' },
    { id: 'wronged', label: 'is honest, but ignored', tone: 'd' },
    { id: 'down', label: 'is down', tone: 'dead' },
  ],
  measures: [
    { name: 'score', unit: 'points', label: "the traitors' score" },
    { name: 'honestScore', unit: 'points', label: "the others' score" },
    { name: 'harm', unit: 'shares', label: 'bad messages accepted' },
    { name: 'caught', unit: 'share', of: 'traitors', label: 'traitors ignored' },
    { name: 'wronged', unit: 'share', of: 'honest peers', label: 'honest peers ignored' },
    { name: 'lost', unit: 'shares', label: 'honest messages ignored' },
    { name: 'caughtAfter', unit: 'ms', label: 'until the first traitor was caught' },
  ],
  watched: [0],
  presentation: {
    costs: ['harm', 'caught', 'lost'],
    controls: ['decay', 'rests'],
    messages: [{ type: 'share', label: 'share', tone: 'a' }],
    marks: [
      { report: 'bad', label: 'bad', tone: 'b' },
      { report: 'ignored', label: 'ignored', tone: 'idle' },
    ],
  },
  create({ parameters: values, simulate }) {
    const { size, traitors, betrayal, duration, latency, blows, rests } = values
    if (traitors > size - 2) {
      throw new RangeError(`traitors is ${traitors} of ${size} nodes; leave the judge and one other`)
    }
    const { decay, cap, threshold, reward, penalty, accidents, period } = values
    let shareJudge: ShareJudge | undefined
    const simulation = simulate({
      topology: star(size),
      latency: uniformLatency(latency / 2, latency * 1.5),
      protocol(host, node) {
        if (node !== judge) return new ShareGiver(host, { to: judge as Address, period, accidents })
        const scores = { decay, cap, graylistAt: threshold, decayInterval }
        return (shareJudge = new ShareJudge(host, { scores, reward, penalty }))
      },
    })

    /** Who betrays, and since when. */
    const betrays = new Map<number, Millis>()
    const turn = (node: number, isOn: boolean): void => {
      if (!simulation.isUp(node)) return
      if (isOn) betrays.set(node, simulation.now)
      else betrays.delete(node)
      simulation.command(node, { type: 'betray', blows: isOn ? blows : 0, rests } satisfies Betray)
    }
    let hasBegun = false
    if (betrayal < duration && traitors > 0) {
      simulation.schedule(betrayal, 'betrayal', () => {
        hasBegun = true
        for (let node = 1; node <= traitors; node++) turn(node, true)
      })
    }

    const peers = Array.from({ length: size - 1 }, (_, i) => i + 1)
    /** Those who will are counted with those who do, so that their score has a past. */
    const isTraitor = (node: number): boolean => betrays.has(node) || (node <= traitors && !hasBegun)
    const isHonest = (node: number): boolean => !isTraitor(node)
    const scoreOf = (node: number): number => shareJudge?.scores.of(node as Address, simulation.now) ?? 0
    const meanScore = (nodes: readonly number[]): number | null =>
      ratio(
        nodes.reduce((sum, node) => sum + scoreOf(node), 0),
        nodes.length,
      )

    const ignored: boolean[] = []
    /** The same, as it was when the node last did something. */
    const shown: boolean[] = []
    const shareIgnored = (nodes: readonly number[]): number | null =>
      ratio(nodes.filter((node) => ignored[node]).length, nodes.length)
    /** The traitors' score over time. Strangers begin with no points. */
    const scores: (readonly [time: Millis, score: number])[] = [[0, 0]]
    simulation.observe({
      onEvent(_number, time, kind, node) {
        if (node >= 0) shown[node] = ignored[node] === true
        if (kind !== 'message' || time - scores.at(-1)![0] < decayInterval / 4) return
        const score = meanScore(peers.filter(isTraitor))
        if (score !== null) scores.push([time, score])
      },
    })
    /** Its own events decide, so that a picture of it is never out of date: that nobody listens shows at its next share. */
    const state = (node: number): string => {
      if (!simulation.isUp(node)) return 'down'
      if (node === judge) return 'judge'
      if (betrays.has(node)) return shown[node] ? 'caught' : 'traitor'
      return shown[node] ? 'wronged' : 'trusted'
    }
    const count = { harm: 0, lost: 0 }
    let caughtAfter: Millis | null = null

    return worldOf(simulation, "the traitors' score", {
      actions: {
        betray({ node }) {
          if (node === judge)
            throw new RangeError(`betray: node is ${judge}, who keeps the scores; choose one of the others`)
          turn(node!, !betrays.has(node!))
        },
      },
      on: {
        good: (_judge, { peer }: ReportOfPeer) => void (ignored[peer] = false),
        bad(_judge, { peer }: ReportOfPeer) {
          ignored[peer] = false
          if (betrays.has(peer)) count.harm++
        },
        ignored(_judge, { peer }: ReportOfPeer) {
          ignored[peer] = true
          if (!betrays.has(peer)) count.lost++
        },
        graylisted(_judge, { peer }: ReportOfPeer, time) {
          ignored[peer] = true
          const since = betrays.get(peer)
          if (since !== undefined) caughtAfter ??= time - since
        },
      },
      onCrash(node) {
        betrays.delete(node)
        if (node === judge) ignored.length = 0 // scores do not outlive a crash
      },
      measures: () => ({
        score: meanScore(peers.filter(isTraitor)),
        honestScore: meanScore(peers.filter(isHonest)),
        harm: count.harm,
        caught: shareIgnored(peers.filter(isTraitor)),
        wronged: shareIgnored(peers.filter(isHonest)),
        lost: count.lost,
        caughtAfter,
      }),
      measured: (points) => thinned(scores, points),
      // The score that these points, this decay and these shares lead to.
      formula(points) {
        const until = Math.min(duration, Math.max(simulation.now, decayInterval))
        return { label: 'expected', points: thinned(expectedScores({ ...values, decayInterval, until }), points) }
      },
      state,
      showsRestarts: false,
      inspect: (node): PeerScoringLook =>
        node === judge
          ? { scores: peers.map((peer) => ({ node: peer, score: scoreOf(peer), state: state(peer) })) }
          : { score: scoreOf(node), restarts: simulation.incarnation(node) },
    })
  },
})
