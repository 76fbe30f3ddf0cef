/** A simulation whose packets are carried by something else: here by a list, so that nothing is left to chance. */
import { findScenario, Run, type Message, type Millis, type RunSpec, type Wire, type WirePacket } from '@peerlab/engine'
import { expect, test } from 'vitest'

/** Keeps each packet as long as the simulator would. */
class List implements Wire {
  readonly packets: { readonly due: Millis; readonly packet: WirePacket }[] = []

  send(packet: WirePacket): void {
    const due = Math.round((packet.departure + packet.latency) * 1000) / 1000
    const place = this.packets.findIndex((other) => other.due > due)
    this.packets.splice(place < 0 ? this.packets.length : place, 0, { due, packet })
  }
}

function overList(spec: RunSpec): { readonly run: Run; readonly list: List } {
  const list = new List()
  const run = new Run(spec, { adapt: (asked) => ({ ...asked, wire: list }) })
  return { run, list }
}

function playOut({ run, list }: ReturnType<typeof overList>): void {
  const { session } = run
  for (;;) {
    const next = Math.min(session.nextTime, list.packets[0]?.due ?? Infinity)
    if (next === Infinity || run.finish({ until: next }) === 'over') return
    while (list.packets.length > 0 && list.packets[0]!.due <= next) {
      const { packet } = list.packets.shift()!
      packet.land(structuredClone(packet.message))
    }
  }
}

test.each([
  { scenario: 'gossip', parameters: { size: 20, degree: 4, loss: 0.1 } },
  { scenario: 'kademlia', parameters: { size: 20 } },
  { scenario: 'gossipsub', parameters: { size: 16, degree: 6, duration: 6000 } },
  { scenario: 'partition', parameters: { size: 12, duration: 20_000 } },
  { scenario: 'choking', parameters: { size: 12, duration: 20_000 } },
])('$scenario does the same over a wire that takes as long as its links', (given) => {
  const spec: RunSpec = { ...given, seed: 4 }
  const plain = new Run(spec)
  plain.finish()
  const wired = overList(spec)
  playOut(wired)
  expect(wired.run.world.measures()).toEqual(plain.world.measures())
  const { headline } = findScenario(spec.scenario).presentation
  expect(wired.run.world.measures()[headline]).toBeGreaterThan(0)
})

test('a packet lands once, or is lost once', () => {
  const { run, list } = overList({ scenario: 'gossip', seed: 4, parameters: { size: 4, degree: 2, style: 'flood' } })
  run.finish({ until: 0 })
  const { simulation } = run.session
  const [{ packet }, { packet: lost }] = list.packets as [List['packets'][0], List['packets'][0]]
  const message = packet.message as Message
  packet.land(message)
  lost.lose('not connected')
  expect(() => packet.land(message)).toThrow('this packet is not on its way')
  expect(() => packet.lose('again')).toThrow('this packet is not on its way')
  expect(simulation.packets).toMatchObject({ sent: 2, dropped: 1, delivered: 0, inFlight: 1 })
  run.finish({ until: 0 })
  expect(simulation.packets.delivered).toBe(1)
})
