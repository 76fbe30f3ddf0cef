/** The audience's predictions in this deck. Their numbers match the demos that follow them. */
import type { Prediction } from '@peerlab/ui/components'

export const whosePayment: Prediction = {
  id: 'partition-payment',
  question:
    'During a partition, the same coin is spent on both sides at once. The near side has 12 miners, and the far side has 8. The partition heals after 40 s.',
  options: ['both payments count', 'the near one counts', 'the far one counts', 'neither counts'],
  order: [0, 3, 2, 1],
  answer: 1,
}

export const lastPiece: Prediction = {
  id: 'partition-last-piece',
  question:
    'The original seeder is gone. Each of 24 peers has 97% of a file and is missing a different piece. How many can finish?',
  options: ['none: no peer has the whole file', 'about half', 'all of them'],
  order: [2, 1, 0],
  answer: 2,
}

export const repairEvery: Prediction = {
  id: 'partition-repair',
  question:
    'Each of 40 objects has three replicas. Peers stay for 20 s on average, and repair runs every 10 s. How many objects are lost after two minutes?',
  options: ['none', 'about 4', 'about 20', 'all'],
  answer: 2,
}
