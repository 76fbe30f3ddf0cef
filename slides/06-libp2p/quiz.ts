/** Two warm-up questions, followed by a review with four questions on this module and two on earlier ones. */
import type { QuizQuestion } from '@peerlab/ui/components'

export const priorKnowledge: readonly QuizQuestion[] = [
  {
    question:
      'Your client reads a large response over TCP. Segment 3 of 100 is lost, and all the others arrive. What can it read before the retransmission?',
    options: [
      { text: 'Segments 1 and 2', right: true },
      { text: 'Everything except segment 3' },
      { text: 'Nothing until all 100 arrive' },
    ],
    because: 'TCP delivers bytes in order, so the kernel holds back 97 segments that it already has.',
  },
  {
    question:
      'A new connection presents your validator’s public key and a valid signature over “hello”. Is it your validator?',
    options: [
      { text: 'Yes, signatures can’t be forged' },
      { text: 'Yes, if the IP address matches' },
      { text: 'Not necessarily', right: true },
    ],
    because:
      'Anyone who has seen that signature can replay it. A handshake must sign something that is unique to this connection.',
  },
]

export const review: readonly QuizQuestion[] = [
  {
    needs: ['browser-transports'],
    question: 'Why can’t a browser dial /ip4/198.51.100.7/tcp/4001/p2p/12D3KooWBob?',
    options: [
      { text: 'It doesn’t know Bob’s peer ID' },
      { text: 'Web pages can’t open raw TCP connections', right: true },
      { text: 'It can’t resolve the DNS name' },
    ],
    because:
      'Each dialer supports its own set of transports. Browsers have secure WebSocket, WebRTC, and WebTransport.',
  },
  {
    needs: ['head-of-line-blocking'],
    question: 'Five streams run over QUIC, and one packet is lost. What happens?',
    options: [
      { text: 'One stream waits and four continue', right: true },
      { text: 'All five wait' },
      { text: 'The connection is closed' },
    ],
    because: 'QUIC orders each stream independently. With yamux over TCP, head-of-line blocking stalls every stream.',
  },
  {
    needs: ['lookup'],
    question: 'Who sends the second request of a Kademlia lookup?',
    options: [
      { text: 'The peer that received the first one' },
      { text: 'The same peer that sent the first one', right: true },
      { text: 'The peer closest to the key' },
    ],
    order: [0, 2, 1],
    because: 'In an iterative lookup, the requester queries every hop itself, so it can skip unresponsive peers.',
  },
  {
    needs: ['provider-records'],
    question: 'In IPFS, what do the 20 peers closest to a file’s key store?',
    options: [{ text: 'The file' }, { text: 'The file’s name' }, { text: 'Which peers have the file', right: true }],
    because:
      'They store provider records. The content stays with the providers and disappears when the last one leaves.',
  },
  {
    from: 2,
    question: 'The only bootnode goes down. Who notices?',
    options: [
      { text: 'Only nodes that join later', right: true },
      { text: 'Every node, immediately' },
      { text: 'No node, ever' },
    ],
    because: 'Existing peers already know each other, but a new node knows only the bootnode.',
  },
  {
    from: 5,
    question: 'What does it cost to create a thousand peer IDs?',
    options: [
      { text: 'A thousand signatures from other peers' },
      { text: 'Almost nothing, because keys are free', right: true },
      { text: 'A thousand computers' },
    ],
    because:
      'A peer ID proves that two messages came from the same key, but not that two keys belong to different people.',
  },
]

/** The book splits the review between the module's two chapters. */
export const kademliaReview = review.filter(({ needs }) =>
  needs?.some((id) => ['lookup', 'provider-records'].includes(id)),
)
export const libp2pReview = review.filter((question) => !kademliaReview.includes(question))
