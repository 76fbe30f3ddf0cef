/** Tests the server's bounded request queue, including slots reserved for partial requests. */
import { ServiceLine, type Address, type Host } from '@peerlab/engine'
import { expect, test } from 'vitest'
import type { ServiceRequest } from '../../../engine/lab.ts'
import { startedSimulation } from '../../support/nodes.ts'

const peer = 7 as Address

/** Creates a ServiceLine with a fake host that logs its reports and responses. */
function createServer(queue: number): { readonly line: ServiceLine; readonly log: string[] } {
  const log: string[] = []
  const host = {
    report: (event: string) => log.push(event),
    send: (to: number, { number }: { readonly number: number }) => log.push(`response ${number} to ${to}`),
    setTimer: () => undefined,
  } as unknown as Host
  return { line: new ServiceLine(host, { work: 10, queue }), log }
}

test('serves requests in FIFO order and rejects them when the queue is full', () => {
  const { line, log } = createServer(2)
  expect([1, 2, 3, 4].map((number) => line.serve(peer, number))).toEqual([true, true, true, false])
  expect(line.waiting).toBe(2)
  expect(line.onTimer('work')).toBe(true)
  expect(line.onTimer('work')).toBe(true)
  expect(line.onTimer('mine')).toBe(false)
  expect(log).toEqual(['overload', 'response 1 to 7', 'response 2 to 7'])
})

test('a partially received request occupies a slot until the request is completed or abandoned', () => {
  const { line, log } = createServer(2)
  line.serve(peer, 1)
  expect([2, 3, 4].map((number) => line.hold(peer, number))).toEqual([true, true, false])
  expect(line.serve(peer, 5)).toBe(false)
  expect(line.serve(peer, 2)).toBe(true)
  expect(line.waiting).toBe(2)
  line.giveUp(peer, 3)
  line.giveUp(peer, 3)
  expect(line.waiting).toBe(1)
  expect(line.hold(peer, 6)).toBe(true)
  expect(log).toEqual(['overload', 'overload', 'given-up'])
})

test('the server finishes one request per service time, in order, and starts at once after being idle', () => {
  const simulation = startedSimulation({
    protocol: (host, node) => {
      const line = new ServiceLine(host, { work: 40 })
      return {
        onMessage: (from, { number }: ServiceRequest) => void (node === 0 && line.serve(from, number)),
        onTimer: (name) => void line.onTimer(name),
      }
    },
  })
  const responses: string[] = []
  simulation.observe({ onSend: (time, from, to) => void (from === 0 && responses.push(`${to} at ${time} ms`)) })
  const request: ServiceRequest = { type: 'request', number: 1 }
  for (const client of [1, 2, 3]) simulation.inject(client, 0, request)
  simulation.runUntil(500)
  simulation.inject(1, 0, request)
  simulation.run()
  // Each request takes 10 ms to arrive.
  expect(responses).toEqual(['1 at 50 ms', '2 at 90 ms', '3 at 130 ms', '1 at 550 ms'])
})
