/**
 * NAT traversal: which pairs a direct way leads through (RFC 5128; Ford, Srisuresh and Kegel, USENIX 2005), birthday
 * punching (Tailscale, "How NAT traversal works"), limits of relays (libp2p/specs, relay/circuit-v2.md), and DCUtR in
 * the field (Trautwein et al., "Challenging tribal knowledge", 2025: 70 % ± 7.1 of 4.4 million attempts).
 */
import {
  assignRegions,
  bitcoinRegions2019,
  deriveStream,
  loss,
  maxPort,
  NatBox,
  regionalLatency,
  type Endpoint,
  type Message,
  type NatOptions,
} from '@peerlab/engine'
import { circuitRelayLimits } from '@peerlab/engine/protocols'
import { expect, test } from 'vitest'
import { alice, bob, natKinds, punchRun, relay, type NatKind } from '../support/nat-traversal.ts'
import { expectExact, expectProbability, expectPublished, seeds } from './results.ts'

test('a NAT keeps its mapping for whom RFC 4787 says, and lets in whom it says, by the four names of old', () => {
  const inside: Endpoint = { ip: '10.0.0.2', port: 4001 }
  const peer: Endpoint = { ip: '2.0.0.1', port: 4001 }
  const behavior = (kind: NatKind): string => {
    const box = new NatBox(natKinds[kind], deriveStream(1, kind))
    const port = box.outbound(inside, peer, 0)!
    const others = { 'same address': { ip: '2.0.0.1', port: 9 }, anybody: { ip: '2.0.0.9', port: 9 } }
    const [widest = 'the peer'] = Object.entries(others)
      .filter(([, from]) => typeof box.inbound(port, from, 0) === 'object')
      .map(([name]) => name)
      .reverse()
    if (typeof box.inbound(port, peer, 0) !== 'object') throw new Error(`${kind}: the peer itself is not let in`)
    const mapping = box.outbound(inside, { ip: '2.0.0.9', port: 4001 }, 0) === port ? 'one port' : 'a port each'
    return `${mapping} and ${widest}`
  }
  expectExact(
    { quantity: 'NAT: mapping and filtering behavior', source: 'RFC 4787, RFC 5780' },
    Object.fromEntries((Object.keys(natKinds) as NatKind[]).map((kind) => [kind, behavior(kind)])),
    {
      'full cone': 'one port and anybody',
      'restricted cone': 'one port and same address',
      'port-restricted cone': 'one port and the peer',
      symmetric: 'a port each and the peer',
    },
  )
})

test('a mapping lives for the 5 minutes that RFC 4787 recommends, and a NAT hairpins as it requires', () => {
  const box = new NatBox({}, deriveStream(1, 'default'))
  const peer: Endpoint = { ip: '2.0.0.1', port: 4001 }
  const port = box.outbound({ ip: '10.0.0.2', port: 4001 }, peer, 0)!
  const isOpen = (second: number): boolean => typeof box.inbound(port, peer, second * 1e6) === 'object'
  let seconds = 0
  while (isOpen(seconds)) seconds++
  expectExact(
    { quantity: 'NAT: lifetime of an idle UDP mapping, and hairpinning', source: 'RFC 4787, REQ-5 and REQ-9' },
    { seconds, hairpinning: box.hairpinning },
    { seconds: 300, hairpinning: true },
  )
})

test('a direct way leads through these pairs of NATs, and through no others', () => {
  const kinds: NatKind[] = ['full cone', 'restricted cone', 'port-restricted cone', 'symmetric']
  const isDirect = (one: NatKind, other: NatKind): boolean => {
    const outcomes = punchRun({ nats: [natKinds[one], natKinds[other]] }).connect()
    return outcomes.every((outcome) => outcome.endsWith('direct'))
  }
  const never = ['port-restricted cone × symmetric', 'symmetric × port-restricted cone', 'symmetric × symmetric']
  const pairs = kinds.flatMap((one) =>
    kinds.map((other) => ({ name: `${one} × ${other}`, direct: isDirect(one, other) })),
  )
  expectExact(
    { quantity: 'UDP hole punching: NAT pairs that fail, out of 16', source: 'RFC 5128; Ford et al. 2005' },
    {
      pairs: pairs
        .filter(({ direct }) => !direct)
        .map(({ name }) => name)
        .join(', '),
    },
    { pairs: never.join(', ') },
  )
})

test('DCUtR says CONNECT, CONNECT, SYNC in each of three attempts, and probes every 10 to 200 ms', () => {
  const said = new Set<string>()
  const pauses: number[] = []
  for (const seed of seeds(50, 5)) {
    const { connect, sent } = punchRun({ nats: [natKinds.symmetric, natKinds.symmetric], simulation: { seed } })
    connect()
    const inCircuit = sent.map(({ to, message }) =>
      to === relay ? (message as { readonly message?: Message }).message?.type : '',
    )
    said.add(
      inCircuit
        .filter((type) => type?.startsWith('punch-'))
        .join(' ')
        .replaceAll('punch-', ''),
    )
    for (const end of [alice, bob]) {
      const times = sent.filter(({ from, message }) => from === end && message.type === 'probe').map(({ time }) => time)
      // The first attempt, which has 5 s; what is between two attempts is no pause.
      const first = times.filter((time) => time < times[0]! + 5000)
      pauses.push(...first.slice(1).map((time, i) => time - first[i]!))
    }
  }
  const areWithin = Math.min(...pauses) >= 10 && Math.max(...pauses) <= 200
  expectExact(
    { quantity: 'DCUtR: messages over the relay, and delays between probes', source: 'libp2p/specs, DCUtR' },
    { said: [...said].join(' or '), 'within 10 to 200 ms': areWithin },
    { said: Array.from({ length: 3 }, () => 'connect connect sync').join(' '), 'within 10 to 200 ms': true },
  )
})

test('the limits of a relay are those of circuit relay v2', () => {
  expectExact(
    { quantity: 'circuit relay: limits', source: 'libp2p/specs, relay v2' },
    { ...circuitRelayLimits },
    {
      maxReservations: 128,
      reservationTtl: 3_600_000,
      maxCircuits: 16,
      circuitDuration: 120_000,
      circuitBytes: 131_072,
    },
  )
})

/** Of this many random probes from the easy side, whether one hits one of 256 ports that the hard side has open. */
function isHit(seed: number, probes: number): number {
  const hard: NatOptions = { ...natKinds.symmetric, ports: 'random' }
  const box = new NatBox(hard, deriveStream(seed, 'hard side'))
  const easy: Endpoint = { ip: '2.0.0.1', port: 4001 }
  for (let port = 0; port < 256; port++) box.outbound({ ip: '10.0.0.2', port: 10_000 + port }, easy, 0)
  const random = deriveStream(seed, 'easy side')
  for (let probe = 0; probe < probes; probe++) {
    // From all ports, with repetition, as the formula has it: the prober does not know that NATs leave out the low ones.
    if (typeof box.inbound(1 + random.integer(maxPort), easy, 0) === 'object') return 1
  }
  return 0
}

for (const [probes, published] of [
  [174, 0.494],
  [256, 0.633],
  [1024, 0.982],
  [2048, 0.9997],
] as const) {
  test(`of ${probes} random probes at 256 open ports one hits with probability ${published}`, () => {
    expect(1 - (1 - 256 / maxPort) ** probes).toBeCloseTo(published, 3)
    const hits = seeds(20_000, 2000).map((seed) => isHit(seed, probes))
    expectPublished(
      {
        quantity: `birthday punching, ${probes} probes`,
        source: 'Tailscale, How NAT traversal works',
        published,
        tolerance: 0.01,
      },
      hits,
    )
  })
}

/**
 * Peers that nobody can call, by their NATs: Halkes and Pouwelse, "UDP NAT and firewall puncturing in the wild",
 * NETWORKING 2011, measured in Tribler's network. 79 % of all peers were not connectable: 64 % had a mapping that does
 * not depend on the endpoint, 11 % one that does. The rest of the 79 % is in neither group and is left out here. Filtering
 * by address and by address and port are one group in the paper; here it is the latter for all: the stricter one, and
 * nearly the only one in the wild (Tailscale, "How NAT traversal works").
 */
const unconnectable: readonly { readonly kind: NatKind; readonly share: number }[] = [
  { kind: 'port-restricted cone', share: 64 / 75 },
  { kind: 'symmetric', share: 11 / 75 },
]

interface FieldOutcome {
  readonly isDirect: boolean
  readonly attempt: number
  readonly nats: readonly NatKind[]
}

/** Two random peers of that mix somewhere in the world, and a relay: how it ends, and at which attempt. */
function field(seed: number, lost: number): FieldOutcome {
  const random = deriveStream(seed, 'field')
  const draw = (): NatKind => unconnectable[random.next() < unconnectable[0]!.share ? 0 : 1]!.kind
  const nats = [draw(), draw()]
  const latency = regionalLatency({
    regions: assignRegions(3, seed, bitcoinRegions2019),
    table: bitcoinRegions2019,
    jitter: 5,
  })
  const run = punchRun({
    nats: nats.map((kind) => ({ ...natKinds[kind], ports: 'random' })),
    simulation: { seed, latency, strict: false },
  })
  run.simulation.addRule(loss(lost))
  run.connect(180_000)
  const [alice] = run.reports.filter(({ node, event }) => node === 1 && (event === 'direct' || event === 'relayed'))
  // Without a circuit there is nothing to punch: the field study does not count these either.
  if (alice === undefined) return field(seed + 1_000_000, lost)
  return { isDirect: alice.event === 'direct', attempt: Number(alice.detail['attempt'] ?? 3), nats }
}

for (const lost of [0, 0.01]) {
  test(`DCUtR between peers that nobody can call ends with a direct way as often as in the field, loss ${lost}`, () => {
    const outcomes = seeds(10_000, 2000).map((seed) => field(seed, lost))
    const isDirect = outcomes.map((outcome): 0 | 1 => (outcome.isDirect ? 1 : 0))
    expectPublished(
      {
        quantity: `DCUtR: hole-punching success rate, loss ${lost}`,
        source: 'Trautwein et al. 2025',
        published: 0.7,
        tolerance: 0.071,
      },
      isDirect,
    )
    if (lost > 0) return
    // Without loss it is decided by the two NATs alone, at the first attempt (97.6 % of the field's successes).
    expectProbability(
      {
        quantity: 'DCUtR: both mappings are endpoint-independent',
        source: 'Halkes and Pouwelse 2011',
        published: (64 / 75) ** 2,
      },
      isDirect,
    )
    expect(outcomes.filter(({ isDirect, nats }) => isDirect === nats.includes('symmetric'))).toEqual([])
    expect(outcomes.filter(({ isDirect, attempt }) => isDirect && attempt > 1)).toEqual([])
  })
}
