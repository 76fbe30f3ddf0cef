import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { readStuckRules, stuckSection } from '../../../cli/present/room/stuck-section.ts'
import { SessionBoard, type BoardOptions } from '../../../stage/board/session-board.ts'
import { JobQueue } from '../../../stage/labs/job-queue.ts'
import {
  compileRule,
  helpQueueEntry,
  helpRule,
  labBoardsEntry,
  labTrackEntry,
  spotlightEntry,
} from '../../../stage/protocol/lab-board.ts'
import { isPresenterOnly, slidePositionEntry, type LabWork } from '../../../stage/protocol/messages.ts'
import { Room } from '../../../stage/session/room.ts'
import { Store } from '../../../stage/session/store.ts'
import { createTempDir } from '../../support/temp-dir.ts'
import { offeredLabs } from '../support/room.ts'

const lab = '03-gossip'
const labs = offeredLabs([lab])
const { tasks } = labs.get(lab)!
const failing = (rule?: string) => ({ passed: ['deliver', 'spread'], failure: { task: 'once', rule } })
const echo = failing('gossip/no-echo')
const twice = failing('gossip/deliver-once')
const fixed = { passed: ['deliver', 'spread', 'once'], failure: null }
const help = { name: 'Ines', seat: 'back row', question: 'Why?', error: '' }
const showEcho = { action: 'show-rule', lab, id: 'gossip/no-echo', question: 'Who has it?' } as const

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

function open(store = new Store(), options: Partial<BoardOptions> = {}) {
  const room = new Room(() => true, store)
  const host = { queue: new JobQueue(1), countSubmitted: () => 0, onDismissed() {}, onRehearsalRemoved() {} }
  const board = new SessionBoard({ labs, ...options }, room, store, host)
  const online = new Set<string>()
  function send(from: string, work: Partial<LabWork> = {}) {
    online.add(from)
    const receipt = board.record(from, { from, lab, isWatching: true, ...work })
    vi.advanceTimersByTime(200)
    return receipt
  }
  function wait(minutes: number): void {
    for (let elapsed = 0; elapsed < minutes; elapsed += 0.5) {
      vi.setSystemTime(Date.now() + 27_000)
      vi.advanceTimersByTime(3000)
      for (const from of online) send(from)
    }
  }
  const view = () => room.get(labBoardsEntry)![0]!
  const groups = () => view().groups.map(({ label, people }) => [label, ...people.map(({ minutes }) => minutes)])
  return { room, board, store, online, send, wait, view, groups }
}

describe('being stuck', () => {
  test('takes two minutes with edits, or five without', () => {
    const { send, wait, groups } = open()
    send('editor', echo)
    send('reader', twice)
    wait(1.5)
    send('editor', echo)
    expect(groups()).toEqual([])
    wait(0.5)
    expect(groups()).toEqual([['Sends the rumor back', 2]])
    wait(2.5)
    expect(groups()).toHaveLength(1)
    wait(0.5)
    expect(groups()).toHaveLength(2)
  })

  test('groups by rule, largest first, with code that doesn’t compile and a check without rules', () => {
    const { send, wait, groups } = open()
    send('d', failing())
    send('a', failing(compileRule))
    send('e', failing('code/checker'))
    send('b', echo)
    send('c', echo)
    wait(5)
    expect(groups()).toEqual([
      ['Sends the rumor back', 5, 5],
      ['The checker didn’t start', 5],
      ['Doesn’t compile', 5],
      [expect.stringMatching(/^Fails “.+”$/), 5],
    ])
  })

  test('continues after a typo or a reload, but starts over once the task has passed', () => {
    const { send, wait, groups } = open()
    send('a', echo)
    wait(3)
    send('a', failing(compileRule))
    wait(1)
    send('a', echo)
    send('a', { passed: echo.passed })
    expect(groups()).toEqual([['Sends the rumor back', 3]])
    send('a', fixed)
    send('a', echo)
    expect(groups()).toEqual([])
  })

  test('excludes someone who has left, or who hasn’t touched a stretch task', () => {
    const { send, wait, view, online } = open()
    send('gone', echo)
    send('done', { passed: echo.passed, failure: { task: 'repair' } })
    online.delete('gone')
    wait(6)
    expect(view().stops[2]).toEqual({ name: 'once', stuck: 0, moving: 1, offline: 1 })
  })

  test('an author’s rule uses its own text, and gets its diagram even if it was shown first', async () => {
    const diagram = { sentence: { should: 'It should', but: 'it did not' }, setting: '' }
    const { send, wait, board, room } = open(undefined, {
      findExample: async () => ({ requirement: 'Be kind', diagram }),
    })
    send('a', failing('mine/kind'))
    wait(5)
    await board.run({ ...showEcho, id: 'mine/kind' })
    await vi.advanceTimersByTimeAsync(200)
    expect(room.get(spotlightEntry)).toMatchObject({
      card: { label: 'Fails “Be kind”', diagram, question: 'Who has it?' },
      count: undefined,
    })
  })

  test('the queue and the report quote an author’s rule, or its task if no example breaks it', async () => {
    const example = { requirement: undefined, diagram: { sentence: { should: 'Be kind', but: 'no' }, setting: '' } }
    const { send, wait, room, store } = open(undefined, {
      findExample: async (_lab, { rule }) => (rule === 'mine/kind' ? example : undefined),
    })
    send('a', { ...failing('mine/kind'), help })
    send('b', { ...failing('mine/other'), help })
    wait(6)
    await vi.advanceTimersByTimeAsync(200)
    const labels = ['Fails “Be kind”', `Fails “${tasks[2]!.title}”`]
    expect(room.get(helpQueueEntry)!.map(({ label }) => label)).toEqual(labels)
    expect(readStuckRules(store, lab, tasks).map(({ label }) => label)).toEqual(expect.arrayContaining(labels))
  })

  test('the report ranks rules by the time that they cost, and keeps a rule’s ID as text', () => {
    const { send, wait, store } = open()
    send('a', failing('<b>'))
    send('b', echo)
    send('c', echo)
    wait(6)
    send('b', fixed)
    wait(2)
    const rules = readStuckRules(store, lab, tasks)
    expect(rules.map(({ rule, minutes, recovered }) => [rule, minutes.map(Math.round), recovered])).toEqual([
      ['gossip/no-echo', [6, 8], 1],
      ['<b>', [8], 0],
    ])
    expect(stuckSection(lab, rules).text).not.toContain('<b>')
  })
})

describe('the projector', () => {
  test('shows dots from eight people, never one alone in last place, and never moves one back', () => {
    const { send, room } = open()
    for (const from of 'abcdef') send(from, echo)
    send('last', { passed: [] })
    expect(room.get(labTrackEntry(lab))).toEqual({ tasksPassed: 12, stops: expect.any(Array) })
    send('first', fixed)
    send('first', { passed: [] })
    expect(room.get(labTrackEntry(lab))!.dots).toEqual([0, 0, 7, 1, 0, 0, 0])
  })

  test('counts a fix when the task passes, but not a new error or a latecomer', async () => {
    const { send, wait, board, room } = open()
    for (const from of 'abc') send(from, echo)
    wait(5)
    await board.run(showEcho)
    send('a', fixed)
    send('b', twice)
    send('late', echo)
    send('late', fixed)
    await board.run({ ...showEcho, question: 'Reworded?' })
    expect(room.get(spotlightEntry)).toMatchObject({ count: { people: 3, fixed: 1 }, card: { question: 'Reworded?' } })
    room.publishEntry(slidePositionEntry, { slide: 9, clicks: 0 })
    expect(room.get(spotlightEntry)).toBeUndefined()
  })

  test('gets only the chosen lines of the version that the presenter previewed', async () => {
    const lines = Array.from({ length: 30 }, (_, i) => `line ${i + 1}`)
    const { board, room, view, wait } = open(undefined, {
      previewCode: async () => ({
        files: [
          { path: 'a.ts', lines: ['main'] },
          { path: 'lib/b.ts', lines },
        ],
        place: { file: 'a.ts', line: 6, isFault: true },
      }),
    })
    board.addCode('a', { lab, number: 1, name: 'Ann', files: { 'a.ts': 'first' } })
    wait(0.5)
    const command = { action: 'show-code', id: view().sentCode[0]!.id, file: 'lib/b.ts', firstLine: 5 } as const
    await board.run(command)
    expect(room.get(spotlightEntry).code).toEqual({ file: 'lib/b.ts', lines: lines.slice(4, 15), firstLine: 5 })
    board.addCode('a', { lab, number: 1, name: 'Ann', files: { 'a.ts': 'second' } })
    await expect(board.run(command)).rejects.toThrow('Preview it again')
  })

  test('loses code that the presenter dismisses', async () => {
    const previewCode = async () => ({ files: [{ path: 'a.ts', lines: ['rude'] }], place: {} })
    const { board, room, view, wait } = open(undefined, { previewCode })
    board.addCode('a', { lab, number: 1, name: 'Ann', files: {} })
    wait(0.5)
    const { id } = view().sentCode[0]!
    await board.run({ action: 'show-code', id, file: 'a.ts', firstLine: 1 })
    await board.run({ action: 'dismiss-code', id })
    expect(room.get(spotlightEntry)).toBeUndefined()
  })
})

describe('asking for help', () => {
  test('keeps a place in the queue until the presenter has helped', async () => {
    const { send, board } = open()
    expect(['a', 'b', 'a'].map((from) => send(from, { help }).queuePosition)).toEqual([1, 2, 1])
    await board.run({ action: 'mark-helped', id: 'a' })
    expect([send('a'), send('b')]).toEqual([{}, { queuePosition: 1 }])
  })

  test('drops an error that is out of date, and says who has passed the task since', () => {
    const { send, room } = open()
    for (const from of 'abc') send(from, { ...echo, help: { ...help, error: 'Sent back' } })
    send('a', fixed)
    send('b', twice)
    send('c', echo)
    expect(room.get(helpQueueEntry)!.map(({ error, passedTask }) => [error, passedTask])).toEqual([
      ['', 'once'],
      ['', undefined],
      ['Sent back', undefined],
    ])
  })

  test('counts the requester as stuck on the rule that they fail, until they have been helped', async () => {
    const { send, board, groups } = open()
    send('a', { ...echo, help })
    send('b', echo)
    expect(groups()).toEqual([['Sends the rumor back', 0]])
    await board.run({ action: 'mark-helped', id: 'a' })
    expect(groups()).toEqual([])
  })

  test.each([
    ['has checked nothing', {}, 'Task 1, deliver'],
    ['hasn’t checked the next task', { passed: ['deliver'], failure: null }, 'Task 2, spread'],
    ['has passed every task', { passed: tasks.map(({ id }) => id), failure: null }, ''],
  ])('counts a requester who %s as stuck', (_, work, tasks) => {
    const { send, wait, view } = open()
    send('a', { ...work, help })
    wait(1)
    expect(view().groups).toMatchObject([{ id: helpRule, tasks, people: [{ name: 'Ines', minutes: 1 }] }])
    expect(view().stops.filter(({ stuck }) => stuck > 0)).toHaveLength(1)
  })

  test('still counts a requester whose laptop is asleep as stuck, and the queue says that it’s offline', () => {
    const { send, wait, view, online, room } = open()
    send('a', { ...echo, help })
    online.delete('a')
    wait(3)
    expect(view().stops[2]).toEqual({ name: 'once', stuck: 1, moving: 0, offline: 0 })
    expect(room.get(helpQueueEntry)![0]!.state).toBe('offline')
  })

  test('names the task before any check fails, and follows the failures after the request', () => {
    const { send, room } = open()
    const row = () => room.get(helpQueueEntry)![0]
    send('a', { passed: ['deliver'], failure: null, help })
    expect(row()).toMatchObject({ task: 'Task 2, spread', state: 'stuck', error: '' })
    send('a', { ...echo, error: 'Sent back' })
    expect(row()).toMatchObject({ task: 'Task 3, once', state: 'stuck', error: 'Sent back' })
    send('a', twice)
    expect(row().error).toBe('')
  })

  test('reaches only the presenter', async () => {
    const { send, wait, board, room } = open()
    const publish = vi.spyOn(room, 'publishEntry')
    send('secret-id', { ...echo, help })
    wait(5)
    await board.run(showEcho)
    const revealing = publish.mock.calls.filter(([, value]) => /Ines|back row|secret-id/.test(JSON.stringify(value)))
    expect(new Set(revealing.map(([name]) => isPresenterOnly(name)))).toEqual(new Set([true]))
  })

  test('has limits on size and rate', () => {
    const { send, wait } = open()
    expect(() => send('a', { help: { ...help, name: ' ', seat: '\n' } })).toThrow('name or your seat')
    expect(() => send('a', { help: { ...help, question: 'x'.repeat(201) } })).toThrow('201 characters')
    for (let i = 0; i < 3; i++) send('a', { help: { ...help, question: 'x'.repeat(200) } })
    send('a', { help: null })
    expect(() => send('a', { help })).toThrow('Wait a minute')
    wait(1)
    expect(send('a', { help })).toEqual({ queuePosition: 1 })
  })

  test('an offer goes to one computer, and ends when it makes progress', async () => {
    const { send, board } = open()
    send('a', echo)
    send('b', echo)
    await board.run({ action: 'offer-help', ids: ['a'] })
    expect([send('a'), send('b'), send('a', fixed)]).toEqual([{ isHelpOffered: true }, {}, {}])
  })
})

test("scores each volunteer's latest code once, even if another check fails", async () => {
  vi.spyOn(console, 'error').mockImplementation(() => {})
  const previewCode = vi.fn(async (_lab: string, { text }) => {
    if (text === '') throw new Error('No sandbox')
    return { score: { passedInOrder: text.length, taskCount: 9, isBroken: false } }
  })
  const { board, view } = open(undefined, { previewCode })
  for (const [number, text] of [
    [1, ''],
    [2, 'x'],
    [3, 'xx'],
    [2, 'xxx'],
  ])
    board.addCode(String(number), { lab, number, name: '', files: { text } })
  await vi.advanceTimersByTimeAsync(10_000)
  expect(view().sentCode.map(({ score }) => score?.passedInOrder)).toEqual([undefined, 3, 2])
  expect(previewCode).toHaveBeenCalledTimes(3)
})

test('the code that the presenter opens is checked at once, and dismissed code never is', async () => {
  const previewCode = vi.fn(() => new Promise(() => {}))
  const { board, view } = open(undefined, { previewCode })
  for (const number of [1, 2, 3]) board.addCode(String(number), { lab, number, name: '', files: { number } })
  await vi.advanceTimersByTimeAsync(200)
  const [first, second, third] = view().sentCode
  void board.run({ action: 'preview-code', id: third.id })
  for (const { id } of [second, first]) await board.run({ action: 'dismiss-code', id })
  await vi.advanceTimersByTimeAsync(200)
  expect(previewCode.mock.calls.map(([, { number }, { signal }]) => [number, signal.aborted])).toEqual([
    [1, true],
    [3, false],
  ])
})

describe('the saved session', () => {
  test('restores the groups, the queue, and the projector', async () => {
    const folder = createTempDir()
    const before = open(new Store(join(folder, 'room.jsonl')))
    for (const from of 'abc') before.send(from, { ...echo, help })
    before.wait(5)
    await before.board.run(showEcho)
    before.send('a', fixed)
    const after = open(new Store(join(folder, 'room.jsonl')))
    expect(after.groups()).toEqual([
      ['Sends the rumor back', 5, 5],
      ['Asked for help, with no failing check', 5],
    ])
    for (const name of [helpQueueEntry, spotlightEntry])
      expect(after.room.get<unknown>(name)).toEqual(before.room.get<unknown>(name))
  })

  test('counts the computers that an earlier release saved', () => {
    const store = new Store()
    store.table(`passed ${lab}`).set('a', ['deliver'])
    expect(open(store).view().stops[1]).toMatchObject({ offline: 1 })
  })

  test('keeps a finished rehearsal until a real person joins', () => {
    const { send, wait, online, room } = open()
    send('bot', { ...fixed, help, simulated: { headStartMs: 0 } })
    online.clear()
    wait(1)
    expect(room.get(labTrackEntry(lab))!.tasksPassed).toBe(3)
    send('real', echo)
    expect(room.get(labTrackEntry(lab))!.tasksPassed).toBe(2)
    expect(room.get(helpQueueEntry)).toEqual([])
  })
})
