import { constants } from 'node:os'
import { killGroup, spawnGroup } from '../sandbox/process-group.ts'

export interface ToolOptions {
  readonly cwd: string
  readonly env: NodeJS.ProcessEnv
  readonly timeoutMs: number
  readonly signal?: AbortSignal | undefined
}

export interface ToolResult {
  /** `stopped` means that a time limit, a signal, or the machine ended the process, and `missing` that it can't be run. */
  readonly status: 'succeeded' | 'failed' | 'stopped' | 'missing'
  readonly stdout: string
  readonly stderr: string
}

const maxOutputChars = 4_000_000

/** Runs a compiler or a build tool, and kills it along with its children if it takes too long. */
export function runTool(command: readonly string[], { cwd, env, timeoutMs, signal }: ToolOptions): Promise<ToolResult> {
  return new Promise((resolve) => {
    const child = spawnGroup(command, { cwd, env, stdio: ['ignore', 'pipe', 'pipe'], windowsHide: true })
    const output = { stdout: '', stderr: '' }
    for (const name of ['stdout', 'stderr'] as const) {
      child[name]?.setEncoding('utf8').on('data', (text: string) => {
        if (output[name].length < maxOutputChars) output[name] += text
      })
    }
    const finish = (status: ToolResult['status']): void => {
      clearTimeout(timer)
      signal?.removeEventListener('abort', stop)
      killGroup(child)
      resolve({ status, ...output })
    }
    const stop = (): void => finish('stopped')
    const timer = setTimeout(stop, timeoutMs)
    signal?.addEventListener('abort', stop)
    child.on('error', ({ code }: NodeJS.ErrnoException) =>
      finish(/^E(?:AGAIN|.FILE)$/.test(code ?? '') ? 'stopped' : 'missing'),
    )
    child.on('close', (code, exitSignal) => {
      finish(
        code === 0 ? 'succeeded' : wasStopped(code, exitSignal, output.stdout + output.stderr) ? 'stopped' : 'failed',
      )
    })
    if (signal?.aborted === true) stop()
  })
}

/** The signals that a compiler raises itself, for example when it reaches its memory limit. */
const crashSignals = (['SIGABRT', 'SIGSEGV', 'SIGILL', 'SIGTRAP'] as const).map((name) => constants.signals[name])

/** Go turns some signals into an exit code, `unshare` 2.38 does the same for SIGKILL, and a fork can fail. */
const interruption =
  /^SIG(?:QUIT|ABRT): |^(?:unshare|bwrap|sh): .*(?:sigprocmask|fork|allocate memory)|Resource temporarily unavailable|failed to create new OS thread/im

/** A tool that fails because of its input always says why. A wrapper process reports signal n as exit code 128 + n. */
function wasStopped(code: number | null, signal: NodeJS.Signals | null, output: string): boolean {
  const signalNumber = signal === null ? code! - 128 : constants.signals[signal]
  if (signalNumber === constants.signals.SIGXFSZ) return false // It reached our limit on file sizes.
  const wasKilled = signalNumber > 0 && signalNumber <= 64 && !crashSignals.includes(signalNumber)
  return wasKilled || output.trim() === '' || interruption.test(output)
}
