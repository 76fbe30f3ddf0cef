import type { Prediction } from '@peerlab/ui/components'

export const afterPartition: Prediction = {
  id: 'full-node-partition',
  question: 'The bootnode is down, and a one-minute partition has just ended. When do the two sides agree again?',
  options: ['with the next block', 'after a connection timeout', 'possibly never'],
  order: [2, 1, 0],
  answer: 2,
}
