import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { takeTurns, type Work } from '../../../cli/shared/take-turns.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

/** Ends when it is told to, and not before. */
const endless: Work<string> = (signal, begin) => {
  begin()
  return new Promise((resolve) => signal.addEventListener('abort', () => resolve('ended')))
}

test('an ordinary work is done soon beside any number of endless ones, which have more time when nobody waits', async () => {
  const inTurn = takeTurns({ most: 2, longest: 5000, least: 1000 })
  const done: string[] = []
  const start = (name: string, work: Work<string>) => inTurn(work).then((how) => done.push(`${name} ${how}`))
  for (const name of ['a', 'b', 'c']) void start(name, endless)
  void start('ordinary', async () => 'done')
  await vi.advanceTimersByTimeAsync(1000)
  expect(done.sort()).toEqual(['a ended', 'b ended', 'ordinary done'])
  await vi.advanceTimersByTimeAsync(4900)
  expect(done).toHaveLength(3)
  await vi.advanceTimersByTimeAsync(100)
  expect(done).toHaveLength(4)
})

test('the time until a work begins does not count, and one that fails gives its place to the next', async () => {
  const inTurn = takeTurns({ most: 1, longest: 100, least: 100 })
  let begin = (): void => undefined
  const slow = inTurn((signal, onBegin) => {
    begin = onBegin
    return endless(signal, () => undefined)
  })
  await vi.advanceTimersByTimeAsync(10_000)
  begin()
  await vi.advanceTimersByTimeAsync(100)
  expect(await slow).toBe('ended')
  await expect(inTurn(() => Promise.reject(new Error('no')))).rejects.toThrow('no')
  expect(await inTurn(async () => 'done')).toBe('done')
})
