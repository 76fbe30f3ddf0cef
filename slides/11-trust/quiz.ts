/** This deck's quiz: two questions on prerequisites, three on this module, and two on earlier modules. */
import type { QuizQuestion } from '@peerlab/ui/components'

export const priorKnowledge: readonly QuizQuestion[] = [
  {
    question: 'Your browser shows a secure connection to your bank. Who vouched for the bank’s public key?',
    options: [
      { text: 'The bank’s server' },
      { text: 'A certificate authority that the browser trusts', right: true },
      { text: 'The bank’s other customers' },
    ],
    order: [1, 0, 2],
    because:
      'The server sends a certificate, which the browser accepts because an authority in its trust store signed it.',
  },
  {
    question: 'You download a file, and its SHA-256 hash matches the one you were given. What do you know?',
    options: [
      { text: 'That the file is harmless' },
      { text: 'Who made the file' },
      { text: 'That the bytes match the hash', right: true },
    ],
    because: 'A hash identifies bytes. Whether they’re the right bytes depends on who gave you the hash.',
  },
]

export const review: readonly QuizQuestion[] = [
  {
    needs: ['three-properties'],
    question: 'You receive version 7 of a record with a valid signature. What do you know?',
    options: [
      { text: 'That 7 is the latest version' },
      { text: 'That the owner signed version 7 at some point', right: true },
      { text: 'That the node that sent it is honest' },
    ],
    because: 'An old version’s signature stays valid. Query several nodes and pick the highest sequence number.',
  },
  {
    needs: ['pre-trusted-peers'],
    question: 'In EigenTrust, a clique’s members trust only each other. What limits the trust that they accumulate?',
    options: [
      { text: 'More honest peers' },
      { text: 'More rounds' },
      { text: 'Returning some trust to pre-trusted peers each round', right: true },
    ],
    because: 'Otherwise, trust flows into the clique and never leaves, however small the flow is.',
  },
  {
    needs: ['self-certifying-names'],
    question: 'Both ends see “encrypted”, but a router reads every word. How can they detect it?',
    options: [
      { text: 'They compare safety numbers over a different channel', right: true },
      { text: 'They use longer keys' },
      { text: 'They encrypt twice over the same connection' },
    ],
    because:
      'Each end shares a different key with the router, so the numbers differ. The router would get longer keys too.',
  },
  {
    from: 5,
    question: 'A thousand peers give you the same answer. How many people does that represent?',
    options: [{ text: 'A thousand' }, { text: 'More than half of them' }, { text: 'At least one', right: true }],
    because: 'In a Sybil attack, one person runs all of them. Voting only works if each vote has a cost.',
  },
  {
    from: 6,
    question: 'What is the peer ID at the end of a multiaddr for?',
    options: [
      { text: 'It identifies the peer’s country' },
      { text: 'It lets the dialer authenticate the remote peer', right: true },
      { text: 'It makes the connection faster' },
    ],
    because:
      'A peer ID is derived from a public key, so a peer with a different key can’t impersonate the one you dialed.',
  },
]
