import type { CourseModule } from '../course-module.ts'

export const election: CourseModule = {
  id: '18-election',
  title: 'Leader election',
  question: 'With no coordinator, who decides?',
  claims: [
    {
      claim: 'Electing a leader requires a coordinator to count the votes.',
      verdict: 'wrong',
      instead: 'If every node applies the same rule to the same numbers, they all choose the same leader.',
      sources: ['chang-roberts-1979'],
      slide: 'election',
      says: 'Each node compares two numbers.',
    },
  ],
  glossary: [
    { term: 'leader election', meaning: 'A protocol in which nodes agree on one of them to act as the coordinator.' },
  ],
  sources: {
    'chang-roberts-1979': {
      name: 'Chang and Roberts 1979',
      group: 'Papers',
      about: 'leader election in a ring',
      title:
        'An improved algorithm for decentralized extrema-finding in circular configurations of processes, CACM 22(5)',
      url: 'https://doi.org/10.1145/359104.359108',
    },
  },
}
