import type { CourseModule } from '../course-module.ts'
import { claims } from './claims.ts'
import { glossary } from './glossary.ts'
import { sources } from './sources.ts'

export const production: CourseModule = {
  id: '16-production',
  title: 'Production networks',
  question: 'Every node is up, so why is the block late?',
  simulations: {
    'ethereum-slot': 'Who misses Fulu’s four-second attestation deadline?',
    'large-messages': 'What does it cost to gossip a large message?',
    'late-blocks': 'Why did blocks start arriving late?',
    'missed-votes': 'Why did the validators start missing their votes?',
    'node-restarts': 'Why does one gateway keep getting killed?',
    'slow-confirmations': 'Why do blocks take ever longer to confirm?',
    'finality-lag': 'Why is finality falling behind?',
    'slow-lookups': 'Why did lookups start taking seconds?',
    'on-call': 'Why did one edge node fall behind?',
  },
  claims,
  glossary,
  sources,
}
