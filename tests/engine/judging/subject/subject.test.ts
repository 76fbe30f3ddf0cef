/** The boundary to the code under judgement: what goes in and out, and how it fails. */
import type { Data, Host, Message } from '@peerlab/engine'
import { LocalSubject, type NodeEvent, type Reply } from '@peerlab/engine/judging'
import { expect, test } from 'vitest'
import { withLikelyCause } from '../../../../engine/judging/subject/likely-cause.ts'
import { maxEffects } from '../../../../engine/judging/subject/subject.ts'

const setup = {
  ...{ class: 'Node', node: 3, address: 7, neighbors: [8, 9], stream: [1, 2, 3, 4] },
  ...{ storage: [['kept', [1]]] as const, options: { ttl: 4 } },
}
const message = { type: 'x', list: [1] }
const came: NodeEvent = { kind: 'message', now: 5, from: 8, message }

/** A node of a class with this handler, after one message. */
function after(onMessage: (host: Host, message: Message, options: Data) => unknown): Reply {
  class Node {
    readonly #host: Host
    readonly #options: Data
    constructor(host: Host, options: Data) {
      this.#host = host
      this.#options = options
    }
    onMessage(_from: number, given: Message): unknown {
      return onMessage(this.#host, given, this.#options)
    }
  }
  const subject = new LocalSubject({ Node })
  expect(subject.create(setup)).toEqual({ ok: true, effects: [] })
  return subject.deliver(3, came)
}
const errorAfter = (...args: Parameters<typeof after>): string => {
  const reply = after(...args)
  return reply.ok ? 'none' : `${reply.error.name}: ${reply.error.message}`
}

test('a handler knows what its node has, and all that it does comes out in order', () => {
  const seen: unknown[] = []
  const reply = after((host, given, options) => {
    seen.push(host.address, [...Array.from(host.neighbors)], host.now, host.storage.get('kept'), given, options)
    host.storage.set('new', 2)
    seen.push(host.storage.keys())
    host.storage.delete('kept')
    seen.push(host.storage.keys())
    host.send(9 as never, { type: 'y' })
    host.setTimer('t', 0)
    host.cancelTimer('t')
    host.report('a')
    host.report('b', null)
  })
  expect(seen).toEqual([7, [8, 9], 5, [1], message, { ttl: 4 }, ['kept', 'new'], ['new']])
  expect(reply).toEqual({
    ok: true,
    effects: [
      { do: 'store', key: 'new', value: 2 },
      { do: 'forget', key: 'kept' },
      { do: 'send', to: 9, message: { type: 'y' } },
      { do: 'set-timer', name: 't', delay: 0 },
      { do: 'cancel-timer', name: 't' },
      { do: 'report', event: 'a' },
      { do: 'report', event: 'b', detail: null },
    ],
  })
})

test('a handler gets a copy, and what it changes in it is told', () => {
  expect(after((_host, given) => void (given as unknown as typeof message).list.push(2))).toEqual({
    ...{ ok: true, effects: [], changed: expect.stringMatching(/^\.list/) },
  })
  expect(message.list).toEqual([1])
})

test.each<[string, (host: Host) => unknown, string]>([
  ['sends what is no message', (host) => host.send(9 as never, [] as never), 'an object with a string `type`'],
  ['sends a text', (host) => host.send(9 as never, 'y' as never), 'an object with a string `type`'],
  ['sends nothing', (host) => host.send(9 as never, null as never), 'an object with a string `type`'],
  ['sends to nobody', (host) => host.send(undefined as never, { type: 'y' }), 'not an address'],
  ['sets a timer for the past', (host) => host.setTimer('t', -1), 'setTimer: delay (ms) is -1'],
  [
    'sets a timer without a name',
    (host) => host.setTimer(7 as never, 1),
    'setTimer: the name is 7; it must be a string',
  ],
  ['cancels without a name', (host) => host.cancelTimer(undefined as never), 'cancelTimer: the name is undefined'],
  ['reports without a name', (host) => host.report({} as never), 'report: the name is [object Object]'],
  ['waits', async () => undefined, 'a handler'],
  [
    'throws a text',
    () => {
      throw 'me' as unknown as Error
    },
    'something other than an Error was thrown: me',
  ],
])('a handler that %s gets an error that says so', (_, act, text) => {
  expect(errorAfter(act)).toContain(text)
})

test(`a handler does up to ${maxEffects} things`, () => {
  const reporting = (count: number) => (host: Host) => {
    for (let i = 0; i < count; i++) host.report('x')
  }
  expect(errorAfter(reporting(maxEffects))).toBe('none')
  expect(errorAfter(reporting(maxEffects + 1))).toMatch(
    /more than 10000 actions \(the last: report\); does its loop end/,
  )
})

test('a host is of use only while its node runs', () => {
  let kept: Host | undefined
  after((host) => void (kept = host))
  expect(() => kept!.report('x')).toThrow(/^the host of node 3 was used while that node does not run/)
})

test('what a class or a file does not have is named', () => {
  const subject = new LocalSubject({ Node: class {} })
  subject.create(setup)
  const errorOf = (event: NodeEvent): unknown => {
    const reply = subject.deliver(3, event)
    return reply.ok ? undefined : reply.error.message
  }
  expect(errorOf({ kind: 'start', now: 0 })).toBeUndefined()
  expect(errorOf(came)).toBe('the class has no onMessage')
  expect(errorOf({ kind: 'timer', now: 0, name: 't' })).toBe('the class has no onTimer')
  expect(errorOf({ kind: 'command', now: 0, command: { type: 'c' } })).toBe('the class has no onCommand')
  expect(new LocalSubject({}).create(setup)).toMatchObject({
    ...{
      ok: false,
      error: { name: 'MissingExport', message: 'the file must export a class named Node; it exports nothing' },
    },
  })
  subject.remove(3)
  expect(errorOf({ kind: 'start', now: 0 })).toBeDefined()
})

test('a likely cause is added where the words of an error lead astray, and nowhere else', () => {
  for (const called of ['f(...)', '[1]', '"a"', '7', 'true', 'null'])
    expect(withLikelyCause(`${called} is not a function`)).toMatch(/put a ; between them$/)
  expect(withLikelyCause('send is not a function')).toBe('send is not a function')
  const missing = 'message.hops is undefined; leave it out'
  expect(withLikelyCause(missing, { type: 'x' })).toBe(
    `${missing}. The message that it answers has no hops: if it should come from there, check what comes in`,
  )
  expect(withLikelyCause(missing, { type: 'x', hops: 1 } as Message)).toBe(missing)
  expect(withLikelyCause(missing)).toBe(missing)
})
