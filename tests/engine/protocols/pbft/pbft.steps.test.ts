/** Feeds one node a message at a time, because a whole group still agrees when a threshold is off by one. */
import {
  complete,
  constantLatency,
  deriveStream,
  type Address,
  type Command,
  type Host,
  type Protocol,
} from '@peerlab/engine'
import { drawKeyPair } from '../../../../engine/lab.ts'
import { Pbft, PbftClient } from '@peerlab/engine/protocols'
import { expect, test } from 'vitest'
import { startedSimulation } from '../../../support/nodes.ts'
import { recordEvents } from '../../../support/reports.ts'

const replicas = [0, 1, 2, 3] as Address[]
const leader = 0
const backup = 1
const client = 4
const outsider = 5
const keys = replicas.map((replica) => drawKeyPair(deriveStream(replica, 'keys')))

/** `wait` and `receive` return what the node then sends to the leader or the client, such as `commit 1 a`. */
function alone(self: number, create: (host: Host) => Protocol) {
  const simulation = startedSimulation({
    topology: complete(6),
    latency: constantLatency(0),
    protocol: (host, node) => (node === self ? create(host) : { onMessage() {} }),
  })
  const sent: string[] = []
  simulation.observe({
    onSend(_time, from, to, { type, sequence, request }: { type: string; sequence?: number; request?: string }) {
      if (from === self && (to === leader || to === client))
        sent.push([type, sequence, request].filter(Boolean).join(' '))
    },
  })
  const wait = (ms: number): string[] => {
    simulation.runUntil(simulation.now + ms)
    return sent.splice(0)
  }
  const receive = (from: number, type: string, request = 'a', sequence = 1): string[] => {
    const message = { type, request, sequence, view: 0 }
    simulation.inject(from, self, message)
    return wait(0)
  }
  return { simulation, wait, receive }
}

/** A backup with two pending requests, `a` and `b`. */
function startBackup() {
  const publicKeys = keys.map(({ publicKey }) => publicKey)
  const node = alone(backup, (host) => new Pbft(host, { replicas, publicKeys, secretKey: keys[backup]!.secretKey }))
  for (const request of ['a', 'b']) node.receive(client, 'request', request)
  const restart = (): void => {
    node.simulation.crash(backup)
    node.simulation.restart(backup)
    node.receive(client, 'request', 'b')
  }
  return { ...node, restart }
}

test('a backup enters each phase at exactly three matching votes from different replicas', () => {
  const { receive } = startBackup()
  expect(receive(leader, 'pre-prepare')).toEqual(['prepare 1 a'])
  expect(receive(3, 'prepare', 'b')).toEqual([])
  expect(receive(2, 'prepare')).toEqual(['commit 1 a'])
  expect([2, 2, outsider].flatMap((from) => receive(from, 'commit'))).toEqual([])
  expect(receive(leader, 'commit')).toEqual(['executed 1 a'])
})

test.each([
  ["doesn't come from the leader", 2, 'a'],
  ['no client requested', leader, 'invented'],
])('a backup ignores a proposal that %s', (_, from, request) => {
  expect(startBackup().receive(from, 'pre-prepare', request)).toEqual([])
})

test('a backup repeats both of its votes after a timeout, which then doubles', () => {
  const { receive, wait } = startBackup()
  receive(leader, 'pre-prepare')
  receive(2, 'prepare')
  const retry = ['prepare 1 a', 'commit 1 a', 'fetch', 'suspect']
  expect([999, 1, 1999, 1].map(wait)).toEqual([[], retry, [], retry])
})

test("a restarted backup doesn't vote for a second proposal at the same position", () => {
  const { receive, restart } = startBackup()
  receive(leader, 'pre-prepare', 'a')
  restart()
  expect(receive(leader, 'pre-prepare', 'b')).toEqual([])
})

test('a backup catches up from f + 1 matching results, and continues from there after a restart', () => {
  const { receive, restart } = startBackup()
  expect(receive(2, 'executed')).toEqual([])
  expect(receive(3, 'executed')).toEqual(['executed 1 a'])
  restart()
  expect(receive(client, 'request', 'a')).toEqual(['executed 1 a'])
  expect(receive(leader, 'pre-prepare', 'b', 2)).toEqual(['prepare 2 b'])
})

test('a client retries each request until f + 1 replicas agree on its result', () => {
  const { simulation, receive, wait } = alone(client, (host) => new PbftClient(host, { replicas }))
  const events = recordEvents(simulation)
  for (const request of ['a', 'b']) simulation.command(client, { type: 'order', request } as Command)
  for (const from of [0, 0, outsider]) receive(from, 'executed')
  receive(1, 'executed', 'a', 2)
  expect(wait(5000)).toEqual(['request a', 'request b'])
  receive(2, 'executed')
  expect(wait(5000)).toEqual(['request b'])
  receive(3, 'executed')
  expect(events).toEqual(['answered'])
})
