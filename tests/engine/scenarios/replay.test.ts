/** Tests trace replay with a trace written by a simulated run, so that the replay can be compared with the original. */
import { replayOf, Run, type RunSpec } from '@peerlab/engine'
import { defaultTopic } from '@peerlab/engine/protocols'
import { beforeAll, expect, test } from 'vitest'
import { Transfers } from '../../../engine/scenarios/replay/transfers.ts'
import { readPubsubTrace } from '../../../recording/traces/read-pubsub-trace.ts'
import { PubsubTraceWriter } from '../../../recording/traces/write-pubsub-trace.ts'

const spec: RunSpec = {
  scenario: 'gossipsub',
  seed: 3,
  parameters: { size: 30, degree: 8, messages: 5, interval: 700, duration: 8000 },
}
let original: Run
let replay: () => Run

beforeAll(async () => {
  const lines: string[] = []
  original = new Run(spec, { observe: () => [new PubsubTraceWriter((line) => lines.push(line), defaultTopic)] })
  original.finish()
  const scenario = replayOf(await readPubsubTrace([{ name: 'run', chunks: () => [Buffer.from(lines.join('\n'))] }]))
  replay = () => new Run({ scenario, seed: 0 } as never)
})

test("a replay reproduces the original run's deliveries, timings, and meshes", () => {
  const run = replay()
  run.finish()
  const found = run.world.measures()
  const real = original.world.measures()
  for (const name of ['coverage', 'duplicates', 'meshDegree']) expect(found[name], name).toBe(real[name])
  for (const name of ['time95', 'time100']) expect(found[name], name).toBeCloseTo(real[name]!, 2)
})

test('crashing a node in a replay reduces duplicates, and the other nodes still receive the message', () => {
  const baseline = replay()
  const run = replay()
  baseline.finish()
  const relay = 5
  run.perform('crash', { node: relay })
  run.finish()
  expect(run.world.state(relay)).toBe('down')
  expect(run.world.measures()['coverage']).toBe(1)
  expect(run.world.measures()['duplicates']).toBeLessThan(baseline.world.measures()['duplicates']!)
})

test("the Transfers class tracks each message separately and ignores a publisher's delivery to itself", () => {
  const nodes = [0, 1, 2]
  /**
   * Message m travels from node 0 to node 1 in m + 1 ms and on to node 2 in 10 ms. Node 2 sends a duplicate back to
   * node 1.
   */
  const events = [0, 1, 2, 3, 4].flatMap((message) => {
    const at = (time: number, kind: string, node: number, peer: number) => ({
      ...{ time: 100 * message + time, kind, node, peer, message },
    })
    const arrives = message + 1
    return [
      ...[at(0, 'publish', 0, -1), at(0, 'deliver', 0, 0), at(arrives, 'deliver', 1, 0)],
      ...[at(arrives + 10, 'deliver', 2, 1), at(arrives + 12, 'duplicate', 1, 2), at(50, 'graft', 1, 2)],
    ]
  })
  const transfers = new Transfers({ peers: nodes.map(String), messages: ['a', 'b', 'c', 'd', 'e'], events })
  for (let message = 0; message < 5; message++) {
    expect(nodes.map((node) => transfers.from(node, message))).toEqual([
      [{ to: 1, delay: message + 1 }],
      [{ to: 2, delay: 10 }],
      [{ to: 1, delay: 2 }],
    ])
  }
  expect(transfers.origins.map(({ time, node, message }) => [time, node, message])).toEqual(
    [0, 1, 2, 3, 4].map((message) => [100 * message, 0, message]),
  )
  // The upper median of 1, 2, 3, 4, 5, 10, 10, 10, 10, 10.
  expect(transfers.medianDelay).toBe(10)
})
