import { complete, deriveStream, type Command, type Message } from '@peerlab/engine'
import { drawKeyPair, type RequestMessage } from '../../../../engine/lab.ts'
import { bep44Records, Records, signRecord, type SignedRecord } from '@peerlab/engine/protocols'
import { expect, test } from 'vitest'
import { startedSimulation } from '../../../support/nodes.ts'
import { recordReports } from '../../../support/reports.ts'

const keys = drawKeyPair(deriveStream(1, 'owner'))
const version = (sequence: number, salt = new Uint8Array()) =>
  signRecord(keys, { salt, sequence, value: Uint8Array.of(1) })
const first = version(1)
const second = version(2)
const third = version(3)
const otherSalt = Uint8Array.of(9)
const rules = { ...bep44Records, cacheTime: 5000, announceInterval: 10_000 }

/** Node 0 waits for two responses. Each of its peers responds with its record in `held`, or else stays silent. */
function nodeWithPeers(...held: (SignedRecord | undefined)[]) {
  const sent: Message[] = []
  const simulation = startedSimulation({
    topology: complete(held.length + 1),
    protocol: (host, node) => {
      if (node === 0) return new Records(host, { rules, answers: 2 })
      const record = held[node - 1]
      return {
        onMessage(from, message: RequestMessage) {
          sent.push(message)
          const reply = { type: message.type === 'put' ? 'stored' : 'record', record, replyTo: message.requestId }
          if (record !== undefined) host.send(from, reply)
        },
      }
    },
  })
  const reports = recordReports<{ sequence: number | null }>(simulation)
  const readAt = (time: number, salt = first.salt): void => {
    simulation.runUntil(time)
    simulation.command(0, { type: 'read', publicKey: keys.publicKey, salt } as Command)
  }
  const results = (): string[] => {
    simulation.run()
    return reports.filter(({ event }) => event === 'read').map(({ time, detail }) => `${detail.sequence} at ${time} ms`)
  }
  return { simulation, sent, readAt, results }
}

test.each([
  ['takes the newer of the first two responses', [first, second, third], '2 at 20 ms'],
  ['ignores a forged sequence number', [first, { ...second, sequence: 9 }], '1 at 20 ms'],
  ["ignores the owner's other records", [first, version(5, otherSalt)], '1 at 20 ms'],
  ['settles for one response once the other request times out', [undefined, second], '2 at 2000 ms'],
  ['finds nothing if no peer responds', [undefined, undefined], 'null at 2000 ms'],
])('a reader %s', (_, held, result) => {
  const { readAt, results } = nodeWithPeers(...held)
  readAt(0)
  expect(results()).toEqual([result])
})

test('a reader serves a record from its cache for exactly cacheTime, and only under its own name', () => {
  const { readAt, results } = nodeWithPeers(first)
  readAt(0)
  readAt(100, otherSalt)
  readAt(5019)
  readAt(5020)
  expect(results()).toEqual(['1 at 20 ms', 'null at 120 ms', '1 at 5019 ms', '1 at 5040 ms'])
})

test('an owner republishes each of its records once per interval', () => {
  const { simulation, sent } = nodeWithPeers(first)
  for (const salt of [first.salt, otherSalt])
    simulation.command(0, { type: 'publish', value: first.value, salt } as Command)
  simulation.runUntil(15_000)
  const before = sent.length
  simulation.runUntil(45_000)
  expect(sent.length - before).toBe(2 * 3)
})

test('a storage node tells the sender why it refused an older version', () => {
  const { simulation, sent } = nodeWithPeers(undefined)
  for (const [requestId, record] of [second, first].entries())
    simulation.inject(1, 0, { type: 'put', requestId, record } as Message)
  simulation.run()
  expect(sent).toEqual([
    { type: 'stored', replyTo: 0 },
    { type: 'refused', code: 302, replyTo: 1 },
  ])
})
