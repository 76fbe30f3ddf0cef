import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { constants } from 'node:os'
import { progressFileVariable, readProgress } from '../../../shared/build-progress.ts'
import { ExecutionError } from '../../shared/failure.ts'
import { trySetPriority } from '../../shared/process-priority.ts'
import { explainFailure } from './explain-failure.ts'

export interface BuilderControls {
  /** Kills the build, which then rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined
  /** Runs the build at the lowest priority until this signal aborts. */
  readonly lowPriorityUntil?: AbortSignal | undefined
}

export interface BuilderOptions extends BuilderControls {
  /** The file in which the build reports its progress. */
  readonly progressFile?: string
  /** Converts a slide's number in the build to its number in its own deck. */
  readonly numberInDeck?: (slide: number) => number
}

/** A build that has had less than this share of one core is being held back by its priority. */
const starvedCpuShare = 0.5

/**
 * Runs a Slidev or Vite build. If it fails, throws an error that quotes the relevant output.
 *
 * @param target completes the message `Couldn't build ….`
 */
export async function runBuilder(
  target: string,
  program: readonly string[],
  cwd: string,
  options: BuilderOptions = {},
): Promise<void> {
  const { signal, lowPriorityUntil, progressFile, numberInDeck } = options
  signal?.throwIfAborted()
  const endWithParent = new URL('./end-with-parent.ts', import.meta.url).href
  const startedAt = performance.now()
  const child = spawn(
    process.execPath,
    // Compilers and simulations allocate many short-lived objects, so a larger heap reduces GC work.
    ['--min-semi-space-size=64', '--initial-old-space-size=1024', '--import', endWithParent, ...program],
    // Outside production mode, Vue embeds each component's source path in the bundle. Slidev loads the theme's
    // setup files through jiti, which would otherwise compile them with Babel.
    {
      cwd,
      env: { ...process.env, NODE_ENV: 'production', JITI_TRY_NATIVE: '1', [progressFileVariable]: progressFile },
      stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
    },
  )
  let output = ''
  for (const stream of [child.stdout!, child.stderr!]) stream.setEncoding('utf8').on('data', (text) => (output += text))

  const kill = (): boolean => child.kill('SIGKILL')
  let needsRestart = false
  // On Linux and macOS, only root can raise a priority. A restart loses work, so it only pays off on a busy machine.
  const promote = (): void => {
    if (trySetPriority(child.pid!, constants.priority.PRIORITY_NORMAL) || progressFile === undefined) return
    const cpuMs = readProgress(progressFile)?.cpuMs ?? 0
    if (cpuMs < starvedCpuShare * (performance.now() - startedAt)) needsRestart = kill()
  }
  signal?.addEventListener('abort', kill)
  if (lowPriorityUntil?.aborted === false && child.pid !== undefined) {
    trySetPriority(child.pid, constants.priority.PRIORITY_LOW)
    lowPriorityUntil.addEventListener('abort', promote)
  }
  const [code, killedBy] = (await once(child, 'close').finally(() => {
    signal?.removeEventListener('abort', kill)
    lowPriorityUntil?.removeEventListener('abort', promote)
  })) as [number | null, NodeJS.Signals | null]

  signal?.throwIfAborted()
  if (needsRestart) return await runBuilder(target, program, cwd, options)
  const message = `Couldn't build ${target}.`
  if (killedBy === 'SIGKILL')
    throw new ExecutionError(message, 'The build was killed. If the machine is low on memory, close other programs.')
  if (code !== 0) throw explainFailure(output.split('\n'), message, numberInDeck)
}
