import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { JobQueue, type JobOptions } from '../../../stage/labs/job-queue.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

function open(slots: number) {
  const queue = new JobQueue(slots)
  const started: string[] = []
  /** A job's owner is the first letter of its name, and one that runs outside the background is marked with `!`. */
  function add(name: string, priority: JobOptions['priority'], { ms = 100, ...options } = {}) {
    return queue.add({ priority, owner: name[0], ...options }, ({ isBackground }) => {
      started.push(isBackground ? name : `${name}!`)
      return new Promise((resolve) => setTimeout(resolve, ms, name))
    })
  }
  /** Returns the jobs that start within this time. */
  const run = (ms: number) => vi.advanceTimersByTimeAsync(ms).then(() => started.splice(0))
  return { queue, add, run }
}

test("neither the presenter nor a participant waits for the background's jobs, or for each other", async () => {
  const { add, run } = open(2)
  for (const name of 'abc') add(name, 'score')
  expect(await run(1)).toEqual(['a', 'b'])
  for (const name of 'de') add(name, 'participant')
  for (const name of 'fg') add(name, 'presenter')
  expect(await run(1)).toEqual(['f!', 'd!'])
})

test('a free slot goes to the most urgent job', async () => {
  const { add, run } = open(1)
  for (const priority of ['presenter', 'participant'] as const) add(`${priority.at(-1)} holds`, priority, { ms: 1000 })
  await run(1)
  add('score', 'score')
  add('board', 'board')
  add('upload', 'participant')
  add('click', 'presenter')
  expect(await run(500)).toEqual(['click', 'upload', 'board', 'score'])
})

test("a promoted job starts at once, even while its owner's other job runs", async () => {
  const { add, run } = open(1)
  const jobs = [add('a1', 'board'), add('a2', 'board'), add('a3', 'board')]
  await run(1)
  jobs[2]!.promote()
  expect(await run(1)).toEqual(['a3!'])
})

test('an owner gets one slot at a time, and waits behind those who have used less time', async () => {
  const { add, run } = open(2)
  for (const name of ['a1', 'a2', 'a3']) add(name, 'score', { isNewestFirst: true })
  expect(await run(1)).toEqual(['a3'])
  for (const name of 'bcd') add(name, 'score')
  expect(await run(1000)).toEqual(['b', 'c', 'd', 'a2', 'a1'])
})

test("a job that fills two slots isn't overtaken while it waits for the second", async () => {
  const { add, run } = open(2)
  add('a', 'score')
  await run(1)
  add('match', 'board', { slots: 2 })
  add('b', 'score')
  expect([await run(50), await run(100), await run(100)]).toEqual([[], ['match'], ['b']])
})

test('a job that throws frees its slot', async () => {
  const { queue, add, run } = open(1)
  const { result } = queue.add({ priority: 'board', owner: 'x' }, () => JSON.parse('{'))
  add('a', 'score')
  await expect(result).rejects.toThrow(SyntaxError)
  expect(await run(1)).toEqual(['a'])
})

test('a canceled job never starts, and neither does any after the end', async () => {
  const { queue, add, run } = open(1)
  const jobs = [add('a', 'score'), add('b', 'score'), add('c', 'score')]
  const outcomes = jobs.map(({ result }) => result.catch(({ name }) => name))
  jobs[0]!.cancel()
  expect(await run(1)).toEqual(['b'])
  queue.end()
  outcomes.push(add('d', 'presenter').result.catch(({ name }) => name))
  expect(await run(1000)).toEqual([])
  expect(await Promise.all(outcomes)).toEqual(Array(4).fill('AbortError'))
})
