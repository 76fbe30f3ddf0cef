import { gather, LocalSubject } from '@peerlab/engine/judging'
import { expect, test } from 'vitest'
import { punchEvidence } from '../../../../labs/07-nat/contract/evidence.ts'
import { costsAtMost } from '../../../../labs/07-nat/contract/fallback-properties.ts'
import { HolePunch } from '../../../../solutions/07-nat/punch.ts'

// A reply takes 80 ms, so each peer repeats its probe several times with the short pauses, and never with the long ones.
test.each([
  [10, 20],
  [100, 200],
])(
  'the cost is one probe per peer and its keep-alives, with their replies, when pauses last %i to %i ms',
  (...pauses) => {
    const spec = {
      scenario: 'nat-traversal',
      seed: 1,
      parameters: { duration: 40_000 },
      labOptions: { probeInterval: pauses },
    }
    const evidence = punchEvidence(gather(spec, new LocalSubject({ HolePunch }), 'HolePunch'))
    const packets = 2 * 2 * (1 + 2)
    expect(costsAtMost(packets).measure(evidence).value).toBe(packets)
    expect(costsAtMost(packets).check(evidence)).toBeUndefined()
    expect(costsAtMost(packets - 1).check(evidence).happened).toBe(`the peers sent ${packets}`)
  },
)
