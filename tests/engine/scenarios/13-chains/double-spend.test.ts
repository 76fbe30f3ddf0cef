/** Tests the double-spend attack and how much protection confirmations provide. */
import { Run, type RunSpec } from '@peerlab/engine'
import { doubleSpendOdds } from '@peerlab/engine/measures'
import { expect, test } from 'vitest'
import { act, finished, measured } from '../../../support/scenario-runs.ts'

const shop = 0
const attacker = 1
const runWith = (parameters: RunSpec['parameters'] = {}, actions: RunSpec['actions'] = []) =>
  finished('double-spend', 1, { size: 5, ...parameters }, actions)

test('the attacker counts a double spend as successful only if the merchant delivered and a reorg then removed the payment', () => {
  const seen = { delivered: [] as string[], vanished: [] as string[], succeeded: [] as string[] }
  const observe = () => [
    {
      onReport(_time: number, node: number, event: string, detail: unknown) {
        const { id } = (detail ?? {}) as { readonly id: string }
        if (node === (event === 'succeeded' ? attacker : shop)) seen[event as keyof typeof seen]?.push(id)
      },
    },
  ]
  const run = finished('double-spend', 1, { size: 5, duration: 2_000_000 }, [], { observe })
  expect(seen.succeeded.length).toBeGreaterThan(2)
  expect(seen.delivered.filter((id) => seen.vanished.includes(id))).toEqual(seen.succeeded)
  expect(seen.delivered.length).toBeGreaterThan(seen.succeeded.length)
  expect(measured(run, 'undone')).toBeGreaterThanOrEqual(2)
})

test('the double-spend probability is lower if the attacker gives up early', () => {
  const patient = doubleSpendOdds({ share: 0.4, confirmations: 3 })
  expect(doubleSpendOdds({ share: 0.4, confirmations: 3, patience: 100 })).toBeCloseTo(patient, 12)
  expect(doubleSpendOdds({ share: 0.4, confirmations: 3, patience: 2 })).toBeLessThan(patient - 0.1)
})

test("the merchant doesn't deliver again when a third party replays an order", () => {
  const run = new Run({ scenario: 'double-spend', seed: 1, parameters: { size: 5, confirmations: 1 } })
  const { simulation } = run.session
  const delivered: string[] = []
  simulation.observe({
    onSend(time, from, to, message) {
      if (message.type !== 'order' || from !== attacker) return
      for (const later of [1, 50_000]) {
        simulation.schedule(time + later, 'replay', () => simulation.inject(4, to, message))
      }
    },
    onReport: (_time, _node, event, detail) =>
      void (event === 'delivered' && delivered.push((detail as { readonly id: string }).id)),
  })
  run.finish()
  expect(delivered.length).toBeGreaterThan(3)
  expect(new Set(delivered).size).toBe(delivered.length)
})

test('the merchant drops orders with a missing or malformed payment', () => {
  const malformed = [{ type: 'order' }, { type: 'order', payment: { id: 1 } }]
  const plan = malformed.map((message, i) => act(5000 + i, 'inject', { from: 3, to: shop, message }))
  const { messages, ...all } = runWith().world.measures()
  expect(runWith({}, plan).world.measures()).toMatchObject(all)
  expect(messages).toBeGreaterThan(0)
})
