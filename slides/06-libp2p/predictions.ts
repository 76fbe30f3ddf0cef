/** The audience predictions in this deck. The answers come from the demos that follow them. */
import type { Prediction } from '@peerlab/ui/components'

export const withoutPeerId: Prediction = {
  id: 'libp2p-without-peer-id',
  question: 'Bob’s address is missing its last component, /p2p/12D3KooWBob. Which dials fail?',
  options: ['all of them', 'none, and everything is fine', 'none, but any peer could answer'],
  answer: 2,
}

export const firstByte: Prediction = {
  id: 'libp2p-first-byte',
  question: 'A round trip takes 200 ms. Over TCP with Noise, when can the application send its first byte?',
  options: ['after 200 ms', 'after 400 ms', 'after 600 ms', 'after 1,200 ms'],
  answer: 2,
}

export const oneLostPacket: Prediction = {
  id: 'libp2p-lost-packet',
  question: 'Five streams share one TCP connection, and one stream loses a packet. How many streams have to wait?',
  options: ['none', 'one', 'all five'],
  order: [2, 1, 0],
  answer: 2,
}

export const moreIds: Prediction = {
  id: 'libp2p-more-peers',
  question: 'Among 100 peers, a lookup takes 1.6 hops on average. How many does it take among 10,000?',
  recap: 'How long is a lookup among 10,000 peers?',
  options: ['about 1.6 hops', 'about 3 hops', 'about 16 hops', 'about 160 hops'],
  answer: 1,
}
