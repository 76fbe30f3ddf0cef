import { existsSync } from 'node:fs'
import type { SourceMapPayload } from 'node:module'
import { basename, join } from 'node:path'
import type { SourceFiles } from '@peerlab/engine/judging'
import type { LabScript } from '../../compiler/labs/lab-script.ts'
import { LabProblem } from '../../compiler/labs/lab-file.ts'
import { readLabText } from '../../compiler/labs/lab-file.ts'
import { ExecutionError } from '../shared/failure.ts'
import { compile, type CompiledLanguage, type CompileOptions, type Source } from './languages/index.ts'

/** Rust or Go code, compiled to a module that follows `sdk/wasm-abi.md`. */
export interface LabModule {
  readonly module: Uint8Array
  readonly source: Source
}

/** A student's code in a form that the sandbox can run. */
export type LabProgram = LabScript | LabModule

/** This machine can't compile the code, which says nothing about the code, so it must not produce a grade. */
export class CompilerUnavailable extends ExecutionError {
  /** The language whose toolchain is missing or broken. Undefined if the compiler only ran out of time or was killed. */
  readonly unsupportedLanguage: CompiledLanguage | undefined

  constructor(message: string, fix: string, unsupportedLanguage?: CompiledLanguage) {
    super(message, fix)
    this.unsupportedLanguage = unsupportedLanguage
  }
}

/**
 * Returns undefined if the signal aborts.
 *
 * @throws {@link LabProblem} with the compiler's output if the code is at fault
 * @throws {@link CompilerUnavailable} if the toolchain is missing or takes too long
 */
export async function compileModule(source: Source, options?: CompileOptions): Promise<LabModule | undefined> {
  const result = await compile(source, options)
  if (result.kind === 'rejected') throw new LabProblem(result.output)
  if (result.kind === 'unavailable')
    throw new CompilerUnavailable(
      result.message,
      result.fix,
      result.reason === 'toolchain' ? source.language : undefined,
    )
  return result.kind === 'compiled' ? { module: result.module, source } : undefined
}

export function sandboxCodeOf(program: LabProgram): string | Uint8Array {
  return 'module' in program ? program.module : program.code
}

/** A module has no source map, because it reports source locations itself. */
export function sourceMapOf(program: LabProgram): SourceMapPayload | undefined {
  return 'module' in program ? undefined : program.map
}

/** Returns the student's own files that went into the program. */
export function sourceFilesOf(program: LabProgram, folder: string): SourceFiles {
  if ('module' in program)
    return Object.fromEntries(program.source.files.map(({ path, text }) => [basename(path), text]))
  // A bundle lists its entry point last.
  const paths = program.map.sources
    .map(String)
    .filter((path) => !path.startsWith('..') && existsSync(join(folder, path)))
    .reverse()
  return Object.fromEntries(paths.map((path) => [path, readLabText(join(folder, path))]))
}

/** Reduces a compiler's output to its first error and that error's location, for places that only fit one line. */
export function firstCompileError(output: string): string {
  const [, error, location] = /^(error\b.*)\n\s*--> (\S+)/m.exec(output) ?? []
  return error === undefined ? output.trim().split('\n')[0]! : `${location}: ${error}`
}
