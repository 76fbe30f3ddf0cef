/** This deck's quizzes: two warm-up questions and five review questions. */
import type { QuizQuestion } from '@peerlab/ui/components'

export const priorKnowledge: readonly QuizQuestion[] = [
  {
    question:
      'A GossipSub node has 80 peers and a mesh degree of 8. It receives a new block. How many copies does it send?',
    options: [{ text: 'One' }, { text: 'About 7', right: true }, { text: '79' }],
    because: 'It forwards the block to its mesh, except for the peer that sent it. Other peers may get an IHAVE.',
  },
  {
    question: 'How long does it take to upload 1 MB at 25 Mbit/s?',
    options: [{ text: '0.04 s' }, { text: '0.32 s', right: true }, { text: '2.5 s' }],
    because: 'A megabyte is 8 megabits, and 8 divided by 25 is 0.32. That’s for a single copy.',
  },
]

export const review: readonly QuizQuestion[] = [
  {
    question:
      'A validator has the block after three seconds, but its last column arrives after five. What does it vote for?',
    options: [
      { text: 'Under Fulu, the new block' },
      { text: 'Under Fulu, the previous block', right: true },
      { text: 'Under Fulu, nothing' },
    ],
    order: [1, 0, 2],
    because:
      'Under Fulu, a block doesn’t count without its columns, and the vote is due at four seconds. From Gloas on, only the payload needs them.',
    needs: ['subnets'],
  },
  {
    question: 'Which duplicate can IDONTWANT prevent?',
    options: [
      { text: 'One that’s still in the sender’s queue', right: true },
      { text: 'One that’s already on the wire' },
      { text: 'Any duplicate' },
    ],
    order: [1, 2, 0],
    because: 'IDONTWANT races the duplicate. It wins only if it reaches the sender before the upload starts.',
    needs: ['idontwant'],
  },
  {
    question:
      'A node handles 100 messages per second, and receives 120 all day. You double its queue limit. What changes?',
    options: [
      { text: 'It stops dropping messages' },
      { text: 'Messages wait twice as long', right: true },
      { text: 'It handles more messages' },
    ],
    order: [0, 2, 1],
    because: 'The bigger queue fills up too. The node then drops as many messages as before, and the rest wait longer.',
    needs: ['overload-patterns'],
  },
  {
    from: 3,
    question: 'A block misses a node’s mesh entirely. How can the node still get it?',
    options: [
      { text: 'A peer sends IHAVE, and the node replies with IWANT', right: true },
      { text: 'The proposer resends it' },
      { text: 'It can’t' },
    ],
    because:
      'Lazy push repairs gaps in the mesh, but it waits for a heartbeat, which is slow next to a deadline of a few seconds.',
  },
  {
    from: 8,
    question:
      'One message type is valid but takes 1,000 times more CPU than the others. Does a limit on messages per second protect you?',
    options: [
      { text: 'Yes' },
      { text: 'Only if each message is charged for its cost', right: true },
      { text: 'Only if messages are signed' },
    ],
    because:
      'A limit has to count the resource that runs out. A few expensive messages stay far below a limit on the count.',
  },
]
