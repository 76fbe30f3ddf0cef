/** Common misconceptions about this module's topics, and the slides and passages that correct them. */
import type { Claim } from '../course-module.ts'

export const claims: readonly Claim[] = [
  {
    claim: 'If two volunteers agree on a result, it’s correct.',
    verdict: 'only under a condition',
    instead: 'That only holds for random errors. Volunteers that share a bug agree on the same wrong result.',
    sources: ['boinc-adaptive'],
    slide: 'correlated-failures',
    says: 'diversity rather than more volunteers',
    passage: 'a bug gives the same wrong answer on every machine',
  },
  {
    claim: 'Federated learning is fully decentralized.',
    verdict: 'wrong',
    instead: 'A central aggregator selects the devices, averages their updates, and owns the model.',
    sources: ['mcmahan-2017'],
    slide: 'federated-model',
    says: 'The aggregator is a central server',
    passage: 'Only the data is decentralized',
  },
  {
    claim: 'One malicious device among many has little effect on a shared model.',
    verdict: 'wrong',
    instead: 'If the aggregator averages the updates, a single large update can replace the model.',
    sources: ['bagdasaryan-2020'],
    slide: 'median',
    says: 'one device in one round was enough',
    passage: 'That’s model poisoning',
  },
]
