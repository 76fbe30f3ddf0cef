/** Tests which thefts are prevented by 2-of-3 multisig escrow but not by a single custodian. */
import { Simulation, star, type Address, type Host, type Message, type RunSpec } from '@peerlab/engine'
import { Buyer, type SaleOptions } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { act, finished, measured } from '../../support/scenario-runs.ts'
import { recordEvents } from '../../support/reports.ts'

const runWith = (parameters: RunSpec['parameters'] = {}, actions: RunSpec['actions'] = []) =>
  finished('escrow', 2, { size: 7, dishonest: 0, corrupt: 0, ...parameters }, actions)

describe.each([
  { way: 'escrow', dishonest: 0, corrupt: 0, robbed: 0, judged: 0 },
  { way: 'escrow', dishonest: 0, corrupt: 1, robbed: 0, judged: 0 },
  { way: 'escrow', dishonest: 1, corrupt: 0, robbed: 0, judged: 1 },
  { way: 'escrow', dishonest: 1, corrupt: 1, robbed: 1, judged: 1 },
  { way: 'custodian', dishonest: 0, corrupt: 0, robbed: 0, judged: 1 },
  { way: 'custodian', dishonest: 0, corrupt: 1, robbed: 1, judged: 1 },
  { way: 'custodian', dishonest: 1, corrupt: 0, robbed: 0, judged: 1 },
  { way: 'custodian', dishonest: 1, corrupt: 1, robbed: 1, judged: 1 },
])('$way with dishonest=$dishonest and corrupt=$corrupt', ({ robbed, judged, ...parameters }) => {
  test(`the theft rate is ${robbed}, and the fraction of sales settled by a third party is ${judged}`, () => {
    expect(runWith(parameters).world.measures()).toMatchObject({ robbed, judged, open: 0, expected: robbed })
  })
})

test("a buyer doesn't open a dispute if the goods arrive before the ledger confirms that the coins are locked", () => {
  const [ledger, buyer, seller, keeper] = [0, 1, 2, 3] as Address[]
  const sale = { ledger, buyer, seller, keeper, isCustody: false, patience: 100, cheats: false } as SaleOptions
  const simulation = new Simulation({
    seed: 1,
    topology: star(4),
    protocol: (host: Host) => (host.address === buyer ? new Buyer(host, sale) : { onMessage: () => undefined }),
  })
  const reports = recordEvents(simulation)
  for (const [from, type] of [
    [2, 'goods'],
    [0, 'locked'],
    [2, 'goods'],
  ] as const) {
    simulation.inject(from, 1, { type, sale: buyer } as Message)
    simulation.run()
  }
  expect(reports).toEqual(['received', 'signed'])
})

test('a sale settles while its arbiter is down, unless there is a dispute', () => {
  const crash = [act(400, 'crash', { node: 3 })]
  expect(measured(runWith({}, crash), 'open')).toBe(0)
  expect(measured(runWith({ dishonest: 1 }, crash), 'open')).toBe(1)
})

test("the scenario rejects a node count that isn't three nodes per sale plus one ledger node", () => {
  expect(() => runWith({ size: 8 })).toThrow('size is 8, but it must be 3 nodes per sale plus 1 ledger (4, 7, 10, …)')
})
