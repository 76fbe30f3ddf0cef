import { expect, test } from 'vitest'
import { linkPoints, positionOf, relays } from '../../../slides/12-privacy/figures/relays.ts'

test.each([350, 480])('at a width of %i, every link leaves room for an envelope beside the other relays', (width) => {
  for (const from of ['you', ...relays]) {
    for (const to of [...relays, 'site'].filter((name) => name !== from)) {
      const others = relays.filter((relay) => relay !== from && relay !== to).map((relay) => positionOf(relay, width))
      const gaps = linkPoints(from, to, width).flatMap(({ x, y }) => others.map((at) => Math.hypot(at.x - x, at.y - y)))
      expect(Math.min(...gaps), `${from} to ${to}`).toBeGreaterThan(36)
    }
  }
})
