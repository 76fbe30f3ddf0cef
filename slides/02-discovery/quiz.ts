/** Two warm-up questions and five review questions. The last two review module 1. */
import type { QuizQuestion } from '@peerlab/ui/components'

export const priorKnowledge: readonly QuizQuestion[] = [
  {
    question:
      'You move a bootnode to a new IP address and update its DNS record, whose TTL is one hour. When do clients stop dialing the old address?',
    options: [{ text: 'Immediately' }, { text: 'Within an hour' }, { text: 'Some never do', right: true }],
    because: 'The TTL only limits DNS caches. A client that saved the IP address never looks it up again.',
  },
  {
    question: 'Your UDP health check to a peer times out after 500 ms. What can you conclude?',
    options: [
      { text: 'Nothing certain about the peer', right: true },
      { text: 'The peer is down' },
      { text: 'The peer is down or overloaded' },
    ],
    because: 'Either packet may be lost or late. A dead node, a slow node, and a lossy path all look the same.',
  },
]

export const review: readonly QuizQuestion[] = [
  {
    needs: ['bootnode-crash'],
    question: 'The only bootnode has crashed. Which nodes are affected?',
    options: [
      { text: 'All of them' },
      { text: 'Nodes that are starting for the first time', right: true },
      { text: 'Nodes that already have four connections' },
    ],
    because: 'Connected nodes already have each other’s addresses. A new node has only the bootnode’s.',
  },
  {
    needs: ['address-book'],
    question: 'You have 60 addresses. Which should you share to keep fake ones from spreading?',
    options: [
      { text: 'Only the ones that have responded to you', right: true },
      { text: 'All 60' },
      { text: 'Only the 8 most recent' },
    ],
    order: [2, 1, 0],
    because: 'An unverified address could be fake. A response proves that there is at least a real node there.',
  },
  {
    needs: ['enr'],
    question: 'An ENR is signed by the node that it describes. What does the signature prevent?',
    options: [
      { text: 'An attacker running a thousand nodes' },
      { text: 'The node going offline' },
      { text: 'Another node changing the address in it', right: true },
    ],
    because:
      'A signature proves which key wrote the record. Keys are free, so one attacker can sign a thousand records.',
  },
  {
    from: 1,
    question: 'When does a peer-to-peer download avoid a bottleneck at the server?',
    options: [
      { text: 'Always, by definition' },
      { text: 'When the peers upload too', right: true },
      { text: 'When the server is fast' },
    ],
    because: 'If no peer uploads, every copy comes from the server, just as in a client-server system.',
  },
  {
    from: 1,
    question: 'If the peers store the files, what is a directory server for?',
    options: [
      { text: 'Finding out which peer has which file', right: true },
      { text: 'Keeping a backup of each file' },
      { text: 'Relaying the files' },
    ],
    because:
      'Searches go to the directory, and files travel directly between peers. If the directory fails, search stops working.',
  },
]
