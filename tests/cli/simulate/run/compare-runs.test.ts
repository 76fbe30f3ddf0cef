import { Run, type Host, type Message, type Protocol, type SubstituteProtocol } from '@peerlab/engine'
import { describe, expect, it } from 'vitest'
import { compareRuns, type Comparison } from '../../../../cli/simulate/run/compare-runs.ts'
import { RunLog } from '../../../../cli/simulate/run/run-log.ts'
import { restoreAfterEach } from '../../support/fakes.ts'

restoreAfterEach()

interface Talk extends Message {
  readonly type: 'talk'
  readonly word: number
}

/** Each node keeps forwarding a number to its first neighbor until 200 ms have passed, which is about four hops. */
function relayProtocol(numberAt: (host: Host<Talk>) => number): SubstituteProtocol {
  return ((host: Host<Talk>): Protocol<Talk> => ({
    onStart: () => host.send(host.neighbors[0]!, { type: 'talk', word: 0 }),
    onMessage: (_from, { word }) => {
      host.report('heard', { word })
      if (host.now < 200) host.send(host.neighbors[0]!, { type: 'talk', word: numberAt(host) })
    },
  })) as unknown as SubstituteProtocol
}

function compare(substitute: SubstituteProtocol, until?: number): Comparison {
  const spec = { scenario: 'gossip', seed: 7, parameters: { style: 'gossip', rumors: 0, size: 20 } }
  const make = (observe: NonNullable<ConstructorParameters<typeof Run>[1]>['observe']): Run =>
    new Run(spec, { substitute, foldPayloads: true, ...(observe === undefined ? {} : { observe }) })
  return compareRuns(make, make, { until })
}

describe('compareRuns', () => {
  it("finds no difference when the protocol only uses the host's clock and randomness", () => {
    const deterministic = compare(relayProtocol((host) => host.random.integer(1000) + host.now))
    expect(deterministic).toEqual({ difference: null, ambientCalls: [] })
  })

  it('reports the event, time, node, and both values of the first difference', () => {
    const { difference } = compare(relayProtocol(() => Math.random()))
    expect(difference).toMatchObject({ kind: 'send' })
    expect(difference!.event).toBeGreaterThan(20)
    expect(difference!.time).toBeGreaterThan(0)
    expect(difference!.node).toBeGreaterThanOrEqual(0)
    expect(difference!.first).toMatch(/^sends \{"type":"talk","word":0\.\d+/)
    expect(difference!.second).toMatch(/^sends \{"type":"talk","word":0\.\d+/)
    expect(difference!.first).not.toBe(difference!.second)
  })

  it('attributes a difference to unseeded randomness, a real clock, or module-level state', () => {
    const causeFor = (number: () => number): string => compare(relayProtocol(number)).difference!.likelyCause
    let shared = 0
    expect(causeFor(() => Math.random())).toContain('Math.random')
    expect(causeFor(() => crypto.getRandomValues(new Uint32Array(1))[0]!)).toContain('host.random')
    expect(causeFor(() => performance.now())).toContain('host.now')
    expect(causeFor(() => shared++)).toContain('outside its instance')
  })

  it('detects an error that only one of the runs throws', () => {
    let calls = 0
    const { difference } = compare(
      relayProtocol(() => {
        if (++calls === 50) throw new Error('out of luck')
        return 1
      }),
    )
    expect([difference!.first, difference!.second].some((text) => text.includes('out of luck'))).toBe(true)
  })

  it('restores the clock and randomness APIs afterward', () => {
    const before = [Math.random, Date, performance.now, crypto.getRandomValues]
    compare(relayProtocol(() => Math.random()))
    expect([Math.random, Date, performance.now, crypto.getRandomValues]).toEqual(before)
  })
})

describe('RunLog', () => {
  it('logs every event and effect as text, in event order', () => {
    const log = new RunLog()
    expect(log.take()).toEqual([])
    const run = new Run({ scenario: 'gossip', seed: 7, parameters: { size: 20, loss: 0.2 } }, { observe: () => [log] })
    run.finish()
    log.onError(new Error('no memory'))
    const entries = log.take()
    expect(log.take()).toEqual([])
    const { packets, events } = run.session.simulation
    const textsOf = (kind: string): readonly string[] =>
      entries.filter((entry) => entry.kind === kind).map(({ text }) => text)
    // A packet that's dropped on departure is logged as a drop but not as a send.
    expect(textsOf('send').length).toEqual(packets.sent - packets.dropped)
    expect(textsOf('drop').length).toEqual(packets.dropped)
    for (const [kind, pattern] of [
      ['start', /^start$/],
      ['send', /^sends \{.+\} to node \d+, arriving at [\d.]+ ms$/],
      ['message', /^message from node \d+ \{.+\}, caused by event \d+$/],
      ['drop', /^sends \{.+\} to node \d+, but it's dropped \(.+\)$/],
      ['report', /^reports \S+( \{.+\})?$/],
    ] as const) {
      expect(textsOf(kind).length).toBeGreaterThan(0)
      expect(textsOf(kind).filter((text) => !pattern.test(text))).toEqual([])
    }
    const numbers = entries.map(({ event }) => event)
    expect(numbers).toEqual(numbers.toSorted((a, b) => a - b))
    expect(entries.at(-1)).toMatchObject({ event: events, kind: 'error', text: 'throws: no memory' })
  })
})
