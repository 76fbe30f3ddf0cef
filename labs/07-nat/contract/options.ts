/** Runs cases with non-default options, to catch solutions that hard-code the defaults. */
import { judgeCases, type Case, type Harness, type Outcome } from '@peerlab/engine/judging'
import { punchEvidence, type PunchEvidence, type PunchOptions } from './evidence.ts'

/** Grades cases with these options overriding the scenario's defaults. */
export async function gradeWithOptions(
  options: Partial<PunchOptions>,
  cases: readonly Case<PunchEvidence>[],
  harness: Harness<PunchEvidence>,
): Promise<Outcome> {
  const overridden = cases.map((each) => ({ ...each, spec: { ...each.spec, labOptions: options } }))
  const outcome = await judgeCases(overridden, {
    ...harness,
    interpret: (evidence) => punchEvidence(evidence, options),
  })
  if (outcome.finding === undefined) return outcome
  // The constructor call shows which options differ from the defaults.
  const names = Object.entries(options).map(([name, value]) => `${name}: ${JSON.stringify(value)}`)
  return { finding: { ...outcome.finding, call: `new HolePunch(host, { …, ${names.join(', ')} })` } }
}
