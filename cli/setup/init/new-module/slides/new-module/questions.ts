import type { Prediction, QuizQuestion } from '@peerlab/ui/components'

export const crash: Prediction = {
  id: 'new-module-crash',
  question: 'Two relays serve four apps, and one relay crashes. How many of the later posts does each app receive?',
  options: ['none', 'half of them', 'all'],
  answer: 2,
}

export const review: readonly QuizQuestion[] = [
  {
    needs: ['two-relays'],
    question: 'An app subscribes to two relays. What does it have to do that it didn’t with one?',
    options: [{ text: 'Drop duplicate posts', right: true }, { text: 'Poll the servers' }, { text: 'Elect a relay' }],
    because: 'Each relay forwards every post, so the app receives two copies.',
  },
]
