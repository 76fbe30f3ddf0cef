/** The audience's predictions in this deck. The numbers match the demos that follow them. */
import type { Prediction } from '@peerlab/ui/components'

export const fanoutTwo: Prediction = {
  id: 'gossip-fanout-2',
  question: 'Each peer has eight neighbors and forwards a new rumor once, to two of them. There is no packet loss.',
  recap: 'In our small network, how many of 60 peers does fanout 2 reach?',
  options: ['all 60', 'about 54', 'about 30', 'fewer than 10'],
  answer: 1,
}

export const morePeers: Prediction = {
  id: 'gossip-scale',
  question: 'With 60 peers and a fanout of 3, a rumor reaches 95% in 0.23 s. How long does it take with 1,000 peers?',
  recap: 'How long does it take to reach 95% of 1,000 peers?',
  options: ['about 0.25 s', 'about 0.36 s', 'about 1 s', 'about 4 s'],
  answer: 1,
  estimate: { result: 0.36, unit: 'seconds' },
}

export const lastPeer: Prediction = {
  id: 'gossip-pull',
  question: '100 peers act in rounds. In each round, every peer can contact one neighbor.',
  options: ['push: send the rumor', 'pull: request it', 'push-pull: do both', 'all the same'],
  order: [2, 0, 1, 3],
  answer: 2,
}

export const repair: Prediction = {
  id: 'gossip-repair',
  question:
    'With fanout 2 and 20% packet loss, push reaches 45 of 60. Then each peer announces its IDs to one neighbor per round, for eight rounds.',
  options: ['still about 45', 'about 52', 'all 60'],
  answer: 2,
}
