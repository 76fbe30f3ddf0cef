/** Common misconceptions about this module's topics, each with the slide that corrects it. */
import type { Claim } from '../course-module.ts'

export const claims: readonly Claim[] = [
  {
    claim: 'A peer-to-peer network can’t be taken down.',
    verdict: 'only under a condition',
    instead: 'It survives random failures, but if a few hubs have most of the links, removing them breaks it apart.',
    sources: ['albert-2000'],
    slide: 'hub-attack',
    says: 'A network that survives accidents may not survive an attack',
    passage: 'when the hubs go first',
  },
  {
    claim: 'No one is legally responsible for a decentralized system.',
    verdict: 'wrong',
    instead: 'Courts have found people liable for promoting, operating, or governing one.',
    sources: ['grokster-2005', 'brein-ziggo-2017', 'ooki-dao-2023'],
    slide: 'courts',
    says: 'promoting infringement is enough',
    passage: 'courts keep looking past the architecture',
  },
  {
    claim: 'Quantum computers will break all encryption.',
    verdict: 'wrong',
    instead: 'They threaten today’s signatures and key exchange, but not symmetric ciphers or hashes.',
    sources: ['valsorda-128', 'nist-pqc-faq'],
    slide: 'quantum-myths',
    says: 'AES and SHA-256 survive',
    passage: 'ciphers such as AES and hashes survive',
  },
  {
    claim: 'Quantum key distribution makes other cryptography unnecessary.',
    verdict: 'wrong',
    instead: 'It doesn’t authenticate the other end, so you still need signatures or pre-shared keys.',
    sources: ['ncsc-qkd'],
    slide: 'quantum-myths',
    says: 'It doesn’t authenticate the other end',
    passage: 'it doesn’t authenticate the other end',
  },
  {
    claim: 'In a DAO, all members decide together.',
    verdict: 'only under a condition',
    instead:
      'Votes are weighted by tokens, and in several large DAOs, less than 1% of the holders have 90% of the votes.',
    sources: ['chainalysis-2022'],
    slide: 'token-voting',
    says: 'less than 1% of the holders have 90% of the votes',
    passage: 'less than 1% of the holders had 90% of the votes',
  },
]
