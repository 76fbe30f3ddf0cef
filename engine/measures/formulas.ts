import { checkInteger, checkNumber, describe } from '../core/validation.ts'
import { exp, ln, pow } from '../core/deterministic-math.ts'
import { maxPort } from '../core/host.ts'

/**
 * Returns the infected fraction at time t in the SI epidemic model: i(t) = 1 / (1 + (1/i(0) - 1) e^(-rate·t)), where
 * i(0) is `initial` and `rate` is the number of contacts per node per unit of time. Exact for a large, well-mixed
 * population with contacts at random times.
 */
export function logistic(initial: number, rate: number, time: number): number {
  return 1 / (1 + (1 / initial - 1) * exp(-rate * time))
}

/** Returns the time at which an SI epidemic reaches the fraction `share`. This is the inverse of {@link logistic}. */
export function logisticTime(initial: number, rate: number, share: number): number {
  return ln((1 / initial - 1) / (1 / share - 1)) / rate
}

/**
 * Models gossip in rounds, where each newly informed node forwards the message to `fanout` random peers. Returns the
 * informed fraction after each round, starting with one node out of `size` in round 0. Stops after `maxWaves` rounds,
 * or once a round informs less than half a node.
 */
export function waves(size: number, fanout: number, maxWaves: number): number[] {
  let informed = 1 / size
  let newlyInformed = informed
  const shares = [informed]
  while (shares.length <= maxWaves && newlyInformed * size >= 0.5) {
    newlyInformed = (1 - informed) * (1 - exp(-fanout * newlyInformed))
    informed += newlyInformed
    shares.push(informed)
  }
  return shares
}

/**
 * Returns the residue, or the fraction of nodes that an epidemic never reaches. It's the root of s = e^(-m(1-s)), where
 * m is the mean number of contacts per node. Kermack and McKendrick, 1927.
 */
export function finalResidue(meanCalls: number): number {
  let residue = 0
  for (let i = 0; i < 10_000; i++) residue = exp(-meanCalls * (1 - residue))
  return residue
}

/**
 * Returns the probability that at least one of `probes` random probes hits one of the remote peer's open ports: 1 - (1
 * - open / 65535)^probes. With 256 open ports, a 50% chance takes 177 probes (the often-quoted 174 gives 0.494).
 * Anderson, "How NAT traversal works", Tailscale, 2020.
 */
export function birthdayPunchOdds(openPorts: number, probes: number): number {
  checkInteger('open ports', openPorts, { min: 0, max: maxPort })
  checkInteger('probes', probes, { min: 0, max: Number.MAX_SAFE_INTEGER })
  return 1 - pow(1 - openPorts / maxPort, probes)
}

/**
 * Returns the number of nodes that a flood reaches within `ttl` hops, excluding its origin, if every node has `degree`
 * neighbors: Σ degree (degree - 1)^(i - 1) for i = 1 … ttl. This is exact on a tree and an upper bound on a graph with
 * cycles.
 */
export function floodReach(degree: number, ttl: number): number {
  checkInteger('degree', degree, { min: 0, max: 1_000_000 })
  checkInteger('ttl', ttl, { min: 0, max: 255 })
  let reached = 0
  let wave = degree
  for (let hop = 1; hop <= ttl; hop++) {
    reached += wave
    wave *= degree - 1
  }
  return reached
}

/**
 * Returns the fraction of time that a node is online, given its mean uptime and mean downtime in the same unit. The
 * result holds for any distribution of session lengths.
 */
export function availability(meanUp: number, meanDown: number): number {
  checkPositive('mean up', meanUp)
  checkNumber('mean down', meanDown, { min: 0, max: Number.MAX_VALUE })
  return meanUp / (meanUp + meanDown)
}

/**
 * Returns the probability that at least one of `replicas` copies is available, if each is independently available with
 * probability `up`: 1 - (1 - up)^replicas.
 */
export function replicationAvailability(replicas: number, up: number): number {
  return fragmentAvailability(1, replicas, up)
}

/**
 * Returns the probability that at least `needed` of `total` fragments are available, if each is independently available
 * with probability `up`. This is the upper tail of the binomial distribution.
 *
 * The relative error is about 1e-16 per fragment, even for a tiny tail. To compute the complement without losing
 * precision, call `fragmentAvailability(total - needed + 1, total, 1 - up)`.
 * @param total 0 to 10^6
 * @param needed 0 to total + 1
 */
export function fragmentAvailability(needed: number, total: number, up: number): number {
  checkInteger('total', total, { min: 0, max: 1_000_000 })
  checkInteger('needed', needed, { min: 0, max: total + 1 })
  checkNumber('up', up, { min: 0, max: 1 })
  if (needed === 0) return 1
  if (up === 0 || up === 1) return up === 1 && needed <= total ? 1 : 0
  // Scale the terms relative to the largest term and derive each from the previous one, which avoids both overflow and
  // logarithms.
  const odds = up / (1 - up)
  const mode = Math.min(Math.floor((total + 1) * up), total)
  let all = 0
  let tail = 0
  for (let count = mode, term = 1; count <= total && term > 0; count++) {
    all += term
    if (count >= needed) tail += term
    term *= ((total - count) / (count + 1)) * odds
  }
  for (let count = mode, term = 1; count > 0 && term > 0;) {
    term *= count / ((total - count + 1) * odds)
    count--
    all += term
    if (count >= needed) tail += term
  }
  return tail / all
}

/**
 * Returns the probability that a random sample of `asked` nodes includes an honest node, if `liars` of the `total`
 * nodes are Byzantine: 1 - C(liars, asked) / C(total, asked). Querying every node always succeeds as long as one is
 * honest.
 */
export function honestAnswerOdds(total: number, liars: number, asked: number): number {
  checkInteger('total', total, { min: 1, max: 1_000_000 })
  checkInteger('liars', liars, { min: 0, max: total })
  checkInteger('asked', asked, { min: 0, max: total })
  let allByzantineOdds = 1
  for (let i = 0; i < asked; i++) allByzantineOdds *= Math.max(0, liars - i) / (total - i)
  return 1 - allByzantineOdds
}

/**
 * Describes the distribution of one file to many peers. Use consistent units: with sizes in bits and rates in bits per
 * second, for example, the resulting times are in seconds. Rates may be `Infinity`.
 */
export interface FileDistribution {
  readonly fileSize: number
  /** The number of peers that download the file. */
  readonly peers: number
  readonly serverUpload: number
  /** The download rate of the slowest peer. Default: unlimited. */
  readonly slowestDownload?: number
}

/**
 * Returns the time that a single server needs to send the file to every peer: max{NF/u_s, F/d_min}. Exact in the fluid
 * model, where the file is infinitely divisible. Kurose and Ross, "Computer Networking", section 2.5.
 */
export function clientServerTime(distribution: FileDistribution): number {
  const { fileSize, peers, serverUpload, slowestDownload } = checkDistribution(distribution)
  return Math.max((peers * fileSize) / serverUpload, fileSize / slowestDownload)
}

/**
 * Returns the minimum distribution time when peers also upload: max{F/u_s, F/d_min, NF/(u_s + Σu_i)} (Kurose and Ross,
 * section 2.5). The fluid model achieves this bound (Kumar and Ross, "Peer-assisted file distribution: the minimum
 * distribution time", 2006).
 * @param peerUpload the combined upload rate of all peers, Σu_i
 */
export function peerToPeerTime(distribution: FileDistribution, peerUpload: number): number {
  const { fileSize, peers, serverUpload, slowestDownload } = checkDistribution(distribution)
  checkNumber('peer upload', peerUpload, { min: 0, max: Infinity })
  return Math.max(fileSize / serverUpload, fileSize / slowestDownload, (peers * fileSize) / (serverUpload + peerUpload))
}

/**
 * Returns the minimum time to distribute a file of M pieces to N peers when the server and all peers have the same
 * upload rate: 1 + ⌊log₂ N⌋ / M. The unit is the time that one node takes to upload the whole file. Mundinger, Weber,
 * and Weiss, "Optimal scheduling of peer-to-peer file dissemination", J. Scheduling, 2008.
 */
export function flashCrowdTime(peers: number, pieces: number): number {
  checkInteger('peers', peers, { min: 1, max: 2 ** 31 - 1 })
  checkInteger('pieces', pieces, { min: 1, max: Number.MAX_SAFE_INTEGER })
  return 1 + (31 - Math.clz32(peers)) / pieces
}

/** A swarm in steady state, where peers finish at the same rate as they arrive. */
export interface SteadySwarm {
  /** Each peer's upload rate, in files per second. */
  readonly upload: number
  readonly download: number
  /** How long a peer keeps seeding after its download completes, in seconds. */
  readonly seedsFor: number
}

/**
 * Returns the download time in a steady-state swarm, in seconds: max{1/c, 1/μ - 1/γ}. It doesn't depend on the arrival
 * rate, because each new peer adds upload capacity. Assumes a fluid model with no idle upload capacity. Qiu and
 * Srikant, SIGCOMM 2004.
 */
export function steadySwarmTime({ upload, download, seedsFor }: SteadySwarm): number {
  checkPositive('upload', upload)
  checkPositive('download', download)
  checkNumber('seedsFor', seedsFor, { min: 0, max: Infinity })
  return Math.max(1 / download, 1 / upload - seedsFor)
}

function checkDistribution({ slowestDownload = Infinity, ...rest }: FileDistribution): Required<FileDistribution> {
  checkNumber('file size', rest.fileSize, { min: 0, max: Number.MAX_VALUE })
  checkInteger('peers', rest.peers, { min: 1, max: Number.MAX_SAFE_INTEGER })
  checkPositive('server upload', rest.serverUpload)
  checkPositive('slowest download', slowestDownload)
  return { ...rest, slowestDownload }
}

function checkPositive(name: string, value: unknown): void {
  if (typeof value !== 'number' || !(value > 0))
    throw new RangeError(`${name} is ${describe(value)}; it must be greater than 0`)
}
