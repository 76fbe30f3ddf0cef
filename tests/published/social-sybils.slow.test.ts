/**
 * People are told from false identities by their friendships: how many identities does the attacker get for each honest friend
 * that it has made? Yu, Gibbons, Kaminsky, Xiao, "SybilLimit: a near-optimal social network defense against Sybil attacks",
 * IEEE S&P 2008: about 10 with SybilLimit, in graphs of any size, and 1,906 with SybilGuard, on Kleinberg's small world with a
 * million nodes; routes of 10 hops, r = 10,000 of them.
 *
 * We meet the 10 with identities that have as many tails as an honest node: an attack edge can carry w of those. An attacker who
 * gives each tail a key of its own gets more from one verifier, but never more than there are tails in common.
 *
 * The 1,906 are a bound: all names that an attack edge can carry in SybilGuard. We measure fewer, as the last names come too few
 * hops far for half of the verifier's routes to find them. So the row only holds the order of magnitude: half of the bound, or
 * more.
 */
import { deriveStream } from '@peerlab/engine'
import { degrees, SybilLimit, sybilGuardAccepts, type RandomRoutes } from '@peerlab/engine/measures'
import { TailLoads } from '@peerlab/engine/protocols'
import { test } from 'vitest'
import { socialGraph } from '../support/social-graph.ts'
import { expectPublished, isFull, mean, onlyInFull, seeds } from './results.ts'

const source = 'Yu et al. 2008'
const million = '1,000,000 nodes'

test.each([
  { side: 50, size: '2,500 nodes', attackEdges: 10, runs: seeds(50, 4) },
  { side: 1000, size: million, attackEdges: 100, runs: seeds(3, 0) },
])('an attack edge brings about ten Sybils among $size', ({ side, size, attackEdges, runs }) => {
  const quantities = {
    limit: `SybilLimit, ${size}: Sybils accepted per attack edge`,
    most: `SybilLimit, ${size}: the same, with a key of its own at each tail`,
    guard: `SybilGuard, ${size}: Sybils accepted per attack edge`,
  }
  if (size === million && !isFull) return onlyInFull(...Object.values(quantities))
  const measured = runs.map((seed) => {
    const random = deriveStream(seed, 'friends')
    const graph = socialGraph(side, attackEdges, seed, random)
    const verifier = random.integer(graph.honest)
    const limit = new SybilLimit(graph, { hops: 10, routes: Math.round(3 * Math.sqrt(edgesOf(graph))) })
    const accepted = (sybils: number): number =>
      limit.acceptedSybils(new TailLoads(limit.verifierTails(verifier), graph.honest), sybils) / attackEdges
    const names = (): number[] =>
      Array.from(graph.friends.neighbors(graph.honest), (friend) =>
        sybilGuardAccepts(graph, { verifier, sybil: graph.honest, friend }, 1906),
      )
    return { limit: accepted(10 * attackEdges), most: accepted(1e12), guard: size === million ? mean(names()) : 0 }
  })
  const of = (name: keyof typeof quantities): number[] => measured.map((each) => each[name])
  expectPublished({ quantity: quantities.limit, source, published: 10, tolerance: 1 }, of('limit'))
  // Of its w tails the first is the attack edge itself, where no honest route ends.
  const tailsInCommon = { source: '(w − 1) r² / 2m', published: 40.5, tolerance: 4 }
  expectPublished({ quantity: quantities.most, ...tailsInCommon }, of('most'))
  if (size === million)
    expectPublished({ quantity: quantities.guard, source, published: 1906, tolerance: 953 }, of('guard'))
})

function edgesOf({ friends }: RandomRoutes): number {
  return degrees(friends).reduce((sum, degree) => sum + degree, 0) / 2
}
