/** Checks that the title slides' network figure shows a state that a real broadcast could reach. */
import { expect, test } from 'vitest'
import { layOutNetwork, type Point } from '../../../ui/figures/network.ts'
import { cases, fc } from '../../support/fast-check.ts'

const distance = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y)
const isSame = (a: Point, b: Point): boolean => a.x === b.x && a.y === b.y

test("the network figure links neighboring peers, and marks a peer as informed only if it's within `hops` of the publisher", async () => {
  const options = fc.record({ seed: fc.nat(1000), peers: fc.integer({ min: 2, max: 16 }), hops: fc.nat(4) })
  await fc.assert(
    fc.property(options, (generated) => {
      const all = { ...generated, width: 400, height: 300, publisherAt: { x: 50, y: 60 }, deadEvery: 8 }
      const inside = ({ x, y }: Point): boolean => x + y > 100
      const { peers, links, packets } = layOutNetwork({ ...all, inside })
      expect(layOutNetwork({ ...all, inside })).toEqual({ peers, links, packets })
      expect(peers).toHaveLength(generated.peers)
      expect(
        peers.filter((peer) => !inside(peer)),
        'peers outside the figure',
      ).toEqual([])
      const publisher = peers.filter(({ state }) => state === 'publisher')
      const nearest = Math.min(...peers.map((peer) => distance(peer, all.publisherAt)))
      expect(publisher.map((peer) => distance(peer, all.publisherAt))).toEqual([nearest])
      const dead = peers.filter((peer, i) => i % 8 === 7 && peer.state !== 'publisher')
      expect(peers.filter(({ state }) => state === 'dead')).toEqual(dead)

      // Two peers are neighbors if no other peer lies inside the circle whose diameter connects them.
      const isLinked = (a: Point, b: Point): boolean =>
        links.some(([one, other]) => (isSame(one, a) && isSame(other, b)) || (isSame(one, b) && isSame(other, a)))
      const wrong = peers.flatMap((a, i) =>
        peers.slice(i + 1).filter((b) => {
          const middle = { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 }
          const isFree = peers.every((c) => c === a || c === b || distance(c, middle) > distance(a, b) / 2)
          return isLinked(a, b) !== isFree
        }),
      )
      expect(wrong).toEqual([])

      const hops = new Map(publisher.map((peer) => [peer, 0]))
      for (const [peer, count] of hops)
        for (const next of peers)
          if (next.state !== 'dead' && !hops.has(next) && isLinked(peer, next)) hops.set(next, count + 1)
      const informed = peers.filter((peer) => hops.get(peer)! > 0 && hops.get(peer)! <= generated.hops)
      expect(peers.filter(({ state }) => state === 'informed')).toEqual(informed)
      const last = peers.filter((peer) => hops.get(peer) === generated.hops)
      const isNew = (peer: Point): boolean => hops.get(peer as never) === generated.hops + 1
      const newDeliveries = last.flatMap((from) => peers.filter((to) => isNew(to) && isLinked(from, to)))
      const duplicates = last.flatMap((from, i) => last.slice(i + 1).filter((to) => isLinked(from, to)))
      const counts = [false, true].map((is) => packets.filter(({ duplicate }) => duplicate === is).length)
      expect(counts).toEqual([newDeliveries.length, duplicates.length])
      for (const packet of packets)
        expect(links.some(([a, b]) => distance(a, packet) + distance(packet, b) < distance(a, b) + 1e-6)).toBe(true)
    }),
    cases(10),
  )
})

test('spaces peers evenly within the bounds, and places packets near the middle of their links', () => {
  const options = { peers: 16, width: 400, height: 300, publisherAt: { x: 200, y: 150 }, hops: 1, deadEvery: 99 }
  const figures = [1, 2, 3].map((seed) => layOutNetwork({ ...options, seed, inside: () => true }))
  expect(new Set(figures.map(({ peers }) => JSON.stringify(peers))).size).toBe(3)
  const shares = figures.flatMap(({ peers, links, packets }) => {
    expect(Math.min(...peers.flatMap((a, i) => peers.slice(0, i).map((b) => distance(a, b))))).toBeGreaterThan(55)
    expect(peers.every(({ x, y }) => x >= 0 && x <= 400 && y >= 0 && y <= 300)).toBe(true)
    const isInformed = (end: Point): boolean => peers.some((peer) => isSame(peer, end) && peer.state === 'informed')
    return packets.flatMap((packet) => {
      const link = links.find(([a, b]) => distance(a, packet) + distance(packet, b) < distance(a, b) + 1e-6)!
      return packet.duplicate ? [] : [distance(link.find(isInformed)!, packet) / distance(...link)]
    })
  })
  expect(Math.min(...shares)).toBeGreaterThanOrEqual(0.35)
  expect(Math.max(...shares)).toBeGreaterThan(0.55)
  expect(Math.max(...shares)).toBeLessThanOrEqual(0.7)
})
