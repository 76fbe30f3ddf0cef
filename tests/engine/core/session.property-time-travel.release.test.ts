import type { Recorded } from '@peerlab/engine'
import { describe, expect, test } from 'vitest'
import { cases, fc } from '../../support/fast-check.ts'
import { horizon, script, ScriptedRun, snapshot, type Input, type Script } from '../../support/scripts.ts'
import { performed, sessionOf, type ScriptSession } from '../../support/sessions.ts'

const anyTime = fc.integer({ min: 0, max: 600_000 }).map((micros) => micros / 1000)

/** The reference result: runs the script directly on a simulation, without a Session, up to and including `time`. */
function runDirectly(plan: Script, time: number): ReturnType<typeof snapshot> {
  const run = new ScriptedRun(plan)
  for (const { time: at, input } of plan.inputs) {
    if (at > time) break
    run.simulation.runUntil(at)
    run.apply(input)
  }
  run.simulation.runUntil(time)
  return snapshot(run.simulation)
}

/** Round-trips a recording through JSON, as a file or a link would. */
function copyOf(recorded: readonly Recorded<Input>[]): Recorded<Input>[] {
  return JSON.parse(JSON.stringify(recorded)) as Recorded<Input>[]
}

const currentState = (session: ScriptSession): ReturnType<typeof snapshot> => snapshot(session.simulation)

describe('Session with random scripts', () => {
  test('produces the same state as applying the inputs directly to a simulation', async () => {
    await fc.assert(
      fc.property(script, (plan) => {
        expect(currentState(performed(plan))).toEqual(runDirectly(plan, horizon))
      }),
      cases(200),
    )
  })

  test.each(['run', 'step'])('reproduces the original run when its recording is replayed with %s()', async (method) => {
    await fc.assert(
      fc.property(script, (plan) => {
        const session = performed(plan)
        const replay = sessionOf(plan, copyOf(session.recorded))
        if (method === 'step') while (replay.step());
        replay.run({ until: horizon })
        expect(currentState(replay)).toEqual(currentState(session))
        expect(replay.recorded).toEqual(session.recorded)
      }),
      cases(200),
    )
  })

  test('reproduces the original run from inputs that have times but no event numbers', async () => {
    await fc.assert(
      fc.property(script, fc.boolean(), (plan, stepwise) => {
        const replay = sessionOf(plan, plan.inputs)
        if (stepwise) while (replay.step());
        replay.run({ until: horizon })
        expect(currentState(replay)).toEqual(runDirectly(plan, horizon))
      }),
      cases(200),
    )
  })

  test('seek() matches a direct run to the same time after any sequence of seeks', async () => {
    await fc.assert(
      fc.property(script, fc.array(anyTime, { minLength: 1, maxLength: 4 }), (plan, times) => {
        const session = performed(plan)
        for (const time of times) {
          session.seek(time)
          expect(currentState(session)).toEqual(runDirectly(plan, time))
        }
        session.seek(horizon)
        expect(currentState(session)).toEqual(runDirectly(plan, horizon))
      }),
      cases(150),
    )
  })

  test('seekEvent() matches stepping to the same event', async () => {
    await fc.assert(
      fc.property(script, fc.array(fc.nat(10_000), { minLength: 1, maxLength: 4 }), (plan, picks) => {
        const session = performed(plan)
        const after = new Map<number, string>()
        const lastEvent = session.simulation.events
        const replay = sessionOf(plan, session.recorded)
        after.set(0, replay.simulation.fingerprint)
        while (replay.step()) after.set(replay.simulation.events, replay.simulation.fingerprint)
        for (const pick of picks) {
          const number = pick % (lastEvent + 1)
          session.seekEvent(number)
          expect(session.simulation.events).toBe(number)
          expect(session.simulation.fingerprint).toBe(after.get(number))
        }
      }),
      cases(150),
    )
  })
})

describe('Session branching with random scripts', () => {
  test("a branch starts in the original session's current state, and doesn't inherit the session's future inputs", async () => {
    await fc.assert(
      fc.property(script, anyTime, (plan, time) => {
        const session = performed(plan)
        session.seek(time)
        const branch = session.branch()
        expect(currentState(branch)).toEqual(currentState(session))
        branch.run({ until: horizon })
        const past = plan.inputs.filter((entry) => entry.time <= time)
        expect(currentState(branch)).toEqual(runDirectly({ ...plan, inputs: past }, horizon))
      }),
      cases(150),
    )
  })

  test("a branch doesn't affect the original session or the inputs recorded after the branch point", async () => {
    await fc.assert(
      fc.property(script, anyTime, (plan, time) => {
        const session = performed(plan)
        session.seek(time)
        const branch = session.branch()
        branch.perform({ do: 'crash', node: 0 })
        branch.run({ until: horizon })
        expect(currentState(session)).toEqual(runDirectly(plan, time))
        session.seek(horizon)
        expect(currentState(session)).toEqual(runDirectly(plan, horizon))
      }),
      cases(100),
    )
  })

  test('a branch created after seekEvent() starts at that event', async () => {
    await fc.assert(
      fc.property(script, fc.nat(10_000), (plan, pick) => {
        const session = performed(plan)
        session.seekEvent(pick % (session.simulation.events + 1))
        const branch = session.branch()
        // A packet drop at a crashed node isn't an event, so drops at the current instant may be counted later.
        const { packets: _before, ...original } = currentState(session)
        const { packets: _after, ...branched } = currentState(branch)
        expect(branched).toEqual(original)
        branch.run({ until: horizon })
        const replay = sessionOf(plan, branch.recorded)
        replay.run({ until: horizon })
        expect(currentState(branch)).toEqual(currentState(replay))
      }),
      cases(150),
    )
  })

  test('performing an input after seeking backward discards all later recorded inputs', async () => {
    await fc.assert(
      fc.property(script, anyTime, (plan, time) => {
        const session = performed(plan)
        session.seek(time)
        const stir = { do: 'stir', node: 1, energy: 2 } as const
        session.perform(stir)
        session.run({ until: horizon })
        const past = plan.inputs.filter((entry) => entry.time <= time)
        expect(currentState(session)).toEqual(
          runDirectly({ ...plan, inputs: [...past, { time, input: stir }] }, horizon),
        )
        expect(session.recorded.map(({ input }) => input)).toEqual([...past.map(({ input }) => input), stir])
      }),
      cases(150),
    )
  })
})
