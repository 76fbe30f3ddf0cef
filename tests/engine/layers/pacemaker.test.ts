/** When nodes act: all at once, each at a phase of its own, or at random. */
import { deriveStream, type Host } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { Pacemaker, type Timing } from '../../../engine/layers/pacemaker.ts'

/** A pacemaker whose clock a test moves on to its next beat. */
function beating(timing: Timing, from = 0) {
  const delays: number[] = []
  const setTimer = (_name: string, delay: number) => void delays.push(delay)
  const host = { now: from, random: deriveStream(1, timing), setTimer }
  const pacemaker = new Pacemaker(host as unknown as Host, 'beat', { period: 100, timing })
  const beat = (moreToDo = true): number => {
    host.now += delays.at(-1)!
    pacemaker.next(moreToDo)
    return host.now
  }
  const wait = (millis: number) => void (host.now += millis)
  return { pacemaker, delays, beat, wait }
}

const times = (count: number, beat: () => number): number[] => Array.from({ length: count }, () => beat())

test('in rounds all beats are at the multiples of the period, and only what was known before the round counts', () => {
  const { pacemaker, beat, wait } = beating('rounds', 130)
  pacemaker.start()
  expect(times(3, beat)).toEqual([200, 300, 400])
  wait(50)
  expect([399, 400, 450].map((since) => pacemaker.knewBefore(since))).toEqual([true, false, false])
})

test('periodic beats are a period apart, from a phase within the first one', () => {
  const { pacemaker, beat } = beating('periodic', 130)
  pacemaker.start()
  const [first, ...others] = times(4, beat)
  expect(first).toBeGreaterThanOrEqual(130)
  expect(first).toBeLessThan(230)
  expect(others.map((time) => Math.round(time - first!))).toEqual([100, 200, 300])
  expect(pacemaker.knewBefore(1e9)).toBe(true)
})

test('random beats come once in a period on average', () => {
  const { pacemaker, beat } = beating('poisson')
  pacemaker.start()
  const last = times(4000, beat).at(-1)!
  // Four standard errors.
  expect(Math.abs(last / 4000 - 100)).toBeLessThan(4 * (100 / Math.sqrt(4000)))
})

test('it begins once, is silent when there is no more to do, and can begin again', () => {
  const { pacemaker, beat, delays } = beating('periodic')
  pacemaker.start()
  pacemaker.start()
  expect(delays).toHaveLength(1)
  beat()
  pacemaker.start()
  expect(delays).toHaveLength(2)
  beat(false)
  expect(delays).toHaveLength(2)
  pacemaker.start()
  expect(delays).toHaveLength(3)
})
