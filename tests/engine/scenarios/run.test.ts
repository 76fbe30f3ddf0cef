import {
  fromLink,
  Run,
  scenarios,
  Trace,
  type Host,
  type Protocol,
  type RunSpec,
  type SubstituteSetup,
} from '@peerlab/engine'
import { describe, expect, test } from 'vitest'

const gossip = (parameters: RunSpec['parameters'] = {}, rest: Partial<RunSpec> = {}): RunSpec => ({
  scenario: 'gossip',
  seed: 7,
  parameters: { size: 20, ...parameters },
  ...rest,
})

describe('Run.finish', () => {
  test('returns "idle" when the event queue is empty', () => {
    const run = new Run(gossip())
    expect(run.finish()).toBe('idle')
    expect(run.session.simulation.nextTime).toBe(Infinity)
  })

  test('returns "over" when every node has the message, even though periodic timers remain', () => {
    const run = new Run(gossip({ style: 'push-pull' }))
    expect(run.finish()).toBe('over')
    expect(run.world.measures()['coverage']).toBe(1)
    expect(run.session.simulation.nextTime).toBeLessThan(Infinity)
  })

  test('returns "over" at the scenario\'s duration if that comes first', () => {
    const run = new Run(gossip({ style: 'push-pull', loss: 1, duration: 5000 }))
    expect(run.finish()).toBe('over')
    expect(run.session.simulation.now).toBe(5000)
  })

  test("if a run hits its time limit, nodes that haven't received the message are counted as pending", () => {
    for (const [duration, isCut] of [
      [60, true],
      [60_000, false],
    ] as const) {
      const run = new Run(gossip({ duration, fanout: 1 }))
      run.finish()
      const { pending, residue } = run.world.measures()
      expect(residue).toBeGreaterThan(0)
      expect(pending).toBe(isCut ? Math.round(20 * residue!) : 0)
    }
  })

  test('returns "time" at the requested time', () => {
    const run = new Run(gossip({ style: 'push-pull' }))
    expect(run.finish({ until: 300 })).toBe('time')
    expect(run.session.simulation.now).toBe(300)
  })

  test('returns "events" after the requested number of events', () => {
    const run = new Run(gossip({ style: 'push-pull' }))
    expect(run.finish({ maxEvents: 25 })).toBe('events')
    expect(run.session.simulation.events).toBe(25)
    expect(run.finish({ maxEvents: 0 })).toBe('events')
    expect(run.session.simulation.events).toBe(25)
  })

  test('a run ends at the same event for any slice size, and onSlice is called between slices', () => {
    const ends = [1, 7, 100_000].map((slice) => {
      let slices = 0
      const run = new Run(gossip({ style: 'push-pull' }))
      const reason = run.finish({ slice, onSlice: () => slices++ })
      return { reason, events: run.session.simulation.events, fingerprint: run.session.simulation.fingerprint, slices }
    })
    const [first] = ends
    for (const { slices, ...end } of ends) {
      expect({ ...end, slices: 0 }).toEqual({ ...first, slices: 0 })
      expect(slices).toBeGreaterThanOrEqual(0)
    }
    expect(ends.map(({ slices }) => slices > 0)).toEqual([true, true, false])
  })

  test("doesn't end the run until all scheduled actions have been performed", () => {
    const actions = [{ time: 20_000, input: { action: 'publish', with: { node: 3 } } }]
    const run = new Run(gossip({ style: 'push-pull' }, { actions }))
    expect(run.finish({ until: 15_000 })).toBe('time')
    expect(run.session.simulation.now).toBe(15_000)
    expect(run.finish()).toBe('over')
    expect(run.session.simulation.now).toBeGreaterThan(20_000)
  })
})

test("the slice size doesn't affect a run with an action that triggers many events", () => {
  const actions = [{ time: 1100, input: { action: 'dial', with: { node: 0 } } }]
  const ends = [1, 100_000].map((slice) => {
    const run = new Run({ scenario: 'multiaddr', seed: 1, actions })
    return [run.finish({ slice }), run.session.simulation.fingerprint]
  })
  expect(ends[0]).toEqual(ends[1])
})

describe('Run', () => {
  test('a run fills in default parameter values, but its spec lists only the overridden ones', () => {
    const run = new Run({ scenario: 'gossip', seed: 7, parameters: { size: 20, fanout: 3, loss: 0.5 } })
    expect(run.parameters).toMatchObject({ size: 20, topology: 'random-regular', fanout: 3, loss: 0.5, rumors: 1 })
    expect(run.spec).toEqual({ scenario: 'gossip', seed: 7, parameters: { size: 20, loss: 0.5 }, actions: [] })
  })

  test("a run creates new observers each time it's rewound to the start", () => {
    const traces: Trace[] = []
    const run = new Run(gossip(), { observe: () => [traces[traces.push(new Trace()) - 1]!] })
    run.finish()
    run.session.seek(0)
    run.finish()
    expect(traces.length).toBe(2)
    expect([...traces[1]!.events()]).toEqual([...traces[0]!.events()])
  })

  test('includes payloads in the fingerprint only with foldPayloads, without changing the results', () => {
    const plain = new Run(gossip())
    const folded = new Run(gossip(), { foldPayloads: true })
    expect(plain.finish()).toBe(folded.finish())
    expect(folded.session.simulation.fingerprint).not.toBe(plain.session.simulation.fingerprint)
    expect(folded.world.measures()).toEqual(plain.world.measures())
  })

  test('records performed actions with their default arguments', () => {
    const run = new Run(gossip())
    run.finish({ until: 100 })
    run.perform('cut')
    expect(run.spec.actions).toMatchObject([
      { time: 100, input: { action: 'cut', with: { share: 0.5, oneWay: false } } },
    ])
  })
})

describe('Run validation', () => {
  test.each([undefined, NaN, -1, 0.5, '7'])('rejects the seed %s', (seed) => {
    expect(() => new Run({ scenario: 'gossip', seed: seed as number })).toThrow(
      /^seed is .*; it must be an integer from 0/,
    )
  })

  test('rejects unknown parameters and invalid values', () => {
    expect(() => new Run(gossip({ sise: 3 }))).toThrow('gossip has no parameter "sise"')
    expect(() => new Run(gossip({ size: 1 }))).toThrow('size is 1; it must be an integer from 2 to 1000000')
    expect(() => new Run(gossip({ style: 'shout' }))).toThrow('style is "shout"; it must be one of flood')
  })

  test("rejects a degree that's too high for the network size", () => {
    expect(() => new Run(gossip({ size: 5, degree: 8 }))).toThrow('degree is 8; it must be an integer from 0 to 4')
  })

  test('rejects unknown actions and invalid arguments, whether performed or scheduled', () => {
    const run = new Run(gossip())
    const refusals: [action: string, values: { [name: string]: unknown }, message: string][] = [
      ['explode', {}, 'gossip has no action "explode"; available: publish, crash, restart, cut, heal, inject'],
      ['toString', {}, 'gossip has no action "toString"'],
      ['crash', { nod: 3 }, 'gossip: crash has no parameter "nod"; available: node'],
      ['crash', { node: 20 }, 'crash: node is 20; it must be a node index from 0 to 19'],
      ['crash', { node: 1.5 }, 'node is 1.5; it must be an integer from 0'],
      ['cut', { share: 1.1 }, 'share is 1.1; it must be a number from 0 to 1'],
      ['cut', { oneWay: 'yes' }, 'oneWay is "yes"; it must be true or false'],
      ['inject', { to: 20 }, 'inject: to is 20; it must be a node index from 0 to 19'],
    ]
    for (const [action, values, message] of refusals) {
      expect(() => run.perform(action, values)).toThrow(message)
      const planned = [{ time: 5, input: { action, with: values as never } }]
      expect(() => new Run(gossip({}, { actions: planned }))).toThrow(message)
    }
    expect(run.spec.actions).toEqual([])
    expect(run.session.simulation.events).toBe(0)
  })

  test.each([[null], [{}], ['noise'], [{ type: 7 }], [{ type: 'x', list: [Infinity] }]])(
    'rejects injecting the invalid message %j',
    (message) => {
      const run = new Run(gossip())
      expect(() => run.perform('inject', { from: 0, to: 1, message })).toThrow(/^message/)
      run.finish()
      expect(run.spec.actions).toEqual([])
    },
  )

  test('rejects a spec that names a lab if no substitute protocol is given', () => {
    expect(() => new Run(fromLink('peerlab:gossip?seed=1&lab=03-gossip'))).toThrow(
      'pass the lab\'s protocol as the "substitute" option',
    )
  })
})

describe('a substitute protocol from a lab', () => {
  test("a substitute protocol's factory receives the seed, node index, incarnation number, and options", () => {
    const setups: SubstituteSetup[] = []
    const run = new Run(gossip({ size: 2, degree: 1, fanout: 5, ttl: 9 }, { lab: '03-gossip' }), {
      substitute: (_host: Host, setup) => {
        setups.push(setup)
        return { onMessage: () => undefined, onCommand: () => undefined }
      },
    })
    run.finish({ until: 10 })
    run.perform('crash', { node: 1 })
    run.perform('restart', { node: 1 })
    const options = { fanout: 5, ttl: 9, repairInterval: 1000, repairRounds: 8 }
    expect(setups).toMatchObject([
      { seed: 7, node: 0, incarnation: 0, options },
      { seed: 7, node: 1, incarnation: 0, options },
      { seed: 7, node: 1, incarnation: 1, options },
    ])
    expect(run.parameters['style']).toBe('gossip')
  })

  test("a scenario rejects a substitute protocol if and only if the scenario doesn't define substituteParameters", () => {
    const substitute = (): Protocol => ({ onMessage: () => undefined })
    const refusals = scenarios.filter(({ id }) => {
      try {
        void new Run({ scenario: id, seed: 1 }, { substitute })
        return false
      } catch {
        return true
      }
    })
    expect(refusals).toEqual(scenarios.filter(({ substituteParameters }) => substituteParameters === undefined))
    expect(refusals.length).toBeGreaterThan(0)
  })

  test('a substitute protocol is rejected if the gossip style differs from the style that the lab implements', () => {
    const substitute = () => ({ onMessage: () => undefined })
    expect(() => new Run(gossip({ style: 'push' }), { substitute })).toThrow(
      "Lab code can't run with style=push. Use style=gossip.",
    )
  })
})
