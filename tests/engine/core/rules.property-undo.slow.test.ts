import { loss, partition, type Rule, type Simulation } from '@peerlab/engine'
import { describe, expect, test } from 'vitest'
import { cases, fc } from '../../support/fast-check.ts'
import { horizon, script, ScriptedRun, snapshot } from '../../support/scripts.ts'

const blockingRules: readonly (() => Rule)[] = [
  () => ({ ...loss(1), name: 'blackout' }),
  () => ({ ...partition([0]), name: 'cut' }),
]

/** Runs a script to its end time, pausing at each of the given times to run an action on the simulation. */
function playWithBreaks(
  run: ScriptedRun,
  breaks: readonly { time: number; act: (simulation: Simulation) => void }[],
): string[] {
  for (const { time, act } of breaks) {
    run.simulation.runUntil(time)
    act(run.simulation)
  }
  run.simulation.runUntil(horizon)
  return [JSON.stringify(snapshot(run.simulation))]
}

describe('a temporary rule', () => {
  test('a temporary rule has no effect on the run if no packets are sent while the rule is installed', async () => {
    await fc.assert(
      fc.property(script, fc.nat(1000), fc.nat(blockingRules.length - 1), (plan, pick, ruleIndex) => {
        // Use a baseline run to find the send times, and install the rule in a gap between two sends.
        const baseline = new ScriptedRun({ ...plan, inputs: [] })
        const sendTimes = new Set<number>([0])
        baseline.simulation.observe({
          onSend: (time) => void sendTimes.add(time),
          onDrop: (time, _from, _to, _message, reason) => {
            if (reason !== 'receiver down') sendTimes.add(time)
          },
        })
        baseline.simulation.runUntil(horizon)
        const times = [...sendTimes, horizon]
        const gap = pick % (times.length - 1)
        const from = times[gap]!
        const to = times[gap + 1]! - 0.001
        fc.pre(to >= from)
        let undo = (): void => undefined
        const touched = playWithBreaks(new ScriptedRun({ ...plan, inputs: [] }), [
          { time: from, act: (simulation) => (undo = simulation.addRule(blockingRules[ruleIndex]!())) },
          { time: to, act: () => undo() },
        ])
        expect(touched).toEqual([JSON.stringify(snapshot(baseline.simulation))])
      }),
      cases(200),
    )
  })

  test('a temporary rule changes the run if the rule drops packets', async () => {
    // This guards against the previous property passing vacuously.
    let differing = 0
    for (const plan of await fc.sample(script, { numRuns: 100 })) {
      const baseline = new ScriptedRun(plan).finish()
      const run = new ScriptedRun(plan)
      const undo = run.simulation.addRule(blockingRules[0]!())
      run.simulation.runUntil(0)
      undo()
      if (run.finish().simulation.fingerprint !== baseline.simulation.fingerprint) differing++
    }
    expect(differing).toBeGreaterThan(50)
  })
})
