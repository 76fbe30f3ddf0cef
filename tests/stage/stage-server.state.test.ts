/** Tests session logic without a server: reconnecting, hitting limits, and moving between questions. */
import type { IncomingMessage } from 'node:http'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import {
  nodeActionsEntry,
  audienceQuestionsEntry,
  countdownEntry,
  invitedEntry,
  removedEntry,
  slidePositionEntry,
  seatsEntry,
  shownQuestionEntry,
  phoneDemoEntry,
  type NodeAction,
} from '../../stage/protocol/messages.ts'
import { runCountdown } from '../../stage/audience/countdown.ts'
import { PhoneNodes } from '../../stage/audience/phone-nodes.ts'
import { maxPhones, Phones, type Phone } from '../../stage/audience/phones.ts'
import { Questions } from '../../stage/audience/questions.ts'
import { Room } from '../../stage/session/room.ts'
import { SlideHistory } from '../../stage/session/slide-history.ts'
import { Store } from '../../stage/session/store.ts'
import { cases, fc } from '../support/fast-check.ts'

const [ann, bo] = [1, 2].map((number): Phone => ({ number, name: '', row: 0 })) as [Phone, Phone]

test('watchers of a state key or key prefix are notified of changes and deletions, but not of writes that keep the same value', () => {
  const room = new Room(() => true)
  const received: unknown[][] = [[], []]
  for (const [i, name] of ['results a', 'results '].entries()) room.watch(name, (update) => received[i]!.push(update))
  const values = [1, 1, [2], [2], null, null, 3]
  for (const value of values) room.publishEntry('results a', value)
  room.publishEntry('results b', 4)
  room.publishEntry('result', 5)
  expect(received[0], 'the watcher of one name').toEqual([1, [2], null, 3])
  expect(received[1], 'the watcher of a prefix').toEqual([1, [2], null, 3, 4])
  room.publishEntry('results b', null)
  expect(room.get('results a')).toBe(3)
  expect(room.get('results b')).toBeUndefined()
})

test('the server resumes a saved countdown, replaces it with a new one, and stops at 0', () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const room = new Room(() => true)
  const after = (seconds: number) => (vi.advanceTimersByTime(seconds * 1000), room.get(countdownEntry))
  room.changeEntry(countdownEntry, { question: 'one', left: 5 })
  runCountdown(room)
  expect(after(2)).toEqual({ question: 'one', left: 3 })
  room.changeEntry(countdownEntry, { question: 'two', left: 9 })
  expect(after(2)).toEqual({ question: 'two', left: 7 })
  expect(after(60)).toEqual({ question: 'two', left: 0 })
})

describe('phones', () => {
  /** Exposes the connection listener so that a test can simulate pages connecting. */
  class TestRoom extends Room {
    connect: (request: IncomingMessage) => () => void = () => () => {}

    override onConnect(listener: (request: IncomingMessage) => () => void): void {
      this.connect = listener
    }
  }

  const requestOf = (phone: number): IncomingMessage =>
    ({
      headers: { cookie: `peerlab-phone-1=${String(phone).padStart(22, '0')}` },
      socket: { localPort: 1 },
    }) as unknown as IncomingMessage

  test('a phone keeps its participant number across reconnects, and its name is listed only while it has a page open', async () => {
    const step = fc.record({ phone: fc.nat(2), connects: fc.boolean() })
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 20 }), (steps) => {
        const room = new TestRoom(() => true)
        const phones = new Phones(room, new Store(), () => {})
        const all = [0, 1, 2].map((each) => phones.join(requestOf(each)))
        for (const phone of all) phones.change(phone, { name: `phone ${phone.number}`, row: 4 })
        const pages: (() => void)[][] = [[], [], []]
        for (const { phone, connects } of steps)
          if (connects) pages[phone]!.push(room.connect(requestOf(phone)))
          else pages[phone]!.pop()?.()
        phones.publish()
        const seats = pages.map(({ length }, i) => ({ name: length > 0 ? `phone ${i + 1}` : '', row: 4 }))
        expect(room.get(seatsEntry)).toEqual(seats.map((seat) => ({ ...seat, isHere: seat.name !== '' })))
        expect(all.map((_, i) => phones.join(requestOf(i)).number)).toEqual([1, 2, 3])
      }),
      cases(50),
    )
  })

  test("a new phone can't join a full session until another phone disconnects, but a returning phone can", () => {
    const room = new TestRoom(() => true)
    const phones = new Phones(room, new Store(), () => {})
    const leave = Array.from({ length: maxPhones }, (_, i) => {
      phones.join(requestOf(i))
      return room.connect(requestOf(i))
    })
    expect(() => phones.join(requestOf(maxPhones))).toThrow('The session is full')
    leave[0]!()
    expect(phones.join(requestOf(maxPhones)).number).toBe(maxPhones + 1)
    room.connect(requestOf(maxPhones))
    expect(phones.join(requestOf(0)).number).toBe(1)
  })
})

describe('questions', () => {
  test('each phone can have three unanswered questions, and answering or withdrawing a question frees a slot', () => {
    const room = new Room(() => true)
    const questions = new Questions(room, new Store())
    const expectLimitReached = (): void => expect(() => questions.ask(ann, 'more')).toThrow('Withdraw one')
    for (const text of ['a', 'b', 'c']) questions.ask(ann, text)
    expectLimitReached()
    questions.ask(bo, 'd')
    for (const shown of [1, 2, null]) {
      room.publishEntry(shownQuestionEntry, shown)
      if (shown === 1) expectLimitReached()
      else questions.ask(ann, `after ${shown}`)
    }
    expectLimitReached()
    questions.takeBack(ann, 3)
    questions.ask(ann, 'e')
    questions.publish()
    expect(room.get(audienceQuestionsEntry)).toMatchObject([
      ...['d', 'after 2', 'after null', 'e'].map((text) => ({ text, isAnswered: false })),
      ...['a', 'b'].map((text) => ({ text, isAnswered: true })),
    ])
  })

  test('at most 50 questions are listed, with ties in upvotes broken by age', () => {
    const room = new Room(() => true)
    const questions = new Questions(room, new Store())
    for (let number = 1; number <= 20; number++)
      for (const text of ['a', 'b', 'c']) questions.ask({ ...ann, number }, `${text} ${number}`)
    questions.want(ann, 60)
    questions.publish()
    const listed = room.get(audienceQuestionsEntry) as readonly { readonly id: number }[]
    expect(listed.map(({ id }) => id)).toEqual([60, ...Array.from({ length: 49 }, (_, i) => i + 1)])
    // Their author still has to see the others, or they couldn't withdraw one.
    expect(questions.of({ ...ann, number: 20 }).unlisted.map(({ text }) => text)).toEqual(['a 20', 'b 20'])
  })

  test("removed questions don't count toward their author's limit, because the phone no longer lists them", () => {
    const room = new Room(() => true)
    const questions = new Questions(room, new Store())
    for (const text of ['a', 'b', 'c']) questions.ask(ann, text)
    room.changeEntry(removedEntry, ['a', 'c'])
    questions.ask(ann, 'd')
    expect(questions.of(ann)).toEqual({ asks: [2, 4], wants: [2, 4] })
  })

  test.each([
    ['withdrawn', (questions) => questions.takeBack(ann, 1), undefined],
    ['removed', (_, room) => room.changeEntry(removedEntry, ['a']), undefined],
    ['left alone', (questions) => questions.takeBack(ann, 2), 1],
  ])('the projector shows a question only while it exists (%s)', (_, act, shown) => {
    const room = new Room(() => true)
    const questions = new Questions(room, new Store())
    for (const text of ['a', 'b']) questions.ask(ann, text)
    room.changeEntry(shownQuestionEntry, 1)
    act(questions, room)
    questions.publish()
    expect(room.get(shownQuestionEntry)).toBe(shown)
  })

  test('a new question never reuses the ID of a withdrawn question, even after a restart', () => {
    const store = new Store()
    const questions = new Questions(new Room(() => true), store)
    questions.ask(ann, 'a')
    questions.takeBack(ann, 1)
    const after = new Questions(new Room(() => true), store)
    after.ask(bo, 'b')
    expect(after.of(bo).asks).toEqual([2])
  })
})

test('the session records each presented slide once, in deck order, under the title that the slide had when it was first shown', () => {
  const room = new Room(() => true)
  const store = new Store()
  const seen = new SlideHistory(room, store)
  for (const [slide, title] of [[12, 'c'], [2, 'b'], [1, 'a'], [2, 'other'], [5]] as const)
    room.publishEntry(slidePositionEntry, { slide, clicks: 0, ...(title !== undefined && { title }) })
  room.publishEntry(slidePositionEntry, null)
  const slides = [
    { slide: 1, title: 'a' },
    { slide: 2, title: 'b' },
    { slide: 12, title: 'c' },
  ]
  expect(seen.all()).toEqual(slides)
  expect(new SlideHistory(new Room(() => true), store).all()).toEqual(slides)
})

test("each phone gets one action per run, only the attacker's phone can attack, and other phones need an invitation to that demo", () => {
  const room = new Room(() => true)
  const nodes = new PhoneNodes(room)
  const demo = { slide: 3, size: 10, acts: { crash: 'crash' }, attacker: { phone: 2, acts: { lie: 'lie' } } }
  room.publishEntry(slidePositionEntry, { slide: 3, clicks: 0 })
  for (let run = 0; run < 60; run++) {
    room.publishEntry(phoneDemoEntry, { ...demo, size: 10 + run })
    nodes.act(bo, 'lie')
    expect(() => nodes.act(bo, 'crash')).toThrow('still pending')
    expect(() => nodes.act(ann, 'lie')).toThrow("isn't available")
  }
  // Only the last 50 actions are kept. The presenter's window applies the ones with IDs that it hasn't seen.
  expect((room.get(nodeActionsEntry) as readonly NodeAction[]).map(({ id }) => id)).toEqual(
    Array.from({ length: 50 }, (_, i) => i + 11),
  )
  room.publishEntry(invitedEntry, 2)
  expect(() => nodes.act(ann, 'crash')).toThrow("hasn't invited")
  room.publishEntry(invitedEntry, 3)
  room.publishEntry(slidePositionEntry, { slide: 4, clicks: 0 })
  expect(() => nodes.act(ann, 'crash')).toThrow("isn't available")
})
