import {
  deriveStream,
  randomRegular,
  topologyFromEdges,
  type Data,
  type Message,
  type Packet,
  type Topology,
  type Verdict,
} from '@peerlab/engine'
import { isTitForTatMessage, TitForTat, type TitForTatOptions } from '@peerlab/engine/protocols'
import {
  combineTrials,
  fieldsOf,
  runMatch,
  RuleBook,
  type Entrant,
  type FileResult,
  type Game,
  type Referee,
  type Replay,
  type Trial,
} from '@peerlab/engine/judging'
import { mean } from '@peerlab/engine/measures'
import { seed as seedNode } from './evidence.ts'

/** The number of pieces in the shared file. */
const pieces = 48

/** Node 0 is the tracker, which is unused here, and node 1 is the seed. */
const firstPeer = 2

/**
 * The submission controls this many peers, starting with the first. The reference solution controls the remaining
 * peers.
 */
const playerPeers = 3
const builtInPeers = 16

const size = firstPeer + playerPeers + builtInPeers

/** The number of built-in peers that each peer is connected to. */
const degree = 8

/** The match is too short for the reference solution to finish downloading, so a faster peer always scores higher. */
const durationMs = 40_000

/** The time to upload one piece. */
const uploadTimeMs = { peer: 1000, seed: 333 }

/** The equivalent scenario parameters, in KiB and KiB/s. */
const bandwidthParameters = { pieceLength: 32, upload: 32, seedUpload: 96 }

export const game: Game = {
  lab: '10-swarm',
  title: 'Who downloads the fastest?',
  rule:
    `Each submission joins the same swarm of tit-for-tat peers, with no link to the seed. ` +
    `The largest share of the file after ${durationMs / 1000} seconds wins.`,
  roles: [
    {
      id: 'peer',
      class: 'TitForTat',
      title: 'peers',
      score: { name: 'share', label: 'share of the file', unit: '%', better: 'more' },
      facts: [{ name: 'sent', label: 'pieces sent', unit: '' }],
    },
  ],
  mostFiles: 58,
  limits: 'Each node is limited to 10,000 packets, timers, and reports per run.',
  together: { name: 'speed', label: 'pieces received per peer per minute', unit: '' },
  play(seed, entrants, isCopiesRound = false) {
    const trials = isCopiesRound
      ? [playTrial(seed, entrants[0]!, (node) => node >= firstPeer)]
      : entrants.map((entrant) =>
          playTrial(seed, entrant, (node) => node >= firstPeer && node < firstPeer + playerPeers),
        )
    const received = mean(trials.map(({ replay }) => replay.steps.length))
    return { ...combineTrials(trials), together: (60_000 * received) / durationMs / (size - firstPeer) }
  },
}

function playTrial(seed: number, entrant: Entrant, isPlayer: (node: number) => boolean): Trial {
  const topology = swarm(seed)
  const referee = new SwarmReferee(topology, isPlayer)
  const [problem] = runMatch(
    {
      spec: {
        scenario: 'choking',
        seed,
        parameters: {
          way: 'barter',
          size,
          pieces,
          ...bandwidthParameters,
          slots: 4,
          freeRiders: 0,
          duration: durationMs,
        },
      },
      topology,
      class: 'TitForTat',
      entrantAt: (node) => (isPlayer(node) ? 0 : undefined),
      own: (host, { options }) => new TitForTat(host, options as TitForTatOptions),
      actions: 10_000,
      referee,
    },
    [entrant],
  )
  return { result: { ...referee.result(), ...(problem !== undefined && { problem }) }, replay: referee.replay() }
}

/**
 * Connects the submission's peers only to built-in peers, so that the submission's peers have to trade for pieces and
 * can't collude.
 */
function swarm(seed: number): Topology {
  const random = deriveStream(seed, 'neighbors')
  const firstBuiltIn = firstPeer + playerPeers
  const graph = randomRegular(builtInPeers, degree, random)
  const order = random.shuffle(Array.from({ length: builtInPeers }, (_, i) => firstBuiltIn + i))
  const edges: [number, number][] = order.map((peer) => [seedNode, peer])
  for (let a = 0; a < builtInPeers; a++)
    for (const b of graph.neighbors(a)) if (b > a) edges.push([firstBuiltIn + a, firstBuiltIn + b])
  for (let link = 0; link < playerPeers * degree; link++)
    edges.push([firstPeer + Math.floor(link / degree), order[link % builtInPeers]!])
  return topologyFromEdges(size, edges)
}

/** Tracks which pieces each node really has and has requested, and enforces upload bandwidth. */
class SwarmReferee implements Referee {
  readonly name = 'rejected by the referee'
  readonly #topology: Topology
  readonly #isPlayer: (node: number) => boolean
  readonly #owned: readonly Set<number>[]
  /** Unanswered requests, as `requester uploader piece`. */
  readonly #requests = new Set<string>()
  readonly #sent = Array.from({ length: size }, () => 0)
  readonly #uplinkIdleAt = Array.from({ length: size }, () => 0)
  readonly #violations = new RuleBook(1)
  readonly #steps: Replay['steps'][number][] = []

  constructor(topology: Topology, isPlayer: (node: number) => boolean) {
    this.#topology = topology
    this.#isPlayer = isPlayer
    const all = Array.from({ length: pieces }, (_, piece) => piece)
    this.#owned = Array.from({ length: size }, (_, node) => new Set(node === seedNode ? all : []))
  }

  /** Drops messages that break a rule, and delays pieces that exceed the sender's bandwidth. */
  judge({ from, to, message, time }: Packet): Verdict {
    const violation = this.#findViolation(from, to, message)
    if (violation !== undefined) {
      this.#violations.note(this.#isPlayer(from) ? 0 : undefined, violation, time)
      return { kind: 'drop' }
    }
    const { type, piece } = message as Message & { readonly piece: number }
    if (type === 'request') this.#requests.add(`${from} ${to} ${piece}`)
    if (type !== 'piece') return { kind: 'pass' }
    this.#requests.delete(`${to} ${from} ${piece}`)
    const departsAt = Math.max(time, this.#uplinkIdleAt[from]!)
    this.#uplinkIdleAt[from] = departsAt + (from === seedNode ? uploadTimeMs.seed : uploadTimeMs.peer)
    this.#sent[from]!++
    return departsAt === time ? { kind: 'pass' } : { kind: 'delay', delay: departsAt - time }
  }

  /** A real client also discards unrequested pieces and pieces that fail the hash check. */
  #findViolation(from: number, to: number, message: Message): string | undefined {
    if (!this.#topology.neighbors(from).includes(to)) return 'sent to peers that aren’t its neighbors'
    if (!isTitForTatMessage(message, pieces)) return 'sent malformed messages'
    const owned = this.#owned[from]!
    if (message.type === 'have' && message.pieces.some((piece) => !owned.has(piece)))
      return 'announced pieces that it doesn’t have'
    if (message.type !== 'piece') return undefined
    if (!owned.has(message.piece)) return 'sent pieces that it doesn’t have'
    return this.#requests.has(`${to} ${from} ${message.piece}`) ? undefined : 'sent pieces that weren’t requested'
  }

  onEvent(_number: number, time: number, kind: string, node: number, peer: number, subject: unknown): void {
    if (kind !== 'message') return
    const message = subject as { readonly type: string; readonly piece: number }
    const owned = this.#owned[node]!
    if (message.type !== 'piece' || owned.has(message.piece)) return
    owned.add(message.piece)
    this.#steps.push([time, node, peer, owned.size / pieces])
  }

  isTrue(node: number, event: string, detail: Data | undefined): boolean {
    const { piece } = fieldsOf(detail)
    return event === 'piece' && this.#owned[node]!.has(piece as number)
  }

  isOver(): boolean {
    return false
  }

  result(): FileResult {
    const nodes = this.#owned.flatMap((_, node) => (this.#isPlayer(node) ? [node] : []))
    const meanOf = (valueOf: (node: number) => number): number => mean(nodes.map(valueOf))
    return {
      score: (100 * meanOf((node) => this.#owned[node]!.size)) / pieces,
      facts: { sent: meanOf((node) => this.#sent[node]!) },
      breaks: this.#violations.of(0),
    }
  }

  replay(): Replay {
    return {
      duration: this.#steps.at(-1)?.[0] ?? 0,
      nodes: this.#owned.map((_, node) => (this.#isPlayer(node) ? 0 : -1)),
      steps: this.#steps,
    }
  }
}
