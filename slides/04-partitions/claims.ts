/** Common misconceptions about this module's topics, and the slides and passages that correct them. */
import type { Claim } from '../course-module.ts'

export const claims: readonly Claim[] = [
  {
    claim: 'The CAP theorem lets a system pick two of three: consistency, availability, and partition tolerance.',
    verdict: 'only under a condition',
    instead:
      'Any two are achievable, but partitions aren’t optional. During one, a system must give up consistency or availability. Otherwise, it can have both.',
    sources: ['gilbert-2002', 'brewer-2012'],
    slide: 'cap-theorem',
    says: 'You can’t opt out of partitions.',
    passage: '“choose two of three,” which is misleading',
  },
  {
    claim: 'A file survives only if some peer has a full copy.',
    verdict: 'wrong',
    instead: 'A full copy is sufficient but not necessary. It’s enough if every piece is on some peer.',
    sources: ['cohen-2003'],
    slide: 'pieces',
    says: 'A full copy is sufficient but not necessary.',
    passage: 'Nobody has the file, and yet the file is there',
  },
  {
    claim: 'One surviving copy is enough for any data.',
    verdict: 'only under a condition',
    instead:
      'That holds for immutable data. For a mutable value, you can’t tell whether the surviving copy is the latest version.',
    sources: ['gilbert-2002'],
    slide: 'latest-version',
    says: 'No node can tell whether its copy is the latest',
    passage: 'even a complete copy isn’t enough',
  },
  {
    claim: 'Erasure coding is always better than replication.',
    verdict: 'only under a condition',
    instead:
      'At twice the file’s size, erasure coding is better only if peers are online most of the time. More storage lowers that threshold.',
    sources: ['rodrigues-2005', 'weatherspoon-2002'],
    slide: 'erasure-coding',
    says: 'two replicas give 75%, and 16 of 32 fragments give 57%',
    passage: 'the humble replicas take the lead',
  },
]
