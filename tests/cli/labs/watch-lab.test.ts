/** Tests how `lab check` and `lab watch` handle time, keys, and signals. The session tests cover what they print. */
import { EventEmitter } from 'node:events'
import { writeFileSync } from 'node:fs'
import http from 'node:http'
import { join } from 'node:path'
import { describe, expect, test, vi } from 'vitest'
import { fakeGrader, type FakeResult } from '../support/fake-grader.ts'
import { replace } from '../support/fakes.ts'
import { progress, runCli, workspace } from '../support/workspace.ts'
import { compiler, failing, fakeInput, keys, setUpWatching, watching } from './watching.ts'

setUpWatching()

describe('lab check', () => {
  test.each([
    [{}, 3000],
    [{ problem: 'broken' }, 0],
  ])(
    'with the grading result %j, the results are shown after waiting at most %i ms for the type checker',
    async (found, millis) => {
      fakeGrader(() => found)
      compiler.output = undefined
      const { after, screensAfter, ended } = watching({}, true)
      expect(await after()).toEqual([])
      if (millis > 0) expect(await after(() => vi.advanceTimersByTime(millis - 1))).toEqual([])
      expect(await screensAfter(() => vi.advanceTimersByTime(1))).toHaveLength(1)
      await ended
    },
  )

  test('reports passed tasks to the presenter, along with what failed', async () => {
    fakeInput()
    const sent: unknown[] = []
    const requestMethods = {
      flushHeaders: () => {},
      destroy: () => sent.push('nothing'),
      setTimeout: () => {},
      end(text: string) {
        sent.push(JSON.parse(text))
        this.emit('error', new Error('reset'))
      },
    }
    replace(http, {
      request: () => Object.assign(new EventEmitter(), { socket: { readyState: 'open' }, ...requestMethods }),
    })
    writeFileSync(join(workspace, 'labs', 'ping', 'ping.ts'), '// saved')
    let found = failing('reply')
    fakeGrader(() => found)
    await runCli('lab check ping --session room.invalid --name Ann')
    found = { problem: 'broken' }
    await runCli('lab check ping')
    const report = { from: expect.any(String), lab: 'ping', passed: ['retry', 'backoff'] }
    expect(sent).toEqual([
      { ...report, failure: { task: 'reply' } },
      { ...report, failure: { task: 'reply', rule: 'code/compile' } },
    ])
  })
})

describe('lab watch', () => {
  test('rechecks on save or on a shortcut key, starting with the task that failed', async () => {
    const grader = fakeGrader(() => failing('backoff'))
    const { after, screensAfter, quit } = watching()
    expect(await screensAfter()).toHaveLength(1)
    writeFileSync(join(workspace, 'labs', 'ping', 'ping.ts'), '// saved')
    for (const act of [() => vi.advanceTimersByTime(200), 'r', '2', '\r'])
      expect(await screensAfter(act)).toHaveLength(1)
    expect(await after('x')).toEqual([])
    await quit()
    const request = { folder: join(workspace, 'labs', 'ping'), stopOnSandboxLoss: true, diagrams: true }
    expect(grader.grade.mock.calls.map(([, submission]) => submission)).toMatchObject(
      ['reply', 'backoff', 'backoff', 'backoff', 'backoff'].map((first) => ({ ...request, first })),
    )
    expect(grader.warmUp.mock.calls).toHaveLength(5)
    expect(grader.close.mock.calls).toHaveLength(1)
    expect(vi.getTimerCount()).toBe(0)
    expect(process.exitCode).toBeUndefined()
    expect(keys.listenerCount('keypress')).toBe(0)
  })

  test('shows the first failure before the other tasks have been checked', async () => {
    const grading = Promise.withResolvers<FakeResult>()
    fakeGrader(({ onVerdict }) => (onVerdict!(failing('reply').verdicts![0]!), grading.promise))
    const { screenAfter, quit } = watching({ isTTY: true })
    expect(await screenAfter()).toContain('✗ reply is wrong')
    grading.resolve({})
    await quit()
  })

  test.each([
    ['bracketed', ['\u001b[200~h\u001b[201~']],
    ['bracketed and split across reads', ['\u001b[200~np', 'h', 'q\r\u001b[2', '01~']],
    ['not bracketed', ['npx peerlab lab hint ping\r']],
  ])('ignores a paste that is %s, and accepts the next key', async (_, reads) => {
    fakeGrader(() => failing('reply'))
    const { after, screenAfter, quit } = watching({ isTTY: true })
    await screenAfter()
    for (const text of reads) expect(await after(text)).toEqual([])
    expect(await screenAfter('h')).toContain('Hint 1')
    await quit()
  })

  test.skipIf(process.platform === 'win32')('Ctrl+Z restores the terminal, stops the job, and redraws', async () => {
    fakeGrader(() => failing('reply'))
    const { screenAfter, quit, context } = watching({ isTTY: true })
    const first = await screenAfter()
    let outputWhenStopped = ''
    const kill = vi.spyOn(process, 'kill').mockImplementation(() => {
      outputWhenStopped = context.captured.out
      return true
    })
    expect(await screenAfter('\u001a')).toBe(first)
    expect(kill.mock.calls).toEqual([[0, 'SIGTSTP']])
    expect(outputWhenStopped).toBe('\u001b[?2004l\u001b[?1049l')
    await quit()
  })

  test('o serves one page that follows the checks, and q closes it and says how to continue', async () => {
    let found = failing('retry')
    fakeGrader(() => found)
    const { after, screenAfter, quit, page, servePage, context } = watching()
    await after('oo')
    found = failing('backoff')
    await screenAfter('r')
    expect(servePage).toHaveBeenCalledOnce()
    expect(servePage.mock.calls[0]![0]()).toMatchObject({ task: 'backoff', failure: { message: 'backoff is wrong' } })
    await quit()
    expect(page.close).toHaveBeenCalledOnce()
    expect(context.captured.out).toBe('To continue, run: npx peerlab lab watch\n')
  })

  test.each(['resolved', 'rejected'])(
    "starting a new check cancels the previous one, whose outcome isn't displayed when its promise is later %s",
    async (settlement) => {
      const waiting: PromiseWithResolvers<FakeResult>[] = []
      const grader = fakeGrader(() => waiting[waiting.push(Promise.withResolvers()) - 1]!.promise)
      const { after, quit } = watching({ isTTY: true })
      await after()
      await after('r')
      expect(grader.grade.mock.calls.map(([, { signal }]) => signal!.aborted)).toEqual([true])
      expect(
        await after(() =>
          settlement === 'resolved' ? waiting[0]!.resolve({}) : waiting[0]!.reject(new Error('killed')),
        ),
      ).toEqual([expect.stringMatching(/Task 1 of 3[^]*Checking …/)])
      const ended = quit()
      expect(await after()).toEqual([])
      expect(grader.close.mock.calls).toEqual([])
      waiting[1]!.resolve({})
      await ended
      expect(await after()).toEqual([])
      expect(progress.of('ping').passed).toEqual([])
    },
  )

  test("doesn't draw a stale screen if a check is canceled while waiting for the type checker", async () => {
    fakeGrader()
    compiler.output = undefined
    const { after, quit } = watching()
    await after()
    await quit()
    expect(await after()).toEqual([])
  })

  test.each(['q', '3', '\u0003', '\u0004', 'SIGINT'])('quits on %j without calling process.exit', async (key) => {
    fakeGrader()
    const exit = vi.spyOn(process, 'exit').mockReturnValue(undefined as never)
    const { after, ended } = watching()
    await after()
    await after(key === 'SIGINT' ? () => process.emit(key) : key)
    await ended
    process.emit('SIGTERM')
    expect(exit.mock.calls).toEqual([[143]])
  })

  test("hides the shortcuts if stdin isn't a terminal, and reports an error if progress can't be saved", async () => {
    fakeGrader()
    Object.assign(keys, { isTTY: false })
    const { screenAfter, ended } = watching()
    expect(await screenAfter()).not.toContain('next hint')
    process.emit('SIGINT')
    await ended
    writeFileSync(progress.path, '{}')
    vi.spyOn(Object.getPrototypeOf(progress) as typeof progress, 'update').mockImplementation(() => {
      throw new Error("EROFS: read-only file system, open 'progress.json'")
    })
    expect(await runCli('lab watch ping')).toMatchObject({
      code: 3,
      err: expect.stringMatching(/^Error: .*read-only.*\n.+\n$/),
    })
  })
})
