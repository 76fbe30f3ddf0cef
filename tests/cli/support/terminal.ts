import type { Context } from '../../../cli/shared/context.ts'
import { Output, type Stream } from '../../../cli/shared/output.ts'

export interface TerminalOptions {
  /** Default: false, a file or a pipe. */
  readonly isTTY?: boolean
  /** Default: 80. */
  readonly columns?: number
  readonly plain?: boolean
  /** Only on a terminal. Default: false. */
  readonly hasColor?: boolean
}

/** A context that keeps what a command writes. */
export interface Terminal extends Context {
  readonly said: { out: string; err: string }
}

/** It does not depend on the terminal in which the tests run. */
export function terminal(options: TerminalOptions = {}): Terminal {
  const { isTTY = false, columns = 80, plain = false, hasColor = false } = options
  const said = { out: '', err: '' }
  const output = (name: keyof typeof said): Output =>
    new Output({ isTTY, columns, write: (text: string) => (said[name] += text) } as unknown as Stream, plain)
  const { env } = process
  process.env = { TERM: 'xterm', NO_COLOR: hasColor ? '' : '1' }
  try {
    return { plain, out: output('out'), err: output('err'), said }
  } finally {
    process.env = env
  }
}

/** The cells of each row of a table: two or more spaces stand between them. */
export function cellsOf(lines: readonly string[]): string[][] {
  return lines.map((line) => line.trim().split(/ {2,}/))
}
