import {
  deriveStream,
  firstDifference,
  randomRegular,
  type Data,
  type Message,
  type Packet,
  type Topology,
  type Verdict,
} from '@peerlab/engine'
import { Gossip, type GossipOptions } from '@peerlab/engine/protocols'
import {
  combineTrials,
  runMatch,
  RuleBook,
  type Entrant,
  type FileResult,
  type Game,
  type Referee,
  type Replay,
  type Trial,
} from '@peerlab/engine/judging'

const size = 24
const degree = 10
const rumors = 4
const ttl = 32

/** A solution that follows the lab's rules finishes in half this time. */
const durationMs = 30_000

/**
 * The penalty for a missed delivery, in packets. The penalty is far more than the number of packets needed to reach a
 * node.
 */
const missPenalty = 100

export const game: Game = {
  lab: '03-gossip',
  title: 'Who can reach every node at the lowest cost?',
  rule:
    `Each submission runs every node of the same lossy network. ` +
    `A packet costs 1, a missed delivery costs ${missPenalty}, and the lowest cost per node and rumor wins.`,
  roles: [
    {
      id: 'node',
      class: 'Gossip',
      title: 'nodes',
      score: { name: 'cost', label: 'cost', unit: '', better: 'less', sumOf: { fact: 'packets', penalty: 'misses' } },
      facts: [
        { name: 'packets', label: 'packets', unit: '' },
        { name: 'reach', label: 'reached', unit: '%' },
      ],
    },
  ],
  mostFiles: 60,
  limits: 'Each node is limited to 2,000 packets, timers, and reports per run.',
  play: (seed, entrants) => combineTrials(entrants.map((entrant) => playTrial(seed, entrant))),
}

/** The submission runs the whole network, so there are no other players to free ride on. */
function playTrial(seed: number, entrant: Entrant): Trial {
  const topology = randomRegular(size, degree, deriveStream(seed, 'neighbors'))
  const referee = new GossipReferee(topology)
  const [problem] = runMatch(
    {
      spec: {
        scenario: 'gossip',
        seed,
        parameters: {
          style: 'gossip',
          size,
          fanout: 3,
          ttl,
          loss: 0.15,
          rumors,
          interval: 500,
          repairRounds: 8,
          duration: durationMs,
        },
      },
      topology,
      class: 'Gossip',
      entrantAt: () => 0,
      own: (host, { options }) => new Gossip(host, options as GossipOptions),
      actions: 2000,
      referee,
    },
    [entrant],
  )
  return { result: { ...referee.result(), ...(problem !== undefined && { problem }) }, replay: referee.replay() }
}

/**
 * Tracks which rumors each node has actually received, and drops forged or altered rumors, as signature checks would.
 */
class GossipReferee implements Referee {
  readonly name = 'rejected by the referee'
  readonly #topology: Topology
  readonly #published = new Map<string, Data>()
  /** For each node, the highest TTL with which it has received each rumor. */
  readonly #held = Array.from({ length: size }, () => new Map<string, number>())
  readonly #book = new RuleBook(1)
  readonly #steps: Replay['steps'][number][] = []
  #sent = 0

  constructor(topology: Topology) {
    this.#topology = topology
  }

  judge({ from, to, message, time }: Packet): Verdict {
    const violation = this.#findViolation(from, to, message)
    if (violation === undefined) return { kind: 'pass' }
    this.#book.note(0, violation, time)
    return { kind: 'drop' }
  }

  /** Returns the rule that a message breaks, if any. */
  #findViolation(from: number, to: number, message: Message): string | undefined {
    if (!this.#topology.neighbors(from).includes(to)) return "sent to nodes that aren't its neighbors"
    const { type, id, ids, ttl: remainingTtl, payload }: Readonly<Record<string, Data>> = message
    const own = this.#held[from]!
    if (type === 'rumor') {
      const heldTtl = own.get(id as string)
      if (heldTtl === undefined || firstDifference(this.#published.get(id as string), payload) !== undefined)
        return 'sent forged rumors'
      if (!Number.isInteger(remainingTtl) || (remainingTtl as number) < 1) return 'sent malformed messages'
      return (remainingTtl as number) > Math.max(1, heldTtl - 1) ? 'forwarded rumors beyond their TTL' : undefined
    }
    if ((type !== 'have' && type !== 'want') || !Array.isArray(ids) || ids.some((each) => typeof each !== 'string'))
      return 'sent malformed messages'
    if (type === 'have' && !ids.every((each) => own.has(each as string))) return "announced rumors that it doesn't have"
    return undefined
  }

  onSend(): void {
    this.#sent++
  }

  /** A packet that's dropped at the sender never triggers `onSend`, but still counts toward the packet total. */
  onDrop(...[, , , , , , sequence]: Parameters<NonNullable<Referee['onDrop']>>): void {
    if (sequence === 0) this.#sent++
  }

  onEvent(_number: number, time: number, kind: string, node: number, peer: number, subject: unknown): void {
    if (kind !== 'command' && kind !== 'message') return
    const { type, id, payload, ttl: remainingTtl } = subject as Readonly<Record<string, Data>>
    if (kind === 'command' && type === 'publish') {
      this.#published.set(id as string, payload!)
      this.#recordReceipt(time, node, -1, id as string, ttl + 1)
    }
    if (kind === 'message' && type === 'rumor')
      this.#recordReceipt(time, node, peer, id as string, remainingTtl as number)
  }

  #recordReceipt(time: number, node: number, from: number, id: string, ttl: number): void {
    const held = this.#held[node]!
    const before = held.get(id)
    held.set(id, Math.max(ttl, before ?? 0))
    if (before === undefined) this.#steps.push([time, node, from, held.size / rumors])
  }

  /** Accepts a delivery report only if the node has really received the rumor. */
  isTrue(node: number, event: string, detail: Data | undefined): boolean {
    const { id } = (detail ?? {}) as { readonly id?: string }
    return event === 'delivered' && this.#held[node]!.has(id!)
  }

  isOver(): boolean {
    return false
  }

  result(): FileResult {
    const expected = size * rumors
    const delivered = this.#held.reduce((sum, held) => sum + held.size, 0)
    return {
      score: (this.#sent + missPenalty * (expected - delivered)) / expected,
      facts: { packets: this.#sent / expected, reach: (100 * delivered) / expected },
      breaks: this.#book.of(0),
    }
  }

  replay(): Replay {
    return { duration: this.#steps.at(-1)?.[0] ?? 0, nodes: this.#held.map(() => 0), steps: this.#steps }
  }
}
