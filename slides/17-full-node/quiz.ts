import type { QuizQuestion } from '@peerlab/ui/components'

export const review: readonly QuizQuestion[] = [
  {
    question: 'Your node has 12 responsive peers, but no new block for ten slots. What should it do?',
    options: [
      { text: 'Wait' },
      { text: 'Ask its peers for addresses' },
      { text: 'Contact nodes that gave it blocks before', right: true },
    ],
    because: 'All 12 could be Sybils, and they would only recommend each other.',
    needs: ['eclipse'],
  },
  {
    question: 'After a partition, how many connections between the two sides does it take to end the fork?',
    options: [{ text: 'One', right: true }, { text: 'One per validator' }, { text: 'One per node' }],
    because: 'One node downloads the longer chain, and its own peers then sync from it.',
    needs: ['heal'],
  },
]
