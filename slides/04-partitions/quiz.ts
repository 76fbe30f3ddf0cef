/** This deck's quizzes: two warm-up questions, and six review questions on this module and earlier ones. */
import type { QuizQuestion } from '@peerlab/ui/components'

export const priorKnowledge: readonly QuizQuestion[] = [
  {
    question:
      'Your indexer only reads from a WebSocket, with no pings or keepalives. A firewall starts dropping its packets. What does the indexer see?',
    options: [
      { text: 'An open, silent connection, indefinitely', right: true },
      { text: 'ECONNRESET within seconds' },
      { text: 'A timeout after about 15 minutes' },
    ],
    because: 'TCP times out only on data that it sent. To a reader, a partition looks like a quiet chain.',
  },
  {
    question:
      'You have a snapshot’s SHA-256 hash from a source that you trust. The official mirror is down. Where can you safely download it?',
    options: [
      { text: 'Any mirror with valid TLS' },
      { text: 'Only mirrors that sign it' },
      { text: 'Anywhere, even over plain HTTP', right: true },
    ],
    because: 'Hash the download and compare. TLS and signatures identify the sender, which no longer matters.',
  },
]

export const review: readonly QuizQuestion[] = [
  {
    needs: ['double-spend'],
    question: 'Both sides of a partition sold the last ticket. A CRDT merge keeps every write. What’s the result?',
    options: [
      { text: 'Two sales for one ticket', right: true },
      { text: 'The earlier sale' },
      { text: 'The larger side’s sale' },
    ],
    because: 'The merge keeps both writes. Enforcing a limit of one ticket requires coordination.',
  },
  {
    needs: ['cap-choice'],
    question: 'What does Gilbert and Lynch’s CAP theorem say?',
    options: [
      { text: 'Even without a partition, a system can’t be consistent and available' },
      { text: 'During a partition, some requests get no response or a wrong one', right: true },
      { text: 'Large systems are never consistent' },
    ],
    because: 'It applies only during a partition. Otherwise, a system can be both consistent and available.',
  },
  {
    needs: ['last-piece'],
    question: '100 peers each have half of a file. Can they complete it?',
    options: [
      { text: 'Yes, if every piece is on some peer', right: true },
      { text: 'Only if one of them has the whole file' },
      { text: 'No, half isn’t enough' },
    ],
    because: 'What matters is the union of their pieces. A full copy is sufficient but not necessary.',
  },
  {
    needs: ['erasure-coding'],
    question: 'Peers are online half of the time. Which is more available: two replicas, or any 16 of 32 fragments?',
    options: [{ text: 'Two replicas', right: true }, { text: 'Fragments' }, { text: 'They’re equally available' }],
    order: [1, 2, 0],
    because:
      'Replicas give 75%, and fragments 57%. At twice the file’s size, this code wins only above about 55% uptime.',
  },
  {
    from: 3,
    question: 'Push gossip forwards each message once. Why isn’t that enough after a partition?',
    options: [
      { text: 'Push gossip is too slow' },
      { text: 'No node resends the old messages', right: true },
      { text: 'The other side rejects old messages' },
    ],
    order: [0, 2, 1],
    because:
      'Push gossip forwards only new messages. To recover old ones, peers have to pull or compare, which is anti-entropy.',
  },
  {
    from: 2,
    question: 'After a partition, your address book has 50 peers. What do you know about them?',
    options: [
      { text: 'They’re all online' },
      { text: 'The verified ones were once online', right: true },
      { text: 'They’re all offline' },
    ],
    because:
      'A verified address responded once, and an unverified one may be fake. Only a new response shows who’s online.',
  },
]
