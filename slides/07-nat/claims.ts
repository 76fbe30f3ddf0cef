/** Common misconceptions about NAT traversal, and the slides and passages that correct them. */
import type { Claim } from '../course-module.ts'

export const claims: readonly Claim[] = [
  {
    claim: 'There are four types of NAT: full cone, restricted cone, port-restricted cone, and symmetric.',
    verdict: 'outdated',
    instead: 'Mapping and filtering are independent behaviors with three options each, so there are nine types.',
    sources: ['rfc-4787', 'rfc-5780'],
    slide: 'nat-types',
    says: 'They conflate mapping with filtering and leave five types unnamed.',
    passage: 'they blur two separate decisions',
  },
  {
    claim: 'STUN gets you through a NAT.',
    verdict: 'wrong',
    instead: "STUN only tells a host its public endpoint. It doesn't relay traffic or open the NAT to other peers.",
    sources: ['rfc-8489'],
    slide: 'stun',
    says: "STUN doesn't relay traffic, and it doesn't open your NAT to other peers.",
    passage: 'an address isn’t an invitation',
  },
  {
    claim: 'Hole punching works much worse over TCP than over UDP.',
    verdict: 'outdated',
    instead:
      "With DCUtR's synchronized timing, both succeed in about 70% of the attempts that reach the punching stage.",
    sources: ['trautwein-2025'],
    slide: 'field-results',
    says: "with DCUtR's timing, there's no difference",
    passage: 'TCP did as well as QUIC',
  },
  {
    claim: 'Behind carrier-grade NAT, hole punching is impossible.',
    verdict: 'wrong',
    instead:
      'It breaks port forwarding, but an outbound packet still creates a mapping in both NATs, so success depends on their mapping and filtering.',
    sources: ['rfc-6888'],
    slide: 'carrier-grade-nat',
    says: 'What it actually breaks is port forwarding.',
    passage: 'Carrier-grade NAT doesn’t rule out hole punching',
  },
  {
    claim: 'With IPv6, every peer is reachable.',
    verdict: 'only under a condition',
    instead: "IPv6 addresses are globally routable, but the router's firewall may still block inbound connections.",
    sources: ['rfc-6092'],
    slide: 'ipv6',
    says: 'So an IPv6 peer may still be unreachable.',
    passage: 'keep the filter as a firewall',
  },
]
