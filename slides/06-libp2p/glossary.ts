/** The terms that this deck introduces. */
import type { Term } from '../course-module.ts'

export const glossary: readonly Term[] = [
  {
    term: 'libp2p',
    meaning:
      'A modular peer-to-peer networking stack, with specs and libraries for transports, encryption, stream multiplexing, discovery, and NAT traversal.',
  },
  {
    term: 'multiaddr',
    meaning:
      'A self-describing address that lists each protocol needed to reach a peer, from the outermost inward, such as /ip4/192.0.2.7/tcp/4001.',
  },
  {
    term: 'peer ID',
    also: ['PeerId'],
    meaning:
      'A libp2p node’s identifier, derived from its public key. A peer proves that it owns the ID by signing with the matching private key.',
  },
  {
    term: 'peer store',
    also: ['PeerStore'],
    meaning: 'A node’s local database of other peers’ addresses, public keys, and supported protocols.',
  },
  {
    term: 'connection upgrade',
    meaning:
      'The process of adding a security protocol and a stream multiplexer to a raw transport connection, such as TCP.',
  },
  {
    term: 'multistream-select',
    meaning:
      'The protocol negotiation used by libp2p. The dialer proposes a protocol ID, and the listener either echoes it or responds with "na" (not available).',
  },
  {
    term: 'Noise',
    meaning:
      'A framework for cryptographic handshakes. libp2p uses its XX pattern to establish session keys and authenticate both peers.',
  },
  {
    term: 'QUIC',
    meaning:
      'A transport protocol over UDP with built-in TLS 1.3 and independently ordered streams. It sets up a secure, multiplexed connection in one round trip.',
  },
  {
    term: 'stream multiplexing',
    also: ['multiplexing'],
    meaning: 'Carrying several independent streams over a single connection.',
  },
  {
    term: 'yamux',
    meaning:
      'The stream multiplexer that libp2p uses over TCP and WebSocket connections. It provides flow control for each stream.',
  },
  {
    term: 'head-of-line blocking',
    meaning:
      'A stall in which received data can’t be delivered because earlier data is missing. Over TCP, one lost packet blocks every multiplexed stream.',
  },
  {
    term: 'identify protocol',
    also: ['identify'],
    meaning:
      'An exchange in which libp2p peers share their public keys, listen addresses, supported protocols, and each other’s observed address.',
  },
  {
    term: 'AutoTLS',
    meaning:
      'A service that gets public libp2p nodes a browser-trusted TLS certificate for secure WebSocket connections. By default, it depends on one broker.',
  },
  {
    term: 'WebRTC Direct',
    meaning: 'A transport that lets a browser dial a publicly reachable libp2p node without a CA-signed certificate.',
  },
  {
    term: 'Kademlia',
    meaning:
      'A DHT that stores each record on the k nodes closest to its key by XOR distance, and finds them in O(log n) hops.',
  },
  {
    term: 'XOR distance',
    meaning: 'The bitwise XOR of two IDs, interpreted as an integer. IDs with a longer common prefix are closer.',
  },
  {
    term: 'routing table',
    meaning:
      'The contacts that a DHT node keeps for lookups. Kademlia organizes them into k-buckets, which cover nearby IDs densely and distant IDs sparsely.',
  },
  {
    term: 'k-bucket',
    meaning:
      'The part of a Kademlia routing table that holds up to k contacts with the same common prefix length, ordered by when they were last seen.',
  },
  {
    term: 'iterative lookup',
    meaning:
      'A DHT search in which the requester queries each successively closer peer itself, instead of having peers forward the request.',
  },
  {
    term: 'provider record',
    meaning:
      'A DHT entry that maps a piece of content to a peer that can serve it. It expires unless the provider republishes it.',
  },
  {
    term: 'Bitswap',
    meaning: 'The protocol that IPFS nodes use to request and exchange blocks of content.',
  },
]
