/** The sources that this deck cites. */
import type { Sources } from '../course-module.ts'

export const sources: Sources = {
  'douceur-2002': {
    name: 'Douceur 2002',
    group: 'Papers',
    about: 'Sybil attack',
    title: 'The Sybil attack, IPTPS',
    url: 'https://doi.org/10.1007/3-540-45748-8_24',
  },
  'eyal-2014': {
    name: 'Eyal, Sirer 2014',
    group: 'Papers',
    about: 'selfish mining',
    title: 'Majority is not enough: Bitcoin mining is vulnerable, Financial Cryptography',
    url: 'https://arxiv.org/abs/1311.0243',
  },
  'heilman-2015': {
    name: 'Heilman et al. 2015',
    group: 'Papers',
    about: 'eclipse, Bitcoin',
    title: 'Eclipse attacks on Bitcoin’s peer-to-peer network, USENIX Security',
    url: 'https://eprint.iacr.org/2015/263',
  },
  'marcus-2018': {
    name: 'Marcus et al. 2018',
    group: 'Papers',
    about: 'eclipse, Ethereum',
    title: 'Low-resource eclipse attacks on Ethereum’s peer-to-peer network',
    url: 'https://eprint.iacr.org/2018/236',
  },
  'shi-2026': {
    name: 'Shi et al. 2026',
    group: 'Papers',
    about: 'eclipse, Ethereum',
    title: 'Eclipse attacks on Ethereum’s peer-to-peer network, WWW',
    url: 'https://arxiv.org/abs/2601.16560',
  },
  'bitcoin-core-addrman': {
    name: 'Bitcoin Core, addrman',
    group: 'Bitcoin',
    about: 'tables, slots',
    title: 'src/addrman.cpp, src/addrman_impl.h and src/net.h',
    url: 'https://github.com/bitcoin/bitcoin/blob/58a7869f860f022e6163dc3fae3106a0599830c5/src/addrman_impl.h#L26',
  },
  'bitcoin-core-releases': {
    name: 'Bitcoin Core, release notes',
    group: 'Bitcoin',
    about: 'countermeasures',
    title: 'doc/release-notes: 0.10.1, 0.13.1, 0.17.0 and 0.21.0',
    url: 'https://github.com/bitcoin/bitcoin/blob/58a7869f860f022e6163dc3fae3106a0599830c5/doc/release-notes/release-notes-0.10.1.md?plain=1#L78',
  },
  'go-ethereum-table': {
    name: 'go-ethereum, table.go',
    group: 'Ethereum',
    about: 'subnet limits',
    title: 'p2p/discover/table.go and p2p/server.go',
    url: 'https://github.com/ethereum/go-ethereum/blob/02b73d4ea7181464175e0a6cbecc0a3a2655a562/p2p/discover/table.go#L56',
  },
  'solana-qos': {
    name: 'Solana, stake-weighted QoS',
    group: 'Systems',
    about: 'bandwidth by stake',
    title: 'A guide to stake-weighted quality of service on Solana',
    url: 'https://solana.com/developers/docs/defi/stake-weighted-qos',
  },
}
