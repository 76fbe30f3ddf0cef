import { parse } from '@babel/parser'
import { transform } from 'sucrase'
import type { CompileError } from './compile-error.ts'
import { exposeState, exposeStateToDebugger } from '../../../compiler/labs/expose-state.ts'
import { findImports } from '../../../compiler/labs/find-imports.ts'
import { preventTailCalls } from '../../../compiler/labs/prevent-tail-calls.ts'
import { reportLoops } from '../../../compiler/labs/report-loops.ts'
import {
  computedPathProblem,
  importProblem,
  nestingProblem,
  resolveImport,
} from '../../../compiler/labs/source-rules.ts'
import { findProgram } from '../../../course/labs/program.ts'
import { findComputedImports } from './find-computed-imports.ts'
import { findMissingExports } from './find-missing-exports.ts'
import { findValueNamespaces } from './find-namespaces.ts'
import type { Files } from './labs.ts'
import { strings } from '../strings.ts'

/** A lab's files compiled to scripts that a worker can run. `scripts` is empty if any file has an error. */
export interface Compiled {
  readonly scripts: Files
  /** The debugger's copy of `scripts`. */
  readonly debugScripts?: Files
  readonly faults: readonly CompileError[]
  /** The relative imports that the code needs, but that match no file, as the student wrote them. */
  readonly missing?: readonly string[]
  /** True if the compiler timed out or crashed, so the same files may compile on another attempt. */
  readonly isInterrupted?: boolean
}

/**
 * Compiles the first file, and those that it needs at runtime. Line numbers are preserved so that stack traces match
 * the student's source.
 */
export function compile(files: Files): Compiled {
  const { files: modules, unresolved } = findProgram(Object.keys(files)[0]!, (path) => stripTypes(path, files[path]))
  const errors = Object.keys(modules).flatMap((file) => findErrors(file, files[file]!, modules))
  const faults = errors.length > 0 ? errors : findMissingExports(modules, files)
  if (faults.length > 0)
    return { scripts: {}, faults, missing: [...new Set(unresolved.map(({ specifier }) => specifier))] }
  const scripts = Object.entries(modules).map(([file, code]) => [file, toScript(code)] as const)
  const instrument = (expose: (script: string) => string): Files =>
    Object.fromEntries(scripts.map(([file, script]) => [file, preventTailCalls(expose(script))]))
  return {
    scripts: instrument((script) => reportLoops(exposeState(script))),
    debugScripts: instrument(exposeStateToDebugger),
    faults,
  }
}

/** This also removes the imports that are unused or only used as types. The bundler keeps those in JavaScript. */
function stripTypes(file: string, text: string | undefined): string | undefined {
  const keepUnusedImports = file.endsWith('js')
  // Sucrase takes `export type { Peer }` for a use of the value, and would keep its import.
  const code = text?.replaceAll(/^export type \{[\w$\s,]*\}(?!\s*(?:from\b|\/\*))/gm, (statement) =>
    statement.replaceAll(/./g, ''),
  )
  try {
    return code && transform(code, { transforms: ['typescript'], disableESTransforms: true, keepUnusedImports }).code
  } catch {
    return text // `findErrors` has a better message.
  }
}

function toScript(code: string): string {
  return transform(separateExports(code), { transforms: ['imports'], disableESTransforms: true, production: true }).code
}

/**
 * Puts each exported variable in a statement of its own, without moving any line, to avoid two bugs in Sucrase. First,
 * Sucrase ends the declaration after the first variable, so `export const a = 1, b = 2` assigns to an undeclared `b`.
 * Second, it turns `export const [a] = b` into `[exports.a] = b`, which continues the previous line if that line has no
 * semicolon.
 */
function separateExports(text: string): string {
  let code = ''
  let copiedUpTo = 0
  for (const statement of parseSource(text).program.body) {
    const declaration = statement.type === 'ExportNamedDeclaration' ? statement.declaration : undefined
    if (declaration?.type !== 'VariableDeclaration') continue
    code += text.slice(copiedUpTo, statement.start!)
    copiedUpTo = statement.start!
    for (const { start, end } of declaration.declarations) {
      const lineBreaks = text.slice(copiedUpTo, start!).replaceAll(/./g, '')
      code += `;export ${declaration.kind} ${lineBreaks}${text.slice(start!, end!)}`
      copiedUpTo = end!
    }
  }
  return code + text.slice(copiedUpTo)
}

function parseSource(text: string): ReturnType<typeof parse> {
  return parse(text, { sourceType: 'module', plugins: ['typescript'], errorRecovery: true })
}

/** Validates with Babel's parser, because Sucrase accepts a lot of invalid code and gives poor error messages. */
function findErrors(file: string, text: string, modules: Files): CompileError[] {
  if (file.endsWith('.json')) return [{ file, line: 0, column: 1, at: 0, message: strings.checks.json(file) }]
  try {
    const { errors, program } = parseSource(text)
    if (errors?.length) return errors.map((error) => toCompileError(file, error))
    const message = nestingProblem(file, text)
    if (message !== undefined) return [{ file, line: 1, column: 1, at: 0, message }]

    const namespaces = findValueNamespaces(program)
    if (namespaces.length > 0)
      return namespaces.map(({ name, ...position }) => ({ file, ...position, message: strings.checks.namespace(name) }))

    const computed = findComputedImports(program)
    if (computed.length > 0) return computed.map((position) => ({ file, ...position, message: computedPathProblem }))

    const [mainFile] = Object.keys(modules)
    const rejected = findImports(modules[file]!).filter(
      (found) =>
        !found.isOptional &&
        resolveImport({ importer: file, mainFile, ...found }, (path) => path in modules) === undefined,
    )
    // Stripping types moves columns, so the positions have to come from the source.
    return findImports(text)
      .filter((found) =>
        rejected.some((each) => each.specifier === found.specifier && each.isDynamic === found.isDynamic),
      )
      .map(({ at, ...found }) => {
        const lines = text.slice(0, at).split('\n')
        const position = { line: lines.length, column: lines.at(-1)!.length + 1, at }
        return { file, ...position, message: importProblem({ importer: file, ...found }) }
      })
  } catch (error) {
    return [toCompileError(file, error)]
  }
}

function toCompileError(file: string, error: unknown): CompileError {
  if (error instanceof RangeError) return { file, line: 1, column: 1, at: 0, message: strings.checks.tooNested }
  const { message, loc, pos = 0 } = error as SyntaxError & { loc?: { line: number; column: number }; pos?: number }
  const position = { line: loc?.line ?? 1, column: (loc?.column ?? 0) + 1, at: pos }
  return { file, ...position, message: message.replace(/ \(\d+:\d+\)$/, '') }
}
