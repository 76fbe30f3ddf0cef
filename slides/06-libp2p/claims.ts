/** Common misconceptions about this deck's topics, and the slides and passages that correct them. */
import type { Claim } from '../course-module.ts'

export const claims: readonly Claim[] = [
  {
    claim: "UDP is one of libp2p's transports.",
    verdict: 'wrong',
    instead: "QUIC, WebTransport, and WebRTC run over UDP, but raw UDP isn't a libp2p transport.",
    sources: ['libp2p-connections', 'libp2p-quic'],
    slide: 'browser-transports',
    says: 'A libp2p connection must be reliable, secure, and multiplexed',
    passage: 'Raw UDP has none of them',
  },
  {
    claim: 'libp2p multiplexes TCP connections with mplex.',
    verdict: 'outdated',
    instead:
      'mplex is deprecated in favor of yamux, partly because it has no flow control. Ethereum still requires it over TCP.',
    sources: ['libp2p-mplex', 'consensus-specs'],
    slide: 'head-of-line-blocking',
    says: 'mplex is deprecated',
    passage: 'deprecated the older mplex multiplexer',
  },
  {
    claim: 'An encrypted connection is safe from a man-in-the-middle attack.',
    verdict: 'only under a condition',
    instead:
      "That's true only if the handshake also authenticates the peer. In libp2p, each side signs its Noise key with the key behind its peer ID.",
    sources: ['libp2p-noise'],
    slide: 'noise',
    says: 'Encryption without authentication is useless',
    passage: 'each peer signs its Noise key',
  },
  {
    claim: 'You create a libp2p node with Libp2p.create and the packages libp2p-tcp, libp2p-mplex, and libp2p-noise.',
    verdict: 'outdated',
    instead: 'Current versions use createLibp2p with @libp2p/tcp, @libp2p/yamux, and @libp2p/noise.',
    sources: ['js-libp2p'],
    slide: 'dial-code',
    says: 'Libp2p.create is gone',
    passage: 'Older tutorials call Libp2p.create',
  },
  {
    claim: 'In Kademlia, a request is forwarded from peer to peer until it reaches the key.',
    verdict: 'wrong',
    instead:
      'Lookups are iterative: the requester queries each peer itself and gets back the addresses of closer peers.',
    sources: ['maymounkov-2002', 'libp2p-kad-dht'],
    slide: 'lookup',
    says: 'No peer forwards the request',
    passage: 'nobody forwarded anything',
  },
  {
    claim: 'A lookup with few hops is fast.',
    verdict: 'wrong',
    instead: 'Hops follow IDs rather than geography, so each one may cross an ocean.',
    sources: ['maymounkov-2002'],
    slide: 'lookup-latency',
    says: 'A low hop count doesn’t mean low latency',
    passage: 'Hops are few, but they aren’t short',
  },
  {
    claim: 'The BitTorrent DHT stores files.',
    verdict: 'wrong',
    instead: 'It stores the addresses of the peers that take part in a torrent.',
    sources: ['bep-5'],
    slide: 'provider-records',
    says: 'BitTorrent’s DHT stores peer addresses, not files',
    passage: 'to find the peers in a swarm without a tracker',
  },
  {
    claim: 'Files in IPFS stay there forever.',
    verdict: 'wrong',
    instead: 'The DHT stores only provider records. The file itself is available only while some node keeps a copy.',
    sources: ['libp2p-kad-dht'],
    slide: 'provider-records',
    says: 'IPFS doesn’t replicate content automatically',
    passage: 'The file itself never enters the DHT',
  },
]
