/** The audience's predictions in this deck. Their numbers match the demos that follow them. */
import type { Prediction } from '@peerlab/ui/components'

export const moreHomes: Prediction = {
  id: 'production-homes',
  question:
    'With a 1 MB block and 80% of the nodes at home, 1% of attestations are missed. How many are missed with 90% at home?',
  options: ['still 1%', 'about 2%', 'more than 10%', 'all of them'],
  answer: 2,
}

export const idontwantEffect: Prediction = {
  id: 'production-idontwant',
  question:
    'With a 1 MB block, nodes get nine duplicates each, and the slowest miss the deadline. What does IDONTWANT reduce?',
  options: ['traffic', 'missed attestations', 'both', 'neither'],
  answer: 0,
}
