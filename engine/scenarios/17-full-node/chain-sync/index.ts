import { isAddress } from '../../../core/address.ts'
import type { Message } from '../../../core/data.ts'
import { uniformLatency } from '../../../core/latency.ts'
import { topologyFromEdges } from '../../../core/topology.ts'
import { defineScenario } from '../../../framework/define-scenario.ts'
import { worldOf } from '../../../framework/world-of.ts'
import { SyncClient } from './client.ts'
import { DownloadLog } from './download-log.ts'
import { castOf, RangeServer } from './peers.ts'

const strategies = { serial: { parallel: 1 }, parallel: { hedgeMs: Infinity }, hedged: {} }

export const chainSync = defineScenario({
  id: 'chain-sync',
  title: 'Catching up on a long chain',
  summary: 'A new node downloads the chain from peers that are slow, stall, lie about their height, or forge blocks.',
  parameters: {
    strategy: {
      type: 'choice',
      options: ['serial', 'parallel', 'hedged'],
      default: 'hedged',
      label: 'requests',
      names: { serial: 'one at a time', parallel: 'in parallel', hedged: 'parallel and hedged' },
    },
    window: {
      type: 'integer',
      min: 16,
      max: 1024,
      default: 256,
      label: 'window',
      description: 'How many blocks above its head the node may request.',
      unit: 'blocks',
    },
    batch: { type: 'integer', min: 1, max: 64, default: 16, label: 'range size', unit: 'blocks' },
    blocks: { type: 'integer', min: 32, max: 5400, default: 512, label: 'chain length', unit: 'blocks' },
    peerCount: {
      type: 'integer',
      min: 8,
      max: 10,
      default: 8,
      label: 'peers',
      description: 'The ninth peer never answers, and the tenth announces the best head but serves a fork.',
      unit: 'nodes',
    },
    duration: { type: 'number', min: 1, max: 3_600_000, default: 60_000, label: 'duration', unit: 'ms' },
  },
  substituteParameters: {},
  nodeCount: ({ peerCount }) => 1 + peerCount,
  states: [
    { id: 'behind', label: 'catching up', tone: 'idle' },
    { id: 'honest', label: 'on the best chain', tone: 'good' },
    { id: 'fork', label: 'on a fork', tone: 'special' },
    { id: 'attacker', label: 'attacker', tone: 'bad' },
    { id: 'down', label: 'down', tone: 'dead' },
  ],
  measures: [
    { name: 'height', unit: 'blocks', label: 'blocks imported' },
    { name: 'time', unit: 'ms', label: 'time to catch up' },
    { name: 'downloaded', unit: 'blocks', label: 'blocks downloaded' },
  ],
  presentation: {
    messages: [
      { type: 'sync/get-range', label: 'request', tone: 'idle' },
      { type: 'sync/range', label: 'blocks', tone: 'good' },
      { type: 'sync/busy', label: 'rate limited', tone: 'second' },
    ],
    marks: [{ report: 'blamed', label: 'sender blamed', tone: 'bad' }],
  },
  create({ parameters: { strategy, window, batch, blocks, peerCount }, seed, simulate }) {
    const cast = castOf(seed, blocks, peerCount)
    const options = { ...cast.options, window }
    const log = new DownloadLog(cast, blocks)
    const { peers, progress } = log.history
    const simulation = simulate({
      topology: topologyFromEdges(
        1 + peerCount,
        peers.map(({ node }) => [0, node] as const),
      ),
      latency: uniformLatency(40, 60),
      bandwidth: (node) => ({ up: 2 * (peers[node - 1]?.rate ?? Infinity), down: Infinity }),
      protocol(host, node, _incarnation, lab) {
        if (node > 0) return new RangeServer(host, cast.peers[node - 1]!)
        return lab?.(options) ?? new SyncClient(host, { ...options, batch, ...strategies[strategy] })
      },
    })
    simulation.observe({
      onSend: (time, _from, to, message) => log.onSend(time, to, message),
      onEvent(_number, time, kind, node, peer, subject) {
        if (kind === 'message' && node === 0) log.onReceive(time, peer, subject as Message)
      },
    })
    const isDone = (): boolean => log.height === blocks
    return worldOf(simulation, 'blocks imported', {
      on: {
        imported: (_node, detail: { blocks?: unknown } | undefined, time) => log.onImport(time, detail?.blocks),
        blamed(_node, detail: { peer?: unknown } | undefined, time) {
          if (isAddress(detail?.peer)) log.onBlame(time, simulation.addresses.nodeOf(detail.peer))
        },
      },
      measures: {
        height: () => log.height,
        time: () => (isDone() ? progress.at(-1)![0] : null),
        downloaded: () =>
          peers.flatMap(({ requests }) => requests).reduce((sum, { reply }) => sum + (reply?.count ?? 0), 0),
      },
      state(node) {
        if (node === 0) return isDone() ? 'honest' : 'behind'
        const { role } = peers[node - 1]!
        return role === 'honest' || role === 'fork' ? role : 'attacker'
      },
      history: () => log.history,
      isOver: isDone,
    })
  },
})
