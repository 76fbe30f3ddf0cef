/** Shared links depend on every run, including its actions, being reproducible across machines and releases. */
import { fromLink, Run, scenarios, toLink } from '@peerlab/engine'
import { describe, expect, test } from 'vitest'
import { expectOnlyDeclaredOutputs } from '../../support/declared-outputs.ts'
import { busySpec, digestOf, knownRun } from '../../support/known-runs.ts'
import { sample } from '../../support/sample.ts'
import { finished } from '../../support/scenario-runs.ts'
import { variantsOf } from '../../support/scenario-variants.ts'

describe.each(scenarios)('$id', (scenario) => {
  const { id } = scenario
  const variants = variantsOf(scenario).map((values, i) => ({ values, known: knownRun(id, i) }))

  // A push runs the first variant of every scenario.
  test.each(sample(variants, (_, i) => i === 0))(
    'the run with $values matches its recorded digest, and its nodes recover from crashes',
    ({ values, known }) => {
      const spec = busySpec(id, values)
      const [run, other] = [spec, { ...spec, seed: 8 }].map((each) => {
        const begun = new Run(fromLink(toLink(each)), { foldPayloads: true })
        begun.finish({ maxEvents: 1000 })
        return begun
      }) as [Run, Run]
      const fingerprints = [run, other].map(({ session }) => session.simulation.fingerprint)
      expect(fingerprints[0], 'a different seed should change the fingerprint').not.toBe(fingerprints[1])

      run.session.seek(0)
      for (const { time, input } of spec.actions!) {
        if (input.action !== 'restart') continue
        run.finish({ until: time })
        expect(run.world.state(input.with['node'] as number), 'a restarted node should not be down').not.toBe('down')
      }
      run.finish()
      expectOnlyDeclaredOutputs(run, 'at the end')

      const { label, points } = run.world.curves(20).measured
      const metric = run.world.measures()[scenario.measures.find((each) => each.label === label)?.name]
      if (typeof metric === 'number' && points.length > 0)
        expect(points.at(-1)![1], `the chart "${label}" should end at the metric of that name`).toBeCloseTo(metric, 9)

      const hint = `Restore the run, because links depend on it. To change it anyway, run: node tests/support/known-runs.ts ${id}`
      expect(digestOf(run), hint).toBe(known ?? digestOf(finished(id, 7, values, spec.actions, { foldPayloads: true })))
    },
  )
})
