/** A peer's side of a relay, whatever the relay says: when it asks again, and what it takes for a circuit. */
import { constantLatency, type Address, type Data, type Message, type Protocol } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { RelayClient, type Circuit } from '../../../../engine/layers/relay/relay-client.ts'
import { startedSimulation } from '../../../support/nodes.ts'

const relay = 0 as Address

/** Node 1 has a place at node 0, which answers each request with these fields, or not at all. */
function client(answer: (request: Message) => object | undefined) {
  const [asked, log]: [string[], string[]] = [[], []]
  let own: RelayClient | undefined
  const simulation = startedSimulation({
    latency: constantLatency(0),
    protocol: (host, node) => {
      if (node > 1) return { onMessage: () => undefined }
      if (node === 0) {
        return {
          onMessage(from: Address, message: Message) {
            asked.push(`${Math.round(host.now / 1000)} ${message.type}`)
            const { requestId } = message as Message & { readonly requestId?: number }
            const fields = answer(message)
            if (fields !== undefined)
              host.send(from, { type: 'relay-status', observed: 5, replyTo: requestId, ...fields } as Message)
          },
        } as Protocol
      }
      own = new RelayClient(
        host,
        { relay, name: 'alice' },
        {
          onCircuit: ({ number, peer, direction }) => log.push(`${direction} ${number} ${peer}`),
          onData: ({ number }, { type }) => log.push(`${type} by ${number}`),
          onClosed: ({ number }) => log.push(`closed ${number} after ${host.now} ms`),
        },
      )
      return {
        onCommand: ({ type }: Message) =>
          type === 'say'
            ? void log.push(`sent: ${own!.send({ number: 3 } as Circuit, { type: 'ho' })}`)
            : type === 'reserve'
              ? own!.reserve()
              : own!.connect('bob', (reason) => log.push(reason)),
        onMessage: (from: Address, message: Message) => void own!.onMessage(from, message),
        onTimer: (name: string) => void own!.onTimer(name),
      } as unknown as Protocol
    },
  })
  simulation.observe({
    onReport: (_time, _node, event, detail) => void log.push(`${event} ${JSON.stringify(detail as Data)}`),
  })
  const after = (command: 'reserve' | 'connect', duration: number): readonly string[] => {
    simulation.command(1, { type: command })
    simulation.runUntil(duration)
    return log
  }
  const say = (message: object): void => {
    simulation.inject(0, 1, message as Message)
    simulation.runUntil(simulation.now + 1)
  }
  return { simulation, asked, log, after, say }
}

test.each([
  // It keeps the place every 15 s, and makes it anew 10 minutes before its end,
  { ttl: 2_000_000, again: 1_410 },
  // or after half of the time, where it is that short.
  { ttl: 1_000_000, again: 510 },
])('a place for $ttl ms is reserved again after $again s', ({ ttl, again }) => {
  const run = client(() => ({ status: 'ok', ttl, voucher: 7 }))
  expect(run.after('reserve', 1_500_000)).toContain('reserved {"relay":0,"observed":5}')
  expect(run.asked.slice(0, 3)).toEqual(['0 relay-reserve', '15 relay-alive', '30 relay-alive'])
  expect(run.asked.filter((line) => line.endsWith('reserve'))[1]).toBe(`${again} relay-reserve`)
})

test('a relay that forgot its client gives it a place again, at once', () => {
  const run = client(({ type }) =>
    type === 'relay-alive' ? { status: 'no-reservation' } : { status: 'ok', ttl: 3_600_000, voucher: 7 },
  )
  run.after('reserve', 20_000)
  expect(run.asked).toEqual(['0 relay-reserve', '15 relay-alive', '15 relay-reserve'])
})

test.each([
  ['ok', { status: 'ok', voucher: 7 }],
  ['ok', { status: 'ok', ttl: 1000 }],
  ['reservation-refused', { status: 'reservation-refused', ttl: 1000, voucher: 7 }],
])('an answer %s without all that makes a reservation is none, and is asked for again after 30 s', (reason, fields) => {
  const run = client(() => fields)
  expect(run.after('reserve', 40_000)).toEqual(Array(2).fill(`not-reserved {"reason":"${reason}"}`))
  expect(run.asked).toEqual(['0 relay-reserve', '30 relay-reserve'])
})

test('without an answer it asks three times, and then says so', () => {
  const run = client(() => undefined)
  expect(run.after('reserve', 10_000)).toEqual(['not-reserved {"reason":"no answer"}'])
  expect(run.asked).toEqual([0, 2, 4].map((second) => `${second} relay-reserve`))
})

const limit = { duration: 500, bytes: 10 }

test.each([
  [{ status: 'ok', circuit: 3, limit }, ['outbound 3 bob', 'closed 3 after 500 ms']],
  [{ status: 'ok', limit }, ['connection-failed']],
  [{ status: 'ok', circuit: 3 }, ['connection-failed']],
  [{ status: 'no-reservation', circuit: 3, limit }, ['no-reservation']],
  [undefined, ['no answer']],
])('a circuit that is answered with %j: %j', (fields, log) => {
  expect(client(() => fields).after('connect', 10_000)).toEqual(log)
})

test('a circuit comes once, carries what belongs to it, and ends when the relay says so', () => {
  const { say, log, simulation, asked } = client(() => undefined)
  const stop = { type: 'relay-stop', requestId: 1, peer: 'bob', circuit: 3, limit }
  say(stop)
  say(stop)
  expect(log.splice(0)).toEqual(['inbound 3 bob'])
  expect(asked).toEqual(['0 relay-stop-status', '0 relay-stop-status'])
  say({ type: 'circuit-data', circuit: 3, message: { type: 'hi' } })
  say({ type: 'circuit-data', circuit: 4, message: { type: 'hi' } })
  simulation.inject(2, 1, { type: 'circuit-close', circuit: 3 } as Message)
  say({ type: 'circuit-close' })
  expect(log.splice(0)).toEqual([
    ...['hi by 3', 'stray-packet {"from":0}', 'stray-packet {"from":2}', 'malformed {"type":"circuit-close"}'],
  ])
  simulation.command(1, { type: 'say' })
  say({ type: 'circuit-close', circuit: 3 })
  say({ type: 'circuit-close', circuit: 3 })
  // Nobody hears what is said now.
  simulation.command(1, { type: 'say' })
  simulation.runUntil(10_000)
  expect(log).toEqual(['sent: true', expect.stringMatching(/^closed 3 after \d ms$/), 'sent: false'])
  expect(asked.slice(2)).toEqual(['0 circuit-data'])
})
