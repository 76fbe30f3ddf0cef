import type { Address } from '../../../core/address.ts'
import type { Host } from '../../../core/host.ts'
import { uniformLatency } from '../../../core/latency.ts'
import { deriveStream } from '../../../core/random.ts'
import { delay, drop, pass } from '../../../core/rules.ts'
import type { Millis } from '../../../core/time.ts'
import { randomOut } from '../../../core/topologies.ts'
import type { ScenarioContext, World } from '../../../framework/define-scenario.ts'
import { worldOf } from '../../../framework/world-of.ts'
import { GossipSub } from '../../../protocols/gossipsub/gossipsub.ts'
import type { GossipSubMessage } from '../../../protocols/gossipsub/messages.ts'
import type { GossipSubOptions } from '../../../protocols/gossipsub/parameters.ts'
import { nodesUp } from '../../shared/nodes-up.ts'
import { ratio } from '../../shared/ratio.ts'
import { thinned } from '../../shared/thinned.ts'
import type { Values } from './parameters.ts'
import { ScoreWatch, type MeshSample, type ScoreOverview } from './score-watch.ts'
import { setupOf } from './setup.ts'
import { invalidPayload, Traffic } from './traffic.ts'

/** This isn't a whole second, so that samples fall at different points of a decay interval. */
const sampleInterval: Millis = 1100

class WatchedNode extends GossipSub {
  readonly #onDecay: () => void

  constructor(host: Host<GossipSubMessage>, options: GossipSubOptions, onDecay: () => void) {
    super(host, options)
    this.#onDecay = onDecay
  }

  override onTimer(name: string): void {
    super.onTimer(name)
    if (name === 'decay') this.#onDecay()
  }
}

/** Builds the gossipsub-score scenario's network. A figure calls this directly, so that it loads no other scenario. */
export function scoreWorld({
  parameters: values,
  seed,
  simulate,
}: Pick<ScenarioContext<Values>, 'parameters' | 'seed' | 'simulate'>): World {
  const { size, dials, trial, duration } = values
  const setup = setupOf(values)
  const { scoring, router, rates, applicationScore = 0 } = setup
  const topics = Object.keys(rates)
  /** The topic whose mesh we show, and that the withholder withholds. */
  const mainTopic = topics.find((topic) => rates[topic]! > 0) ?? topics[0]!
  const nodes: GossipSub[] = []
  const watch = new ScoreWatch(nodes, scoring)
  const onScoresChanged = (node: number): void => {
    if (isHonest(node)) watch.onScoresChanged(simulation.now, node, peersOf(node).filter(isHonest))
  }
  const options: GossipSubOptions = {
    ...router,
    topics,
    scoring: { applicationScore: () => applicationScore, ...scoring },
    validate: (_topic, payload) => (payload === invalidPayload ? 'reject' : 'accept'),
  }
  const simulation = simulate({
    topology: randomOut(size, Math.min(dials, size - 1), deriveStream(seed, 'topology')),
    latency: uniformLatency(10, 150),
    protocol: (host, node) => (nodes[node] = new WatchedNode(host, options, () => onScoresChanged(node))),
  })

  const troubleAt = duration / 3
  const outliers = { steady: 0, pause: 0, slow: 2, withhold: 1, spam: 1 }[trial]
  const isOutlier = (node: number): boolean => node >= size - outliers
  const honestCount = trial === 'slow' ? size : size - outliers
  const isHonest = (node: number): boolean => node < honestCount
  simulation.addRule({
    name: trial,
    judge({ from, message }) {
      if (!isOutlier(from) || (message.type !== 'publish' && message.type !== 'ihave')) return pass
      if (trial === 'slow') return delay(values.lag)
      const isWithholding = trial === 'withhold' && simulation.now >= troubleAt
      return isWithholding && 'topic' in message && message.topic === mainTopic ? drop : pass
    },
  })
  const isPaused = (): boolean =>
    trial === 'pause' && simulation.now >= troubleAt && simulation.now < troubleAt + values.pause
  const traffic = new Traffic(simulation, honestCount)
  traffic.start(seed, setup, duration, isPaused)
  if (trial === 'spam') {
    traffic.spam(size - 1, topics.at(-1)!, troubleAt, duration)
    // An honest node also sends one invalid message, by accident.
    traffic.spam(size - 2, topics.at(-1)!, troubleAt, troubleAt)
  }

  const peers = Array.from(
    { length: size },
    (_, node) => new Set<number>(Array.from(simulation.topology.neighbors(node))),
  )
  for (const [node, dialed] of peers.entries()) for (const peer of dialed) peers[peer]!.add(node)
  const peersOf = (node: number): Address[] => [...peers[node]!] as Address[]
  const meshOf = (node: number): readonly number[] =>
    simulation.isUp(node) ? (nodes[node]?.meshOf(mainTopic) ?? []) : []

  const degrees: (readonly [time: Millis, degree: number])[] = [[0, 0]]
  const peaks = { belowZero: 0, belowGossip: 0, belowPublish: 0, belowGraylist: 0, outliersBelowZero: 0 }
  const notePeak = (name: keyof typeof peaks, pairs: readonly { score: number }[], threshold: number): void => {
    peaks[name] = Math.max(peaks[name], ratio(pairs.filter(({ score }) => score < threshold).length, pairs.length) ?? 0)
  }
  const { thresholds } = scoring
  const noMesh: MeshSample = { time: 0, size, links: [], reached: [] }
  let overview: ScoreOverview = {
    thresholds,
    mesh: noMesh,
    meshBefore: noMesh,
    best: null,
    bestAfterPrune: null,
    lowest: null,
    attacker: null,
  }
  let outlierMeshes: number | null = null
  const sample = (): void => {
    const { now } = simulation
    const scorers = nodesUp(simulation).filter(isHonest)
    const pairs = scorers
      .flatMap((node) => peersOf(node).map((peer) => ({ node, peer, score: nodes[node]!.scoreOf(peer) })))
      .sort((a, b) => a.score - b.score)
    const honest = pairs.filter(({ peer }) => isHonest(peer))
    const ofOutliers = pairs.filter(({ peer }) => isOutlier(peer))
    notePeak('belowZero', honest, 0)
    notePeak('belowGossip', honest, thresholds.gossip)
    notePeak('belowPublish', honest, thresholds.publish)
    notePeak('belowGraylist', honest, thresholds.graylist)
    notePeak('outliersBelowZero', ofOutliers, 0)
    outlierMeshes = ratio(scorers.flatMap(meshOf).filter(isOutlier).length, outliers)

    const links = scorers.flatMap((node) =>
      meshOf(node)
        .filter((peer) => peer > node)
        .map((peer) => [node, peer] as const),
    )
    const mesh = { time: now, size, links, reached: traffic.reached.get(mainTopic) ?? [] }
    const lowest = honest[0]
    const attacker = pairs.findLast(({ peer }) => !isHonest(peer))
    const isCalm = watch.firstNegative === null && (trial === 'steady' || now < troubleAt)
    overview = {
      thresholds,
      mesh,
      meshBefore: isCalm ? mesh : overview.meshBefore,
      best: watch.best,
      bestAfterPrune: watch.bestAfterPrune,
      lowest: watch.firstNegative ?? (lowest ? watch.sample(now, lowest.node, lowest.peer) : null),
      attacker: attacker ? watch.sample(now, attacker.node, attacker.peer) : null,
    }
    degrees.push([now, ratio(scorers.flatMap(meshOf).length, scorers.length) ?? 0])
    simulation.schedule(now + sampleInterval, 'sample scores', sample)
  }
  simulation.schedule(sampleInterval, 'sample scores', sample)

  return worldOf(simulation, 'mesh degree', {
    on: {
      delivered: (node, { id }: { readonly id: string }) => traffic.onDelivered(node, id),
      refused: onScoresChanged,
      pruned(node, { peer, reason }: { readonly peer: Address; readonly reason: string }) {
        if (reason === 'negative score') watch.onPrunedForScore(node, peer)
      },
    },
    overview: () => overview,
    measures: () => ({
      meshDegree: degrees.at(-1)![1],
      delivery: traffic.delivery,
      ...peaks,
      ...(outliers === 0 && { outliersBelowZero: null }),
      outlierMeshes,
    }),
    measured: (points) => thinned(degrees, points),
    state(node) {
      if (isOutlier(node)) return isHonest(node) ? 'slow' : 'attacker'
      return meshOf(node).length > 0 ? 'meshed' : 'alone'
    },
    peers: (node) => ({ connected: meshOf(node) }),
    inspect: (node) => ({
      scores: peersOf(node).map((peer) => ({ peer, terms: nodes[node]?.scoreTermsOf(peer) ?? null })),
    }),
  })
}
