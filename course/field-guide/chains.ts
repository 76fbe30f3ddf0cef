import type { System } from './system.ts'

/** Blockchains and other systems that rely on a shared ledger. */
export const chains: readonly System[] = [
  {
    id: 'bitcoin',
    name: 'Bitcoin',
    years: 'since 2009',
    finds: 'A new node gets its first addresses from hard-coded DNS seeds, and then learns more from its peers.',
    moves:
      'Nodes validate blocks and transactions before relaying them, but may forward a compact block before checking its transactions.',
    center: 'A running node needs no central service. A handful of volunteers operate the DNS seeds.',
    taught:
      'Nodes that don’t trust each other can share a ledger if blocks are expensive to produce and cheap to verify.',
    status: { text: 'Active. Bitcoin Core 32.0 has been released.', month: '2026-12' },
    sources: [
      { name: 'Nakamoto 2008', url: 'https://bitcoin.org/bitcoin.pdf' },
      {
        name: 'BIP 152',
        url: 'https://github.com/bitcoin/bips/blob/097f455fdaf505b7ed6d60be9332cd9f3d9625e3/bip-0152.mediawiki#intended-protocol-flow',
      },
      {
        name: 'Bitcoin Core, seeds',
        url: 'https://github.com/bitcoin/bitcoin/blob/0022c847165dfc7e3f984f3769abd480e4d5dab2/contrib/seeds/README.md#seeds',
      },
      {
        name: 'Bitcoin Core 32.0',
        url: 'https://bitcoincore.org/en/releases/32.0/',
      },
    ],
    run: {
      scenario: 'block-propagation',
      seed: 7,
      parameters: { relay: 'compact', blockSize: 1500, interval: 600_000, duration: 86_400_000 },
    },
    shows: 'Over one day with a compact block every ten minutes, almost no blocks go stale.',
  },
  {
    id: 'ethereum',
    name: 'Ethereum',
    years: 'since 2015',
    finds:
      'The execution and consensus layers each use a DHT of signed node records (ENRs). Clients ship with a list of bootnodes.',
    moves: 'GossipSub broadcasts blocks, attestations, and data columns on separate topics.',
    center:
      'A running node needs no central service. The client teams and the Ethereum Foundation operate the bootnodes.',
    taught: 'Independently developed clients can interoperate if the specification comes with tests.',
    status: { text: 'Active. A new version of the specification was released in July 2026.', month: '2026-07' },
    sources: [
      {
        name: 'consensus-specs',
        url: 'https://github.com/ethereum/consensus-specs/blob/a08d8a6e2b45f0b8c0d379abc15583427c643689/specs/phase0/p2p-interface.md#topics-and-messages',
      },
      {
        name: 'Ethereum node records',
        url: 'https://github.com/ethereum/devp2p/blob/51dc101fddd52b5d90e59a2d695a92e4d600cfaf/enr.md#record-structure',
      },
      {
        name: 'Mainnet bootnodes',
        url: 'https://github.com/eth-clients/mainnet/blob/4074967c0d85ccf0b87cccc3f47e60861d6c59e2/metadata/bootstrap_nodes.yaml#L22',
      },
    ],
    run: { scenario: 'ethereum-slot', seed: 6, parameters: { publishAt: 3400 } },
    shows:
      'A block and its columns race the Fulu fork’s four-second deadline, and the validators that aren’t ready miss their vote.',
  },
  {
    id: 'hyperledger-fabric',
    name: 'Hyperledger Fabric',
    years: 'since 2017',
    finds: 'The network is permissioned: each member needs a certificate issued by its organization.',
    moves:
      'Peers execute a transaction and sign the result. An ordering service then batches transactions into blocks, which every peer validates.',
    center: 'The ordering service and the certificate authorities.',
    taught:
      'With known members, voting among a few nodes can replace mining. Through version 2, ordering tolerated crashes but not Byzantine faults.',
    status: { text: 'Active. Version 3.1.5 was released in June 2026.', month: '2026-06' },
    sources: [
      {
        name: 'Fabric, what’s new',
        url: 'https://github.com/hyperledger/fabric/blob/v3.1.5/docs/source/whatsnew.rst?plain=1#L50',
      },
      { name: 'Fabric 3.1.5', url: 'https://github.com/hyperledger/fabric/releases/tag/v3.1.5' },
    ],
    run: { scenario: 'byzantine', seed: 7, parameters: {} },
    shows: 'Three of four orderers reach consensus even though the leader equivocates.',
  },
  {
    id: 'openbazaar',
    name: 'OpenBazaar',
    years: '2016–2021',
    finds: 'Vendors publish listings on a separate IPFS network, and third-party search engines index them.',
    moves:
      'Buyers and vendors trade directly. Payments go into a 2-of-3 multisig escrow, and a moderator holds the third key.',
    center: 'Seed nodes, search, and wallet services, all funded by the company behind the project.',
    taught:
      'A marketplace can work without an intermediary, but this one had too few users to fund its remaining infrastructure.',
    status: { text: 'Shut down. The last server release was in December 2020.', month: '2021-03' },
    sources: [
      { name: 'openbazaar-go', url: 'https://github.com/OpenBazaar/openbazaar-go' },
      { name: 'CryptoLydian', url: 'https://cryptolydian.com/openbazaar-needs-100k-to-avoid-closure/' },
    ],
    run: { scenario: 'escrow', seed: 7, parameters: {} },
    shows: 'The moderator’s key matters only when the buyer and seller disagree.',
  },
]
