/** What the practice page shows while a worker is judging, and when it gives up. */
import { expect, test, vi } from 'vitest'
import type * as Judging from '../../slides/practice/judging.ts'
import type { LabCode, Order } from '../../slides/practice/messages.ts'
import { strings } from '../../slides/practice/strings.ts'
import type * as Source from '../../slides/practice/use-checks.ts'
import { load } from './support/load.ts'
import { FakeWorker, mount, outcomeOf, pass, settle, stopTime } from './support/page.ts'

const code: LabCode = { lab: '00-hello', class: 'Hello', source: '', scripts: {} }

async function open() {
  stopTime()
  const workers: (FakeWorker & { readonly order: Order })[] = []
  const prepare = vi.fn()
  const workerFor = (order: Order) => workers[workers.push(Object.assign(new FakeWorker(), { order })) - 1]
  const place = { './run-place.ts': { workerFor, sandboxes: { prepare } } }
  const judging = await load<typeof Judging>('practice/judging.ts', place)
  const { useChecks } = await load<typeof Source>('practice/use-checks.ts', { ...place, './judging.ts': judging })
  const marks: [task: string, hasPassed: boolean][] = []
  const { used: checks, leave } = mount(() => useChecks((...mark) => marks.push(mark)))
  expect([prepare.mock.calls.length, checks.isWorking.value]).toEqual([1, false])
  const check = (): (typeof workers)[number] => {
    void checks.check(code)
    return workers.at(-1)!
  }
  const shown = () => [checks.isWorking.value, checks.current.value, checks.trouble.value]
  return { ...judging, workers, checks, marks, leave, check, shown }
}

const verdict = (task: string, status: string) => ({ kind: 'verdict', verdict: { task, status } })

test('a check shows each task, its verdict and what the code prints, and leaves no worker and no timer', async () => {
  const { checks, marks, check, shown } = await open()
  const worker = check()
  for (const news of [{ kind: 'alive' }, { kind: 'begin', task: 'a' }]) await worker.say(news)
  expect([worker.order, checks.judged.value, shown()]).toEqual([{ kind: 'judge', code }, code, [true, 'a', undefined]])
  for (const text of ['one', 'two']) await worker.say({ kind: 'printed', text })
  for (const news of [verdict('a', 'passed'), verdict('b', 'crashed'), { kind: 'done' }]) await worker.say(news)
  expect([marks.flat(), [...checks.verdicts.keys()]]).toEqual([
    ['a', true, 'b', false],
    ['a', 'b'],
  ])
  expect([checks.printed.value, shown()]).toEqual(['one\ntwo\n', [false, undefined, undefined]])
  expect([worker.isEnded, vi.getTimerCount()]).toEqual([true, 0])
})

test('code that is silent for 8 s fails its task, even if it prints', async () => {
  const { marks, check, shown } = await open()
  const worker = check()
  for (const news of [{ kind: 'begin', task: 'a' }, { kind: 'alive' }]) {
    await worker.say(news)
    await pass(7999)
  }
  await worker.say({ kind: 'printed', text: 'again' })
  expect(shown()).toEqual([true, 'a', undefined])
  await pass(1)
  expect([shown(), marks, worker.isEnded]).toEqual([[false, 'a', strings.checks.hung], [['a', false]], true])
  // A loop at the top of the file belongs to no task.
  await check().say({ kind: 'alive' })
  await pass(8000)
  expect([shown(), marks.length]).toEqual([[false, undefined, strings.checks.hung], 1])
})

test.each([
  ['a file that throws', (worker: FakeWorker) => worker.say({ kind: 'broken', message: 'it throws' }), 'it throws'],
  ['a worker that fails', (worker: FakeWorker) => worker.fail('no memory'), 'no memory'],
  ['a worker that fails without a reason', (worker: FakeWorker) => worker.fail(''), strings.checks.noWorker],
  ['a worker that does not load in 30 s', () => pass(1), strings.checks.noWorker],
])('%s ends the check with a reason, and without marks', async (_, happen, reason) => {
  const { marks, check, shown } = await open()
  const worker = check()
  await pass(29_999)
  await happen(worker)
  expect([shown(), marks, worker.isEnded]).toEqual([[false, undefined, reason], [], true])
})

test('a new check replaces the one before, and forgets its results', async () => {
  const { checks, check, shown } = await open()
  const first = check()
  for (const news of [verdict('a', 'passed'), { kind: 'begin', task: 'b' }, { kind: 'printed', text: 'a' }])
    await first.say(news)
  const second = check()
  await settle()
  expect([first.isEnded, second.isEnded, shown()]).toEqual([true, false, [true, undefined, undefined]])
  expect([checks.verdicts.size, checks.printed.value]).toEqual([0, ''])
})

test.each(['the button', 'leaving the page'])('%s stops a check', async (how) => {
  const { checks, leave, check, shown } = await open()
  const worker = check()
  await worker.say({ kind: 'begin', task: 'a' })
  if (how === 'the button') checks.stop()
  else leave()
  await settle()
  expect([worker.isEnded, shown()]).toEqual([true, [false, undefined, undefined]])
})

test('judging ends with the questions or with a signal, and a listener hears only what it asks for', async () => {
  const { judgeInWorker, workers } = await open()
  const [onQuestions, control] = [vi.fn(), new AbortController()]
  const ends = [{ onQuestions }, {}, {}].map((to) =>
    outcomeOf(judgeInWorker({ kind: 'questions', code }, control.signal, to)),
  )
  const all = [
    { kind: 'printed' },
    { kind: 'begin' },
    verdict('a', 'passed'),
    { kind: 'questions', questions: ['why'] },
  ]
  for (const worker of workers.slice(0, 2)) for (const news of all) await worker.say(news)
  const done = { value: { kind: 'done' } }
  expect([ends, onQuestions.mock.calls]).toEqual([[done, done, {}], [[['why']]]])
  control.abort()
  await settle()
  expect(ends[2]).toEqual(done)
})
