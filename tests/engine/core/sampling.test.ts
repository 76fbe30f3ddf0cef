/** Whether a block is there, by a few samples: what an author can hide, and from whom. */
import { Run, sha256, type Message, type RunSpec } from '@peerlab/engine'
import { expect, test } from 'vitest'
import { act, finished, measured } from '../../support/scenario-runs.ts'

/** Nothing is withheld. */
const quiet = { clients: 30, duration: 4800, withheld: 0 }
const runWith = (parameters: RunSpec['parameters'], actions: RunSpec['actions'] = []) =>
  finished('sampling', 1, { clients: 30, duration: 4800, ...parameters }, actions)

test('a block of which more than half is withheld is noticed as often as the formula says', () => {
  const run = runWith({ samples: 1, clients: 1000 })
  expect(measured(run, 'expected')).toBe(65 / 128)
  expect(Math.abs(measured(run, 'noticed') - 65 / 128)).toBeLessThan(3 * Math.sqrt(0.25 / 1000))
})

test('a block of which half is withheld is computed from the rest, and everybody finds all samples', () => {
  const run = runWith({ withheld: 64 })
  expect(run.world.measures()).toMatchObject({ noticed: null, expected: null, alarms: 0 })
  expect(run.world.state(20)).toBe('sure')
})

test('keepers that crash hide nothing that another one has', () => {
  const crashes = [2, 3, 4].map((node) => act(100, 'crash', { node }))
  expect(measured(runWith({ withheld: 0 }, crashes), 'alarms')).toBe(0)
})

test('a forged column takes no other one’s place, before the header comes or after it', () => {
  const forged = [1, 5, 10, 20, 200].flatMap((time) =>
    Array.from({ length: 128 }, (_, index) => {
      const message = { type: 'column', block: 0, index, bytes: new Uint8Array(16) }
      return act(time, 'inject', { from: 0, to: 1, message })
    }),
  )
  const rebuilt: unknown[] = []
  const onReport = (_time: number, _node: number, event: string) => void (event === 'rebuilt' && rebuilt.push(event))
  const run = finished('sampling', 1, quiet, forged, { observe: () => [{ onReport }] })
  expect(rebuilt).toEqual([])
  expect(measured(run, 'alarms')).toBe(0)
})

test('a keeper that lies hides nothing that another one has', () => {
  const run = new Run({ scenario: 'sampling', seed: 1, parameters: quiet })
  const { simulation } = run.session
  simulation.observe({
    onSend: (time, from, to, { type, ...message }) => {
      if (type !== 'get-column' || to === 1) return
      const { requestId } = message as { readonly requestId: number }
      const lie = { type: 'sample', replyTo: requestId, bytes: new Uint8Array(16) } as Message
      simulation.schedule(time, 'lie', () => simulation.inject(to, from, lie))
    },
  })
  run.finish()
  expect(measured(run, 'alarms')).toBe(0)
})

test('a block whose columns are not equally long stops no keeper', () => {
  const columns = Array.from({ length: 128 }, (_, index) => new Uint8Array(1 + (index % 2)))
  const header = { type: 'header', block: 99, hashes: columns.map((bytes) => sha256(bytes)) }
  const messages = [
    header,
    ...columns.slice(28).map((bytes, i) => ({ type: 'column', block: 99, index: 28 + i, bytes })),
  ]
  const plan = messages.map((message) => act(1, 'inject', { from: 0, to: 1, message }))
  expect(measured(runWith({ withheld: 0 }, plan), 'alarms')).toBe(0)
})
