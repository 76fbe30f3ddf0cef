/**
 * Lays out a static network figure with evenly spaced peers, links between neighbors, and one message in flight. The
 * layout depends only on the seed, so it's identical on every screen and in print.
 */
import { between } from './figure-points.ts'

export interface NetworkOptions {
  readonly seed: number
  readonly peers: number
  /** Returns true if a peer may be placed at this point, in slide pixels. */
  readonly inside: (at: Point) => boolean
  readonly width: number
  readonly height: number
  /** The peer closest to this point is the publisher. */
  readonly publisherAt: Point
  /** The number of hops that the message has traveled. */
  readonly hops: number
  /** One out of every `deadEvery` peers has crashed. */
  readonly deadEvery: number
}

export interface Point {
  readonly x: number
  readonly y: number
}

export interface Peer extends Point {
  readonly state: 'publisher' | 'informed' | 'idle' | 'dead'
}

export interface Packet extends Point {
  /** True if the recipient already has the message. */
  readonly duplicate: boolean
}

export interface Network {
  readonly peers: readonly Peer[]
  readonly links: readonly (readonly [Point, Point])[]
  readonly packets: readonly Packet[]
}

const maxDrawsPerPeer = 100_000

/** Throws a `RangeError` if `inside` leaves no room for peers. */
export function layOutNetwork(options: NetworkOptions): Network {
  const random = randomStream(options.seed)
  const points = samplePoints(options, random)
  const links = gabrielGraph(points)
  const publisher = nearest(points, options.publisherAt)
  const dead = new Set(points.filter((point, index) => index % options.deadEvery === 7 && point !== publisher))
  const distances = hopsFrom(publisher, links, dead)
  const hopsOf = (point: Point): number => distances.get(point) ?? Infinity

  const stateOf = (point: Point): Peer['state'] => {
    if (point === publisher) return 'publisher'
    if (dead.has(point)) return 'dead'
    return hopsOf(point) <= options.hops ? 'informed' : 'idle'
  }

  const packets: Packet[] = []
  for (const [a, b] of links) {
    if (dead.has(a) || dead.has(b)) continue
    const [from, to] = hopsOf(a) <= hopsOf(b) ? [a, b] : [b, a]
    if (hopsOf(from) !== options.hops) continue
    // Peers on the frontier forward the message to new peers, and also to each other.
    const duplicate = hopsOf(to) === options.hops
    packets.push({ ...between(from, to, 0.35 + 0.35 * random()), duplicate })
  }
  return { peers: points.map((point) => ({ ...point, state: stateOf(point) })), links, packets }
}

/**
 * Best-candidate sampling: each new point is the candidate farthest from the existing points, which prevents clumping.
 */
function samplePoints({ peers, inside, width, height }: NetworkOptions, random: () => number): Point[] {
  const points: Point[] = []
  while (points.length < peers) {
    let best: Point | undefined
    let bestDistance = -1
    for (let candidates = 0, draws = 0; candidates < 60 && draws < maxDrawsPerPeer; draws++) {
      const point = { x: Math.round(random() * width), y: Math.round(random() * height) }
      if (!inside(point)) continue
      candidates += 1
      const distance = Math.min(Infinity, ...points.map((other) => distanceBetween(point, other)))
      if (distance > bestDistance) {
        best = point
        bestDistance = distance
      }
    }
    if (best === undefined) throw new RangeError(`There's no room for a peer in ${width} × ${height} pixels.`)
    points.push(best)
  }
  return points
}

/**
 * Builds the Gabriel graph, which is planar: two peers are linked if the circle between them contains no other peer.
 */
function gabrielGraph(points: readonly Point[]): [Point, Point][] {
  const links: [Point, Point][] = []
  for (const [index, a] of points.entries()) {
    for (const b of points.slice(index + 1)) {
      const middle = between(a, b, 0.5)
      const radius = distanceBetween(a, b) / 2
      const isFree = points.every((other) => other === a || other === b || distanceBetween(other, middle) > radius)
      if (isFree) links.push([a, b])
    }
  }
  return links
}

function hopsFrom(start: Point, links: readonly [Point, Point][], dead: ReadonlySet<Point>): Map<Point, number> {
  const distances = new Map([[start, 0]])
  // Map iteration visits entries that are added during the loop, so the map doubles as the breadth-first search queue.
  for (const [point, distance] of distances) {
    for (const [a, b] of links) {
      const next = a === point ? b : b === point ? a : undefined
      if (next && !dead.has(next) && !distances.has(next)) distances.set(next, distance + 1)
    }
  }
  return distances
}

function nearest(points: readonly Point[], target: Point): Point {
  return points.reduce((best, point) => (distanceBetween(point, target) < distanceBetween(best, target) ? point : best))
}

function distanceBetween(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y)
}

/** A linear congruential generator with the constants from Numerical Recipes. It's random enough for a figure. */
function randomStream(seed: number): () => number {
  let state = seed >>> 0
  return () => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0
    return state / 2 ** 32
  }
}
