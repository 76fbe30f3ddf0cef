/** Common misconceptions about this module's topics, and the slides and passages that correct them. */
import type { Claim } from '../course-module.ts'

export const claims: readonly Claim[] = [
  {
    claim: 'Using public keys as identities prevents Sybil attacks.',
    verdict: 'wrong',
    instead: 'A key proves that two messages have the same sender. Keys are free, so one attacker can have thousands.',
    sources: ['douceur-2002'],
    slide: 'sybil-attack',
    says: 'A key proves that two messages have the same sender',
    passage: 'A key doesn’t prove that two senders are different people',
  },
  {
    claim: 'Six confirmations make a payment safe.',
    verdict: 'only under a condition',
    instead:
      'They always cost proof of work, but an eclipsed store may be counting blocks that the network will discard.',
    sources: ['heilman-2015'],
    slide: 'confirmations',
    says: 'an eclipsed node can’t tell whether they’re on the network’s chain',
    passage: 'Confirmations cost proof of work even during an eclipse',
  },
  {
    claim: 'To isolate a node, an attacker must control the network around it or break into it.',
    verdict: 'wrong',
    instead: 'The attacker only needs to connect from enough netgroups and wait for a restart.',
    sources: ['heilman-2015'],
    slide: 'table-poisoning',
    says: "The attacker doesn't break into anything",
    passage: 'Dialing in takes over the tried table',
  },
]
