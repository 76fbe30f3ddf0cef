/** What the practice page shows while a worker is judging, and when it gives up. */
import { expect, test, vi } from 'vitest'
import type { LabCode, Order } from '../../../slides/practice/messages.ts'
import { strings } from '../../../slides/practice/strings.ts'
import { mockModules } from '../support/mock-modules.ts'
import { mountComposable, outcomeOf, pass, settle, stopTime } from '../support/page.ts'
import { FakeWorker } from '../support/workers.ts'

const code: LabCode = { lab: '00-hello', class: 'Hello', source: '', scripts: {} }

async function open() {
  stopTime()
  const workers: (FakeWorker & { readonly order: Order })[] = []
  const prepare = vi.fn()
  const workerFor = (order: Order) => workers[workers.push(Object.assign(new FakeWorker(), { order })) - 1]
  mockModules({ '/slides/practice/run-place.ts': { workerFor, sandboxes: { prepare } } })
  const judging = await import('../../../slides/practice/judging.ts')
  const { useChecks } = await import('../../../slides/practice/use-checks.ts')
  const marks: [task: string, hasPassed: boolean][] = []
  const { result: checks, unmount } = mountComposable(() => useChecks((...mark) => marks.push(mark)))
  expect(prepare).toHaveBeenCalledTimes(1)
  expect(checks.isWorking.value).toBe(false)
  const check = (): (typeof workers)[number] => {
    void checks.check(code)
    return workers.at(-1)!
  }
  const shown = () => ({ isWorking: checks.isWorking.value, task: checks.current.value, trouble: checks.trouble.value })
  return { ...judging, workers, checks, marks, unmount, check, shown }
}

const verdict = (task: string, status: string) => ({ kind: 'verdict', verdict: { task, status } })

test('a check shows each task, its verdict and what the code prints, and leaves no worker and no timer', async () => {
  const { checks, marks, check, shown } = await open()
  const worker = check()
  for (const news of [{ kind: 'alive' }, { kind: 'begin', task: 'a' }]) await worker.say(news)
  expect(worker.order).toEqual({ kind: 'judge', code })
  expect(checks.judged.value).toEqual(code)
  expect(shown()).toEqual({ isWorking: true, task: 'a' })
  for (const text of ['one', 'two']) await worker.say({ kind: 'printed', text })
  for (const news of [verdict('a', 'passed'), verdict('b', 'crashed'), { kind: 'done' }]) await worker.say(news)
  expect(Object.fromEntries(marks)).toEqual({ a: true, b: false })
  expect([...checks.verdicts.keys()]).toEqual(['a', 'b'])
  expect(checks.printed.value).toBe('one\ntwo\n')
  expect(shown()).toEqual({ isWorking: false })
  expect(worker.isEnded).toBe(true)
  expect(vi.getTimerCount()).toBe(0)
})

test('code that is silent for 8 s fails its task, even if it prints', async () => {
  const { marks, check, shown } = await open()
  const worker = check()
  for (const news of [{ kind: 'begin', task: 'a' }, { kind: 'alive' }]) {
    await worker.say(news)
    await pass(7999)
  }
  await worker.say({ kind: 'printed', text: 'again' })
  expect(shown()).toEqual({ isWorking: true, task: 'a' })
  await pass(1)
  expect(shown()).toEqual({ isWorking: false, task: 'a', trouble: strings.checks.hung })
  expect(marks).toEqual([['a', false]])
  expect(worker.isEnded).toBe(true)
  // A loop at the top of the file belongs to no task.
  await check().say({ kind: 'alive' })
  await pass(8000)
  expect(shown()).toEqual({ isWorking: false, trouble: strings.checks.hung })
  expect(marks).toHaveLength(1)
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
  expect(shown()).toEqual({ isWorking: false, trouble: reason })
  expect(marks).toEqual([])
  expect(worker.isEnded).toBe(true)
})

test('a new check replaces the one before, and forgets its results', async () => {
  const { checks, check, shown } = await open()
  const first = check()
  for (const news of [verdict('a', 'passed'), { kind: 'begin', task: 'b' }, { kind: 'printed', text: 'a' }])
    await first.say(news)
  const second = check()
  await settle()
  expect(first.isEnded).toBe(true)
  expect(second.isEnded).toBe(false)
  expect(shown()).toEqual({ isWorking: true })
  expect(checks.verdicts.size).toBe(0)
  expect(checks.printed.value).toBe('')
})

test.each(['the button', 'leaving the page'])('%s stops a check', async (how) => {
  const { checks, unmount, check, shown } = await open()
  const worker = check()
  await worker.say({ kind: 'begin', task: 'a' })
  if (how === 'the button') checks.stop()
  else unmount()
  await settle()
  expect(worker.isEnded).toBe(true)
  expect(shown()).toEqual({ isWorking: false })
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
  expect(ends).toEqual([done, done, {}])
  expect(onQuestions.mock.calls).toEqual([[['why']]])
  control.abort()
  await settle()
  expect(ends[2]).toEqual(done)
})
