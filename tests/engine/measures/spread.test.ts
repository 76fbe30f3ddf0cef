import { expect, test } from 'vitest'
import { Spread } from '../../../engine/measures/spread.ts'

/** Four nodes, of which node 0 published message `a` at 100 ms. */
function published() {
  const spread = new Spread(4)
  const publish = (time: number, node: number, id: string): void => {
    spread.onEvent(0, time, 'command', node, -1, { type: 'publish', id, payload: id })
    spread.onReport(time, node, 'delivered', { id, payload: id })
  }
  const deliver = (time: number, from: number, to: number, id = 'a', payload = id): void => {
    spread.onEvent(0, time, 'message', to, from, { type: 'rumor' })
    spread.onReport(time, to, 'delivered', { id, payload })
  }
  publish(100, 0, 'a')
  return { spread, publish, deliver }
}

test("records each node's first delivery, and doesn't count the publisher's", () => {
  const { spread, deliver } = published()
  deliver(110, 0, 1)
  deliver(130, 1, 2)
  deliver(150, 0, 2)
  expect([...spread.latest!.times]).toEqual([100, 110, 130, NaN])
  expect([...spread.latest!.hops]).toEqual([0, 1, 2, 0])
  expect(spread.deliveries).toBe(2)
})

test('coverage starts over with a second message, and ignores late deliveries of the first', () => {
  const { spread, publish, deliver } = published()
  deliver(110, 0, 1)
  publish(200, 3, 'b')
  deliver(210, 0, 2, 'a')
  expect(spread.coverage).toBe(1 / 4)
  expect(spread.timeToReach(0.5)).toBeNull()
  expect(spread.has(2)).toBe(false)
  expect(spread.has(2, 'a')).toBe(true)
})

test.each([
  ['has', 1, 1 / 3, 2],
  ['lacks', 2, 2 / 3, 1],
])('a node that %s the message is left out only while it is down', (_, node, coverage, uninformed) => {
  const { spread, deliver } = published()
  deliver(110, 0, 1)
  spread.onEvent(0, 120, 'crash', node, -1, undefined)
  expect(spread.coverage).toBe(coverage)
  expect(spread.uninformed).toBe(uninformed)
  spread.onEvent(0, 130, 'restart', node, -1, undefined)
  expect(spread.coverage).toBe(1 / 2)
})
