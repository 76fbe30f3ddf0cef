import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { onSignal } from '../../shared/batch/stop-signals.ts'
import type { Context } from '../../shared/context.ts'
import { controlC, onKeys } from './keys.ts'

const enterAlternateScreen = '\u001b[?1049h'
const leaveAlternateScreen = '\u001b[?1049l'
const enableBracketedPaste = '\u001b[?2004h'
const disableBracketedPaste = '\u001b[?2004l'
const clearScreen = '\u001b[H\u001b[J'

export interface TerminalListeners {
  /** SIGINT arrives here as Ctrl+C. */
  readonly onKey: (key: string) => void
  readonly onRedraw: () => void
}

/** Owns the keyboard and the screen. It draws on the alternate screen, which leaves the user's scrollback intact. */
export class WatchTerminal {
  readonly #context: Context
  readonly #listeners: TerminalListeners
  /** Undefined while the terminal is closed. */
  #stopKeys: (() => void) | undefined

  constructor(context: Context, listeners: TerminalListeners) {
    this.#context = context
    this.#listeners = listeners
  }

  open(): void {
    const { onKey, onRedraw } = this.#listeners
    this.#stopKeys = onKeys(process.stdin, onKey)
    onSignal('SIGINT', () => this.#stopKeys && onKey(controlC)) // A launcher may forward the signal a second time.
    if (!this.#context.out.isLive) return
    this.#context.out.write(enterAlternateScreen + enableBracketedPaste)
    process.stdout.on('resize', onRedraw)
    process.on('exit', this.close)
  }

  readonly close = (): void => {
    if (this.#stopKeys === undefined) return
    this.#stopKeys()
    this.#stopKeys = undefined
    process.stdout.off('resize', this.#listeners.onRedraw)
    process.off('exit', this.close)
    if (this.#context.out.isLive) this.#context.out.write(disableBracketedPaste + leaveAlternateScreen)
  }

  draw(lines: readonly string[]): void {
    const { out } = this.#context
    if (this.#stopKeys === undefined) return
    // A final newline would scroll a full screen.
    if (out.isLive) out.write(clearScreen + lines.join('\n'))
    else out.line(lines.join('\n'))
  }

  /** Does what Ctrl+Z does outside raw mode, and returns when the shell resumes the job. Windows has no job control. */
  suspend(): void {
    if (process.platform === 'win32') return
    this.close()
    // PID 0 is our process group. The shell is waiting for npx or the launcher, so they have to stop too.
    process.kill(0, 'SIGTSTP')
    this.open()
  }

  /** Hands the terminal to another Peerlab command. It gets its own process, so that Ctrl+C ends only that command. */
  async runCommand(...args: readonly string[]): Promise<void> {
    const { out, plain } = this.#context
    this.close()
    out.line(out.dim(`npx peerlab ${args.join(' ')}  (press Ctrl+C to stop)`))
    const child = spawn(process.execPath, [process.argv[1]!, ...args, ...(plain ? ['--plain'] : [])], {
      stdio: 'inherit',
    })
    const stop = (): void => void child.kill()
    process.on('exit', stop)
    process.on('SIGINT', resetEsbuild)
    await once(child, 'exit').finally(() => process.off('exit', stop))
    out.line('\nPress any key to return to the lab.')
    const pressed = Promise.withResolvers<string>()
    await pressed.promise.finally(onKeys(process.stdin, pressed.resolve))
    process.off('SIGINT', resetEsbuild)
    this.open()
    this.#listeners.onRedraw()
  }
}

/** Outside raw mode, Ctrl+C also kills esbuild's child process, and esbuild only starts a new one after `stop`. */
function resetEsbuild(): void {
  void import('esbuild').then((esbuild) => esbuild.stop())
}
