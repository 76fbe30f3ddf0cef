import {
  fuzzerOf,
  judgeCalls,
  judgeCases,
  LocalSubject,
  meetStranger,
  captureMessages,
  type Bench,
} from '@peerlab/engine/judging'
import { Hello } from '@peerlab/engine/protocols'
import { expect, test } from 'vitest'

const spec = { scenario: 'hello', seed: 1, parameters: { size: 3 } }
const subject = async (): Promise<LocalSubject> => new LocalSubject({ Hello, half: (n: number) => n / 2 })

test('lab checks that use the deprecated API names "witness", "judge", "stranger", and "meetStranger" still work', async () => {
  const seen: number[] = []
  const bench: Bench = {
    subject,
    reference: subject,
    class: 'Hello',
    witness: (evidence) => (seen.push(evidence.sent.length), evidence),
  }
  expect(await judgeCases([{ spec, properties: [] }], bench)).toEqual({ measured: [] })
  expect(seen).toHaveLength(1)
  const outcome = await meetStranger(
    1,
    { spec, properties: [], overhear: (evidence) => captureMessages(evidence) },
    bench,
  )
  expect(outcome.finding).toBeUndefined()
  expect(seen.length).toBeGreaterThan(3)

  const call = { name: 'half', args: [6], expected: '4', judge: (result: unknown) => `it returned ${String(result)}` }
  expect((await judgeCalls('halves', [call], spec, subject)).finding?.happened).toBe('it returned 3')

  const stranger = async () => outcome
  expect(fuzzerOf({ lab: 'mine', tasks: () => [], stranger })).toBe(stranger)
})
