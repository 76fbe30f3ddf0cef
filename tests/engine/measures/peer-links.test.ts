import { expect, test } from 'vitest'
import { PeerLinks } from '../../../engine/measures/peer-links.ts'
import { startedSimulation } from '../../support/nodes.ts'

/** The line 0–1–2, where node 1 also claims a connection that node 3 hasn't reported. */
function line(): PeerLinks {
  const links = new PeerLinks(4, startedSimulation().addresses)
  for (const [node, peers] of [[1], [0, 2, 3], [1]].entries()) {
    for (const peer of peers) links.onReport(10 * peer, node, 'connected', { peer, isOutgoing: node < peer })
  }
  return links
}

test('each connection keeps its own direction and start time', () => {
  expect(Object.fromEntries(line().linksOf(1))).toMatchObject({
    0: { isOutgoing: false, since: 0 },
    2: { isOutgoing: true, since: 20 },
  })
})

test("an excluded node doesn't join its neighbors into one component", () => {
  expect(line().parts(() => true)).toEqual([3, 1])
  expect(line().parts((node) => node !== 1)).toEqual([1, 1, 1])
})

test("a crash clears that node's entries, and no others", () => {
  const links = line()
  for (const node of [0, 1]) links.onReport(50, node, 'learned', { peer: 3 })
  links.onEvent(0, 60, 'crash', 1)
  expect(links.peersAsSaidBy(1)).toEqual({ connected: [], known: [] })
  expect(links.peersAsSaidBy(0)).toEqual({ connected: [1], known: [3] })
})
