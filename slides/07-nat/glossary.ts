import type { Term } from '../course-module.ts'

/** The terms that this module introduces. */
export const glossary: readonly Term[] = [
  {
    term: 'NAT',
    meaning:
      'A router that lets several hosts share one public IP address by rewriting the source address and port of their outbound packets.',
    also: ['network address translation', 'network address translator'],
  },
  {
    term: 'NAT traversal',
    meaning:
      'The techniques that connect peers whose routers block inbound connections, such as port forwarding, hole punching, and relaying.',
  },
  {
    term: 'endpoint',
    meaning: 'An IP address and port that together identify the source or destination of a packet.',
  },
  {
    term: 'NAT mapping',
    meaning:
      'An entry in a NAT’s table that links a private endpoint to a public port. An outbound packet creates it, and it expires when idle.',
    also: ['mapping'],
  },
  {
    term: 'NAT filtering',
    meaning: 'The rule that determines which remote sources can send packets in through an existing mapping.',
    also: ['filtering'],
  },
  {
    term: 'full cone',
    meaning: 'A NAT type that uses one public port for all destinations and accepts inbound packets from any source.',
    also: ['full cone NAT'],
  },
  {
    term: 'restricted cone',
    meaning:
      'A NAT type that uses one public port but only accepts packets from addresses that the host has contacted. A port-restricted one also checks the port.',
    also: ['port-restricted cone'],
  },
  {
    term: 'symmetric NAT',
    meaning:
      'A router that assigns a different public port for each destination and only accepts packets from that destination.',
  },
  {
    term: 'keep-alive',
    meaning: 'A small packet sent periodically so that an otherwise idle NAT mapping or connection doesn’t time out.',
  },
  {
    term: 'STUN',
    meaning:
      'A protocol in which a server tells a client its public endpoint by echoing the source address and port of its request.',
    also: ['Session Traversal Utilities for NAT'],
  },
  {
    term: 'port forwarding',
    meaning:
      'A router rule that sends all inbound traffic on one public port to a specific host on the private network.',
    also: ['port mapping'],
  },
  {
    term: 'PCP',
    meaning: 'A protocol that lets a program ask its router to forward a port. It’s the successor to NAT-PMP.',
    also: ['Port Control Protocol', 'NAT-PMP'],
  },
  {
    term: 'UPnP',
    meaning:
      'A suite of home networking protocols that programs commonly use to request port forwarding from a router.',
    also: ['Universal Plug and Play'],
  },
  {
    term: 'AutoNAT',
    meaning:
      'The libp2p protocol with which a node tests whether it’s publicly reachable, by asking other peers to dial it back.',
  },
  {
    term: 'TURN',
    meaning: 'A protocol for relaying all traffic between two peers that can’t connect directly.',
    also: ['Traversal Using Relays around NAT'],
  },
  {
    term: 'circuit relay',
    meaning:
      'A libp2p peer that forwards a limited amount of traffic between two others, usually just long enough for them to connect directly.',
  },
  {
    term: 'hole punching',
    meaning:
      'Connecting two peers behind NATs by having both send at about the same time, so that each outbound packet opens its sender’s NAT to the other peer.',
  },
  {
    term: 'DCUtR',
    meaning:
      'The libp2p hole-punching protocol. Two peers exchange addresses over a relay and then dial each other simultaneously.',
    also: ['Direct Connection Upgrade through Relay'],
  },
  {
    term: 'birthday paradox',
    meaning:
      'The fact that two small random sets are surprisingly likely to overlap. It lets a few hundred random probes find one of 256 open ports.',
    also: ['birthday punching'],
  },
  {
    term: 'ICE',
    meaning:
      'The procedure that WebRTC uses to connect two peers. It gathers candidate addresses for both and tests them in pairs until one works.',
    also: ['Interactive Connectivity Establishment'],
  },
  {
    term: 'carrier-grade NAT',
    meaning:
      'A second layer of address translation, run by an internet provider, that lets many customers share one public IP address.',
    also: ['CGNAT', 'CGN'],
  },
  {
    term: 'fork ID',
    meaning:
      'A checksum of a chain’s genesis block and past upgrades, which Ethereum’s execution clients use to reject incompatible peers.',
  },
]
