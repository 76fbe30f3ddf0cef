/** Coins between strangers: what two of three keys stop, and a custodian does not. */
import {
  Simulation,
  sign,
  drawKeyPair,
  deriveStream,
  star,
  type Address,
  type Host,
  type Message,
  type RunSpec,
} from '@peerlab/engine'
import { Buyer, Ledger, type SaleOptions } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { act, finished, measured } from '../../support/scenario-runs.ts'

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
])('$way, sellers cheat: $dishonest, third parties: $corrupt', ({ robbed, judged, ...parameters }) => {
  test(`robs ${robbed} of the sales, and needs the third party in ${judged}`, () => {
    expect(runWith(parameters).world.measures()).toMatchObject({ robbed, judged, open: 0, expected: robbed })
  })
})

test('the ledger pays for two keys: not for one that signs twice, nor for a stranger’s', () => {
  const [buyer, seller, keeper, stranger] = [0, 1, 2, 3].map((who) => drawKeyPair(deriveStream(1, 'key', who)))
  const got: string[] = []
  const simulation = new Simulation({
    seed: 1,
    topology: star(2),
    protocol: (host: Host) =>
      host.address === 0 ? new Ledger(host) : { onMessage: (_, { type }) => void got.push(type) },
  })
  const terms = new Uint8Array(9)
  new DataView(terms.buffer).setFloat64(0, 1)
  terms[8] = 1
  const say = (message: object): void => {
    simulation.inject(1, 0, message as { type: string })
    simulation.run()
  }
  const signature = (keys: typeof buyer) => ({
    type: 'signature',
    sale: 1,
    to: 'seller',
    signature: sign(terms, keys!.secretKey),
  })
  // Nobody could ever get these coins.
  say({ type: 'lock', keys: [buyer!.publicKey], needed: 2, tell: [1] })
  say({ type: 'lock', keys: [buyer, seller, keeper].map((keys) => keys!.publicKey), needed: 2, tell: [1] })
  for (const keys of [seller, seller, stranger]) say(signature(keys))
  expect(got).toEqual(['locked'])
  say(signature(keeper))
  expect(got).toEqual(['locked', 'payout'])
})

test('a buyer who has the goods does not dispute, whatever comes later', () => {
  const reports: string[] = []
  const [ledger, buyer, seller, keeper] = [0, 1, 2, 3] as Address[]
  const sale = { ledger, buyer, seller, keeper, isCustody: false, patience: 100, cheats: false } as SaleOptions
  const simulation = new Simulation({
    seed: 1,
    topology: star(4),
    protocol: (host: Host) => (host.address === buyer ? new Buyer(host, sale) : { onMessage: () => undefined }),
  })
  simulation.observe({ onReport: (_time, _node, event) => void reports.push(event) })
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

test('a sale whose arbiter is down is settled all the same, unless there is a dispute', () => {
  const crash = [act(400, 'crash', { node: 3 })]
  expect(measured(runWith({}, crash), 'open')).toBe(0)
  expect(measured(runWith({ dishonest: 1 }, crash), 'open')).toBe(1)
})

test('a size that leaves somebody without a sale is refused in words', () => {
  expect(() => runWith({ size: 8 })).toThrow('size is 8; a sale has 3 nodes, and there is 1 ledger: 4, 7, 10, …')
})
