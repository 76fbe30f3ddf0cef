/** Two warm-up questions on prior knowledge, and five review questions on this module. */
import type { QuizQuestion } from '@peerlab/ui/components'

export const priorKnowledge: readonly QuizQuestion[] = [
  {
    question:
      'You must copy a 10 GB snapshot from one host to 20 others. Every host has a 1 Gbit/s link. How long do 20 parallel downloads take?',
    options: [{ text: 'About 80 seconds' }, { text: 'About 6 minutes' }, { text: 'About 27 minutes', right: true }],
    because: 'One copy takes 80 seconds, and the source’s uplink has to carry all 20.',
  },
  {
    question:
      'Your app fails over between three RPC providers, each with 99.9% uptime. All three run in one cloud region. What uptime can you count on?',
    options: [{ text: '99.9999999%' }, { text: 'About 99.9%', right: true }, { text: 'About 99.7%' }],
    because:
      'Failure probabilities multiply only if the failures are independent. One regional outage takes down all three.',
  },
]

export const review: readonly QuizQuestion[] = [
  {
    needs: ['targeted-attack'],
    question:
      'A network with four supernodes barely notices three random failures. What does that tell you about a targeted attack?',
    options: [
      { text: 'It will also survive an attack on three nodes' },
      { text: 'Nothing: an attacker chooses which nodes to kill', right: true },
      { text: 'Attacks behave like random failures on average' },
    ],
    because:
      'Random failures mostly hit ordinary nodes, but an attacker can identify the supernodes from their traffic.',
  },
  {
    needs: ['hook'],
    question: 'Napster’s server is down. Where is the music?',
    options: [
      { text: 'Gone with the server' },
      { text: 'Still on users’ computers, but impossible to find', right: true },
      { text: 'On the supernodes' },
    ],
    order: [1, 0, 2],
    because: 'The server held only the index. The files were always stored on users’ computers.',
  },
  {
    needs: ['distribution-time'],
    question:
      'A server at full capacity sends a file to 50 clients in 5 minutes. How long does it take for 100 clients?',
    options: [{ text: '5 minutes' }, { text: 'A little more than 5 minutes' }, { text: '10 minutes', right: true }],
    because: 'The same uplink has to carry twice as many copies. Throughput only grows if the peers upload too.',
  },
  {
    needs: ['swarm-throughput'],
    question: 'When is a swarm as slow as a server alone?',
    options: [
      { text: 'When it’s very large' },
      { text: 'When every peer is a free rider', right: true },
      { text: 'When pieces arrive out of order' },
    ],
    order: [1, 0, 2],
    because: 'If no peer uploads, the server has to send every piece to every peer.',
  },
  {
    needs: ['nearby-only'],
    question: 'What happens if every node in an overlay network connects only to its nearest peers?',
    options: [
      { text: 'You get the fastest possible overlay' },
      { text: 'The network partitions', right: true },
      { text: 'Nothing, because overlays ignore distance' },
    ],
    because:
      'Each region ends up with only internal links. A few random links are enough to keep the network connected.',
  },
]
