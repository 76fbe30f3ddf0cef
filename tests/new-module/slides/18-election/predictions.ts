import type { Prediction } from '@peerlab/ui/components'

export const agreement: Prediction = {
  id: 'election-agreement',
  question:
    'Sixteen nodes in a ring forward the highest ticket they’ve seen. How many end up following the same leader?',
  options: ['half of them', 'all but one', 'all'],
  answer: 2,
}
