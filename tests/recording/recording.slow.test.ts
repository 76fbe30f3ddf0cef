/** Tests that a recording reproduces the run's state at any time. */
import { Run, type Host, type Message, type RunSpec } from '@peerlab/engine'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { firstDivergence } from '../../ui/demo/divergence.ts'
import { loadedLab } from '../support/loaded-lab.ts'
import { loadLab } from '../../ui/player/lab-files.ts'
import { branchAt } from '../../ui/player/player-state.ts'
import { Recorder } from '../../recording/recorder.ts'
import { fates, Recording, type RecordingData } from '../../recording/recording.ts'
import { DebugSession } from '../../recording/debugger/debug-session.ts'
import { buildModule, callHost, int, on, trap } from '../support/wasm-modules.ts'

function recordRun(spec: RunSpec): { data: RecordingData; run: Run } {
  const recorder = new Recorder(spec)
  while (recorder.step());
  return { data: recorder.finish(), run: recorder.run }
}

const specs = fc
  .record({
    seed: fc.nat(10_000),
    style: fc.constantFrom('flood', 'push', 'rumor', 'gossip'),
    loss: fc.constantFrom(0, 0.2),
    crash: fc.nat(400),
  })
  .map(({ seed, style, loss, crash }): RunSpec => ({
    scenario: 'gossip',
    seed,
    parameters: { size: 24, degree: 4, style, loss, rumors: 2, k: 3 },
    actions: [
      { time: crash, input: { action: 'crash', with: { node: seed % 24 } } },
      { time: crash + 300, input: { action: 'restart', with: { node: seed % 24 } } },
    ],
  }))

describe('Recording', () => {
  test('lists a packet as in flight exactly from when it is sent until it arrives', async () => {
    await fc.assert(
      fc.property(specs, fc.double({ min: 0, max: 1, noNaN: true }), (spec, share) => {
        const { data } = recordRun(spec)
        const time = share * data.end
        const { sent, arrival } = data.packets
        const expected = Array.from(sent).filter((at, i) => at <= time && arrival[i]! > time).length
        let found = 0
        const recording = new Recording(data)
        recording.forEachPacketAt(time, Infinity, (_packet, progress) => {
          expect(progress).toBeGreaterThanOrEqual(0)
          expect(progress).toBeLessThan(1)
          found++
        })
        expect(found).toBe(expected)
        expect(recording.packetsAt(time)).toBe(expected)
      }),
      { seed: 6, numRuns: 60 },
    )
  })

  test("a recording lists each link once, keeps a lost packet visible for 25 ms, and includes the scenario's history", () => {
    const { data, run } = recordRun({ scenario: 'gossip', seed: 7, parameters: { size: 30, loss: 0.2 } })
    const { topology } = run.session.simulation
    const expected = Array.from({ length: 30 }, (_, node) =>
      Array.from(topology.neighbors(node), (peer) => [node, peer].sort((a, b) => a - b).join()),
    )
    const links = Array.from({ length: data.links.length / 2 }, (_, i) => [...data.links.slice(2 * i, 2 * i + 2)])
    expect(links.map((link) => link.sort((a, b) => a - b).join()).sort()).toEqual([...new Set(expected.flat())].sort())
    const { sent, arrival, fate } = data.packets
    const lost = Array.from(sent, (time, i) => (fate[i] === fates.lost ? [arrival[i]! - time] : [])).flat()
    expect(new Set(lost.map((time) => time.toFixed(6)))).toEqual(new Set(['25.000000']))
    expect(data.history).toBeNull()
    const withHistory = recordRun({ scenario: 'double-spend', seed: 1 })
    expect(withHistory.data.history).toEqual(withHistory.run.world.history!())
  })

  test('caps the event log and notes how many events were omitted', () => {
    const recorder = new Recorder({ scenario: 'gossip', seed: 1, parameters: { size: 1001 } })
    for (let number = 0; number < 10_003; number++) recorder.onEvent(number, 0, 'timer', 0, -1, 'tick', 0, 0)
    const { log, remarks } = recorder.finish()
    expect(log.text).toHaveLength(10_000)
    expect(log.number).toHaveLength(10_000)
    expect(remarks).toContain('The log shows the first 10000 events and omits 3 more.')
  })

  test('draws a stable subset of the packets when too many are in flight', () => {
    const { data } = recordRun({ scenario: 'gossip', seed: 3, parameters: { size: 300, fanout: 6 } })
    const recording = new Recording(data)
    const shownAt = (time: number, limit: number): number[] => {
      const shown: number[] = []
      recording.forEachPacketAt(time, limit, (packet) => void shown.push(packet))
      return shown
    }
    const times = Array.from({ length: 50 }, (_, i) => (i * data.end) / 50)
    const busyTimes = times.filter((time) => recording.packetsAt(time) > 100)
    expect(busyTimes.length).toBeGreaterThan(10)
    for (const time of busyTimes) {
      const all = shownAt(time, Infinity)
      const some = shownAt(time, 100)
      expect(some.length).toBeGreaterThan(0)
      expect(some.length).toBeLessThan(all.length)
      expect(some).toEqual(all.filter((packet) => packet % recording.thinningAt(time, 100) === 0))
    }
  })

  test('returns the same node states regardless of the seek order', async () => {
    await fc.assert(
      fc.property(specs, fc.array(fc.double({ min: 0, max: 1, noNaN: true }), { minLength: 2 }), (spec, shares) => {
        const { data } = recordRun(spec)
        const recording = new Recording(data)
        for (const share of shares) {
          const time = share * data.end
          expect(Array.from(recording.statesAt(time))).toEqual(Array.from(new Recording(data).statesAt(time)))
        }
      }),
      { seed: 8, numRuns: 40 },
    )
  })

  test('shows the final metrics at the end of a run that finishes with packets still in flight', () => {
    const { data, run } = recordRun({ scenario: 'file-distribution', seed: 7, parameters: { size: 4, pieces: 32 } })
    expect(new Recording(data).measureAt('time', data.end)).toBe(run.world.measures()['time'])
  })

  test.each([
    ['its last step has no event', { scenario: 'search', seed: 1 }],
    ['a metric changes between its last event and its duration', { scenario: 'peer-scoring', seed: 1 }],
    [
      'a crash is the next event after the last node connects',
      {
        scenario: 'bootstrap',
        seed: 22,
        parameters: { size: 9, target: 2, joining: 8000, duration: 12_000 },
        actions: [{ time: 8700, input: { action: 'crash', with: { node: 3 } } }],
      },
    ],
  ])("ends with the terminal's metrics when %s", (_, spec) => {
    const run = new Run(spec)
    run.finish()
    const recording = new Recording(recordRun(spec).data)
    const shown = run.scenario.measures.map(({ name }) => [name, recording.measureAt(name, recording.data.end)])
    expect(Object.fromEntries(shown)).toEqual(run.world.measures())
  })

  test("doesn't continue a run that was cut off", () => {
    const recorder = new Recorder({ scenario: 'gossip', seed: 1 })
    recorder.step()
    const { events } = recorder.run.session.simulation
    expect(recorder.finish().events).toBe(events)
  })

  test("ends with the run's metrics, fingerprint, and packet count", async () => {
    await fc.assert(
      fc.property(specs, (spec) => {
        const { data, run } = recordRun(spec)
        const recording = new Recording(data)
        for (const [name, value] of Object.entries(run.world.measures())) {
          expect(recording.measureAt(name, data.end), name).toBe(value)
        }
        expect(data.fingerprint).toBe(run.session.simulation.fingerprint)
        expect(data.packets.sent.length).toBe(run.session.simulation.packets.sent)
      }),
      { seed: 7, numRuns: 40 },
    )
  })

  test('each recorded packet refers to the event at its sender that sent it', () => {
    const { data } = recordRun({ scenario: 'gossip', seed: 7, parameters: { size: 12, loss: 0.2 } })
    const { number, node } = data.log
    const nodeOf = new Map(Array.from(number, (each, i) => [each, node[i]!]))
    const { cause, from } = data.packets
    expect(cause).toHaveLength(from.length)
    expect(Array.from(cause, (event) => nodeOf.get(event))).toEqual(Array.from(from))
  })

  test('a recording has no warning remarks when all of its links can be drawn', () => {
    const remarksOf = (scenario: string, parameters: RunSpec['parameters'] = {}): readonly string[] =>
      recordRun({ scenario, seed: 1, parameters }).data.remarks
    expect(remarksOf('gossip')).toEqual([])
    expect(remarksOf('bootstrap')).toEqual([])
  })

  test('a recording marks every duplicate message, and flags every dropped packet as lost', () => {
    const { data, run } = recordRun({ scenario: 'gossip', seed: 7, parameters: { loss: 0.2 } })
    const count = (fate: number): number => data.packets.fate.filter((each) => each === fate).length
    expect(count(fates.marked)).toBe(run.world.measures()['duplicates'])
    expect(count(fates.lost)).toBe(run.session.simulation.packets.dropped)
  })

  test('a recording limits the number of message types that lab code can create and the length of their names', () => {
    class Gossip {
      readonly #host: Host<Message>
      #sent = 0
      constructor(host: Host<Message>) {
        this.#host = host
      }
      onStart(): void {
        for (const peer of Array.from(this.#host.neighbors))
          this.#host.send(peer, { type: `${this.#host.address} ${this.#sent++} ${'x'.repeat(600)}` })
      }
      onCommand(): void {}
      onMessage(): void {}
    }
    const { substitute } = loadedLab({ Gossip }, 'Gossip', '')
    const recorder = new Recorder({ scenario: 'gossip', seed: 1, parameters: { size: 50 } }, substitute)
    while (recorder.step());
    const { log, messageTypes, packets } = recorder.finish()
    expect(packets.type.length).toBeGreaterThan(300)
    expect(messageTypes).toHaveLength(256)
    expect(Math.max(...[...log.text, ...messageTypes].map(({ length }) => length))).toBe(500)
  })

  test('steps from event to event in both directions', () => {
    const recording = new Recording(recordRun({ scenario: 'gossip', seed: 7 }).data)
    const times: number[] = []
    for (let at = 0; at < recording.data.end; at = recording.neighborEvent(at, 1)) times.push(at)
    for (let at = recording.data.end; at > 0; at = recording.neighborEvent(at, -1))
      expect(times.pop()! <= at).toBe(true)
    expect(times.length).toBeLessThanOrEqual(1)
  })
})

test('loadLab() evaluates a lab file afresh each time and explains load failures', async () => {
  const code = 'var count = 0, lab = { Gossip: class {}, next: () => ++count }'
  const file = { name: 'gossip.ts', className: 'Gossip', source: '// import "./comment"', code }
  const one = await loadLab(file)
  const other = await loadLab(file)
  const next = ({ subject }: typeof one) => subject.call('next', [])
  expect(next(one)).toEqual({ ok: true, value: 1 })
  expect(next(one)).toEqual({ ok: true, value: 2 })
  expect(next(other)).toEqual({ ok: true, value: 1 })
  expect(other.code).toBe(one.code)
  expect((await loadLab({ ...file, source: 'a' })).code).not.toBe(one.code)
  const { source: _, ...missing } = file
  await expect(loadLab(missing)).rejects.toThrow("Couldn't find gossip.ts")
  await expect(loadLab({ ...file, problem: 'line 3' })).rejects.toThrow("gossip.ts doesn't compile\nline 3")
  await expect(loadLab({ ...file, code: 'throw new Error("no")' })).rejects.toThrow('while loading: no')
})

test("firstDivergence() returns the time at which two runs' node states first differ, or at which the shorter log ends", () => {
  const [forgiving, strict] = [0.9, 0.999].map((decay) =>
    recordRun({ scenario: 'peer-scoring', seed: 3, parameters: { rests: 8, decay } }),
  ) as [ReturnType<typeof recordRun>, ReturnType<typeof recordRun>]
  const one = new Recording(forgiving.data)
  const other = new Recording(strict.data)
  const first = firstDivergence(one.data, other.data)!
  expect([...one.statesAt(first - 0.001)]).toEqual([...other.statesAt(first - 0.001)])
  expect([...one.statesAt(first)]).not.toEqual([...other.statesAt(first)])
  expect(firstDivergence(one.data, one.data)).toBeUndefined()
  // One run continues after the other has ended.
  const { log } = one.data
  const time = log.time.slice(0, -1)
  const node = log.node.slice(0, -1)
  const shorter = { ...log, time, node, peer: log.peer.slice(0, -1), text: log.text.slice(0, -1) }
  const ended: RecordingData = { ...one.data, log: shorter }
  for (const [a, b] of [[one.data, ended] as const, [ended, one.data] as const])
    expect(firstDivergence(a, b)).toBe(log.time.at(-1))
})

describe('branchAt', () => {
  test('leaves the run unchanged before the branch point', () => {
    const spec: RunSpec = { scenario: 'gossip', seed: 7 }
    const before = new Recording(recordRun(spec).data)
    const after = new Recording(recordRun(branchAt(spec, 120, 'crash', { node: 9 })).data)
    for (const time of [0, 40, 80, 119.9]) expect(after.statesAt(time)).toEqual(before.statesAt(time))
    expect(firstDivergence(before.data, after.data)).toBeGreaterThanOrEqual(120)
  })

  test('discards actions after the branch point', () => {
    const once = branchAt({ scenario: 'gossip', seed: 7 }, 200, 'crash', { node: 1 })
    expect(branchAt(once, 100, 'crash', { node: 2 }).actions).toEqual([
      { time: 100, input: { action: 'crash', with: { node: 2 } } },
    ])
  })
})

test('loadLab() runs a WebAssembly module and forwards its output', async () => {
  const bytes = buildModule((text) => ({ body: [callHost('print', int(1), text('hi')), callHost('reply', text(7))] }))
  const file = { name: 'gossip.rs', className: 'Gossip', source: '', module: Buffer.from(bytes).toString('base64') }
  const printed: string[] = []
  const { subject } = await loadLab(file, { onPrint: (text) => printed.push(text) })
  expect([subject.call('seven', []), printed]).toEqual([{ ok: true, value: 7 }, ['hi']])
})

test("the debugger shows a WebAssembly node's last state at the call that trapped", async () => {
  const bytes = buildModule((text) => ({
    body: [on('command', trap), on('inspect', callHost('reply', text({ seen: 3 })))],
  }))
  const file = { name: 'gossip.rs', className: 'Gossip', source: '', module: Buffer.from(bytes).toString('base64') }
  const spec = { scenario: 'gossip', seed: 1, lab: '03-gossip', parameters: { size: 4, topology: 'complete' } }
  const session = new DebugSession(
    spec,
    await loadLab(file),
    () => loadLab(file),
    () => undefined,
  )
  const { error, state } = await session.detailOf(session.findStart({})!.node, 1, () => undefined)
  expect(error).toContain('trapped')
  expect(state.fields).toMatchObject([{ label: 'seen', text: '3' }])
})
