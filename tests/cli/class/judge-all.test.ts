/** Many parts and several judges, some of which break, or say nothing. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { judgeAll, type Part } from '../../../cli/class/judge-all.ts'
import { digestOf, HandInJudge, type Judge } from '../../../cli/class/judge.ts'
import { gossip, reportOf } from '../support/class.ts'

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] }))
afterEach(() => void vi.useRealTimers())

const partsOf = (names: string): Part[] =>
  names.split(' ').map((submission) => ({ manifest: gossip, handIn: { submission, lab: gossip.id, files: [] } }))

/** A part goes as its name says: it "breaks", is "silent", or takes a second. */
function begin(names: string, { jobs = 1, onAnswer = (_name: string): void => undefined } = {}) {
  const log: string[] = []
  const giveUp = new AbortController()
  const atWork = new Set<string>()
  const counts = { judges: 0, closed: 0, most: 0 }
  const makeJudge = (): Judge => {
    counts.judges++
    return {
      judge: async ({ handIn: { submission } }) => {
        atWork.add(submission)
        counts.most = Math.max(counts.most, atWork.size)
        if (submission === 'breaks') throw new Error('no memory')
        await new Promise((resolve) => submission !== 'silent' && setTimeout(resolve, 1000))
        atWork.delete(submission)
        return reportOf(gossip, [])
      },
      close: async () => void counts.closed++,
    }
  }
  const options = { makeJudge, key: undefined, jobs, signal: giveUp.signal }
  const ended = judgeAll(partsOf(names), options, ({ handIn: { submission } }, answer) => {
    log.push(answer instanceof Error ? `${submission}: ${answer.message}` : submission)
    onAnswer(submission)
  })
  let isOver = false
  const over = ended.finally(() => (isOver = true)).catch((error: unknown) => error)
  return { log, counts, giveUp, over, isOver: () => isOver }
}

test('a judge that breaks or says nothing costs one part, and the next part has a new judge', async () => {
  const { log, counts, over } = begin('a breaks b silent c')
  await vi.advanceTimersByTimeAsync(2000 + 5_400_000 - 1)
  expect(log).toEqual(['a', 'breaks: no memory', 'b'])
  await vi.advanceTimersByTimeAsync(1001)
  await over
  expect(log.slice(3)).toEqual(['silent: the judge did not respond for 5400 s', 'c'])
  expect(counts).toMatchObject({ judges: 3, closed: 3 })
  expect(vi.getTimerCount()).toBe(0)
})

test('so many parts as there are jobs are judged at the same time, by no more judges than there are parts', async () => {
  const three = begin('a b c d e f g', { jobs: 3 })
  const two = begin('a b', { jobs: 9 })
  await vi.advanceTimersByTimeAsync(3000)
  await Promise.all([three.over, two.over])
  expect(three.log).toEqual([...'abcdefg'])
  expect(three.counts).toEqual({ judges: 3, closed: 3, most: 3 })
  expect(two.counts).toEqual({ judges: 2, closed: 2, most: 2 })
})

test('when it is given up, nothing more is answered or begun, and a judge that goes on has five seconds', async () => {
  const { log, counts, giveUp, over, isOver } = begin('a b silent c', { jobs: 2 })
  await vi.advanceTimersByTimeAsync(1500)
  giveUp.abort()
  await vi.advanceTimersByTimeAsync(4999)
  expect(isOver()).toBe(false)
  await vi.advanceTimersByTimeAsync(1)
  expect(await over).toBeUndefined()
  expect(log).toEqual(['a', 'b'])
  expect(counts.closed).toBe(2)
})

test('a judge that cannot be closed is left alone after five seconds', async () => {
  const judge = { judge: async () => reportOf(gossip, []), close: () => new Promise<void>(() => undefined) }
  const ended = vi.fn()
  const options = { makeJudge: () => judge, key: undefined, jobs: 1, signal: new AbortController().signal }
  void judgeAll(partsOf('a'), options, () => undefined).then(ended)
  await vi.advanceTimersByTimeAsync(4999)
  expect(ended).not.toHaveBeenCalled()
  await vi.advanceTimersByTimeAsync(1)
  expect(ended).toHaveBeenCalled()
})

test('where an answer cannot be kept, all judges end with the reason', async () => {
  const onAnswer = (name: string): void => {
    if (name === 'b') throw new Error('no space on the disk')
  }
  const { log, counts, over } = begin('a b c d e f', { jobs: 2, onAnswer })
  await vi.advanceTimersByTimeAsync(2000)
  expect(await over).toMatchObject({ message: 'no space on the disk' })
  expect(log).toEqual(['a', 'b'])
  expect(counts.closed).toBe(2)
})

test('a hand-in that cannot be judged has the reason at each task that was asked for, and no points', async () => {
  const handIn = { submission: 'ann', lab: gossip.id, files: [], trouble: 'gossip.ts is a link' }
  const ids = gossip.tasks.map(({ id }) => id)
  const key = { bytes: new Uint8Array(32), id: '01234567' }
  for (const [own, terms] of [
    [undefined, { seeds: 'public' }],
    [key, { seeds: 'public and hidden', key: key.id }],
  ] as const)
    for (const tasks of [undefined, ids.slice(1, 3)]) {
      const judge = new HandInJudge(own)
      const { signal } = new AbortController()
      const report = await judge.judge({ manifest: gossip, handIn, signal, ...(tasks && { tasks }) })
      await judge.close()
      expect(report).toMatchObject({ score: 0, terms })
      const told = report.tasks.filter(({ message }) => message === handIn.trouble)
      expect(told.map(({ id, status }) => [id, status])).toEqual((tasks ?? ids).map((id) => [id, 'missing']))
    }
})

test('a mark is made again when its files, its lab, the key or the grader have changed, and not for other words', () => {
  const handIn = { submission: 'ann', lab: gossip.id, files: [{ path: 'gossip.ts', text: 'a' }] }
  const judgedBy = { grader: 'a', key: null }
  const [first, ...others] = gossip.tasks
  const withFirst = (change: object) => ({ ...gossip, tasks: [{ ...first!, ...change }, ...others] })
  const digest = digestOf(handIn, gossip, judgedBy)
  expect(digestOf(handIn, withFirst({ title: 'Other words', hints: [] }), judgedBy)).toBe(digest)
  const changed = [
    ...[{ id: 'x' }, { points: 11 }, { tier: 'stretch' as const }].map((change) =>
      digestOf(handIn, withFirst(change), judgedBy),
    ),
    ...[{ id: 'x' }, { files: ['x.ts'] }, { exports: ['X'] }, { tasks: others }].map((change) =>
      digestOf(handIn, { ...gossip, ...change }, judgedBy),
    ),
    ...[{ grader: 'b' }, { key: 'b' }].map((change) => digestOf(handIn, gossip, { ...judgedBy, ...change })),
    digestOf({ ...handIn, files: [] }, gossip, judgedBy),
  ]
  expect(new Set([digest, ...changed]).size).toBe(1 + changed.length)
})
