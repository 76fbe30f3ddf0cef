/** The audience predictions in this deck. Their numbers match the demos that follow them. */
import type { Prediction } from '@peerlab/ui/components'

export const listener: Prediction = {
  id: 'privacy-listener',
  question:
    '60 nodes flood messages. An eavesdropper is connected to all of them, and guesses that the first node to send it a ' +
    'message is the source. How often is it right?',
  recap: 'With 8 links per node, how often is the source identified?',
  options: ['1 time in 60', '1 time in 10', '3 times in 10', 'nearly always'],
  order: [3, 2, 1, 0],
  answer: 2,
}

export const entrance: Prediction = {
  id: 'privacy-entrance',
  question:
    'An attacker runs 8 of 40 relays and deanonymizes you if it controls both ends of a circuit. You build 60 circuits. Which is safer?',
  recap: 'Which is safer over 60 circuits?',
  options: ['a new entry relay for each circuit', 'the same entry relay for all circuits', 'it makes no difference'],
  answer: 1,
}
