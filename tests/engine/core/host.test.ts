import { deriveStream, type Host } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { journal, node, startedSimulation } from '../../support/nodes.ts'

test("each node's random stream is derived from the seed, the node, and its incarnation", () => {
  const drawn: number[] = []
  const onStart = (host: Host): void => void drawn.push(host.random.next())
  startedSimulation({ seed: 5, protocol: node(() => ({ onStart })) })
  expect(drawn).toEqual([0, 1, 2, 3].map((index) => deriveStream(5, 'node', index, 0).next()))
})

test("a handler runs to completion at one instant, before the node's own message or timer", () => {
  const lines: string[] = []
  const simulation = startedSimulation({
    protocol: node(() => ({
      onCommand(host) {
        host.setTimer('now', 0)
        host.send(host.address, { type: 'to myself' })
        lines.push(`${host.now} command`)
      },
      onTimer: (host) => void lines.push(`${host.now} timer`),
      onMessage: (host) => void lines.push(`${host.now} message`),
    })),
  })
  simulation.command(0, { type: 'go' })
  simulation.run()
  expect(lines).toEqual(['0 command', '0 timer', '10 message'])
})

test.each([
  [(host) => host.send(1, { id: 1 }), 'it must be an object with a string "type" field'],
  [(host) => host.send(1, { type: 'a', value: NaN }), 'message.value is NaN'],
  [(host) => host.send(null, { type: 'a' }), 'send(to: null): not an address'],
  [(host) => host.send(1, { type: 'a' }, { fromPort: 7 }), "fromPort is 7, but this simulation doesn't model ports"],
  [(host) => host.setTimer('a', -1), 'delay (ms) is -1'],
  [(host) => host.report('a', () => 1), 'detail is the function'],
])('a protocol that catches the error from %s can keep using its host', (misuse, message) => {
  const onCommand = (host): void => {
    expect(() => misuse(host)).toThrow(message)
    host.send(1, { type: 'next' })
  }
  const simulation = startedSimulation({ strict: true, protocol: node(() => ({ onCommand })) })
  simulation.command(0, { type: 'go' })
  const lines = journal(simulation)
  simulation.run()
  expect(lines).toEqual(['10 message 0→1 next'])
})
