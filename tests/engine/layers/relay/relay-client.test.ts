/** Tests the relay client's retries, renewals, and circuits against a scripted relay. */
import { constantLatency, type Address, type Data, type Message, type Protocol } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { RelayClient, type Circuit } from '../../../../engine/layers/relay/relay-client.ts'
import { startedSimulation } from '../../../support/nodes.ts'

const relay = 0 as Address

/**
 * Node 1 is the client. Node 0 is a fake relay that replies with the fields that `respond` returns, or stays silent if
 * it returns undefined.
 */
function client(respond: (request: Message) => object | undefined) {
  const requests: string[] = []
  const log: string[] = []
  let relayClient: RelayClient | undefined
  const simulation = startedSimulation({
    latency: constantLatency(0),
    protocol: (host, node) => {
      if (node > 1) return { onMessage: () => undefined }
      if (node === 0) {
        return {
          onMessage(from: Address, message: Message) {
            requests.push(`${Math.round(host.now / 1000)} ${message.type}`)
            const { requestId } = message as Message & { readonly requestId?: number }
            const fields = respond(message)
            if (fields !== undefined)
              host.send(from, { type: 'relay-status', observed: 5, replyTo: requestId, ...fields } as Message)
          },
        } as Protocol
      }
      relayClient = new RelayClient(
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
            ? void log.push(`sent: ${relayClient!.send({ number: 3 } as Circuit, { type: 'ho' })}`)
            : type === 'reserve'
              ? relayClient!.reserve()
              : relayClient!.connect('bob', (reason) => log.push(reason)),
        onMessage: (from: Address, message: Message) => void relayClient!.onMessage(from, message),
        onTimer: (name: string) => void relayClient!.onTimer(name),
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
  const sendFromRelay = (message: object): void => {
    simulation.inject(0, 1, message as Message)
    simulation.runUntil(simulation.now + 1)
  }
  return { simulation, requests, log, after, sendFromRelay }
}

test.each([
  // The client sends a keepalive every 15 s, and renews 10 minutes before the reservation expires.
  { ttl: 2_000_000, again: 1_410 },
  // A short reservation is renewed halfway through its lifetime.
  { ttl: 1_000_000, again: 510 },
])('a relay reservation with a TTL of $ttl ms is renewed after $again s', ({ ttl, again }) => {
  const run = client(() => ({ status: 'ok', ttl, voucher: 7 }))
  expect(run.after('reserve', 1_500_000)).toContain('reserved {"relay":0,"observed":5}')
  expect(run.requests.slice(0, 3)).toEqual(['0 relay-reserve', '15 relay-alive', '30 relay-alive'])
  expect(run.requests.filter((line) => line.endsWith('reserve'))[1]).toBe(`${again} relay-reserve`)
})

test('requests a new reservation immediately if a keepalive shows that the relay has lost the current reservation', () => {
  const run = client(({ type }) =>
    type === 'relay-alive' ? { status: 'no-reservation' } : { status: 'ok', ttl: 3_600_000, voucher: 7 },
  )
  run.after('reserve', 20_000)
  expect(run.requests).toEqual(['0 relay-reserve', '15 relay-alive', '15 relay-reserve'])
})

test.each([
  ['ok', { status: 'ok', voucher: 7 }],
  ['ok', { status: 'ok', ttl: 1000 }],
  ['reservation-refused', { status: 'reservation-refused', ttl: 1000, voucher: 7 }],
])('treats an incomplete or refused reservation (status %s) as a failure and retries after 30 s', (reason, fields) => {
  const run = client(() => fields)
  expect(run.after('reserve', 40_000)).toEqual(Array(2).fill(`not-reserved {"reason":"${reason}"}`))
  expect(run.requests).toEqual(['0 relay-reserve', '30 relay-reserve'])
})

test('reports "not-reserved" after three unanswered reservation requests', () => {
  const run = client(() => undefined)
  expect(run.after('reserve', 10_000)).toEqual(['not-reserved {"reason":"no answer"}'])
  expect(run.requests).toEqual([0, 2, 4].map((second) => `${second} relay-reserve`))
})

const limit = { duration: 500, bytes: 10 }

test.each([
  [{ status: 'ok', circuit: 3, limit }, ['outbound 3 bob', 'closed 3 after 500 ms']],
  [{ status: 'ok', limit }, ['connection-failed']],
  [{ status: 'ok', circuit: 3 }, ['connection-failed']],
  [{ status: 'no-reservation', circuit: 3, limit }, ['no-reservation']],
  [undefined, ['no answer']],
])('when the relay replies to connect() with %j, the client reports %j', (fields, log) => {
  expect(client(() => fields).after('connect', 10_000)).toEqual(log)
})

test("accepts an inbound circuit only once, delivers only that circuit's data, and closes the circuit when the relay closes it", () => {
  const { sendFromRelay, log, simulation, requests } = client(() => undefined)
  const stop = { type: 'relay-stop', requestId: 1, peer: 'bob', circuit: 3, limit }
  sendFromRelay(stop)
  sendFromRelay(stop)
  expect(log.splice(0)).toEqual(['inbound 3 bob'])
  expect(requests).toEqual(['0 relay-stop-status', '0 relay-stop-status'])
  sendFromRelay({ type: 'circuit-data', circuit: 3, message: { type: 'hi' } })
  sendFromRelay({ type: 'circuit-data', circuit: 4, message: { type: 'hi' } })
  simulation.inject(2, 1, { type: 'circuit-close', circuit: 3 } as Message)
  sendFromRelay({ type: 'circuit-close' })
  expect(log.splice(0)).toEqual([
    ...['hi by 3', 'stray-packet {"from":0}', 'stray-packet {"from":2}', 'malformed {"type":"circuit-close"}'],
  ])
  simulation.command(1, { type: 'say' })
  sendFromRelay({ type: 'circuit-close', circuit: 3 })
  sendFromRelay({ type: 'circuit-close', circuit: 3 })
  // The circuit is closed, so this command must not send anything.
  simulation.command(1, { type: 'say' })
  simulation.runUntil(10_000)
  expect(log).toEqual(['sent: true', expect.stringMatching(/^closed 3 after \d ms$/), 'sent: false'])
  expect(requests.slice(2)).toEqual(['0 circuit-data'])
})
