import { parse } from '@babel/parser'
import { transform } from 'sucrase'
import { importProblem, nestingProblem, resolveImport } from '../../course/labs/source-rules.ts'
import { findImports } from './find-imports.ts'
import type { Files } from './labs.ts'
import { strings } from './strings.ts'

/** A place in a file at which it cannot be understood, or imports what a lab may not have. */
export interface Fault {
  readonly file: string
  /** From 1 on, as editors count. */
  readonly line: number
  readonly column: number
  /** In characters from the file's beginning. */
  readonly at: number
  readonly message: string
}

/** A lab's files as scripts that a worker can run, if nothing is wrong with any. */
export interface Compiled {
  readonly scripts: Files
  readonly faults: readonly Fault[]
}

/** Takes the types away. Lines stay where they are, so that an error names the line that the student wrote. */
export function compile(files: Files): Compiled {
  const faults = Object.entries(files).flatMap(([file, text]) => faultsIn(file, text, files))
  if (faults.length > 0) return { scripts: {}, faults }
  const scripts = Object.entries(files).map(([file, text]) => [file, toScript(text)] as const)
  return { scripts: Object.fromEntries(scripts), faults }
}

function toScript(text: string): string {
  const code = separateExports(text)
  return transform(code, { transforms: ['typescript', 'imports'], disableESTransforms: true, production: true }).code
}

/**
 * Puts each exported variable in a statement of its own, without moving any line, to avoid two bugs in Sucrase. It ends
 * the declaration after the first variable, so `export const a = 1, b = 2` assigns to an undeclared `b`. It also turns
 * `export const [a] = b` into `[exports.a] = b`, which continues the previous line if that has no semicolon.
 */
function separateExports(text: string): string {
  let code = ''
  let copiedUpTo = 0
  for (const statement of parseSource(text).program.body) {
    const declaration = statement.type === 'ExportNamedDeclaration' ? statement.declaration : undefined
    if (declaration?.type !== 'VariableDeclaration' || declaration.declare) continue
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

/** By a parser of its own: the compiler lets much pass, and says little of the rest. */
function faultsIn(file: string, text: string, files: Files): Fault[] {
  try {
    const { errors, program } = parseSource(text)
    if (errors?.length) return errors.map((error) => faultOf(file, error))
    const message = nestingProblem(file, text)
    if (message !== undefined) return [{ file, line: 1, column: 1, at: 0, message }]

    const rejected = findImports(program).filter(
      (found) => resolveImport({ importer: file, ...found }, (path) => path in files) === undefined,
    )
    if (rejected.length === 0) return []
    // The grader never sees imports that are unused or only used as types, because compiling removes them.
    const remaining = findImports(parse(toScript(text), { sourceType: 'module', errorRecovery: true }).program)
    return rejected
      .filter(({ specifier }) => remaining.some((other) => other.specifier === specifier))
      .map(({ specifier, line, column, at }) => ({ file, line, column, at, message: importProblem(specifier) }))
  } catch (error) {
    return [faultOf(file, error)]
  }
}

function faultOf(file: string, error: unknown): Fault {
  if (error instanceof RangeError) return { file, line: 1, column: 1, at: 0, message: strings.checks.tooNested }
  const { message, loc, pos = 0 } = error as SyntaxError & { loc?: { line: number; column: number }; pos?: number }
  const place = { line: loc?.line ?? 1, column: (loc?.column ?? 0) + 1, at: pos }
  return { file, ...place, message: message.replace(/ \(\d+:\d+\)$/, '') }
}
