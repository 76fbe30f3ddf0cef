/** Tests the fuzzer against a single minimal node. The other fuzz tests use the lab solutions. */
import { deriveStream, type Host, type Message } from '@peerlab/engine'
import { fuzz, LocalSubject, captureMessages, type Outcome } from '@peerlab/engine/judging'
import { Hello } from '@peerlab/engine/protocols'
import { expect, test } from 'vitest'
import { mutateMessage } from '../../../engine/judging/fuzz.ts'
import { cases, fc } from '../../support/fast-check.ts'
import { plainData, toExactJson } from '../../support/plain-data.ts'

const spec = { scenario: 'hello', seed: 1, parameters: { size: 4 } }
const reference = async (): Promise<LocalSubject> => new LocalSubject({ Hello })

/** The options passed in each run to the factory that creates the code under test. */
const factoryOptions: unknown[] = []

/** Fuzzes a node that answers every hello and passes any other message to `onOther`. */
function fuzzed(onOther: (host: Host, message: Message) => void, referenceFactory = reference): Promise<Outcome> {
  class Answering {
    readonly #host: Host
    constructor(host: Host) {
      this.#host = host
    }
    onMessage(from: number, message: Message): void {
      if (message.type === 'hello') this.#host.send(from as never, { type: 'welcome' })
      else onOther(this.#host, message)
    }
  }
  return fuzz(
    1,
    { spec, properties: [], overhear: (evidence) => captureMessages(evidence, [1]) },
    {
      ...{ class: 'Hello', interpret: (evidence) => evidence, reference: referenceFactory },
      subject: async (options) => (factoryOptions.push(options), new LocalSubject({ Hello: Answering })),
    },
  )
}
const fail = (): never => {
  throw new Error('what is that?')
}

test('a node that ignores unknown messages passes all 60 fuzzing runs, which use separate JavaScript realms', async () => {
  factoryOptions.length = 0
  expect(await fuzzed(() => undefined)).toMatchObject({ measured: [{ name: 'Tries', value: 60, limit: 60 }] })
  expect(factoryOptions).toEqual(Array(60).fill({ together: false }))
})

test('reports a one-message reproduction when a node crashes on an unknown message', async () => {
  const { finding } = await fuzzed(fail)
  expect(finding).toMatchObject({ kind: 'crashed', happened: expect.stringContaining('what is that?') })
  expect(finding!.spec.actions).toHaveLength(1)
})

test('ignores a failure that also occurs with the reference solution', async () => {
  const weak = class {
    onMessage = (_from: number, { type }: Message): void => void (type === 'hello' || fail())
  }
  expect((await fuzzed(fail, async () => new LocalSubject({ Hello: weak }))).finding).toBeUndefined()
})

test('the fuzzer fails a node that floods the network, but tolerates a few extra packets', async () => {
  const sending = (count: number) => (host: Host) => {
    for (let i = 0; i < count; i++) host.send(host.neighbors[0]!, { type: 'noise' })
  }
  expect((await fuzzed(sending(20))).finding).toBeUndefined()
  const { finding } = await fuzzed(sending(200))
  expect(finding).toMatchObject({
    property: "a few injected messages don't trigger a flood",
    expected: 'The nodes should send at most 48 packets',
    happened: expect.stringMatching(/^they sent 2\d\d packets after the fuzzer injected 1 message\. The run has 6 /),
  })
})

test('the fuzzer mutates a message by changing its type, or by changing or removing at most one other field', async () => {
  const message = fc.dictionary(fc.constantFrom('a', 'b', 'c'), plainData, { minKeys: 1, noNullPrototype: true })
  const kinds = new Set<string>()
  await fc.assert(
    fc.property(message, fc.nat(), (fields, seed) => {
      const before: { readonly [name: string]: unknown } = { ...fields, type: 'known' }
      const after = mutateMessage(before as unknown as Message, deriveStream(seed, 'change')) as typeof before
      const names = ['a', 'b', 'c'].filter((name) => toExactJson(after[name]) !== toExactJson(before[name]))
      expect(names.length).toBeLessThanOrEqual(1)
      expect(Object.values(after)).not.toContain(undefined)
      if (after.type !== 'known') {
        expect(['constructor', '__proto__', '']).toEqual(expect.arrayContaining([after.type]))
        expect(names).toEqual([])
      }
      kinds.add(after.type !== 'known' ? 'type' : names.some((name) => !(name in after)) ? 'gone' : 'changed')
    }),
    cases(300),
  )
  expect([...kinds].sort()).toEqual(['changed', 'gone', 'type'])
})
