/** Two warm-up questions, followed by five review questions. */
import type { QuizQuestion } from '@peerlab/ui/components'

export const priorKnowledge: readonly QuizQuestion[] = [
  {
    question: 'Two titles differ by one letter. How much do their SHA-256 hashes have in common?',
    options: [
      { text: 'Almost everything: one byte differs' },
      { text: 'Nothing useful', right: true },
      { text: 'The first half' },
    ],
    order: [1, 0, 2],
    because:
      'Changing one letter changes the whole hash. Hashes show whether two inputs are equal, not how similar they are.',
  },
  {
    question: 'A song is on 10 of 1,000 nodes. On average, how many random nodes must you query to find it?',
    options: [{ text: 'About 10' }, { text: 'About 100', right: true }, { text: 'About 500' }],
    because: 'Each query succeeds with a probability of 1 in 100, so the first hit takes about 100 queries.',
  },
]

export const review: readonly QuizQuestion[] = [
  {
    needs: ['more-neighbors'],
    question: 'Every node gets eight neighbors instead of four. What changes for a flood with no TTL?',
    options: [
      { text: 'It finds more' },
      { text: 'It finds the same results, with more duplicates', right: true },
      { text: 'It needs fewer messages' },
    ],
    order: [0, 2, 1],
    because: 'The flood already reached every node, so the extra links only carry duplicate queries.',
  },
  {
    needs: ['square-root-replication'],
    question: 'One song is 100 times as popular as another. How many times as many replicas should it have?',
    options: [{ text: 'The same number' }, { text: '10 times', right: true }, { text: '100 times' }],
    because: 'Square-root replication minimizes the number of probes, and the square root of 100 is 10.',
  },
  {
    needs: ['exact-match'],
    question: 'You search for a torrent with a typo in the title. What can BitTorrent’s DHT do for you?',
    options: [
      { text: 'Find similar titles' },
      { text: 'Nothing: its keys are hashes', right: true },
      { text: 'Query its neighbors for the title' },
    ],
    order: [1, 0, 2],
    because: 'Websites and indexers map keywords to an infohash. The DHT only maps an infohash to peers.',
  },
  {
    from: 1,
    question: 'A court shuts down Napster’s index. What is lost?',
    options: [
      { text: 'The songs' },
      { text: 'The ability to find them', right: true },
      { text: 'The connections between users' },
    ],
    order: [0, 2, 1],
    because: 'The songs were stored on users’ computers, but only the index recorded who had each one.',
  },
  {
    from: 6,
    question: 'A DHT grows from 1,000 to 100,000 nodes. What does a lookup cost now?',
    options: [
      { text: 'A hundred times as much' },
      { text: 'One or two more hops', right: true },
      { text: 'Ten times as much' },
    ],
    order: [1, 0, 2],
    because: 'Each hop cuts the remaining distance to the key by a large factor, so the cost grows logarithmically.',
  },
]
