/** Builds the NAT view's caption, which explains from the NAT tables why the peers are or aren't connected directly. */
import { capitalize, ipOf, portOf, type NatPeerData } from './nat-snapshot.ts'

export interface NatCaption {
  readonly text: string
  /** `bad` means that a NAT is dropping packets, because a mapping is missing or has the wrong port. */
  readonly kind: 'good' | 'bad' | 'plain'
}

export function captionOf(alice: NatPeerData, bob: NatPeerData): NatCaption {
  const unsolicited = describeUnsolicited(alice) ?? describeUnsolicited(bob)
  if (unsolicited !== undefined) return unsolicited
  if (alice.state === 'direct' && bob.state === 'direct') {
    return { text: 'Both NATs are open: the peers are connected directly.', kind: 'good' }
  }
  const reason = explainDrop(bob, alice) ?? explainDrop(alice, bob)
  if (reason !== undefined) return { text: reason, kind: 'bad' }
  if (isOpenFor(alice, bob) && isOpenFor(bob, alice)) {
    const early = [bob, alice].find((peer) => hasRefused(peer === bob ? alice : bob, peer))
    if (early !== undefined) {
      const name = capitalize(early.name)
      return { text: `${name}’s packet was dropped, but it created a mapping in ${name}’s own NAT.`, kind: 'plain' }
    }
    return { text: 'Both peers have sent a packet, so both NATs are open.', kind: 'plain' }
  }
  if (alice.state === 'circuit' || bob.state === 'circuit') {
    // Unfinished lab code may not send anything over the circuit.
    const hasSent = [...alice.packets, ...bob.packets].some(({ type }) => type === 'circuit-data')
    const text = hasSent
      ? 'Peers exchange public addresses through the relay.'
      : 'The circuit is open, but neither peer sends data.'
    return { text, kind: 'plain' }
  }
  const seen = portsSeen(alice, bob)
  if (seen !== undefined) return seen
  const isOpen = alice.table.length + bob.table.length > 0
  return { text: isOpen ? 'Each peer dialed the relay, creating a NAT mapping.' : '', kind: 'plain' }
}

function isOpenFor(host: NatPeerData, sender: NatPeerData): boolean {
  return host.table.some((entry) => hasContacted(entry, ipOf(sender.outside)))
}

function hasRefused(host: NatPeerData, sender: NatPeerData): boolean {
  return host.table.some(({ refused }) => refused.some(({ from }) => ipOf(from) === ipOf(sender.outside)))
}

/** Explains why the NAT in front of `host` dropped a packet from `sender`, if it did. */
function explainDrop(host: NatPeerData, sender: NatPeerData): string | undefined {
  const hostName = capitalize(host.name)
  const senderName = capitalize(sender.name)
  const ip = ipOf(sender.outside)
  const targeted = host.table.find(({ refused }) => refused.some(({ from }) => ipOf(from) === ip))
  if (targeted === undefined) return undefined
  const port = portOf(targeted.outside)
  const mapping = host.table.find((entry) => hasContacted(entry, ip))
  if (mapping === undefined) return `${hostName} hasn’t sent to ${senderName}, so the NAT drops the packet.`
  if (mapping !== targeted)
    return `${senderName} sends to port ${port}. ${hostName}’s NAT maps ${senderName} to port ${portOf(mapping.outside)}.`
  const from = targeted.refused.findLast((each) => ipOf(each.from) === ip)!.from
  const expected = mapping.contacted.find((each) => ipOf(each) === ip && each.includes(':'))!
  if (from === expected) return undefined // The probe arrived too early, and the next probe will get through.
  return `${senderName} sends from port ${portOf(from)}. ${hostName}’s NAT only accepts ${portOf(expected)}.`
}

/** Describes the third party's unsolicited packet, if that's the most recent packet. */
function describeUnsolicited(peer: NatPeerData): NatCaption | undefined {
  const last = peer.packets.at(-1)
  if (last?.type !== 'knock' || last.ended === null) return undefined
  const name = capitalize(peer.name)
  return last.fate === 'arrived'
    ? { text: `Accepted: ${name}’s NAT allows any source.`, kind: 'plain' }
    : { text: `Dropped: ${name} never sent a packet to this host.`, kind: 'bad' }
}

/** Reports how many distinct ports the STUN servers observed, once both peers have queried both servers. */
function portsSeen(alice: NatPeerData, bob: NatPeerData): NatCaption | undefined {
  const [one, other] = [alice, bob].map((peer) => {
    const servers = Object.keys(peer.names).filter((ip) => peer.names[ip]!.startsWith('STUN'))
    const ports = servers.map((ip) => peer.table.find((entry) => hasContacted(entry, ip))?.outside)
    return ports.includes(undefined) ? undefined : new Set(ports).size
  })
  if (one === undefined || other === undefined) return undefined
  const formatCount = (ports: number): string => (ports === 1 ? 'one port' : 'two ports')
  return { text: `STUN servers see ${formatCount(one)} for Alice and ${formatCount(other)} for Bob.`, kind: 'plain' }
}

function hasContacted({ contacted }: NatPeerData['table'][number], ip: string): boolean {
  return contacted.some((each) => ipOf(each) === ip)
}
