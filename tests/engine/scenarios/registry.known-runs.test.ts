/** Every run repeats itself, on each machine and next year, whatever people do to it: they have links to such runs. */
import { fromLink, Run, scenarios, toLink } from '@peerlab/engine'
import { describe, expect, test } from 'vitest'
import { expectAnnounced } from '../../support/announced.ts'
import { busySpec, digestOf, knownRun } from '../../support/known-runs.ts'
import { finished } from '../../support/scenario-runs.ts'
import { variantsOf } from '../../support/scenario-variants.ts'

describe.each(scenarios)('$id', (scenario) => {
  const { id } = scenario
  const variants = variantsOf(scenario).map((values, i) => ({ values, known: knownRun(id, i) }))

  test.each(variants)('runs as it did before, and withstands crashes: $values', ({ values, known }) => {
    const spec = busySpec(id, values)
    const [run, other] = [spec, { ...spec, seed: 8 }].map((each) => {
      const begun = new Run(fromLink(toLink(each)), { foldPayloads: true })
      begun.finish({ maxEvents: 1000 })
      return begun
    }) as [Run, Run]
    const fingerprints = [run, other].map(({ session }) => session.simulation.fingerprint)
    expect(fingerprints[0], 'with another seed').not.toBe(fingerprints[1])

    run.session.seek(0)
    for (const { time, input } of spec.actions!) {
      if (input.action !== 'restart') continue
      run.finish({ until: time })
      expect(run.world.state(input.with['node'] as number), 'a node that came back').not.toBe('down')
    }
    run.finish()
    expectAnnounced(run, 'at the end')

    const hint = `if it is to run differently from now on: node tests/support/known-runs.ts ${id}`
    expect(digestOf(run), hint).toBe(known ?? digestOf(finished(id, 7, values, spec.actions, { foldPayloads: true })))
  })
})
