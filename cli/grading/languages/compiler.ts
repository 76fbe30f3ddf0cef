import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { Source, SourceFile } from './language.ts'
import type { ToolResult } from './run-tool.ts'

export type CompileResult =
  /** `warnings` is the compiler's output, or an empty string. */
  | { readonly kind: 'compiled'; readonly module: Uint8Array; readonly warnings: string }
  /** The submission is at fault. `output` is the compiler's own, unless the submission broke one of our rules. */
  | { readonly kind: 'rejected'; readonly output: string }
  /** This machine couldn't compile the submission, so it must not be graded. */
  | {
      readonly kind: 'unavailable'
      readonly reason: 'toolchain' | 'timeout'
      readonly message: string
      readonly fix: string
    }
  | { readonly kind: 'canceled' }

/** A toolchain together with its build of the SDK. */
export interface Compiler {
  /** The directories that the compiler needs to read. */
  readonly paths: readonly string[]
  /** The directory that contains the compiled SDK. */
  readonly sdk: string
  compile(source: Source, sandbox: CompileSandbox): Promise<CompileResult>
}

export interface CompileSandbox {
  /** An empty directory, which is the working directory of every command. */
  readonly dir: string
  run(command: readonly string[], env?: NodeJS.ProcessEnv): Promise<ToolResult>
}

export const sdkBuildTimeoutMs = 900_000

export const timedOut: CompileResult = {
  kind: 'unavailable',
  reason: 'timeout',
  message: 'The compiler ran out of time or was killed.',
  fix: 'Try again when the machine is under less load. If it happens again, look for a macro or constant that never finishes.',
}

export function rejected(output: string): CompileResult {
  return { kind: 'rejected', output: truncate(output) }
}

export function didNotStart(tool: string, output: string): CompileResult {
  const message = `${tool} didn't start.\n${truncate(output)}`.trimEnd()
  return { kind: 'unavailable', reason: 'toolchain', message, fix: 'Reinstall the toolchain, and try again.' }
}

const maxOutputChars = 20_000

export function truncate(output: string): string {
  return output.length > maxOutputChars ? `${output.slice(0, maxOutputChars)}\n…` : output.trimEnd()
}

export function writeFiles(dir: string, files: readonly SourceFile[]): void {
  for (const { path, text } of files) {
    mkdirSync(dirname(join(dir, path)), { recursive: true })
    writeFileSync(join(dir, path), text)
  }
}
