import { expect, test } from 'vitest'
import { punchEvidence } from '../../../../labs/07-nat/contract/evidence.ts'
import { costsAtMost } from '../../../../labs/07-nat/contract/fallback-properties.ts'
import { at, gatherAndReplay } from '../../replay.ts'

const spec = { scenario: 'nat-traversal', seed: 1, parameters: { duration: 60_000 } }
const { gathered, run } = await gatherAndReplay('07-nat', 'HolePunch', spec)
const evidence = punchEvidence(gathered)

test('the packet cost counts traffic between the two peers, but not to or from the relay', () => {
  const direct = run.sent().filter(({ from, to }) => from !== 0 && to !== 0)
  const connected = run.reports('direct').at(-1)!
  const later = direct.filter(({ time }) => time > connected.time)
  expect(costsAtMost(1).measure(evidence).value).toBe(direct.length)
  expect(costsAtMost(direct.length).check(evidence)).toBeUndefined()
  expect(costsAtMost(direct.length - 1).check(evidence).happened).toBe(
    `the peers sent ${direct.length}. They sent ${later.length} after both had connected directly at ${at(connected)}.`,
  )
})
