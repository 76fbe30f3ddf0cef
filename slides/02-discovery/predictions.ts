/** The audience's predictions in this deck. The numbers match the demos that follow them. */
import type { Prediction } from '@peerlab/ui/components'

export const bootnodeDeath: Prediction = {
  id: 'discovery-bootnode',
  question:
    '31 nodes join over 20 s. After 10 s, the only bootnode crashes for good. Which nodes are connected at the end?',
  recap: 'Who is connected if the bootnode crashes after 10 s?',
  options: ['none, not even the first 11', 'the 11 that had already joined', 'all 31, even the 20 latecomers'],
  answer: 1,
}

export const fewAttackers: Prediction = {
  id: 'discovery-liars',
  question:
    'Three of 31 nodes are attackers that advertise only each other. How many of the 28 honest nodes store an attacker’s address?',
  recap: 'How many honest nodes store an attacker’s address?',
  options: ['about 3 nodes', 'about 14 nodes', 'all 28 nodes'],
  order: [2, 1, 0],
  answer: 2,
}
