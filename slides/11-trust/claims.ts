/** Common misconceptions about this module's topics, and the slides and passages that correct them. */
import type { Claim } from '../course-module.ts'

export const claims: readonly Claim[] = [
  {
    claim: 'Peers can compute reputations without any central authority.',
    verdict: 'only under a condition',
    instead: 'Only if peers don’t collude. To resist a clique, EigenTrust needs an agreed list of pre-trusted peers.',
    sources: ['kamvar-2003'],
    slide: 'pre-trusted-peers',
    says: 'To resist collusion, EigenTrust needs an agreed list of pre-trusted peers',
    passage: 'The party that writes the list is a central authority',
  },
  {
    claim: 'A valid signature means that the data is current.',
    verdict: 'wrong',
    instead: 'A signature only proves who signed. An old version’s signature stays valid forever.',
    sources: ['bep-44'],
    slide: 'replay-attack',
    says: 'A signature proves who, not when',
    passage: 'freshness, is one that no signature provides',
  },
  {
    claim: 'A hash proves that a file is genuine.',
    verdict: 'only under a condition',
    instead: 'It only proves that the bytes match the hash. You still need a trusted source for the hash itself.',
    sources: ['liang-2005'],
    slide: 'three-properties',
    says: 'Decoys have valid hashes too',
    passage: 'A decoy has a perfectly valid hash',
  },
  {
    claim: 'On an encrypted connection, nobody in between can read your messages.',
    verdict: 'only under a condition',
    instead:
      'Only the two key holders can read them, but without authentication, the other key holder may be an attacker.',
    sources: ['libp2p-noise'],
    slide: 'man-in-the-middle',
    says: 'No cipher is broken',
    passage: 'Both ends are securely connected, to you',
  },
]
