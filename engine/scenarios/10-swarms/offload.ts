import type { Address } from '../../core/address.ts'
import type { Data } from '../../core/data.ts'
import { exponential } from '../../core/distributions.ts'
import { exp } from '../../core/deterministic-math.ts'
import { uniformLatency } from '../../core/latency.ts'
import { deriveStream } from '../../core/random.ts'
import type { Millis } from '../../core/time.ts'
import { star } from '../../core/topologies.ts'
import { AssistedCdn, AssistedViewer } from '../../protocols/assisted-delivery.ts'
import { defineScenario } from '../../framework/define-scenario.ts'
import { ratio } from '../shared/ratio.ts'
import { worldOf } from '../../framework/world-of.ts'

const parameters = {
  size: { type: 'integer', min: 2, max: 100_000, default: 50, label: 'size', unit: 'nodes' },
  helpers: { type: 'number', min: 0, max: 10, default: 1, label: 'concurrent helpers (mean)', unit: 'nodes' },
  willing: { type: 'number', min: 0, max: 1, default: 1, label: 'viewers who upload' },
  interval: {
    type: 'number',
    min: 1,
    max: 3_600_000,
    default: 1200,
    label: 'mean time between arrivals',
    unit: 'ms',
  },
  latency: { type: 'number', min: 0, max: 10_000, default: 20, label: 'mean latency', unit: 'ms' },
  duration: { type: 'number', min: 1, max: 360_000_000, default: 60_000, label: 'duration', unit: 'ms' },
} as const

const cdn = 0

/** One viewer's session. */
type Visit = {
  readonly came: Millis
  /**
   * The node that served the file, and the time when the file arrived. Both fields are null until the download
   * finishes.
   */
  readonly from: number | null
  readonly got: Millis | null
  readonly left: Millis | null
}

/** Every viewer's session, in node order. */
export type OffloadHistory = { readonly visits: readonly (Visit & { readonly node: number })[] }

export const offload = defineScenario({
  id: 'offload',
  title: 'Peer-assisted CDN',
  summary: 'Viewers stay online briefly and serve later arrivals. How much traffic does that offload from the CDN?',
  parameters,
  states: [
    { id: 'coming', label: 'not joined yet', tone: 'idle' },
    { id: 'cdn', label: 'CDN', tone: 'second' },
    { id: 'loading', label: 'downloading', tone: 'special' },
    { id: 'helping', label: 'serving other viewers', tone: 'good' },
    { id: 'gone', label: 'left', tone: 'dead' },
  ],
  measures: [
    { name: 'offload', unit: 'share', of: 'downloads', label: 'downloads served by peers' },
    {
      name: 'expected',
      unit: 'share',
      of: 'downloads',
      label: 'expected without latency',
      expects: 'offload',
      assumes: { latency: 0 },
    },
    { name: 'fromCdn', unit: 'downloads', label: 'downloads from the CDN' },
    { name: 'helping', unit: 'nodes', label: 'active helpers' },
    { name: 'inVain', unit: 'requests', label: 'failed requests to helpers' },
  ],
  presentation: {
    costs: ['fromCdn', 'helping', 'inVain'],
    controls: ['helpers', 'willing'],
    messages: [
      { type: 'who-has', label: 'who-has: request a helper', tone: 'idle' },
      { type: 'helper', label: 'helper: a peer to try', tone: 'idle' },
      { type: 'get', label: 'get: request the file', tone: 'special' },
      { type: 'file', label: 'file', tone: 'good' },
      { type: 'helping', label: 'helping: ready to serve', tone: 'second' },
      { type: 'leaving', label: 'leaving: done serving', tone: 'idle' },
    ],
  },
  create({ parameters: { size, helpers, willing, interval, latency }, seed, simulate }) {
    const random = deriveStream(seed, 'viewers')
    let now = 0
    const plans = Array.from({ length: size }, (_, node) => {
      if (node !== cdn) now += exponential(random, interval)
      return { comes: now, helps: random.chance(willing) }
    })
    // By Little's law, the mean number of helpers is their arrival rate times the mean time that a helper stays online.
    const stays = helpers * interval
    const simulation = simulate({
      topology: star(size),
      latency: uniformLatency(latency / 2, latency * 1.5),
      joinsAt: (node) => plans[node]!.comes,
      protocol(host, node) {
        if (node === cdn) return new AssistedCdn(host)
        const options = { cdn: cdn as Address, stays: plans[node]!.helps ? stays : 0, patience: 4 * latency + 1 }
        return new AssistedViewer(host, options)
      },
    })
    /** Each node's most recent session. The CDN has none. */
    const visits = new Array<Visit | undefined>(size).fill(undefined)
    const count = { fromViewers: 0, fromCdn: 0, helping: 0, inVain: 0 }
    simulation.observe({
      onEvent(_number, time, kind, node) {
        if (node === cdn || (kind !== 'start' && kind !== 'restart')) return
        visits[node] = { came: time, from: null, got: null, left: null }
      },
    })
    const leave = (node: number): void => {
      const visit = visits[node]
      if (visit === undefined || visit.left !== null) return
      if (visit.got !== null) count.helping--
      visits[node] = { ...visit, left: simulation.now }
    }
    return worldOf(simulation, 'downloads served by peers', {
      on: {
        got(node, { from }: { readonly from: number }, time) {
          count[from === cdn ? 'fromCdn' : 'fromViewers']++
          count.helping++
          visits[node] = { ...visits[node]!, from, got: time }
        },
        left: leave,
        'in-vain': () => void count.inVain++,
      },
      onCrash: leave,
      measures: {
        offload: () => ratio(count.fromViewers, count.fromViewers + count.fromCdn),
        // Arrivals are a Poisson process, so the number of helpers online is Poisson distributed.
        expected: () => 1 - exp(-helpers * willing),
        fromCdn: () => count.fromCdn,
        helping: () => count.helping,
        inVain: () => count.inVain,
      },
      formula: 'expected without latency',
      state(node) {
        if (node === cdn) return 'cdn'
        const { got, left } = visits[node]!
        return left !== null ? 'gone' : got === null ? 'loading' : 'helping'
      },
      stateWhenDown: (node) => (node !== cdn && visits[node] === undefined ? 'coming' : 'gone'),
      showsRestarts: false,
      inspect: (node) => ({ visit: { ...visits[node] } as Data }),
      history: (): OffloadHistory => ({
        visits: visits.flatMap((visit, node) => (visit === undefined ? [] : [{ node, ...visit }])),
      }),
    })
  },
})
