/** The stores of the scenario `partition`, as a lab needs them: its own replica, an earlier store, and crashes that show. */
import { Run, type Host, type RunSpec } from '@peerlab/engine'
import { LocalSubject, substituteWith } from '@peerlab/engine/judging'
import { AntiEntropy } from '@peerlab/engine/protocols'
import { describe, expect, test } from 'vitest'
import { act, finished, measured } from '../../support/scenario-runs.ts'

const id = 'partition'
type Replica = typeof AntiEntropy

function finishedWith(replica: Replica, parameters?: RunSpec['parameters'], actions?: RunSpec['actions']): Run {
  const substitute = substituteWith(new LocalSubject({ AntiEntropy: replica }), { class: 'AntiEntropy' })
  return finished(id, 7, parameters, actions, { substitute })
}

describe("a lab's replica in the scenario", () => {
  test.each(['register', 'set'])('keeps payments in a %s as the engine does', (records) => {
    const own = finished(id, 7, { records })
    expect(finishedWith(AntiEntropy, { records }).world.measures()).toEqual(own.world.measures())
  })

  test('runs in a register unless told otherwise, and not in a chain', () => {
    expect(finishedWith(AntiEntropy).parameters['records']).toBe('register')
    expect(() => finishedWith(AntiEntropy, { records: 'chain' })).toThrow(
      "records is chain; a lab's replica runs with records=register or records=set",
    )
  })
})

/** Wipes its disk before it reads it. */
class Forgetful extends AntiEntropy {
  readonly #disk: Host['storage']

  constructor(...[host, options]: ConstructorParameters<typeof AntiEntropy>) {
    super(host, options)
    this.#disk = host.storage
  }

  override onStart(): void {
    for (const key of this.#disk.keys()) this.#disk.delete(key)
    super.onStart()
  }
}

test('a replica that forgets in a crash is seen to forget, and one that does not is not', () => {
  const alone = { records: 'register', spend: 'none', farShare: 0.05, healAfter: 60_000 }
  const actions = [
    act(12_000, 'pay', { node: 19, to: 1, coin: 3 }),
    act(12_001, 'crash', { node: 19 }),
    act(13_000, 'restart', { node: 19 }),
  ]
  const look = (run: Run) => (run.world.inspect(19) as { readonly entries: readonly unknown[] }).entries
  expect(look(finishedWith(AntiEntropy, alone, actions))).toMatchObject([
    { key: 'coin 3', value: 'p0', time: 1, writer: 19 },
  ])
  expect(measured(finishedWith(AntiEntropy, alone, actions), 'confirmed')).toBe(1)
  expect(look(finishedWith(Forgetful, alone, actions))).toEqual([])
  expect(measured(finishedWith(Forgetful, alone, actions), 'confirmed')).toBe(0)
})

test('coins that are spent at the start are with all nodes before the cut', () => {
  const run = new Run({ scenario: id, seed: 7, parameters: { records: 'register', earlier: 40 } })
  run.finish({ until: 9999 })
  expect(run.world.measures()).toMatchObject({ confirmed: 40, conflicts: 0, vanished: 0 })
})
