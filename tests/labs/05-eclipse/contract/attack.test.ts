import { LocalSubject } from '@peerlab/engine/judging'
import { expect, test } from 'vitest'
import {
  isWorthItsPrice,
  keepsTheAttackerOut,
  keepsReachablePeers,
  restartTimeMs,
  runAttack,
} from '../../../../labs/05-eclipse/contract/attack.ts'
import { PeerTable } from '../../../../solutions/05-eclipse/peer-table.ts'

test('an attack runs to its end when the victim closes a connection during the addr message that opened it', () => {
  // With this seed, that happens after 11 minutes.
  const spec = { scenario: 'eclipse', seed: 979_281, parameters: { size: 110, honest: 20, perGroup: 1 } }
  const { run } = runAttack(spec, new LocalSubject({ PeerTable }))
  expect(run.session.simulation.now).toBe(restartTimeMs - 1)
})

/**
 * Two networks with 40 trial restarts each. The attacker eclipses the victim in 4 + 8 = 12 of the 80 restarts, which is
 * 15%.
 */
const runs = [
  { odds: 0.1, owned: 0.6, dials: 100, outgoing: 8, countermeasures: ['feelers', 'anchors'] },
  { odds: 0.2, owned: 0.8, dials: 140, outgoing: 10, countermeasures: ['feelers', 'anchors'] },
]

test('the check adds up the eclipses across all test networks, and still passes when the total equals the limit', () => {
  expect(keepsTheAttackerOut(15, 'a botnet').check(runs)).toBeUndefined()
  expect(keepsTheAttackerOut(15, 'a botnet').measure(runs)).toMatchObject({ value: 15, limit: 15 })
})

test('a failure reports the number of eclipsed restarts, with the limit rounded down', () => {
  const { expected, happened } = keepsTheAttackerOut(12, 'a botnet').check(runs)
  expect(expected).toContain('at most 9 of 80 restarts')
  expect(happened).toContain('connection in 12.')
  expect(happened).toContain('60%, 80% of `tried` in these 2 networks')
})

test("the botnet's share of the tried table is the mean over all networks", () => {
  expect(keepsReachablePeers(71).check(runs)).toBeUndefined()
  const { expected, happened } = keepsReachablePeers(65).check(runs)
  expect(expected).toContain('keep 35%')
  expect(happened).toContain('the botnet has 70%')
})

test("the cost check uses the mean number of dials, and the eclipse limit for the victim's highest outbound connection count", () => {
  const price = isWorthItsPrice({
    maxDials: 120,
    connections: [
      [8, 20],
      [10, 5],
    ],
  })
  expect(price.measure(runs)).toMatchObject([
    { value: 120, limit: 120 },
    { value: 15, limit: 5 },
  ])
  const { expected, happened } = price.check(runs)
  expect(expected).toContain('10 outbound connections should lose at most 4 of 80 restarts')
  expect(happened).toMatch(/the attacker won 12\..*uses 2 more slots/)
})
