/** Tests the arena with fake runners, with a fake worker thread, and once end to end with a tiny game. */
import type { ArenaResult, MatchResult } from '@peerlab/engine/judging'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { describe, expect, test, vi } from 'vitest'
import { cpuLimitPerCallMs } from '../../../../cli/grading/time-limits.ts'
import { MatchRunner } from '../../../../cli/simulate/arena/match-runner.ts'
import type { ArenaWorkerResponse, ArenaWorkerRequest } from '../../../../cli/simulate/arena/arena-worker.ts'
import {
  playArena,
  type ArenaEntry,
  type ArenaOptions,
  type Runner,
} from '../../../../cli/simulate/arena/play-arena.ts'
import { graderPrograms } from '../../../../cli/grading/programs/programs.ts'
import { Sandbox } from '../../../../cli/grading/sandbox/sandbox.ts'
import { bundleScript } from '../../../../compiler/labs/bundle.ts'
import type { LabScript } from '../../../../compiler/labs/lab-script.ts'
import { dirWith, writeFiles } from '../../support/class.ts'
import { fakeThreads, restoreAfterEach } from '../../support/fakes.ts'
import { createTempDir } from '../../../support/temp-dir.ts'

const programs = await graderPrograms()

restoreAfterEach()

/** Replaces every lab's game with one that scores a file by calling its `score` function. */
function useGame(together = true): void {
  const role = (id: string): string =>
    `{ id: '${id}', class: '${id}', title: '${id}', score: { better: 'more' }, facts: [] }`
  const folder = dirWith({
    'game.mjs': `export const game = {
      lab: 'tiny', title: 'Tiny', rule: 'Score.', limits: 'None.', roles: [${role('Peer')}, ${role('Thief')}],
      ${together ? "together: { label: 'all' }," : ''}
      play: (seed, entrants) => ({
        files: entrants.map(({ role, subject }) => ({ score: subject.call('score', [seed, role]).value, facts: {}, breaks: [] })),
        replay: { nodes: [] },
      }),
    }`,
  })
  vi.spyOn(programs, 'contractOf').mockResolvedValue(pathToFileURL(join(folder, 'game.mjs')).href)
}

const rowsOf = ({ tables }: ArenaResult): string[] =>
  tables.flatMap(({ role, rows }) => rows.map(({ name, score, problem }) => `${role} ${name}: ${score ?? problem}`))

test("the arena runs each file in its own sandbox, and assigns the file's role from the class that the file exports", async () => {
  useGame(false)
  const folder = createTempDir()
  const files = {
    peer: 'export class Peer {}\nexport const score = (seed, role) => seed + role.length',
    thief: 'export class Thief { constructor() { throw 1 } }\nexport const score = (seed, role) => role.length',
    nothing: 'export const a = 1',
    throws: "throw new TypeError('early')",
  }
  writeFiles(folder, Object.fromEntries(Object.entries(files).map(([name, text]) => [`${name}.ts`, text])))
  const entries = await Promise.all(
    Object.keys(files).map(async (name) => ({
      name,
      isSample: false,
      script: await bundleScript(folder, `${name}.ts`),
    })),
  )
  const dispose = vi.spyOn(Sandbox.prototype, 'dispose')
  expect(rowsOf(await playArena('tiny', entries, { seeds: [10, 20], concurrency: 1 }))).toEqual([
    ...['Peer peer: 19', expect.stringMatching(/^Peer nothing: .*Peer/)],
    ...['Peer throws: it failed to load: TypeError: early', 'Thief thief: 5'],
  ])
  expect(dispose).toHaveBeenCalledTimes(4)
})

test("labels a player's console output with the time and the node's number", async () => {
  const folder = createTempDir()
  const code = "export class TitForTat { onMessage(from) { console.log('from', from, '\\u001b[2J') } }"
  writeFiles(folder, { 'peer.ts': code })
  const entry = { name: 'peer', isSample: false, script: await bundleScript(folder, 'peer.ts') }
  const { printed } = (await playArena('10-swarm', [entry], { seeds: [7] })).tables[0]!.rows[0]!
  expect(printed!.seed).toBe(7)
  expect(printed!.lines).toHaveLength(200)
  expect(printed!.lines[0]).toMatch(/^\[[\d.]+ ms, node [234]\] from node \d+$/)
})

describe('playArena with fake runners', () => {
  /**
   * Each file scores its own index. `crashingFile` picks the file whose sandbox dies for a seed, where seed 0 means
   * loading.
   */
  async function play(
    options: ArenaOptions,
    crashingFile: (seed: number, files: readonly number[]) => number | undefined = () => undefined,
    isLate = false,
  ) {
    const asked: string[] = []
    const lost = (seed: number, files: readonly number[]) => {
      asked.push(`${seed}: ${files.join('')}`)
      const file = crashingFile(seed, files)
      return file !== undefined && files.includes(file)
        ? ({ kind: 'lost', file, why: 'it broke the protocol', place: undefined } as const)
        : undefined
    }
    let openRunners = 0
    const runner: Runner = {
      load: async (_, scripts) =>
        lost(0, [...scripts.keys()]) ??
        [...scripts.keys()].map((file) => (file === 4 ? { file, problem: 'no class' } : { file, role: 'Peer' })),
      async request(request): Promise<ArenaWorkerResponse> {
        const { seed, files } = request as Extract<ArenaWorkerRequest, { kind: 'play' }>
        const response = lost(seed, files)
        // Make the first match finish after the second.
        if (seed === options.seeds[0]) for (let i = 0; i < 9; i++) await Promise.resolve()
        const result = {
          files: files.map((score) => ({ score, facts: {}, breaks: [] })),
          replay: { nodes: [] },
          together: seed + files[0]!,
        }
        return response ?? { kind: 'played', result: result as unknown as MatchResult }
      },
      disposeSandbox: async () => ({ code: null, signal: null, stderr: '', isLate }),
      close: async () => void openRunners--,
    }
    const entries = [...'abcde'].map((name, i): ArenaEntry => ({
      name,
      isSample: i === 1,
      script: i === 0 ? { problem: 'no code' } : ({} as LabScript),
    }))
    const result = await playArena('tiny', entries, { concurrency: 1, ...options }, () => (openRunners++, runner))
    expect(openRunners).toBe(0)
    return { result, asked }
  }

  test('the arena plays every seed, then replays the first three seeds with copies of the winner', async () => {
    useGame()
    const onPlayed = vi.fn()
    const { result, asked } = await play({ seeds: [9, 2, 4, 1], concurrency: 2, onPlayed })
    expect(asked).toEqual(['0: 1234', '0: 1234', '9: 123', '2: 123', '4: 123', '1: 123', '9: 333', '2: 333', '4: 333'])
    expect(rowsOf(result)).toEqual(['Peer d: 3', 'Peer c: 2', 'Peer b: 1', 'Peer a: no code', 'Peer e: no class'])
    expect(result).toMatchObject({
      lab: 'tiny',
      title: 'Tiny',
      seeds: [9, 2, 4, 1],
      copies: { file: 3, measure: { label: 'all' }, own: 6, copied: 8 },
    })
    expect(result.limits).toEqual([
      'None.',
      expect.stringMatching(/ 500 million .* 16 MB/),
      expect.stringContaining(' 10 s '),
    ])
    expect(onPlayed.mock.calls).toEqual([1, 2, 3, 4].map((played) => [played, 4]))
  })

  test('disqualifies a file whose sandbox dies and replays every seed without it', async () => {
    useGame(false)
    const { result, asked } = await play({ seeds: [1, 2, 3] }, (seed) => [1, undefined, 3][seed])
    expect(asked).toEqual(['0: 1234', '0: 234', '1: 23', '2: 23', '1: 2', '2: 2', '3: 2'])
    expect(rowsOf(result).filter((row) => row.endsWith('was stopped because it broke the protocol'))).toHaveLength(2)
    expect(result).not.toHaveProperty('copies')
  })

  test("the arena skips the round in which the winner plays copies of itself if there's no winner or the winner crashes in it", async () => {
    useGame()
    const none = await play({ seeds: [1], concurrency: 5 }, (seed, [file]) => (seed === 0 ? undefined : file), true)
    expect(none.asked).toEqual(['0: 1234', '1: 123', '1: 23', '1: 3'])
    expect(rowsOf(none.result)[1]).toEqual(expect.stringContaining('timed out twice after 10 s'))
    const { result, asked } = await play({ seeds: [1, 2, 3] }, (seed, [file]) =>
      seed === 2 && file === 3 ? 3 : undefined,
    )
    expect(result.copies).toBeUndefined()
    expect(none.result.copies).toBeUndefined()
    expect(asked.slice(-2)).toEqual(['1: 333', '2: 333'])
  })
})

describe('MatchRunner', () => {
  test.each([
    ['exceeds the CPU limit', 1, cpuLimitPerCallMs],
    ['stalls for five minutes', 0, 300_000],
  ])("kills a file's sandbox when a single call %s", async (_, cpuShare, limitMs) => {
    const threads = fakeThreads()
    const runner = new MatchRunner(programs, new Map([[7, { code: '' } as LabScript]]))
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] })
    let cpuMs = 0
    const cpuTicker = setInterval(() => (cpuMs += 50 * cpuShare), 50)
    vi.spyOn(Sandbox.prototype, 'cpuTimeMs').mockImplementation(() => cpuMs)
    const kill = vi.spyOn(Sandbox.prototype, 'kill')
    const response = runner.request({ kind: 'play', seed: 1, files: [7] })
    const turnState = threads[0]!.workerData as Int32Array
    const killsAfter = (turn: number, millis: number): number => (
      turnState.set([turn, 7]),
      vi.advanceTimersByTime(millis),
      kill.mock.calls.length
    )
    // An even turn counter means that no sandbox call is running. Timing starts at the first poll of a call.
    expect(killsAfter(2, 2 * limitMs)).toBe(0)
    expect(killsAfter(3, limitMs)).toBe(0)
    expect(killsAfter(5, limitMs)).toBe(0)
    expect(killsAfter(5, 50)).toBe(1)
    clearInterval(cpuTicker)
    threads[0]!.emit('message', 'the answer')
    expect(await response).toBe('the answer')
    expect(vi.getTimerCount()).toBe(0)
    expect(threads[0]!.listenerCount('error')).toBe(0)
    expect(await runner.disposeSandbox(7)).toMatchObject({ isLate: true, code: null })
    await runner.close()
    expect(threads[0]!.isEnded).toBe(true)
  })

  test('reports a sandbox that dies during loading, and rethrows worker errors', async () => {
    fakeThreads<ArenaWorkerRequest>(({ kind }, thread) =>
      kind === 'begin' ? thread.emit('message', { kind: 'lost' }) : thread.emit('error', new Error('broken')),
    )
    const runner = new MatchRunner(programs, new Map())
    expect(await runner.load('', new Map())).toEqual({ kind: 'lost' })
    await expect(runner.request({ kind: 'play', seed: 1, files: [] })).rejects.toThrow('broken')
  })
})
