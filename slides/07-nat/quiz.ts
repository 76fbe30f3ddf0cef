/** Two warm-up questions on prerequisites, and six review questions on this module and earlier ones. */
import type { QuizQuestion } from '@peerlab/ui/components'

export const priorKnowledge: readonly QuizQuestion[] = [
  {
    question:
      'Your node runs in Docker and advertises 172.17.0.2:30303. You publish the port and open the firewall. Who can dial that address?',
    options: [
      { text: 'Anyone on the internet' },
      { text: 'Only its host and neighboring containers', right: true },
      { text: 'Peers that it dialed first' },
    ],
    because:
      'It’s a private address (RFC 1918), so the internet doesn’t route it. The node must advertise its public address.',
  },
  {
    question:
      'Two nodes in one office both send from UDP port 30303, through one public IP address. What does your server see?',
    options: [
      { text: 'One address and port for both' },
      { text: 'One address with two different ports', right: true },
      { text: 'Two private addresses' },
    ],
    because:
      'The router must tell the replies apart, so it rewrites at least one port. A node can’t know its public endpoint.',
  },
]

export const review: readonly QuizQuestion[] = [
  {
    needs: ['mappings'],
    question: 'A NAT only accepts packets from peers that its host has contacted. What opens it to Bob?',
    options: [
      { text: 'A packet from Bob' },
      { text: 'A packet from the host to Bob', right: true },
      { text: 'A packet from the relay to Bob' },
    ],
    order: [0, 2, 1],
    because:
      'Only outbound packets create mappings. That’s why both peers must send, even if the first packet is dropped.',
  },
  {
    needs: ['symmetric-nat'],
    question: 'Why does hole punching fail between a symmetric NAT and a port-restricted one?',
    options: [
      { text: 'The symmetric NAT blocks UDP' },
      { text: 'The symmetric NAT is too slow' },
      { text: 'The symmetric NAT uses a different port for the peer than for the relay', right: true },
    ],
    because: 'The relay can only report the port that it observes.',
  },
  {
    needs: ['dcutr'],
    question: 'In DCUtR, how long does a peer wait between sending SYNC and dialing?',
    options: [
      { text: 'Half of the measured round-trip time', right: true },
      { text: 'One full round trip' },
      { text: 'Five seconds' },
    ],
    because: 'SYNC takes half a round trip to arrive, so both peers dial at about the same time.',
  },
  {
    needs: ['ipv6'],
    question: 'You have a global IPv6 address. Can any peer dial you?',
    options: [
      { text: 'Yes, because there’s no NAT' },
      { text: 'Only if your firewall allows it', right: true },
      { text: 'No, IPv6 forbids it' },
    ],
    because: 'IPv6 removes the NAT but not the firewall, so you may still have to send first.',
  },
  {
    from: 3,
    question: 'With a fanout of 2 and no packet loss, why do some peers never receive a message?',
    options: [
      { text: 'No peer happened to pick them', right: true },
      { text: 'Their NAT blocked the packet' },
      { text: 'The message was too old' },
    ],
    because: 'Each peer forwards to two random others, so some are missed by chance even when nothing fails.',
  },
  {
    from: 2,
    question: 'A new node doesn’t know any peers. What does it contact first?',
    options: [
      { text: 'Everyone, with an internet-wide broadcast' },
      { text: 'A bootnode whose address it already has', right: true },
      { text: 'Its NAT' },
    ],
    because: 'The first peer must be both known and reachable, which is why bootnodes have public addresses.',
  },
]
