/** Common misconceptions about denial of service, and the slides and passages that correct them. */
import type { Claim } from '../course-module.ts'

export const claims: readonly Claim[] = [
  {
    claim: 'A peer-to-peer network is hard to overload.',
    verdict: 'only under a condition',
    instead:
      "The network as a whole is, as long as it doesn't depend on any one peer. But each node is as easy to overload as a server.",
    sources: ['rfc-4732'],
    slide: 'network-vs-node',
    says: "That's true of the network as a whole, but not of any single node",
    passage: 'each node is as easy to overload as any server',
  },
  {
    claim: 'A denial-of-service attack needs a lot of traffic.',
    verdict: 'wrong',
    instead: 'It only has to exhaust one scarce resource. Even an idle peer can occupy a connection slot.',
    sources: ['rfc-4732'],
    slide: 'slowloris',
    says: "This attack doesn't need a flood",
    passage: 'the attacker ends up holding all 20 slots',
  },
  {
    claim: 'The connection manager protects a go-libp2p node against attacks.',
    verdict: 'wrong',
    instead: "It's designed for normal churn. The resource manager is what enforces hard limits.",
    sources: ['ghsa-j7qp'],
    slide: 'connection-manager',
    says: 'designed for normal churn',
    passage: 'It’s meant for ordinary churn',
  },
  {
    claim: 'The GossipSub specification tells you which score weights to use.',
    verdict: 'wrong',
    instead: 'It defines the score function and the sign of each weight, but each application chooses its own values.',
    sources: ['gossipsub-1.1'],
    slide: 'gossipsub-scores',
    says: 'The specification has no default weights',
    passage: 'leaves the weights to each application',
  },
  {
    claim: 'Bitcoin Core adds up points for misbehavior and bans a peer at 100.',
    verdict: 'outdated',
    instead:
      'That score was removed in 2024. Any misbehavior now gets a peer disconnected and discouraged immediately.',
    sources: ['bitcoin-29575'],
    slide: 'score-decay',
    says: 'Bitcoin Core removed its misbehavior score',
    passage: 'It used to keep a misbehavior score',
  },
]
