import type { Address } from '../core/address.ts'
import type { Data, Message } from '../core/data.ts'
import { uniformLatency } from '../core/latency.ts'
import { deriveStream } from '../core/random.ts'
import { drawKeyPair } from '../crypto/signatures.ts'
import type { Millis } from '../core/time.ts'
import { complete } from '../core/topologies.ts'
import { History } from '../measures/history.ts'
import { LyingReplica, Pbft, PbftClient, type PbftOptions, quorumOf } from '../protocols/pbft/index.ts'
import { defineScenario, type ScenarioContext, type World } from './define-scenario.ts'
import type { ValuesOf } from './parameters.ts'
import { nodeActions } from './shared/node-actions.ts'
import { ratio } from './shared/ratio.ts'
import { worldOf } from './shared/world-of.ts'

const parameters = {
  replicas: { type: 'integer', min: 1, max: 40, default: 4, label: 'replicas', unit: 'nodes' },
  liars: { type: 'integer', min: 0, max: 13, default: 1, label: 'liars', unit: 'nodes' },
  lie: {
    type: 'choice',
    options: ['two-stories', 'silent'],
    default: 'two-stories',
    names: { 'two-stories': 'tell two stories', silent: 'say nothing' },
    label: 'what liars do',
  },
  quorum: { type: 'integer', min: 0, max: 40, default: 0, label: 'votes needed (0: by the rule)', unit: 'votes' },
  interval: { type: 'number', min: 1, max: 60_000, default: 2000, label: 'a coin is spent every', unit: 'ms' },
  timeout: { type: 'number', min: 1, max: 600_000, default: 1000, label: 'timeout for a leader', unit: 'ms' },
  latency: { type: 'number', min: 0, max: 10_000, default: 100, label: 'mean latency', unit: 'ms' },
  duration: { type: 'number', min: 1, max: 3_600_000, default: 10_000, label: 'ends at', unit: 'ms' },
} as const

type Values = ValuesOf<typeof parameters>

/**
 * As it is, the orderers of Hyperledger Fabric 3 (SmartBFT): four, of which one may lie. With `replicas: 5, quorum: 3` it has
 * the majorities of Raft, by which Fabric orders too: two of five may crash, and one that lies splits the log. The messages are
 * still those of PBFT; in Raft followers believe their leader, and it takes fewer of them.
 */
export const byzantine = defineScenario({
  id: 'byzantine',
  title: 'Byzantine agreement',
  summary: 'A coin is spent twice. The leader tells some that Bob has it, and others that Carol has it. Do they agree?',
  parameters,
  substituteParameters: {},
  actions: { spend: { label: 'spend a coin twice', parameters: {} }, ...nodeActions },
  states: [
    { id: 'agrees', label: 'has the same log as most', tone: 'a' },
    { id: 'differs', label: 'has a different log', tone: 'c' },
    { id: 'behind', label: 'waits for votes', tone: 'idle' },
    { id: 'liar', label: 'lies', tone: 'b' },
    { id: 'client', label: 'spends each coin twice', tone: 'd' },
    { id: 'down', label: 'crashed', tone: 'dead' },
  ],
  measures: [
    { name: 'agreed', unit: 'payments', label: 'payments agreed on' },
    { name: 'split', unit: 'payments', label: 'payments that differ' },
    { name: 'delay', unit: 'ms', label: 'time until the client knows' },
    { name: 'views', unit: 'leaders', label: 'leaders replaced' },
    { name: 'messages', unit: 'messages', label: 'messages' },
  ],
  presentation: {
    costs: ['split', 'delay', 'messages'],
    controls: ['replicas', 'liars', 'lie'],
    click: 'crash',
    doubleClick: 'restart',
    messages: [
      { type: 'request', label: 'request: put this payment into the log', tone: 'idle' },
      { type: 'pre-prepare', label: 'pre-prepare: the leader proposes the next one', tone: 'd' },
      { type: 'prepare', label: 'prepare: I have accepted it', tone: 'c' },
      { type: 'commit', label: 'commit: a quorum has accepted it', tone: 'a' },
      { type: 'executed', label: 'executed: its position in my log', tone: 'idle' },
      { type: 'checkpoint', label: 'checkpoint: the state of my log', tone: 'idle' },
      { type: 'suspect', label: 'suspect: this leader does not do its job', tone: 'b' },
      { type: 'view-change', label: 'view-change: what I have voted for', tone: 'd' },
      { type: 'new-view', label: 'new-view: we continue with this log', tone: 'd' },
      { type: 'fetch', label: 'fetch: what have I missed?', tone: 'idle' },
    ],
    marks: [
      { report: 'suspect', label: 'suspects the leader', tone: 'b' },
      { report: 'malformed', label: 'malformed', tone: 'b' },
    ],
  },
  create: byzantineWorld,
})

/** Who has heard which votes, what each log says, who has begun which view, and what makes a quorum. */
export type QuorumHistory = {
  readonly replicas: number
  readonly quorum: number
  readonly liars: readonly number[]
  /** What each replica has heard, its own votes among it. */
  readonly heard: readonly {
    readonly time: Millis
    readonly node: number
    readonly from: number
    readonly type: string
    readonly view: number
    readonly sequence: number
    readonly request: string
  }[]
  readonly executed: readonly { readonly time: Millis; readonly node: number; readonly request: string }[]
  readonly views: readonly { readonly time: Millis; readonly node: number; readonly view: number }[]
}
type Vote = QuorumHistory['heard'][number]
type Execution = QuorumHistory['executed'][number]
type NewView = QuorumHistory['views'][number]

/** More of what happens is not kept. */
const maxVotes = 20_000

/** The replicas come first, and then their client. */
function byzantineWorld({ parameters: values, seed, simulate }: ScenarioContext<Values>): World {
  const { replicas, lie, quorum, timeout, interval, latency, duration } = values
  const client = replicas
  const liars = Math.min(values.liars, replicas)
  const keys = Array.from({ length: replicas }, (_, i) => drawKeyPair(deriveStream(seed, 'replica', i)))
  const addresses = keys.map((_, i) => i as Address)
  const simulation = simulate({
    topology: complete(replicas + 1),
    latency: uniformLatency(latency / 2, latency * 1.5),
    addressFields: ['replicas'],
    protocol(host, node, _incarnation, lab) {
      if (node === client) return new PbftClient(host, { replicas: addresses })
      if (node < liars)
        return lie === 'silent' ? { onMessage: () => undefined } : new LyingReplica(host, { replicas: addresses })
      const options: PbftOptions = {
        replicas: addresses,
        publicKeys: keys.map(({ publicKey }) => publicKey),
        secretKey: keys[node]!.secretKey,
        timeout,
        ...(quorum > 0 && { quorum }),
      }
      return lab?.(options as unknown as Data) ?? new Pbft(host, options)
    },
  })

  const heard: Vote[] = []
  function hear(time: Millis, node: number, from: number, message: Message): void {
    const { type, view, sequence, request } = message as Message & Partial<Vote>
    if (!['pre-prepare', 'prepare', 'commit'].includes(type) || node < liars || heard.length >= maxVotes) return
    // Its own vote is sent to each of the others, and counts once.
    const last = heard.at(-1)
    if (node === from && last?.node === node && last.from === from && last.type === type && last.time === time) return
    heard.push({
      time,
      node,
      from,
      type,
      view: Number(view),
      sequence: Number(sequence),
      request: String(request),
    })
  }
  simulation.observe({
    onSend: (time, from, _to, message) => hear(time, from, from, message),
    onEvent(_number, time, kind, node, peer, subject) {
      if (kind === 'message') hear(time, node, peer, subject as Message)
    },
  })

  /** When each payment was asked for. */
  const asked = new Map<string, Millis>()
  const askedFor = new History()
  let coins = 0
  /** Two payments with one coin: whoever comes first in the log has it. */
  function spend(): void {
    coins++
    for (const payee of ['Bob', 'Carol']) {
      const request = `coin ${coins} to ${payee}`
      asked.set(request, simulation.now)
      askedFor.note(simulation.now, asked.size)
      simulation.command(client, { type: 'order', request })
    }
  }
  function goOnSpending(): void {
    const { now } = simulation
    spend()
    // What is asked for at the very end could not be answered.
    if (now + 2 * interval <= duration) simulation.schedule(now + interval, 'spend', goOnSpending)
  }
  simulation.schedule(0, 'spend', goOnSpending)

  /** The log of each replica, as it reports it. */
  const logs = keys.map((): string[] => [])
  /** By place in the log: how many honest replicas have which payment there. */
  const places: Map<string, number>[] = []
  const executed: Execution[] = []
  const views: NewView[] = []
  const count = { agreed: 0, answered: 0, delay: 0 }

  return worldOf(simulation, 'agreed', {
    actions: { spend },
    on: {
      'new-view': (node, { view }: NewView, time) => void views.push({ time, node, view }),
      answered(_node, { request }: Execution, time) {
        if (!asked.has(request)) return
        count.answered++
        count.delay += time - asked.get(request)!
      },
      executed(node, { sequence, request }: Vote, time) {
        const log = logs[node]
        if (log === undefined || sequence !== log.length + 1) return
        log.push(request)
        executed.push({ time, node, request })
        const requests = (places[sequence - 1] ??= new Map<string, number>())
        requests.set(request, (requests.get(request) ?? 0) + 1)
        if (requests.get(request) === replicas - liars) count.agreed++
      },
    },
    measures: {
      agreed: () => count.agreed,
      split: () => places.filter((requests) => requests.size > 1).length,
      delay: () => ratio(count.delay, count.answered),
      views: () => views.reduce((most, { view }) => Math.max(most, view), 0),
      messages: () => simulation.packets.sent,
    },
    formula: (points) => ({ label: 'asked for', points: askedFor.points(points, simulation.now) }),
    state(node) {
      if (node === client) return 'client'
      if (node < liars) return 'liar'
      const log = logs[node]!
      if (log.some((request, i) => request !== mostCommon(places[i]!))) return 'differs'
      return log.length < places.length ? 'behind' : 'agrees'
    },
    showsRestarts: false,
    inspect: (node) => ({ log: [...(logs[node] ?? [])] }),
    history: (): QuorumHistory => ({
      replicas,
      ...quorumOf(replicas),
      ...(quorum > 0 && { quorum }),
      liars: addresses.slice(0, liars),
      heard: [...heard],
      executed: [...executed],
      views: [...views],
    }),
  })
}

function mostCommon(requests: ReadonlyMap<string, number>): string {
  return [...requests].reduce((best, each) => (each[1] > best[1] ? each : best))[0]
}
