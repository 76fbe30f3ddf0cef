/** What the fuzzer makes of what it has heard, and what it finds in one small node. The solutions have fuzz.test.ts. */
import { deriveStream, type Host, type Message } from '@peerlab/engine'
import { fuzz, LocalSubject, overhearAll, type Outcome } from '@peerlab/engine/judging'
import { Hello } from '@peerlab/engine/protocols'
import { expect, test } from 'vitest'
import { changed } from '../../../engine/judging/fuzz.ts'
import { cases, fc } from '../../support/fast-check.ts'
import { plainData, spelled } from '../../support/plain-data.ts'

const spec = { scenario: 'hello', seed: 1, parameters: { size: 4 } }
const reference = async (): Promise<LocalSubject> => new LocalSubject({ Hello })

/** For each run, how its nodes were to live. */
const made: unknown[] = []

/** Node 1 answers each hello, and does this with what is none. */
function fuzzed(onOther: (host: Host, message: Message) => void, reserved = reference): Promise<Outcome> {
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
    { spec, properties: [], overhear: (evidence) => overhearAll(evidence, [1]) },
    {
      ...{ class: 'Hello', interpret: (evidence) => evidence, reference: reserved },
      subject: async (options) => (made.push(options), new LocalSubject({ Hello: Answering })),
    },
  )
}
const fail = (): never => {
  throw new Error('what is that?')
}

test('who drops what it does not know withstands all tries, each of them in realms apart', async () => {
  made.length = 0
  expect(await fuzzed(() => undefined)).toEqual({ measured: [{ name: 'Tries', value: 60, limit: 60 }] })
  // Two runs come first, in which the fuzzer says nothing.
  expect(made).toEqual(Array(62).fill({ together: false }))
})

test('who breaks over an unknown message is found, with that one message', async () => {
  const { finding } = await fuzzed(fail)
  expect(finding).toMatchObject({ kind: 'crashed', happened: expect.stringContaining('what is that?') })
  expect(finding!.spec.actions).toHaveLength(1)
})

test('what the reference cannot withstand either is no fault', async () => {
  const weak = class {
    onMessage = (_from: number, { type }: Message): void => void (type === 'hello' || fail())
  }
  expect((await fuzzed(fail, async () => new LocalSubject({ Hello: weak }))).finding).toBeUndefined()
})

test('a flood after a few messages is found, and a few packets are none', async () => {
  const sending = (count: number) => (host: Host) => {
    for (let i = 0; i < count; i++) host.send(host.neighbors[0]!, { type: 'noise' })
  }
  expect((await fuzzed(sending(20))).finding).toBeUndefined()
  const { finding } = await fuzzed(sending(200))
  expect(finding).toMatchObject({
    property: 'a few messages from the fuzzer do not cause a flood',
    expected: 'at most 48 packets: the run without the fuzzer has 6',
    happened: expect.stringMatching(/^the nodes sent 2\d\d after 1 message from the fuzzer$/),
  })
})

test('a changed message keeps its type or has an odd one, and has one thing wrong', () => {
  const message = fc.dictionary(fc.constantFrom('a', 'b', 'c'), plainData, { minKeys: 1, noNullPrototype: true })
  const kinds = new Set<string>()
  fc.assert(
    fc.property(message, fc.nat(), (fields, seed) => {
      const before: { readonly [name: string]: unknown } = { ...fields, type: 'known' }
      const after = changed(before as unknown as Message, deriveStream(seed, 'change')) as typeof before
      const names = ['a', 'b', 'c'].filter((name) => spelled(after[name]) !== spelled(before[name]))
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
