/** The line of a server: one request after the other, and places for those that wait or are not whole. */
import { ServiceLine, type Address, type Host } from '@peerlab/engine'
import { expect, test } from 'vitest'

const peer = 7 as Address

/** A line whose host notes what it is told. */
function lineOf(queue: number): { readonly line: ServiceLine; readonly told: string[] } {
  const told: string[] = []
  const host = {
    report: (event: string) => told.push(event),
    send: (to: number, { number }: { readonly number: number }) => told.push(`response ${number} to ${to}`),
    setTimer: () => undefined,
  } as unknown as Host
  return { line: new ServiceLine(host, { work: 10, queue }), told }
}

test('serves in the order in which requests come, and loses those that find no place', () => {
  const { line, told } = lineOf(2)
  expect([1, 2, 3, 4].map((number) => line.serve(peer, number))).toEqual([true, true, true, false])
  expect(line.waiting).toBe(2)
  expect(line.onTimer('work')).toBe(true)
  expect(line.onTimer('work')).toBe(true)
  expect(line.onTimer('mine')).toBe(false)
  expect(told).toEqual(['overload', 'response 1 to 7', 'response 2 to 7'])
})

test('a request that is not whole keeps its place until it is, or is given up', () => {
  const { line, told } = lineOf(2)
  line.serve(peer, 1)
  expect([2, 3, 4].map((number) => line.hold(peer, number))).toEqual([true, true, false])
  expect(line.serve(peer, 5)).toBe(false)
  expect(line.serve(peer, 2)).toBe(true)
  expect(line.waiting).toBe(2)
  line.giveUp(peer, 3)
  line.giveUp(peer, 3)
  expect(line.waiting).toBe(1)
  expect(line.hold(peer, 6)).toBe(true)
  expect(told).toEqual(['overload', 'overload', 'given-up'])
})
