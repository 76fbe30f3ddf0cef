/** This deck's quizzes: two questions on prerequisites, three on this module, and two on earlier modules. */
import type { QuizQuestion } from '@peerlab/ui/components'

export const priorKnowledge: readonly QuizQuestion[] = [
  {
    question: 'You know a file’s SHA-256 hash, and a stranger sends you the file. What can you verify?',
    options: [
      { text: 'Whether the stranger is honest' },
      { text: 'Whether you received exactly the right bytes', right: true },
      { text: 'Whether the file is new' },
    ],
    order: [1, 0, 2],
    because: 'Any other bytes would have a different hash, so it doesn’t matter who sends the file.',
  },
  {
    question:
      'You have copies on two disks, and each is independently offline 10% of the time. How often are both offline?',
    options: [{ text: '20% of the time' }, { text: '5% of the time' }, { text: '1% of the time', right: true }],
    because: 'Both disks have to be offline at the same time, which is 10% of 10%.',
  },
]

export const review: readonly QuizQuestion[] = [
  {
    needs: ['provider-records'],
    question: 'The DHT returns a provider record for your page. What do you know?',
    options: [
      { text: 'That the provider had it when the record was published', right: true },
      { text: 'That 20 nodes have a copy' },
      { text: 'That the page will be available for 48 hours' },
    ],
    because: 'A provider record only shows who had the page. It can outlive the provider by up to 48 hours.',
  },
  {
    needs: ['eager-repair'],
    question: 'With a 20-of-40 erasure code, how much traffic does it take to replace one lost piece?',
    options: [{ text: 'One piece' }, { text: 'Two pieces' }, { text: 'The whole file, plus one piece', right: true }],
    because:
      'Rebuilding a piece requires the whole file, which takes 20 pieces. That’s why lazy repair rebuilds many at once.',
  },
  {
    needs: ['matching-results'],
    question: 'Which error does a quorum of two miss?',
    options: [
      { text: 'A bit flip on one computer' },
      { text: 'A bug that many computers share', right: true },
      { text: 'A volunteer that makes up results' },
    ],
    because: 'Comparing results only finds differences, and a shared bug produces the same wrong result everywhere.',
  },
  {
    from: 4,
    question: 'A network has churn but no repair. What happens to files with three replicas?',
    options: [
      { text: 'They’re lost one by one', right: true },
      { text: 'They survive, because three is a majority' },
      { text: 'They survive, because nodes come back' },
    ],
    because: 'Every replica is eventually lost. Without repair, adding replicas only delays that.',
  },
  {
    from: 5,
    question: 'The median is robust while fewer than half of the devices are malicious. Who could control half?',
    options: [
      { text: 'Only an attacker with millions of phones' },
      { text: 'Anyone, if identities are free', right: true },
      { text: 'No one' },
    ],
    because: 'One computer can pose as a thousand devices, which is a Sybil attack.',
  },
]
