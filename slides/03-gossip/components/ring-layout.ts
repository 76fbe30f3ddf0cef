/** Places a rumor's delivery tree on concentric rings, with one ring per hop. */
import { spreadLabels } from '@peerlab/ui/charts'
import type { Places } from '../../../ui/views/network/places.ts'

export interface DeliveryTree {
  readonly publisher: number | undefined
  /** For each peer, the peer that sent its first copy. */
  readonly parents: readonly (number | undefined)[]
  readonly crashed?: ReadonlySet<number>
}

export interface RingLayout extends Places {
  readonly tree: DeliveryTree
  readonly rings: readonly { readonly rx: number; readonly ry: number }[]
}

const fullTurn = 2 * Math.PI
/** Half the height of the strip left of the publisher, which stays empty for labels. */
const labelClearance = 28

/** Peers outside the tree go around the outermost ring: crashed ones at the top right, and the others opposite. */
export function layOutRings(
  tree: DeliveryTree,
  width: number,
  height: number,
  minRings = 0,
  keepsRimFree = false,
): RingLayout {
  const size = tree.parents.length
  const radius = Math.min(12, Math.max(6, height / 44), Math.max(1.5, 0.125 * Math.sqrt((width * height) / size)))
  const spacing = 2.8 * radius
  const x = new Float32Array(size).fill(width / 2)
  const y = new Float32Array(size).fill(height / 2)
  // Angles run clockwise from the left.
  const place = (peer: number, angle: number, { rx, ry }: RingLayout['rings'][number]): void => {
    x[peer] = width / 2 - rx * Math.cos(angle)
    y[peer] = height / 2 - ry * Math.sin(angle)
  }

  const { levels, angles } = fanOut(tree)
  while (levels.length < minRings) levels.push([])
  const outside = [...tree.parents.keys()].filter((peer) => !angles.has(peer))
  const rim = rimOf(width, height)
  const step = Math.min(fullTurn / outside.length, spacing / Math.min(rim.rx, rim.ry))
  for (const isCrashed of [false, true]) {
    const group = outside.filter((peer) => (tree.crashed?.has(peer) ?? false) === isCrashed)
    const middle = fullTurn * (isCrashed ? 3 / 8 : 7 / 8)
    for (const [i, peer] of group.entries()) place(peer, middle + step * (i - (group.length - 1) / 2), rim)
  }

  const inset = keepsRimFree || outside.length > 0 ? spacing : 0
  const rings = levels.map((peers, level) => {
    // The outer rings are closer together, because they hold only the stragglers.
    const share = ((level + 1) / levels.length) ** 0.8
    const ring = { rx: share * (rim.rx - inset), ry: share * (rim.ry - inset) }
    const margin = Math.asin(Math.min(1, labelClearance / ring.ry))
    const gap = Math.min((1.3 * spacing) / ring.ry, (fullTurn - 2 * margin) / peers.length)
    // Beyond the tangent to the parent's ring, a line would cut through the inner rings.
    const maxTurn = level === 0 ? Infinity : Math.acos(level / (level + 1))
    const wanted = peers.map((peer) => {
      const parentAngle = angles.get(tree.parents[peer]!)!
      return Math.max(margin, parentAngle - maxTurn, Math.min(parentAngle + maxTurn, angles.get(peer)!))
    })
    for (const [i, angle] of spreadLabels(wanted, gap, fullTurn - margin).entries()) {
      angles.set(peers[i]!, angle)
      place(peers[i]!, angle, ring)
    }
    return ring
  })
  return { tree, width, height, x, y, radius, rings }
}

/**
 * Lays out a rumor that's still spreading. A peer's place would tell whether and when the rumor reaches it, so each
 * waits on the rim until `isPlaced` holds, and a ring appears with its first peer.
 */
export function layOutSpreading(
  tree: DeliveryTree,
  width: number,
  height: number,
  minRings = 0,
): (isPlaced: (peer: number) => boolean) => RingLayout {
  const final = layOutRings(tree, width, height, minRings, true)
  const { levels, angles } = fanOut(tree)
  const { rx, ry } = rimOf(width, height)
  const margin = Math.asin(labelClearance / ry)
  const seats = [...tree.parents.keys()]
    .filter((peer) => peer !== tree.publisher)
    .sort((a, b) => (angles.get(a) ?? fullTurn) - (angles.get(b) ?? fullTurn))
  return (isPlaced) => {
    const x = final.x.slice()
    const y = final.y.slice()
    for (const [seat, peer] of seats.entries()) {
      if (angles.has(peer) && isPlaced(peer)) continue
      const angle = margin + ((fullTurn - 2 * margin) * (seat + 0.5)) / seats.length
      x[peer] = width / 2 - rx * Math.cos(angle)
      y[peer] = height / 2 - ry * Math.sin(angle)
    }
    const depth = 1 + levels.findLastIndex((peers) => peers.some(isPlaced))
    const parents = tree.parents.map((parent, peer) => (isPlaced(peer) ? parent : undefined))
    return { ...final, tree: { ...tree, parents }, x, y, rings: final.rings.slice(0, Math.max(minRings, depth)) }
  }
}

function rimOf(width: number, height: number): RingLayout['rings'][number] {
  return { rx: Math.max(60, width / 2 - 22), ry: Math.max(60, height / 2 - 22) }
}

/** Groups the peers by hop, and gives each branch a sector in proportion to its leaves so that branches stay apart. */
function fanOut({ publisher, parents }: DeliveryTree): { levels: number[][]; angles: Map<number, number> } {
  const children = parents.map((): number[] => [])
  for (const [peer, parent] of parents.entries()) if (parent !== undefined) children[parent]!.push(peer)
  const levels: number[][] = []
  const middles = new Map<number, number>()
  let leaves = 0
  const visit = (peer: number, hops: number): void => {
    const firstLeaf = leaves
    levels[hops] ??= []
    levels[hops].push(peer)
    if (children[peer]!.length === 0) leaves++
    for (const child of children[peer]!) visit(child, hops + 1)
    middles.set(peer, (firstLeaf + leaves) / 2)
  }
  if (publisher !== undefined) visit(publisher, 0)
  const angles = new Map([...middles].map(([peer, middle]) => [peer, (fullTurn * middle) / leaves]))
  return { levels: levels.slice(1), angles }
}
