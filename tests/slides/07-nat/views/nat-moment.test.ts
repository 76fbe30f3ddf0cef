/** What the NAT view says and draws is read off the run: doors, refusals, the reason, and the ways of packets. */
import type { RunSpec } from '@peerlab/engine'
import { describe, expect, test } from 'vitest'
import { record as recordingOf } from '../../../../recording/record.ts'
import { Recording } from '../../../../recording/recording.ts'
import { along, layOutNat, wayOf } from '../../../../slides/07-nat/views/nat-layout.ts'
import { doorsOf, packetsOf, peerAt, peers } from '../../../../slides/07-nat/views/nat-moment.ts'
import { verdictOf } from '../../../../slides/07-nat/views/nat-verdict.ts'
import { portsAt } from '../../../../slides/07-nat/views/ports-field.ts'

function record(
  parameters: NonNullable<RunSpec['parameters']>,
  scenario = 'nat-traversal',
  actions: NonNullable<RunSpec['actions']> = [],
) {
  return new Recording(recordingOf({ scenario, seed: 7, parameters, actions }))
}

const punch = { stun: false, connectAt: 200, ports: 'random', duration: 1200 }
const peersAt = (recording: Recording, time = recording.data.end) =>
  [peers.alice, peers.bob].map((node) => peerAt(recording, node, time)!) as [
    NonNullable<ReturnType<typeof peerAt>>,
    NonNullable<ReturnType<typeof peerAt>>,
  ]
const said = (recording: Recording, time?: number): string => verdictOf(...peersAt(recording, time)).text

describe('the sentence under two NATs', () => {
  test('says that they talk directly, and why they do not yet', () => {
    const recording = record({ ...punch, jitter: 0.5 })
    expect(said(recording, 100)).toContain('Each has called the relay.')
    expect(said(recording, 450)).toContain('Over the relay')
    expect(said(recording, 555)).toBe('Alice has sent nothing to Bob: no door is open for Bob.')
    expect(said(recording, 580)).toBe('Bob’s packet was refused, but it has opened Bob’s own door.')
    expect(said(recording)).toContain('they talk directly')
    const refusals = (time: number) => doorsOf(peersAt(recording, time)[0])[0]!.refused
    expect(refusals(555)).toEqual(['Bob from 15516'])
    expect(refusals(700)).toEqual([])
  })

  test('names the door at which a peer knocks, and the one that is open for it', () => {
    const recording = record({ ...punch, bob: 'APD-APD' })
    const [, bob] = peersAt(recording)
    const [forRelay, forAlice] = doorsOf(bob)
    expect(said(recording)).toBe(
      `Alice sends to port ${forRelay!.port}. Bob’s NAT maps Alice to port ${forAlice!.port}.`,
    )
    expect(forRelay!.refused).toHaveLength(1)
    expect(forAlice).toMatchObject({ madeFor: 'Alice', refused: [] })
  })

  test('says of a stranger whether he was let in', () => {
    const knock = [{ time: 300, input: { action: 'knock', with: { node: 1 } } }]
    const words = (alice: string): string =>
      said(record({ ...punch, connectAt: 60_000, alice }, 'nat-traversal', knock))
    expect(words('EI-APD')).toBe('Refused: Alice has never called the stranger.')
    expect(words('EI-EI')).toContain('The stranger is let in')
    // Not before the knock has come to the wall.
    const recording = record({ ...punch, connectAt: 60_000 }, 'nat-traversal', knock)
    expect(said(recording, 335)).toBe('Each has called the relay. That packet opened a door.')
    expect(said(recording, 345)).toBe('Refused: Alice has never called the stranger.')
    expect(doorsOf(peersAt(recording, 335)[0])[0]!.refused).toEqual([])
  })

  test('counts the ports that two STUN servers see', () => {
    const words = (alice: string): string => said(record({ connectAt: 60_000, duration: 500, ports: 'random', alice }))
    expect(words('APD-APD')).toBe('The two servers see two ports for Alice, one port for Bob.')
    expect(words('EI-APD')).toBe('The two servers see one port for Alice, one port for Bob.')
  })
})

test('a door that nobody uses is gone when its time is over, also between two events', () => {
  const recording = record({ ...punch, duration: 20_000, mappingLifetime: 3000 })
  expect(peersAt(recording, 500)[0].table).toHaveLength(1)
  expect(peersAt(recording, 14_000)[0].table).toEqual([])
})

test('a packet goes through the doors of both NATs, or ends at the wall', () => {
  const recording = record({ ...punch, bob: 'APD-APD' })
  const [alice, bob] = peersAt(recording)
  const doors = { [peers.alice]: doorsOf(alice), [peers.bob]: doorsOf(bob) }
  const layout = layOutNat(1168, 430, 2, [0])
  const packets = packetsOf(recording)
  expect(packets.map(({ number }) => number)).toEqual(packets.map((_, i) => i))
  for (const packet of packets) {
    const way = wayOf(packet, layout, doors)
    const isRefused = packet.fate !== 'arrived'
    expect(way.at(-1)).toEqual(isRefused ? expect.anything() : layout.hosts[packet.to])
    if (!isRefused) continue
    // Alice's wall ends where the internet begins, and so does Bob's.
    const edge = packet.to === peers.alice ? layout.tables[peers.alice]! + layout.tableWidth : layout.tables[peers.bob]!
    expect(way.at(-1)!.x).toBe(edge)
    expect(along(way, 0)).toEqual(layout.hosts[packet.from])
    expect(along(way, 1)).toEqual(way.at(-1))
  }
  expect(packets.filter(({ fate }) => fate !== 'arrived').length).toBeGreaterThan(5)
})

test('the field of ports has the open ones, the guesses, and the port where they met', () => {
  const recording = record({ pairs: 1 }, 'punching-odds')
  const end = portsAt(recording, recording.data.end)!
  expect(end.open).toHaveLength(256)
  expect(end.open).toContain(end.met)
  expect(end.probed).toContain(end.met)
  expect(portsAt(recording, 300)!.met).toBeUndefined()
})
