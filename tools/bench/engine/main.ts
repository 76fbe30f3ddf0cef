/**
 * Compares the engine's throughput with a hand-optimized loop for the same workload. Run it on an idle machine.
 *
 *     npm run bench -- engine                        10⁴, 10⁵, and 10⁶ nodes, tracing, and gossip (about six minutes)
 *     npm run bench -- engine --nodes 10000,100000   only these sizes, without tracing or gossip
 *     npm run bench -- engine --json                 JSON output
 */
import { execFileSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { Trace } from '@peerlab/engine'
import { median } from '@peerlab/engine/measures'
import { neighbors, setUp, topologyFor, type Workload } from './averaging.ts'
import type { GossipResult } from './gossip.ts'
import { gossipInBrowser } from './in-browser.ts'
import { setUpReference } from './reference.ts'

interface Result {
  readonly workload: 'averaging'
  readonly latency: Workload['name']
  readonly nodes: number
  readonly events: number
  readonly seconds: number
  readonly eventsPerSecond: number
  readonly referenceSeconds: number
  /** referenceSeconds / seconds. A value above 1 means that the engine is faster than the reference loop. */
  readonly ratio: number
  readonly rssBytes: number
}

/** The result of the same workload with tracing enabled. */
interface TracedResult {
  readonly workload: 'averaging, traced'
  readonly latency: Workload['name']
  readonly nodes: number
  readonly events: number
  readonly seconds: number
  readonly untracedSeconds: number
  /** The tracing overhead, as seconds / untracedSeconds. */
  readonly cost: number
}

/** The minimum number of events to time. With a million nodes, this amounts to one of the 100 averaging cycles. */
const minEvents = 3e6
const repetitions = 5
/**
 * Long-lived messages in large runs get promoted to the old generation anyway, so a small young generation saves
 * memory.
 */
const nodeOptions = ['--max-semi-space-size=4']

const { values } = parseArgs({ options: { json: { type: 'boolean', default: false }, nodes: { type: 'string' } } })
const sizes = (values.nodes ?? '10000,100000,1000000').split(',').map(Number)
if (sizes.every((size) => Number.isInteger(size) && size > neighbors && size <= 1e7)) await measureAll()
else {
  console.error(
    `Invalid value "${values.nodes}" for --nodes. Use comma-separated integers from ${neighbors + 1} to 10000000.`,
  )
  process.exitCode = 2
}

async function measureAll(): Promise<void> {
  const averaging = sizes.flatMap(workloadsFor).map((workload) => report(printResult, measure(workload)))
  const results: unknown[] = averaging
  if (values.nodes === undefined) {
    const first = averaging.slice(0, 2)
    const last = averaging.slice(-2)
    for (const [i, { latency }] of first.entries()) {
      const growth = first[i]!.eventsPerSecond / last[i]!.eventsPerSecond
      if (!values.json)
        console.log(`${latency}: an event costs ${growth.toFixed(2)} times as much at 10⁶ as at 10⁴ nodes`)
    }
    results.push(report(printTraced, measureTraced(workloadsFor(10_000)[1]!)))
    results.push(report(printGossip, measureGossip(1_000_000)))
    results.push(report(printGossip, await gossipInBrowser(100_000)))
  }
  if (values.json) console.log(JSON.stringify({ results }))
}

function report<T>(print: (result: T) => void, result: T): T {
  if (!values.json) print(result)
  return result
}

function workloadsFor(nodes: number): Workload[] {
  const cycles = Math.min(100, Math.ceil(minEvents / (3 * nodes)))
  return [
    { name: 'zero latency', nodes, cycles, cycle: nodes * 10_000, latency: { min: 0, max: 0 } },
    { name: '20-99 ms', nodes, cycles, cycle: 1_000_000, latency: { min: 20_000, max: 99_000 } },
  ]
}

/** Alternates between the engine and the reference loop, so that background load affects both equally. */
function measure(workload: Workload): Result {
  const topology = topologyFor(workload, 1)
  const engineSeconds: number[] = []
  const referenceSeconds: number[] = []
  let events = 0
  let rssBytes = 0
  for (let repetition = 0; repetition <= repetitions; repetition++) {
    const simulation = setUp(workload, topology, repetition)
    const before = simulation.events
    const seconds = time(() => simulation.run())
    events = simulation.events - before
    rssBytes = Math.max(rssBytes, process.memoryUsage.rss())
    const reference = setUpReference(workload, topology, repetition)
    let referenceEvents = 0
    const otherSeconds = time(() => (referenceEvents = reference()))
    // A node's first timer may be due at time 0, in which case it fires before timing starts.
    const expected = simulation.events - workload.nodes
    if (referenceEvents !== expected)
      throw new Error(`The reference loop processed ${referenceEvents} events, expected ${expected}.`)
    if (repetition === 0) continue // warm-up run
    engineSeconds.push(seconds)
    referenceSeconds.push(otherSeconds)
  }
  const seconds = median(engineSeconds)
  const reference = median(referenceSeconds)
  return {
    workload: 'averaging',
    latency: workload.name,
    nodes: workload.nodes,
    events,
    seconds,
    eventsPerSecond: events / seconds,
    referenceSeconds: reference,
    ratio: reference / seconds,
    rssBytes,
  }
}

function measureTraced(workload: Workload): TracedResult {
  const topology = topologyFor(workload, 1)
  const timeRun = (seed: number, trace: Trace | undefined): [seconds: number, events: number] => {
    const simulation = setUp(workload, topology, seed)
    const before = simulation.events
    if (trace !== undefined) simulation.observe(trace)
    return [time(() => simulation.run()), simulation.events - before]
  }
  const pairs = Array.from({ length: repetitions + 1 }, (_, seed) => {
    const [untraced, events] = timeRun(seed, undefined)
    // The trace limit is high enough for every event, so that we measure the cost of recording events and not of
    // dropping them.
    const [traced] = timeRun(seed, new Trace({ limit: events + 2 }))
    return { untraced, traced, events }
  }).slice(1)
  const seconds = median(pairs.map(({ traced }) => traced))
  const untracedSeconds = median(pairs.map(({ untraced }) => untraced))
  const { nodes, name: latency } = workload
  const { events } = pairs[0]!
  return {
    workload: 'averaging, traced',
    latency,
    nodes,
    events,
    seconds,
    untracedSeconds,
    cost: seconds / untracedSeconds,
  }
}

/** Uses a separate process to isolate the memory measurement. */
function measureGossip(nodes: number): GossipResult {
  const script = fileURLToPath(new URL('gossip.ts', import.meta.url))
  const output = execFileSync(process.execPath, [...nodeOptions, script, String(nodes)], { encoding: 'utf8' })
  return JSON.parse(output) as GossipResult
}

function time(work: () => void): number {
  const start = performance.now()
  work()
  return (performance.now() - start) / 1000
}

function printGossip(result: Omit<GossipResult, 'rssBytes'> & { readonly rssBytes?: number }): void {
  const { workload, nodes, events, coverage, setUpSeconds, seconds, rssBytes } = result
  console.log(
    `${workload}, ${nodes} nodes: ${events} events, ${(100 * coverage).toFixed(1)}% coverage, setup ` +
      `${setUpSeconds.toFixed(1)} s, run ${seconds.toFixed(2)} s` +
      (rssBytes === undefined ? ' (Chromium worker)' : `, ${(rssBytes / 1e6).toFixed(0)} MB RSS`),
  )
}

function printTraced({ nodes, seconds, untracedSeconds, cost }: TracedResult): void {
  console.log(
    `tracing, ${nodes} nodes: ${seconds.toFixed(2)} s vs. ${untracedSeconds.toFixed(2)} s untraced, ` +
      `${cost.toFixed(2)} times as long`,
  )
}

function printResult({ latency, nodes, events, seconds, eventsPerSecond, ratio, rssBytes }: Result): void {
  const perEvent = (1e9 * seconds) / events
  console.log(
    `${String(nodes).padStart(8)} nodes, ${latency.padEnd(12)}  ${(eventsPerSecond / 1e6).toFixed(2)} million events/s` +
      `  ${perEvent.toFixed(0)} ns each  ratio ${ratio.toFixed(2)}  ${(rssBytes / 1e6).toFixed(0)} MB`,
  )
}
