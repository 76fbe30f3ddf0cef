/** Common misconceptions about this module's topics, and the slides and passages that correct them. */
import type { Claim } from '../course-module.ts'

export const claims: readonly Claim[] = [
  {
    claim: 'An Ethereum block has twelve seconds to propagate.',
    verdict: 'wrong',
    instead:
      'Under Fulu, a validator has four seconds to receive and execute the block. From Gloas on, it votes by three, without waiting for the transactions.',
    sources: ['consensus-validator', 'consensus-gloas'],
    slide: 'slot-phases',
    says: 'the block has to arrive in the first four',
    passage: 'the block gets only the first four',
  },
  {
    claim: 'Removing duplicates makes blocks arrive sooner.',
    verdict: 'only under a condition',
    instead:
      'IDONTWANT saves bandwidth, but it speeds up the first copy only if that copy was waiting behind a duplicate.',
    sources: ['vac-idontwant'],
    slide: 'idontwant-demo',
    says: 'The copies that it cancels were never going to arrive first',
    passage: 'the block arrives no sooner',
  },
  {
    claim: 'A bigger queue fixes an overloaded node.',
    verdict: 'only under a condition',
    instead: 'A queue absorbs a short burst. Under sustained overload, a bigger one only adds latency and memory use.',
    sources: ['sre-cascading'],
    slide: 'overload-patterns',
    says: 'A bigger queue absorbs a burst, but not sustained overload',
    passage: 'A bigger queue absorbs a burst',
  },
]
