/** What follows later in a room, without a server: people come back, limits are reached, the leader goes on. */
import type { IncomingMessage } from 'node:http'
import { describe, expect, test } from 'vitest'
import { Ballots } from '../../stage/ballots.ts'
import {
  actsEntry,
  answersEntry,
  audienceQuestionsEntry,
  countdownEntry,
  lockedEntry,
  placeEntry,
  questionEntry,
  removedEntry,
  seatsEntry,
  shownQuestionEntry,
  storiesEntry,
  votesEntry,
  type Act,
  type Question,
} from '../../stage/messages.ts'
import { PhoneNodes } from '../../stage/phone-nodes.ts'
import { maxPhones, Phones, type Phone } from '../../stage/phones.ts'
import { Questions } from '../../stage/questions.ts'
import { Room } from '../../stage/room.ts'
import { SlidesSeen } from '../../stage/slides-seen.ts'
import { Store } from '../../stage/store.ts'
import { cases, fc } from '../support/fast-check.ts'

const [ann, bo] = [1, 2].map((number): Phone => ({ number, name: '', row: 0 })) as [Phone, Phone]

test('those who watch a room hear what is new under a name, or under all that begin so, and when it ends', () => {
  const room = new Room(() => true)
  const heard: unknown[][] = [[], []]
  for (const [i, name] of ['results a', 'results '].entries()) room.watch(name, (said) => heard[i]!.push(said))
  const said = [1, 1, [2], [2], null, null, 3]
  for (const value of said) room.say('results a', value)
  room.say('results b', 4)
  room.say('result', 5)
  expect(heard[0], 'the watcher of one name').toEqual([1, [2], null, 3])
  expect(heard[1], 'the watcher of a prefix').toEqual([1, [2], null, 3, 4])
  room.say('results b', null)
  expect(room.get('results a')).toBe(3)
  expect(room.get('results b')).toBeUndefined()
})

describe('phones', () => {
  /** A room whose doors a test opens. */
  class OpenRoom extends Room {
    come: (request: IncomingMessage) => () => void = () => () => {}

    override greet(onCome: (request: IncomingMessage) => () => void): void {
      this.come = onCome
    }
  }

  const requestOf = (phone: number): IncomingMessage =>
    ({
      headers: { cookie: `peerlab-phone-1=${String(phone).padStart(22, '0')}` },
      socket: { localPort: 1 },
    }) as unknown as IncomingMessage

  test('count while one of their pages is open, keep their number, and leave their name with the last page', () => {
    const step = fc.record({ phone: fc.nat(2), comes: fc.boolean() })
    fc.assert(
      fc.property(fc.array(step, { maxLength: 20 }), (steps) => {
        const room = new OpenRoom(() => true)
        const phones = new Phones(room, new Store(), () => {})
        const all = [0, 1, 2].map((each) => phones.join(requestOf(each)))
        for (const phone of all) phones.change(phone, { name: `phone ${phone.number}`, row: 4 })
        const pages: (() => void)[][] = [[], [], []]
        for (const { phone, comes } of steps)
          if (comes) pages[phone]!.push(room.come(requestOf(phone)))
          else pages[phone]!.pop()?.()
        phones.tell()
        const seats = pages.map(({ length }, i) => ({ name: length > 0 ? `phone ${i + 1}` : '', row: 4 }))
        expect(room.get(seatsEntry)).toEqual(seats.map((seat) => ({ ...seat, isHere: seat.name !== '' })))
        expect(all.map((_, i) => phones.join(requestOf(i)).number)).toEqual([1, 2, 3])
      }),
      cases(50),
    )
  })

  test('fill the room: one more is let in when one has left, and who comes back always is', () => {
    const room = new OpenRoom(() => true)
    const phones = new Phones(room, new Store(), () => {})
    const leave = Array.from({ length: maxPhones }, (_, i) => {
      phones.join(requestOf(i))
      return room.come(requestOf(i))
    })
    expect(() => phones.join(requestOf(maxPhones))).toThrow('The room is full')
    leave[0]!()
    expect(phones.join(requestOf(maxPhones)).number).toBe(maxPhones + 1)
    room.come(requestOf(maxPhones))
    expect(phones.join(requestOf(0)).number).toBe(1)
  })
})

describe('votes', () => {
  const question: Question = { id: 'first', slide: 3, title: '', text: '?', options: ['a', 'b'] }
  const second = { ...question, id: 'second' }

  function open() {
    const room = new Room(() => true)
    const ballots = new Ballots(room, new Store(), () => {})
    const ask = (asked: Question): void => {
      room.say(placeEntry, { slide: asked.slide, clicks: 0 })
      room.say(questionEntry, asked)
    }
    const vote = (id: string, option: number | string = 0): void => ballots.vote(ann, { question: id, option })
    return { room, ballots, ask, vote }
  }

  test('are closed for the question whose time is up, and not for the next one', () => {
    const { room, ask, vote } = open()
    ask(question)
    room.say(countdownEntry, { question: 'first', left: 0 })
    expect(() => vote('first')).toThrow('Time is up')
    ask(second)
    expect(() => vote('second')).not.toThrow()
  })

  test('stay closed and shown when the leader goes back to before the answer', () => {
    const { room, ballots, ask, vote } = open()
    ask(question)
    vote('first', 1)
    ask({ ...question, right: 1 })
    ask(second)
    ask(question)
    expect(() => vote('first')).toThrow('no longer')
    ballots.tell()
    expect(room.get(votesEntry('first'))).toEqual([0, 1])
    expect(ballots.answered, 'participants who answered').toBe(1)
    expect(ballots.rightOf(ann), "Ann's correct answers").toBe(1)
    expect(ballots.rightOf(bo), "Bo's correct answers").toBe(0)
  })

  test('go home in words, with what was right once the leader has shown it', () => {
    const { ballots, ask, vote } = open()
    ask(question)
    vote('first', 1)
    ask({ ...second, text: 'How many?', options: [], typed: 'number' })
    vote('second', '0,5')
    const number = { text: 'How many?', own: '0.5', right: '' }
    expect(ballots.inWords(ann)).toEqual([{ text: '?', own: 'b', right: '' }, number])
    ask({ ...question, right: 0 })
    expect(ballots.inWords(ann)).toEqual([{ text: '?', own: 'b', right: 'a' }, number])
    expect(ballots.inWords(bo)).toEqual([])
  })

  test('that were typed leave the projector when the leader removes them', () => {
    const { room, ballots, ask, vote } = open()
    ask({ ...question, options: [], typed: 'text' })
    vote('first', 'Rude')
    room.say('live results', true)
    ballots.tell()
    expect(room.get(votesEntry('first'))).toEqual(['Rude'])
    room.say(removedEntry, ['rude'])
    ballots.tell()
    expect(room.get(votesEntry('first'))).toEqual([])
  })
})

describe('questions', () => {
  test('without an answer are three of each phone: one more can be asked after one was shown or taken back', () => {
    const room = new Room(() => true)
    const questions = new Questions(room, new Store())
    const isFull = (): void => expect(() => questions.ask(ann, 'more')).toThrow('Take one back')
    for (const text of ['a', 'b', 'c']) questions.ask(ann, text)
    isFull()
    questions.ask(bo, 'd')
    for (const shown of [1, 2, null]) {
      room.say(shownQuestionEntry, shown)
      if (shown === 1) isFull()
      else questions.ask(ann, `after ${shown}`)
    }
    isFull()
    questions.takeBack(ann, 3)
    questions.ask(ann, 'e')
    questions.tell()
    expect(room.get(audienceQuestionsEntry)).toMatchObject([
      ...['d', 'after 2', 'after null', 'e'].map((text) => ({ text, isAnswered: false })),
      ...['a', 'b'].map((text) => ({ text, isAnswered: true })),
    ])
  })

  test('are shown up to fifty, the older one first of two that as many want', () => {
    const room = new Room(() => true)
    const questions = new Questions(room, new Store())
    for (let number = 1; number <= 20; number++)
      for (const text of ['a', 'b', 'c']) questions.ask({ ...ann, number }, `${text} ${number}`)
    questions.want(ann, 60)
    questions.tell()
    const listed = room.get(audienceQuestionsEntry) as readonly { readonly id: number }[]
    expect(listed.map(({ id }) => id)).toEqual([60, ...Array.from({ length: 49 }, (_, i) => i + 1)])
  })

  test('go home with the answers of the leader, without those that were removed', () => {
    const room = new Room(() => true)
    const questions = new Questions(room, new Store())
    for (const text of ['a', 'rude', 'b']) questions.ask(bo, text)
    for (const id of [1, 2]) questions.want(ann, id)
    room.say(answersEntry, { 1: 'yes', 2: 'no' })
    room.say(removedEntry, ['Rude'])
    expect(questions.wantedBy(ann)).toEqual([{ text: 'a', answer: 'yes' }])
    expect(questions.wantedBy(bo)).toEqual([
      { text: 'a', answer: 'yes' },
      { text: 'b', answer: '' },
    ])
  })

  test('never get the id of one that was taken back, even after a restart', () => {
    const store = new Store()
    const questions = new Questions(new Room(() => true), store)
    questions.ask(ann, 'a')
    questions.takeBack(ann, 1)
    const after = new Questions(new Room(() => true), store)
    after.ask(bo, 'b')
    expect(after.idsOf(bo).asks).toEqual([2])
  })
})

test('the slides that the room has seen are in the order of the deck, each once, with its first title', () => {
  const [room, store] = [new Room(() => true), new Store()]
  const seen = new SlidesSeen(room, store)
  for (const [slide, title] of [[12, 'c'], [2, 'b'], [1, 'a'], [2, 'other'], [5]] as const)
    room.say(placeEntry, { slide, clicks: 0, ...(title !== undefined && { title }) })
  room.say(placeEntry, null)
  const slides = [
    { slide: 1, title: 'a' },
    { slide: 2, title: 'b' },
    { slide: 12, title: 'c' },
  ]
  expect(seen.all()).toEqual(slides)
  expect(new SlidesSeen(new Room(() => true), store).all()).toEqual(slides)
})

test('a phone acts once in each run, its attacker more, and nobody while the phones are locked', () => {
  const room = new Room(() => true)
  const nodes = new PhoneNodes(room)
  const stories = { slide: 3, size: 10, acts: { crash: 'crash' }, attacker: { phone: 2, acts: { lie: 'lie' } } }
  room.say(placeEntry, { slide: 3, clicks: 0 })
  for (let run = 0; run < 60; run++) {
    room.say(storiesEntry, { ...stories, size: 10 + run })
    nodes.act(bo, 'lie')
    expect(() => nodes.act(bo, 'crash')).toThrow('Wait')
    expect(() => nodes.act(ann, 'lie')).toThrow('cannot')
  }
  // A window takes those whose ids are new to it.
  expect((room.get(actsEntry) as readonly Act[]).map(({ id }) => id)).toEqual(
    Array.from({ length: 50 }, (_, i) => i + 11),
  )
  room.say(lockedEntry, true)
  expect(() => nodes.act(ann, 'crash')).toThrow('locked')
  room.say(lockedEntry, false)
  room.say(placeEntry, { slide: 4, clicks: 0 })
  expect(() => nodes.act(ann, 'crash')).toThrow('cannot')
})
