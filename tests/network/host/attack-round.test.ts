import { expect, test } from 'vitest'
import { AttackRound } from '../../../network/host/attack-round.ts'

test.each([
  ['blocks', 'peers/hello'],
  ['allows', 'sync/hello'],
  ['allows', 'sync/get-status'],
])("%s a victim's %s after the jam", (verdict, type) => {
  const victim = 1
  const spared = 2
  const round = new AttackRound([victim], 0)
  expect(round.blocks(victim, spared, { type }, 40_000)).toBe(verdict === 'blocks')
})

test('jams each victim in both directions for 35 seconds, and nobody else', () => {
  const round = new AttackRound([1, 2], 1000)
  const blockedAt = (now: number, type: string) =>
    [
      [1, 3],
      [3, 2],
      [3, 4],
    ].map(([from, to]) => round.blocks(from, to, { type }, now))
  expect(blockedAt(35_999, 'sync/status')).toEqual([true, true, false])
  expect(blockedAt(36_000, 'sync/status')).toEqual([false, false, false])
  expect(blockedAt(36_000, 'sync/hello')).toEqual([false, true, false])
  expect(blockedAt(36_000, 'peers/hello')).toEqual([true, true, false])
})

test.each([
  [35_999, { isJammed: true, remainingMs: 1 }, false],
  [36_000, { isJammed: false, remainingMs: 35_000 }, false],
  [70_999, { isJammed: false, remainingMs: 1 }, false],
  [71_000, { isJammed: false, remainingMs: 0 }, true],
  [99_000, { isJammed: false, remainingMs: 0 }, true],
])('at %i ms, counts down to %j', (now, countdown, isOver) => {
  const round = new AttackRound([1], 1000)
  expect(round.countdown(now)).toEqual({ ...countdown, totalMs: 35_000 })
  expect(round.isOver(now)).toBe(isOver)
})

test('aims two Sybils at every victim, and each other attacker at the first five', () => {
  const round = new AttackRound([1, 2, 3, 4, 5, 6], 0)
  expect([0, 1, 2].map((rank) => round.targetsOf('sybil', rank).length)).toEqual([6, 6, 0])
  expect(round.targetsOf('leech', 0)).toEqual([1, 2, 3, 4, 5])
})
