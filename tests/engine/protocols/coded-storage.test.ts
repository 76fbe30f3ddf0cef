/** Tests how the node that maintains a stored file handles lost and corrupt pieces. */
import { pass, replace, Simulation, star, type Message, type Packet, type Verdict } from '@peerlab/engine'
import { FileKeeper, PieceStore } from '@peerlab/engine/protocols'
import { expect, test } from 'vitest'
import { recordReports } from '../../support/reports.ts'

const data = Uint8Array.from({ length: 100 }, (_, i) => i * i)
const needed = 3
const total = 8

/** Node 0 stores the file on 12 disks across 4 sites. */
function storage(repairAt: number) {
  const simulation = new Simulation({
    seed: 3,
    topology: star(13),
    protocol: (host, node, incarnation) =>
      node === 0
        ? new FileKeeper(host, { needed, total, repairAt, checkInterval: 1000, timeout: 300 })
        : new PieceStore(host, { site: node % 4, isNew: incarnation > 0 }),
  })
  const reports = recordReports(simulation)
  simulation.command(0, { type: 'keep', data } as Message)
  simulation.runUntil(900)
  const of = (event: string) => reports.filter((report) => report.event === event)
  const read = () => {
    simulation.command(0, { type: 'read' })
    simulation.runUntil(simulation.now + 900)
    return of('read').at(-1)!.detail
  }
  return { simulation, of, read, holders: of('has').map(({ node }) => node) }
}

test('stores one piece per disk and spreads the pieces evenly across sites', () => {
  const { holders } = storage(5)
  expect(new Set(holders).size).toBe(total)
  for (let site = 0; site < 4; site++) expect(holders.filter((node) => node % 4 === site)).toHaveLength(total / 4)
})

test('lost pieces are rebuilt only once the number of surviving pieces drops to the repair threshold', () => {
  const { simulation, of, read, holders } = storage(5)
  for (const node of holders.slice(0, 2)) simulation.crash(node)
  simulation.runUntil(5000)
  expect(of('repair')).toEqual([])
  simulation.crash(holders[2]!)
  simulation.runUntil(10_000)
  expect(of('repair').map(({ detail }) => detail)).toEqual([{ fetched: needed, made: 3 }])
  for (const node of holders.slice(3)) simulation.crash(node)
  expect(read()).toEqual({ isComplete: true, left: 3 }) // Only the rebuilt pieces remain.
})

test('detects a corrupt piece and fetches a different one instead', () => {
  const { simulation, of, read, holders } = storage(7)
  const corrupt = new Set(holders.slice(0, total - needed))
  const judge = ({ from, message }: Packet): Verdict =>
    message.type === 'piece' && corrupt.has(from) ? replace({ ...message, data: new Uint8Array(34) } as Message) : pass
  simulation.addRule({ name: 'corrupt disks', judge })
  expect([read(), read()]).toEqual([1, 2].map(() => ({ isComplete: true, left: total })))
  expect(of('corrupt').length).toBeGreaterThan(0)
  for (const node of holders) corrupt.add(node)
  simulation.crash(holders[0]!)
  expect(read()).toMatchObject({ isComplete: false })
  expect(of('repair')).toEqual([]) // Corrupt pieces must never be used for a repair.
})

test('the file stays readable when a peer tries to overwrite pieces and a disk falsely claims to hold every piece', () => {
  const { simulation, of, read, holders } = storage(5)
  for (const { node, detail } of of('has')) {
    const other = { type: 'store', requestId: 1, ...(detail as object), data: new Uint8Array(34) }
    simulation.inject(1, node, other as unknown as Message)
  }
  const dishonestDisk = [12, 11, 10, 9].find((node) => !holders.includes(node))!
  const judge = ({ from, message }: Packet): Verdict => {
    if (from !== dishonestDisk) return pass
    if (message.type === 'here')
      return replace({ ...message, pieces: Array.from({ length: 256 }, (_, i) => i) } as Message)
    return message.type === 'piece' ? replace({ ...message, data: new Uint8Array(34) } as Message) : pass
  }
  simulation.addRule({ name: 'liar', judge })
  expect(read()).toEqual({ isComplete: true, left: total })
})

test('drops and reports malformed storage messages', () => {
  const { simulation, of } = storage(5)
  const file = 'f'.repeat(64)
  const malformed = [
    { type: 'store', file, piece: 256, data },
    { type: 'store', file, piece: 1 },
    { type: 'fetch', file: 'x', piece: 1 },
  ]
  for (const message of malformed) simulation.inject(0, 1, { requestId: 1, ...message } as unknown as Message)
  simulation.inject(1, 0, { type: 'store' })
  simulation.runUntil(1000)
  expect(of('malformed')).toHaveLength(4)
})
