import {
  NotPlainData,
  ProtocolError,
  type Command,
  type Data,
  type Host,
  type Message,
  type Protocol,
  type RunSpec,
  type SubstituteProtocol,
} from '@peerlab/engine'
import { LocalSubject, substituteWith } from '@peerlab/engine/judging'
import { isRumor } from '@peerlab/engine/protocols'
import { describe, expect, it } from 'vitest'
import { planLive, type LoadSubstitute } from '../../../../cli/simulate/live/live-plan.ts'
import { LiveRecorder } from '../../../../cli/simulate/live/live-recorder.ts'
import { filterFreePorts, runLive, type LiveOptions, type LiveResult } from '../../../../cli/simulate/live/live-run.ts'
import * as solution from '../../../../solutions/03-gossip/gossip.ts'

function specOf(parameters: { readonly [name: string]: unknown }): RunSpec {
  return { scenario: 'gossip', seed: 7, parameters: { size: 6, degree: 4, ...parameters } }
}

const flood = specOf({ style: 'flood' })

interface Code {
  readonly spec: RunSpec
  readonly loadSubstitute?: LoadSubstitute
}

async function play({ spec, loadSubstitute }: Code, options: LiveOptions = {}): Promise<LiveResult> {
  return runLive(await planLive(spec, loadSubstitute), options)
}

/** Lists the sockets of the whole process, which is why this file runs in a process of its own. */
function openSockets(): readonly string[] {
  return process.getActiveResourcesInfo().filter((name) => name.startsWith('TCP'))
}

function failedChecks({ checks }: LiveResult): readonly string[] {
  return checks.filter(({ violation }) => violation !== null).map(({ title }) => title)
}

/** Creates a lab protocol that calls `act` for each received rumor and each publish command. */
function labWith(act: (host: Host, rumor: { readonly id: string; readonly payload: Data }) => void): Required<Code> {
  const substitute: SubstituteProtocol = (given) => {
    const host = given
    const protocol: Protocol<Message, Command> = {
      onCommand: (command) => act(host, command as unknown as { id: string; payload: Data }),
      onMessage: (_from, message) => isRumor(message) && act(host, message),
    }
    return protocol
  }
  return { spec: { ...specOf({ style: 'gossip' }), lab: '03-gossip' }, loadSubstitute: async () => substitute }
}

describe('runLive', () => {
  it('delivers a rumor to every node, passes all checks, and releases its ports', async () => {
    const result = await play({ spec: flood })
    expect(result.reason).toBe('idle')
    expect(failedChecks(result)).toEqual([])
    expect(result.checks.map(({ title }) => title)).toEqual(
      expect.arrayContaining(['every online node receives every rumor', 'all ports are released after the run']),
    )
    // The publisher sends to all 4 neighbors, and each other node forwards to all but the sender: 4 + 5 × 3.
    expect(result.live.world.measures()).toMatchObject({ coverage: 1, messages: 19, duplicates: 14 })
    expect(result.ports).toHaveLength(6)
    expect(await filterFreePorts(result.ports)).toEqual(result.ports)
  })

  it('uses the same topology, publishers, and rumors as the simulated run', async () => {
    const { record, simulated, connections } = await play({
      spec: specOf({ style: 'flood', size: 8, rumors: 2, interval: 5 }),
    })
    expect(connections).toBe(16)
    const rumors = [...record.spread.rumors.values()].map(({ id, origin, payload }) => ({ id, origin, payload }))
    const reported = new Map<string, unknown>()
    const { world, session } = simulated.run
    for (let node = 0; node < session.simulation.size; node++) {
      const { rumors: known } = world.inspect(node) as { rumors: { id: string; hops: number }[] }
      for (const { id, hops } of known) if (hops === 0) reported.set(id, node)
    }
    expect(rumors.map(({ id, origin }) => [id, origin])).toEqual([...reported])
    expect(rumors.map(({ payload }) => payload)).toEqual([
      { nonce: expect.stringMatching(/^[0-9a-f]{8}$/) },
      { nonce: expect.stringMatching(/^[0-9a-f]{8}$/) },
    ])
  })

  it("the simulated run that accompanies a live run uses the live run's mean measured latency", async () => {
    const { latency, simulated, addsLatency } = await play({ spec: flood })
    expect(addsLatency).toBe(false)
    expect(latency!.least).toBeGreaterThan(0)
    expect(latency!.mean).toBeGreaterThanOrEqual(latency!.least)
    expect(latency!.most).toBeGreaterThanOrEqual(latency!.mean)
    expect(simulated.run.parameters['latency']).toBeCloseTo(latency!.mean, 2)
  })

  it("measures a packet's latency from its departure time", () => {
    const record = new LiveRecorder(2)
    const packet = { from: 0, to: 1, message: { type: 'piece' }, latency: 5, land() {}, lose() {} }
    record.onArrival(3000, { ...packet, departure: 2990 })
    record.onArrival(3001, { ...packet, departure: 3000 })
    expect(record.latencies()).toEqual([10, 1])
  })

  it('delays messages when latency is set, and simulates with the same latency', async () => {
    const { latency, simulated, addsLatency } = await play({
      spec: specOf({ style: 'flood', latency: 20, jitter: 0.5 }),
    })
    expect(addsLatency).toBe(true)
    expect(latency!.least).toBeGreaterThanOrEqual(10)
    expect(simulated.run.parameters).toMatchObject({ latency: 20, jitter: 0.5 })
  })

  it('drops messages when loss is set', async () => {
    const result = await play({ spec: specOf({ style: 'flood', loss: 1 }) })
    expect(result.live.world.measures()).toMatchObject({ coverage: 1 / 6, messages: 4, time100: null })
    expect(result.latency).toBeNull()
    expect(failedChecks(result)).toEqual([])
  })

  it('a live run ends once every node has the rumor, even if the nodes would keep gossiping forever', async () => {
    const result = await play({ spec: specOf({ style: 'push-pull', period: 100 }) })
    expect(result.reason).toBe('over')
    expect(failedChecks(result)).toEqual([])
    expect(result.record.spread.coverage).toBe(1)
  })

  it('a live run ends when its duration elapses', async () => {
    const result = await play({ spec: specOf({ style: 'pull', period: 10, loss: 1, duration: 50 }) })
    expect(result.reason).toBe('time')
  })

  it.each([
    ['hello', { answers: 7 }],
    ['connection-upgrade', {}],
  ])('runs %s and reports the same set of metrics as the simulator', async (scenario, expected) => {
    const { live, simulated, checks } = await play({ spec: { scenario, seed: 7 } })
    expect(checks.every(({ violation }) => violation === null)).toBe(true)
    expect(live.world.measures()).toMatchObject(expected)
    expect(Object.keys(simulated.run.world.measures())).toEqual(Object.keys(live.world.measures()))
  })

  it.each([
    ['nat-traversal', {}, /its addresses and NATs exist only in the simulator/],
    ['flood', { size: 20 }, /its attackers spoof the sender/],
    ['providers', { size: 20 }, /too long for real connections/],
  ])("explains why %s can't run on real connections", async (scenario, parameters, reason) => {
    await expect(planLive({ scenario, seed: 7, parameters })).rejects.toThrow(reason)
  })

  it("passes the lab's checks, including lazy repair, with the reference solution", async () => {
    const loadSubstitute = async () => substituteWith(new LocalSubject({ ...solution }), { class: 'Gossip' })
    const spec = { ...specOf({ style: 'gossip', period: 10, fanout: 1 }), lab: '03-gossip' }
    const result = await play({ spec, loadSubstitute })
    expect(failedChecks(result)).toEqual([])
    expect(result.checks.map(({ title }) => title)).toEqual(
      expect.arrayContaining(['a node requests an announced rumor if and only if it is missing']),
    )
  })

  it.each<[string, Code]>([
    [
      'a node delivers each rumor only once',
      labWith((host, { id, payload }) => {
        host.report('delivered', { id, payload })
        host.report('delivered', { id, payload })
      }),
    ],
    [
      'a node reports a delivery only for a rumor that it has received, with the same payload',
      labWith((host, { id }) => host.report('delivered', { id, payload: 'made up' })),
    ],
    [
      'a node immediately forwards a rumor to `fanout` distinct neighbors, or to all others if it has fewer',
      labWith((host, { id, payload }) => host.report('delivered', { id, payload })),
    ],
    [
      "a node decrements the TTL when forwarding, and doesn't forward a rumor with ttl 1",
      labWith((host, { id, payload, ...rest }) => {
        host.report('delivered', { id, payload })
        const isPublisher = !('ttl' in rest)
        if (isPublisher) host.send(host.neighbors[0]!, { type: 'rumor', id, payload, ttl: 99 } as Message)
      }),
    ],
  ])('catches a protocol that violates "%s"', async (title, code) => {
    const result = await play(code, { maxMessages: 300 })
    expect(failedChecks(result)).toContain(title)
  })

  it('stops a message storm and reports it as a failed check', async () => {
    // The protocol sends nothing during the dry run, because the dry run would otherwise reject the protocol.
    let loads = 0
    const silent = labWith(() => {})
    const storm = labWith((host, { id, payload }) => {
      for (const peer of Array.from(host.neighbors)) host.send(peer, { type: 'rumor', id, payload, ttl: 9 } as Message)
    })
    const loadSubstitute = () => (++loads === 2 ? storm.loadSubstitute() : silent.loadSubstitute())
    const result = await play({ ...silent, loadSubstitute }, { maxMessages: 500 })
    expect(result.reason).toBe('storm')
    expect(failedChecks(result)).toContain('the nodes eventually stop sending messages')
  })

  it.each(['listening', 'connecting', 'connected', 'running'] as const)(
    'closes all sockets when aborted while %s',
    async (when) => {
      const stop = new AbortController()
      const reason = new Error('enough')
      const spec = specOf({ style: 'pull', period: 60_000, duration: 3_600_000 })
      const steps: string[] = []
      const onProgress = ({ step }: { readonly step: string }): void => {
        steps.push(step)
        if (step === when) stop.abort(reason)
      }
      const run = play({ spec }, { signal: stop.signal, onProgress })
      await expect(run).rejects.toBe(reason)
      expect(steps.at(-1)).toBe(when)
      expect(openSockets()).toEqual([])
    },
  )

  it('closes all sockets when a handler throws during the live run but not the dry run', async () => {
    let loads = 0
    const working = labWith((host, { id, payload }) => host.report('delivered', { id, payload }))
    const throwing = labWith((host) => host.send(host.neighbors[0]!, { type: 'rumor', value: undefined } as never))
    const loadSubstitute = () => (++loads === 2 ? throwing.loadSubstitute() : working.loadSubstitute())
    const error: unknown = await play({ ...working, loadSubstitute }).catch((reason: unknown) => reason)
    expect(error).toBeInstanceOf(ProtocolError)
    expect((error as ProtocolError).cause).toBeInstanceOf(NotPlainData)
    expect(openSockets()).toEqual([])
  })
})
