/** Runs `lab watch` on a sample lab, with a fake keyboard and type checker. */
import childProcess from 'node:child_process'
import { PassThrough } from 'node:stream'
import { setImmediate } from 'node:timers/promises'
import { beforeEach, onTestFinished, vi } from 'vitest'
import { graderPrograms } from '../../../cli/grading/programs/programs.ts'
import type * as Check from '../../../cli/labs/check-lab.ts'
import type * as Watch from '../../../cli/labs/watch-lab.ts'
import type { FakeResult } from '../support/fake-grader.ts'
import { replace, restoreAfterEach } from '../support/fakes.ts'
import { terminal, type TerminalOptions } from '../support/terminal.ts'
import { inWorkspace, workspace } from '../support/workspace.ts'
import { beginWithSampleLabs } from './sample-labs.ts'

const { watchLab } = await inWorkspace<typeof Watch>('labs/watch-lab.ts')
const { checkLab } = await inWorkspace<typeof Check>('labs/check-lab.ts')
await graderPrograms()

export const failing = (...tasks: readonly string[]): FakeResult => ({
  verdicts: tasks.map((task) => ({ task, status: 'failed', message: `${task} is wrong` })),
})
const clear = '\u001b[H\u001b[J'

/** The fake compiler's output. If it's undefined, the compiler hangs until it's aborted. */
export const compiler: { output?: string | undefined } = {}
export let keys: PassThrough

/** Starts each test with a workspace, a keyboard, and fake timers. */
export function setUpWatching(): void {
  restoreAfterEach()
  beginWithSampleLabs()
  beforeEach(() => process.chdir(workspace))
  beforeEach(() => {
    compiler.output = ''
    keys = Object.assign(new PassThrough(), { isTTY: true, setRawMode: () => {} })
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'] })
  })
}

export function fakeInput(): void {
  const execFile = (
    _: string,
    __: string[],
    { signal }: { signal: AbortSignal },
    done: (error: null, stdout: string) => void,
  ) => {
    if (compiler.output === undefined) signal.addEventListener('abort', () => done(null, ''))
    else done(null, compiler.output)
    return {}
  }
  replace(childProcess, { execFile })
  replace(process, { stdin: keys })
}

/**
 * Starts watch mode. `screensAfter` performs an action, waits until it has drawn something, and returns the screens.
 * `after` waits for only one turn of the event loop, so it also works for an action that draws nothing.
 */
export function watching(options: TerminalOptions = {}, once = false) {
  fakeInput()
  const context = terminal({ plain: options.isTTY !== true, ...options })
  const page = { url: 'http://127.0.0.1:1/', close: vi.fn() }
  const servePage = vi.fn<Watch.ServePage>().mockResolvedValue(page)
  const ended = once ? checkLab(context, 'ping') : watchLab(context, 'ping', servePage)
  const after = async (act: string | (() => unknown) = () => {}): Promise<string[]> => {
    if (typeof act === 'string') keys.emit('data', Buffer.from(act))
    else act()
    await setImmediate()
    const { out } = context.captured
    context.captured.out = ''
    return out.split(options.isTTY === true ? clear : /^(?=ping {2})/m).slice(out.startsWith('ping ') ? 0 : 1)
  }
  let isRunning = true
  onTestFinished(() => void (isRunning = false))
  const screensAfter: typeof after = async (act) => {
    let screens = await after(act)
    while (screens.length === 0 && isRunning) screens = await after()
    return screens
  }
  const screenAfter = async (key?: string) => (await screensAfter(key)).at(-1)
  return {
    after,
    screensAfter,
    screenAfter,
    ended,
    context,
    page,
    servePage,
    quit: () => (keys.emit('data', Buffer.from('q')), ended),
  }
}
