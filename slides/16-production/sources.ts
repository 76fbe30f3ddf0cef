/** The sources that this deck cites. */
import type { Sources } from '../course-module.ts'

export const sources: Sources = {
  'consensus-validator': {
    name: 'validator.md',
    group: 'Ethereum',
    about: 'duties, deadlines',
    title: 'Phase 0: honest validator, ethereum/consensus-specs',
    url: 'https://github.com/ethereum/consensus-specs/blob/a08d8a6e2b45f0b8c0d379abc15583427c643689/specs/phase0/validator.md#beacon-chain-responsibilities',
  },
  'consensus-das': {
    name: 'das-core.md',
    group: 'Ethereum',
    about: 'columns',
    title: 'Fulu: data availability sampling core, ethereum/consensus-specs',
    url: 'https://github.com/ethereum/consensus-specs/blob/a08d8a6e2b45f0b8c0d379abc15583427c643689/specs/fulu/das-core.md#custody-sampling',
  },
  'consensus-gloas': {
    name: 'Gloas validator.md',
    group: 'Ethereum',
    about: 'deadlines',
    title: 'Gloas: honest validator, ethereum/consensus-specs',
    url: 'https://github.com/ethereum/consensus-specs/blob/96c24f0bf94be8d38c7e116b8fa94e05d41c4e95/specs/gloas/validator.md#time-parameters',
  },
  'consensus-config': {
    name: 'mainnet.yaml',
    group: 'Ethereum',
    about: 'fork dates',
    title: 'The mainnet configuration, ethereum/consensus-specs',
    url: 'https://github.com/ethereum/consensus-specs/blob/96c24f0bf94be8d38c7e116b8fa94e05d41c4e95/configs/mainnet.yaml#L55-L60',
  },
  'eip-7732': {
    name: 'EIP-7732',
    group: 'Ethereum',
    about: 'payloads, bids',
    title: 'Enshrined proposer-builder separation',
    url: 'https://eips.ethereum.org/EIPS/eip-7732',
  },
  'mev-boost': {
    name: 'MEV-Boost',
    group: 'Ethereum',
    about: 'builders, relays',
    title: 'How does MEV-Boost work?, flashbots/mev-boost',
    url: 'https://github.com/flashbots/mev-boost/blob/4035cb3c8c8f9b0118a0170049203f0167c604a0/README.md#how-does-mev-boost-work',
  },
  'timing-games': {
    name: 'Timing games',
    group: 'Papers',
    about: 'late blocks',
    title: 'Timing games: implications and possible mitigations, ethresear.ch',
    url: 'https://ethresear.ch/t/timing-games-implications-and-possible-mitigations/17612',
  },
  'gossipsub-shadow': {
    name: 'Gossipsub v2.0 study',
    group: 'Papers',
    about: 'large messages',
    title: 'Doubling the blob count with Gossipsub v2.0, ethresear.ch',
    url: 'https://ethresear.ch/t/doubling-the-blob-count-with-gossipsub-v2-0/21893',
  },
  'eip-7870': {
    name: 'EIP-7870',
    group: 'Ethereum',
    about: 'home bandwidth',
    title: 'Hardware and bandwidth recommendations',
    url: 'https://eips.ethereum.org/EIPS/eip-7870',
  },
  'ethpandaops-2026': {
    name: 'ethPandaOps 2026',
    group: 'Papers',
    about: 'block arrival',
    title: 'Block size vs. propagation on mainnet',
    url: 'https://investigations.ethpandaops.io/2026-05/block-size-vs-propagation',
  },
  'probelab-idontwant': {
    name: 'ProbeLab 2025',
    group: 'Papers',
    about: 'duplicates',
    title: 'Impact of IDONTWANT in the number of duplicates, ethresear.ch',
    url: 'https://ethresear.ch/t/impact-of-idontwant-in-the-number-of-duplicates/22652',
  },
  'vac-idontwant': {
    name: 'Vac 2024',
    group: 'Papers',
    about: 'IDONTWANT',
    title: 'Libp2p GossipSub IDONTWANT message performance impact',
    url: 'https://vac.dev/rlog/gsub-idontwant-perf-eval',
  },
  'sre-monitoring': {
    name: 'SRE book, chapter 6',
    group: 'Papers',
    about: 'monitoring',
    title: 'Monitoring distributed systems, in Site Reliability Engineering',
    url: 'https://sre.google/sre-book/monitoring-distributed-systems/',
  },
  'sre-cascading': {
    name: 'SRE book, chapter 22',
    group: 'Papers',
    about: 'overload',
    title: 'Addressing cascading failures, in Site Reliability Engineering',
    url: 'https://sre.google/sre-book/addressing-cascading-failures/',
  },
  'gossipsub-topic-streams': {
    name: 'Topic streams',
    group: 'libp2p',
    about: 'head-of-line blocking',
    title: 'GossipSub: topic streams extension (proposal), libp2p/specs',
    url: 'https://github.com/libp2p/specs/pull/729',
  },
  'rust-libp2p-backpressure': {
    name: 'rust-libp2p 2024',
    group: 'libp2p',
    about: 'slow peers',
    title: 'GossipSub: introduce backpressure, libp2p/rust-libp2p',
    url: 'https://github.com/libp2p/rust-libp2p/pull/5595',
  },
  'prysm-postmortems': {
    name: 'Prysm post-mortems',
    group: 'Ethereum',
    about: 'expensive messages',
    title: 'Mainnet postmortems, in the Prysm documentation',
    url:
      'https://github.com/OffchainLabs/prysm-documentation/blob/d84dba76080de44daf2c4ff49545f82aa1659d5e/' +
      'docs/misc/mainnet-postmortems.md#mainnet-incident-reports',
  },
  'polkadot-overview': {
    name: 'Parachain host guide',
    group: 'Systems',
    about: 'backing, approval',
    title: 'Protocol overview, in the Polkadot parachain host implementers’ guide',
    url:
      'https://github.com/paritytech/polkadot-sdk/blob/b3f7f01cbb925e354a37bd0994923ce32c8a8b0e/' +
      'polkadot/roadmap/implementers-guide/src/protocol-overview.md#protocol-overview',
  },
  'polkadot-erasure': {
    name: 'polkadot-erasure-coding',
    group: 'Systems',
    about: 'chunks',
    title: 'The polkadot-erasure-coding crate',
    url: 'https://docs.rs/polkadot-erasure-coding',
  },
}
