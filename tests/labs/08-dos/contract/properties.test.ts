import { expect, test } from 'vitest'
import { dosEvidence } from '../../../../labs/08-dos/contract/evidence.ts'
import { servesHonestRequests } from '../../../../labs/08-dos/contract/properties.ts'
import { gatherAndReplay } from '../../replay.ts'

const spec = {
  scenario: 'flood',
  seed: 1,
  parameters: {
    size: 8,
    flooders: 2,
    floodRate: 20,
    honestRate: 10,
    newcomers: 0,
    start: 1000,
    patience: 500,
    duration: 5000,
  },
}
const { gathered, run } = await gatherAndReplay('08-dos', 'GuardedServer', spec)
const evidence = dosEvidence(gathered)

// Honest clients exceed their rate limit here, so some of their requests fail. The metric ignores the attack's first
// two timeout periods.
test('the loss metric is the percentage of honest requests that failed once the attack was under way', () => {
  const outcomes = run
    .reports('served', 'unserved')
    .filter(({ node, time }) => run.world.state(node) !== 'flooder' && time >= 2000)
  const failed = outcomes.filter(({ type }) => type === 'unserved').length
  const property = servesHonestRequests(0.75, 'flood')
  expect(property.measure(evidence).value).toBeCloseTo((100 * failed) / outcomes.length)
  expect(property.measure(evidence).limit).toBe(25)
  const { expected, happened } = property.check(evidence)
  expect(expected).toContain(`serve ${Math.ceil(0.75 * outcomes.length)} of ${outcomes.length} honest requests`)
  expect(happened).toMatch(new RegExp(`^only ${outcomes.length - failed} got a response in time`))
})
